/** The degraded time of each design, and the caveats that it adds to conclusions about downtime and cost. */

import { SIDE_EFFECTS } from "../../../analysis/study/decision/thresholds.ts";
import type { Difference } from "../../../analysis/study/differences/difference.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import type { Estimate } from "../../../text/format/format.ts";
import { YEAR } from "../../../text/units.ts";
import { DEGRADED_SHOWN_MIN } from "../services.ts";
import { isNotablyDegraded } from "../study/service-columns.ts";
import { mapEstimate } from "./change.ts";
import { PairwiseDifferences } from "./design-pairs.ts";
import { rowsOfService } from "./design-rows.ts";

export function isDegradedInAnyRun(runs: readonly Result[], service: string): boolean {
  return rowsOfService(runs, service).some(({ figures }) => isNotablyDegraded(figures));
}

export interface ExtraDegradedTime {
  readonly service: string;
  /**
   * The additional degraded time, in seconds per period. The period is the `period` argument of
   * `servicesDegradedLonger`, a year by default.
   */
  readonly excess: Estimate;
}

/**
 * Returns the services that are significantly or materially degraded longer in `variant` than in `other`,
 * largest difference first. Each difference is scaled from a year to `period` seconds.
 */
export function servicesDegradedLonger(
  differences: readonly Difference[],
  variant: string,
  other: string,
  period = YEAR,
): ExtraDegradedTime[] {
  const rows = differences.filter(({ metric }) => metric === "degraded_per_year");
  return [...new Set(rows.map(({ service }) => service))]
    .flatMap((service) => {
      const pairs = new PairwiseDifferences(rows, service, "degraded_per_year");
      const excess = mapEstimate(pairs.saved(other, variant), (seconds) => (seconds * period) / YEAR);
      const isSignificant = pairs.isBetter(other, variant) && excess.estimate >= DEGRADED_SHOWN_MIN;
      return isSignificant || excess.estimate >= SIDE_EFFECTS.degraded_per_year.floor
        ? { service, excess }
        : [];
    })
    .sort((a, b) => b.excess.estimate - a.excess.estimate);
}
