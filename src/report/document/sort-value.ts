/** Derives a numeric sort key from the text of a table cell, so that 50 s sorts before 2 min. */
import { parseNumberWithUnit, YEAR } from "../../text/units.ts";

const AMOUNT = /^([+−-]?)(\d[\d,]*(?:\.\d+)?(?:e[+-]?\d+)?) ?([A-Za-z%/]*)$/;

/**
 * The multiplier of each unit that reports print but that the scenario parser rejects or interprets
 * differently.
 */
const FACTORS: ReadonlyMap<string, number> = new Map([
  ["", 1],
  ["%", 0.01],
  ["k", 1e3],
  ["M", 1e6],
  ["months", YEAR / 12],
  ["years", YEAR],
]);

/**
 * Returns the numeric sort key of an amount, a bound such as `< 1 s`, or a sum of amounts. Returns undefined
 * for any other `text`.
 */
export function numericSortKey(text: string): number | undefined {
  const plain = text.replace(/\s+/g, " ").trim();
  const bound = /^[<>] ?/.exec(plain)?.[0] ?? "";
  const terms = plain.slice(bound.length).split(/ \+ |(?<= (?:d|h|min)) (?=\d)/);
  const total = terms.reduce((sum, term) => sum + amountOf(term), 0);
  // A bound such as `< 1 s` or `> 1 s` sorts immediately before or after the amount itself.
  const shift = bound === "" ? 0 : bound.startsWith("<") ? -1e-6 : 1e-6;
  return Number.isFinite(total) ? Number((total + shift * Math.abs(total)).toPrecision(12)) : undefined;
}

function amountOf(text: string): number {
  const [, sign, digits, unit] = AMOUNT.exec(text) ?? [];
  if (digits === undefined) return Number.NaN;
  return (sign === "" || sign === "+" ? 1 : -1) * Number(digits.replaceAll(",", "")) * factorOf(unit);
}

function factorOf(unit: string): number {
  const known = FACTORS.get(unit);
  if (known !== undefined) return known;
  for (const dimension of ["duration", "size", "bandwidth"] as const) {
    const parsed = parseNumberWithUnit(`1${unit}`, dimension);
    if ("value" in parsed) return parsed.value;
  }
  // An amount of money may have the prefix k or M before its currency code. Any other unit only names what is
  // counted, so its factor is 1.
  return FACTORS.get(/^[kM](?=[A-Z]{3})/.exec(unit)?.[0] ?? "") ?? 1;
}
