/** The period to which a result refers: a year, or the length of a drill, which is never scaled to a year. */

import type { Result } from "../../metrics/estimates/result.ts";
import type { Estimate } from "../../text/format/estimate.ts";
import { YEAR } from "../../text/units.ts";
import { overPeriod } from "../read/design-service.ts";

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
export function inPeriod(result: Timed, perYear: Estimate): Estimate {
  return overPeriod(perYear, periodOf(result));
}
