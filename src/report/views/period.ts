/** The period to which a result refers: a year, or the length of a drill, which is never scaled to a year. */
import type { Result } from "../../metrics/estimates/result.ts";
import { DEFAULT_PRECISION_GOAL } from "../../runner/precision.ts";
import type { Estimate } from "../../text/format/estimate.ts";
import { formatDuration } from "../../text/format/format.ts";
import { DURATION_UNIT_SCALE, formatRoughInterval } from "../../text/format/rough.ts";
import { YEAR } from "../../text/units.ts";
import type { Cell } from "../document/document.ts";

/** A run or a sweep. */
interface Stored {
  readonly run: { readonly happened?: unknown; readonly drill?: boolean };
}

interface Timed extends Stored {
  readonly run: Stored["run"] & { readonly horizon_s: number; readonly warm_up_s: number };
}

export function isDrill({ run }: Stored): boolean {
  return run.drill ?? run.happened !== undefined;
}

export function areDrills(runs: readonly Pick<Result, "run">[]): boolean {
  return runs.every(isDrill);
}

/** Returns the period in seconds. */
export function periodOf(result: Timed): number {
  return isDrill(result) ? result.run.horizon_s - result.run.warm_up_s : YEAR;
}

export function perPeriod(result: Stored): string {
  return isDrill(result) ? "per drill" : "per year";
}

/** Converts a stored rate per year to the period of `result`. */
export function inPeriod(result: Timed, { estimate, lower, upper }: Estimate): Estimate {
  const years = periodOf(result) / YEAR;
  return { estimate: estimate * years, lower: lower * years, upper: upper * years };
}

/**
 * Formats a time in a drill. It has an interval only if the replications differ enough to leave the mean
 * imprecise. `isAgreed` says that they all have the same value.
 */
export function drillTimeCell(total: Estimate, isAgreed: boolean): Cell {
  const { estimate, lower, upper } = total;
  if (estimate === 0) return { estimate: "none", interval: "" };
  const isPrecise = isAgreed || upper - lower <= 2 * DEFAULT_PRECISION_GOAL.precision * estimate;
  return isPrecise
    ? { estimate: formatDuration(estimate), interval: "" }
    : formatRoughInterval(total, DURATION_UNIT_SCALE);
}
