/** Numbers with units as types of the language: what is read is SI. */
import {
  type Dimension,
  dimensionName,
  parseUnit,
  unitExamples,
  unitPattern,
  YEAR,
} from "../../text/units.ts";
import { rangeOf } from "../uncertainty/range.ts";
import { succeeds, Wrong } from "./given.ts";
import { type JsonSchema, map, number, optional, type Type, value } from "./type.ts";

interface Range {
  /** Zero is refused. */
  readonly isPositive?: true;
  /** Largest value, SI. */
  readonly most?: number;
  /** A word that stands for infinity: "never", "unlimited". */
  readonly infinite?: string;
  /** The unit a bare number was probably meant in. */
  readonly usualUnit?: string;
  /** The user decides it, so it cannot be `{unknown: ...}`. */
  readonly isChosen?: true;
}

/** For editors: a value of this type, or a range in its place (../unknowns/). */
export function orUnknown(type: "string" | "number"): JsonSchema {
  return { type: [type, "object"], $ref: "#/$defs/unknown" };
}

export const UNKNOWN_SCHEMA: JsonSchema = {
  properties: {
    unknown: {
      type: "string",
      pattern: "\\.\\.",
      description:
        "uncertain parameter: the range that contains the true value with 90 % probability, such as 5y..20y",
    },
  },
  required: ["unknown"],
  additionalProperties: false,
};

export function quantity(dimension: Dimension, range: Range = {}): Type<number> {
  const { infinite } = range;
  const examples = [...unitExamples(dimension), ...(infinite === undefined ? [] : [infinite])];
  const pattern = `${unitPattern(dimension)}${infinite === undefined ? "" : `|^${infinite}$`}`;
  const words = `${dimensionName(dimension)}: ${examples.join(", ")}`;
  return value(
    words,
    { ...(dimension === "size" ? { type: "string" } : orUnknown("string")), pattern, examples },
    (written) =>
      written === infinite && infinite !== undefined
        ? Number.POSITIVE_INFINITY
        : parseQuantity(written, dimension, range),
  );
}

/** SI value of what was written. Throws Wrong with what would be right. */
export function parseQuantity(written: unknown, dimension: Dimension, range: Range = {}): number {
  if (typeof written !== "string" && typeof written !== "number") {
    throw new Wrong(`expected ${dimensionName(dimension)}: ${unitExamples(dimension).join(", ")}`);
  }
  const text = String(written);
  const parsed = parseUnit(text, dimension, range.usualUnit);
  if ("value" in parsed) return inRange(text, parsed.value, dimension, range);
  if (text.includes("..")) {
    const remedy = canBeUnknown(text, dimension, range)
      ? `; for an uncertain parameter, write {unknown: ${text}}`
      : "";
    throw new Wrong(`${text} is a range, but this key takes a single value${remedy}`);
  }
  // A correction that is out of range is reported as such, not suggested.
  const corrected = parsed.instead === undefined ? parsed : parseUnit(parsed.instead, dimension);
  if ("value" in corrected) inRange(text, corrected.value, dimension, range);
  throw new Wrong(parsed.problem);
}

function inRange(written: string, value: number, dimension: Dimension, range: Range): number {
  if (value < 0) throw new Wrong(`${written} must not be negative`);
  if (range.isPositive && value === 0) throw new Wrong(`${written} must be greater than zero`);
  if (value > (range.most ?? Number.POSITIVE_INFINITY))
    throw new Wrong(
      `${written} is too large${dimension === "duration" ? `; the maximum is ${Number(range.most) / YEAR}y` : ""}`,
    );
  return value;
}

/** Whether `{unknown: text}` would be valid in place of a quantity. */
function canBeUnknown(text: string, dimension: Dimension, { isChosen }: Range): boolean {
  return !isChosen && succeeds(() => parseQuantity(`1${rangeOf(text, []).unit}`, dimension));
}

/** s */
export const duration = quantity("duration");
export const positiveDuration = quantity("duration", { isPositive: true });

/** Mean time between events, s; a rate says it as well: `4 per year`. */
export const interval: Type<number> = value(
  "a mean interval (5y, 6 months) or a rate (4 per year, once in 5 years)",
  {
    ...orUnknown("string"),
    pattern: `${unitPattern("duration")}|${unitPattern("eventRate")}|^(once in|every) .*[a-z]$`,
    examples: ["5y", "6 months", "4 per year"],
  },
  parseInterval,
);

export function parseInterval(written: unknown): number {
  // A bare number is in years, in days, or as on data sheets in hours; in seconds it would be rejected as too frequent.
  const usualUnit = Number(written) >= 1000 ? "h" : Number(written) > 25 ? "d" : "y";
  const range: Range = { isPositive: true, usualUnit };
  if (typeof written !== "string") return parseQuantity(written, "duration", range);
  const rate = parseUnit(written, "eventRate");
  return "value" in rate && rate.value > 0
    ? 1 / rate.value
    : parseQuantity(written.replace(/^(once in|every) /, ""), "duration", range);
}

export const durationOrNever = quantity("duration", { infinite: "never" });
/** Bytes. */
export const size = quantity("size");
/** Bytes per second. */
export const bandwidth = quantity("bandwidth");
/** Of a machine. */
export const capacity = map({
  cpu: optional(number(0), "reserved CPU cores"),
  memory: optional(size, "reserved memory"),
});
/** 0..1 */
export const percentage = quantity("percentage", { most: 1 });

/** Shares of a whole by what they are written as; `rest` is what is left: `{50%: 4m, rest: 5h}`. */
export function sharesOf(written: readonly string[]): number[] {
  const shares = written.map((key) => (key === "rest" ? 0 : parseQuantity(key, "percentage", { most: 1 })));
  const rest = 1 - shares.reduce((sum, share) => sum + share, 0);
  if (written.includes("rest") ? rest > 0 : Math.abs(rest) <= 1e-6)
    return shares.map((share, i) => (written[i] === "rest" ? rest : share));
  throw new Wrong(
    `the percentages add up to ${Number((100 * (1 - rest)).toPrecision(6))}%, not 100%; the last one can be replaced with "rest"`,
  );
}

/** Whether keys are shares of a whole. */
export function areShares(keys: readonly string[]): boolean {
  return keys.length > 0 && keys.every((key) => key.endsWith("%") || key === "rest");
}
