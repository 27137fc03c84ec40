/**
 * The schema of amounts of money, such as `50 kUSD`, `180 kUSD/y` or `10 USD/h`. A currency is any code of
 * three capital letters, and currencies are never converted. A month is a twelfth of a year of 8,760 h.
 */
import { abbreviateTimeUnits } from "../../text/units.ts";
import { InvalidValueError } from "./config-node.ts";
import { parseQuantity } from "./quantities.ts";
import { describeValue, type SchemaType, value } from "./type.ts";

export interface Money {
  readonly currency: string;
  /** The amount in units of the currency, with any k or M prefix applied. */
  readonly amount: number;
  /** The period that the amount covers, in seconds. It is absent for a one-time cost. */
  readonly per?: number;
  /** True for an avoidable cost, which is written as a range from zero, such as `0..24 kUSD/y`. */
  readonly isOptional?: true;
}

const PREFIXES: Readonly<Record<string, number>> = { "": 1, k: 1e3, M: 1e6 };

const TIMES: Readonly<Record<string, number>> = Object.fromEntries(
  ["min", "h", "d", "w", "month", "y"].map((unit) => [unit, parseQuantity(`1${unit}`, "duration")]),
);

const NUMBER = "[0-9]+(?:\\.[0-9]*)?";
const AMOUNT = new RegExp(
  `^(0\\s*\\.\\.)?\\s*(${NUMBER})\\s*([A-Za-z]+)\\s*(?:/\\s*([0-9]*)\\s*([A-Za-z]+))?$`,
);

/**
 * The amounts that a key accepts: "any" allows one-time and recurring costs, and "per time" only recurring
 * ones.
 */
export type AcceptedCostRecurrence = "any" | "per time";

const EXAMPLES: Readonly<Record<AcceptedCostRecurrence, readonly string[]>> = {
  any: ["180 kUSD/y", "25 kEUR/5y", "50 kUSD"],
  "per time": ["10 kUSD/h", "250 EUR/min"],
};

/** Returns the type of an amount of money. */
export function moneyTypeFor(kind: AcceptedCostRecurrence = "any"): SchemaType<Money> {
  const words = `an amount of money: ${EXAMPLES[kind].join(", ")}`;
  const schema = { type: "string", pattern: pattern(kind), examples: EXAMPLES[kind] };
  return {
    words,
    schema,
    read: (node) =>
      value(words, schema, (written) => parseMoney(written, kind, () => currencyIn(node.root))).read(node),
  };
}

/**
 * Returns the currency of the first amount under a `cost` or `downtime` key of the scenario `written`. All
 * other amounts must use the same currency.
 */
function currencyIn(written: unknown, isAmount = false): string | undefined {
  if (isAmount && typeof written === "string") return /\d\s*[kM]?([A-Z]{3})\b/.exec(written)?.[1];
  for (const [key, inner] of Object.entries(typeof written === "object" ? (written ?? {}) : {})) {
    const currency = currencyIn(inner, isAmount || key === "cost" || key === "downtime");
    if (currency !== undefined) return currency;
  }
  return undefined;
}

/** Parses an amount of money. Throws an InvalidValueError with a suggestion if it is invalid. */
export function parseMoney(
  written: unknown,
  kind: AcceptedCostRecurrence,
  usualCurrency?: () => string | undefined,
): Money {
  const wanted = `write a number, a currency and ${kind === "any" ? "optionally " : ""}a period: ${EXAMPLES[kind].join(", ")}`;
  const text = abbreviateTimeUnits(String(written));
  if (text !== "" && Number.isFinite(Number(text)))
    throw new InvalidValueError(missingCurrencyMessage(Number(text), kind, usualCurrency?.()));
  const match = AMOUNT.exec(text);
  if (match === null)
    throw new InvalidValueError(`${describeValue(written)} is not an amount of money; ${wanted}`);
  const [, isOptional, number, unit, times, time] = match;
  const [, prefix, currency] = /^([kM]?)([A-Z]{3})$/.exec(unit) ?? [];
  if (currency === undefined) throw new InvalidValueError(badCurrencyMessage(unit));
  if (time !== undefined && !Object.hasOwn(TIMES, time)) throw new InvalidValueError(badPeriodMessage(time));
  // Reject an amount with exactly three decimal places, such as `1.500 EUR`, because the dot is almost
  // certainly meant as a thousands separator.
  if (prefix === "" && /\.\d{3}$/.test(number))
    throw new InvalidValueError(
      Number(number) < 1
        ? `three decimals look like a thousands separator; write ${text.replace(number, `${number}0`)}`
        : `thousands separators are not allowed; write ${text.replace(number, number.replace(".", ""))}`,
    );
  if (time === undefined && kind === "per time")
    throw new InvalidValueError(`${written} has no period; ${wanted}`);
  const amount = Number(number) * PREFIXES[prefix];
  if (!Number.isFinite(amount)) throw new InvalidValueError(`${describeValue(written)} is too large`);
  return {
    currency,
    amount,
    ...(time !== undefined && { per: TIMES[time] * Number(times || 1) }),
    ...(isOptional !== undefined && { isOptional: true }),
  };
}

function missingCurrencyMessage(value: number, kind: AcceptedCostRecurrence, currency = "USD"): string {
  if (value < 0) return `${value} must not be negative`;
  // A value with exactly three decimals gets a trailing zero. Otherwise the suggested amount would be
  // rejected, because its decimal point would look like a thousands separator.
  const amount = `${String(value).replace(/\.\d{3}$/, "$&0")} ${currency}`;
  if (!AMOUNT.test(amount)) return `${value} has no currency`;
  const perTime = kind === "any" ? `${amount}/y, or ${amount} for a one-time cost` : `${amount}/h`;
  return `${value} has no currency; did you mean ${perTime}?`;
}

function badCurrencyMessage(unit: string): string {
  const match = /^([kKmM]?)([A-Za-z]{3})$/.exec(unit);
  if (match === null) {
    return `${JSON.stringify(unit)} is not a currency; use three capital letters, optionally prefixed with k (thousands) or M (millions): USD, kEUR`;
  }
  const prefix = match[1].toLowerCase() === "k" ? "k" : match[1].toUpperCase();
  return `${JSON.stringify(unit)} is not a currency; did you mean "${prefix}${match[2].toUpperCase()}"?`;
}

function badPeriodMessage(time: string): string {
  const known = Object.keys(TIMES).map((name) => `/${name}`);
  const corrections = { m: "/month or /min", yr: "/y", a: "/y", mo: "/month", y: "/y", h: "/h" };
  const hint = Object.entries(corrections).find(([misspelling]) => misspelling === time.toLowerCase())?.[1];
  return `${JSON.stringify(time)} is not a valid period; ${hint === undefined ? `expected one of: ${known.join(", ")}` : `did you mean ${hint}?`}`;
}

function pattern(kind: AcceptedCostRecurrence): string {
  const time = `\\s*\\/\\s*[0-9]*\\s*(${Object.keys(TIMES).join("|")})`;
  return `^\\s*(0\\s*\\.\\.\\s*)?${NUMBER}\\s*[kM]?[A-Z]{3}${kind === "any" ? `(${time})?` : time}\\s*$`;
}
