/** Formats chances and rates that can be far too small for a percentage, such as those of losing data. */
import type { Estimate, FormattedEstimate } from "./estimate.ts";
import {
  DECIMAL_CHANCE_MIN,
  formatRoughInterval,
  formatRoughValue,
  PERCENT_SCALE,
  UNITLESS_SCALE,
  type UnitScale,
} from "./rough.ts";

/**
 * Formats a chance as `2.4 %` or `1.2e-7 %` with its interval. An estimate of 0 is shown as "none seen", with
 * only the interval's upper bound.
 */
export function formatRareChance(chance: Estimate): FormattedEstimate {
  if (chance.estimate <= 0.99) return formatRare(chance, PERCENT_SCALE, DECIMAL_CHANCE_MIN);
  const lower = Math.floor(100 * chance.lower);
  return { estimate: "> 99 %", interval: lower > 0 && lower < 99 ? `above ${lower} %` : "" };
}

/** Formats a number of events per year as `0.024` or `1.2e-9` with its interval. */
export function formatRareRate(rate: Estimate): FormattedEstimate {
  return formatRare(rate, UNITLESS_SCALE, 10 * DECIMAL_CHANCE_MIN);
}

/**
 * Formats an estimate that may be very small, with its interval. Positive values below `least` are written in
 * exponential notation, and an estimate of 0 gives "none seen".
 */
function formatRare(value: Estimate, scale: UnitScale, least: number): FormattedEstimate {
  const { estimate, lower, upper } = value;
  const text = (x: number): string => {
    const [number, unit] = scale(x);
    return x > 0 && x < least ? `${number.toExponential(1)}${unit}` : formatRoughValue(x, scale);
  };
  const hasBounds = Number.isFinite(lower) && Number.isFinite(upper);
  if (estimate === 0 && upper === 0) return { estimate: "none", interval: "" };
  if (estimate === 0) return { estimate: "none seen", interval: hasBounds ? `below ${text(upper)}` : "" };
  if (estimate >= least) return formatRoughInterval(value, scale);
  const isWide = hasBounds && text(lower) !== text(upper);
  return {
    estimate: text(estimate),
    interval: isWide ? `${text(lower).replace(" %", "")} … ${text(upper).replace(" %", "")}` : "",
  };
}

/**
 * Formats a signed difference between two probabilities in percentage points, such as `−2.4 points` or
 * `+1.2e-7 points`, with its interval.
 */
export function formatRareChanceDifference(change: Estimate): FormattedEstimate {
  const { estimate, lower, upper } = change;
  if (Math.abs(estimate) >= DECIMAL_CHANCE_MIN)
    return formatRoughInterval(change, (value) => [100 * value, " points"], "+");
  const text = (x: number): string => `${x < 0 ? "−" : "+"}${Math.abs(100 * x).toExponential(1)}`;
  const hasBounds = Number.isFinite(lower) && Number.isFinite(upper);
  return {
    estimate: `${text(estimate)} points`,
    interval: hasBounds ? `${text(lower)} … ${text(upper)}` : "",
  };
}
