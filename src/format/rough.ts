/** Numbers as they are quoted in a meeting: one unit, two digits; a third where an interval would else be none. */
import { DAY, HOUR } from "../text/units.ts";
import type { Estimate, Formatted } from "./format.ts";

/** A number of at least 0 in its unit, with what is written after it. */
export type Scale = (value: number) => readonly [number: number, unit: string];

export const TIME: Scale = (seconds) => {
  if (seconds < 99.5) return [seconds, " s"];
  if (seconds < 99.5 * 60) return [seconds / 60, " min"];
  return seconds < 3 * DAY ? [seconds / HOUR, " h"] : [seconds / DAY, " d"];
};

export const PLAIN: Scale = (value) => [value, ""];

export function money(currency: string): Scale {
  return (amount) => {
    if (amount < 999.5) return [amount, ` ${currency}`];
    return amount < 9_999_500 ? [amount / 1e3, ` k${currency}`] : [amount / 1e6, ` M${currency}`];
  };
}

/** `4.1 h`, `−282 kEUR`: digits before the point are all told. */
export function rough(value: number, scale: Scale, digits = 2): string {
  const [number, unit] = scale(Math.abs(value));
  const whole = String(Math.round(number)).length;
  const text = number.toLocaleString("en-US", {
    maximumSignificantDigits: Math.min(4, Math.max(digits, whole)),
  });
  return `${value < 0 ? "−" : ""}${text}${unit}`;
}

/** `4.1 h` and `3.9 … 4.2`; ends in another unit have theirs. No interval unless it has both. */
export function roughly({ estimate, lower, upper }: Estimate, scale: Scale): Formatted {
  if (!Number.isFinite(upper - lower)) return { estimate: rough(estimate, scale), interval: "" };
  const digits = rough(lower, scale) === rough(upper, scale) ? 3 : 2;
  const [middle, low, high] = [estimate, lower, upper].map((value) => rough(value, scale, digits));
  const [, unit] = scale(Math.abs(estimate));
  const isAlike = [lower, upper].every((end) => end === 0 || scale(Math.abs(end))[1] === unit);
  const ends = isAlike ? [low, high].map((end) => end.split(" ")[0]) : [low, high];
  return { estimate: middle, interval: low === high ? "" : ends.join(" … ") };
}

/** `3 to 40 min`, `50 s to 4 min` */
export function fromTo({ lower, upper }: Estimate, scale: Scale): string {
  const [low, high] = [rough(lower, scale), rough(upper, scale)];
  if (low === high) return low;
  return `${lower === 0 || scale(lower)[1] === scale(upper)[1] ? low.split(" ")[0] : low} to ${high}`;
}

/** `64 %`, `0.3 %`; never none or all. */
export function roughChance(chance: number): string {
  if (chance < 0.0001) return "< 0.01 %";
  return chance > 0.99 ? "> 99 %" : `${rough(100 * chance, PLAIN, chance < 0.01 ? 1 : 2)} %`;
}

/** `4.1 h (3.9 … 4.2)` */
export function inBrackets({ estimate, interval }: Formatted): string {
  return interval === "" ? estimate : `${estimate} (${interval})`;
}
