/** Failures that happen so many times as often as field data or defaults have it: `3x` for old machines, `0.5x`. */
import { type Facts, type FactValue, isFact } from "../../catalog/fact.ts";
import { parseUnit } from "../../text/units.ts";
import { mapValues } from "../paths.ts";

/** Of `3x` the 3; undefined for anything else. */
export function timesIn(written: unknown): number | undefined {
  const [, times] = /^([\d.]+)\s*x$/.exec(String(written)) ?? [];
  return Number(times) > 0 ? Number(times) : undefined;
}

/** How each way to say how often something fails changes. */
const CHANGES: Readonly<Record<string, (value: FactValue, times: number) => FactValue>> = {
  mtbf: shorter,
  lifetime: shorter,
  afr: moreOfAYear,
  fit: (value, times) => Number(value) * times,
  chance: (value, times) => `${digits(Math.min(100, 100 * shareOf(value) * times))}%`,
};

/** One failure. */
export function moreOften(failure: Facts, times: number): Facts {
  return mapValues(failure, (one, key) =>
    Object.hasOwn(CHANGES, key) && isFact(one)
      ? { ...one, value: CHANGES[key](one.value, times), source: `${times} times the rate of: ${one.source}` }
      : one,
  );
}

/** Every duration in it, divided; the shape of a distribution stays. */
function shorter(value: FactValue, times: number): FactValue {
  if (typeof value === "string")
    return value.replaceAll(/[\d.]+/g, (number) => digits(Number(number) / times));
  if (typeof value !== "object") return value;
  if (Array.isArray(value)) return value.map((one) => shorter(one, times));
  return mapValues(value as Readonly<Record<string, FactValue>>, (one) => shorter(one, times));
}

/** Of 8 % a year 22.1 % are left when it is three times as often: some fail more than once. */
function moreOfAYear(value: FactValue, times: number): FactValue {
  if (Array.isArray(value)) return value.map((one) => moreOfAYear(one, times));
  return `${digits(100 * (1 - (1 - shareOf(value)) ** times))}%`;
}

function shareOf(value: FactValue): number {
  const parsed = parseUnit(String(value), "percentage");
  return "value" in parsed ? parsed.value : Number.NaN;
}

function digits(value: number): string {
  return String(Number(value.toPrecision(6)));
}
