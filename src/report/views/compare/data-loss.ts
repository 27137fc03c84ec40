/** The caveats that a difference in data loss adds to conclusions about downtime and cost. */
import type { Difference } from "../../../analysis/study/differences/difference.ts";
import type { Estimate } from "../../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  joinEstimateAndInterval,
} from "../../../text/format/rough.ts";
import { PairwiseDifferences } from "./design-pairs.ts";

/** The smallest additional data loss that adds a caveat to a conclusion, in seconds of writes per year. */
const MENTIONED_MIN = 1;

export interface ExtraDataLoss {
  readonly service: string;
  /** The additional data loss, in seconds of writes per year. */
  readonly excess: Estimate;
}

/** Returns the services that lose significantly more data in `variant` than in `other`, the worst first. */
export function servicesLosingMoreData(
  differences: readonly Difference[],
  variant: string,
  other: string,
): ExtraDataLoss[] {
  const rows = differences.filter(({ metric }) => metric === "data_lost_per_year");
  return [...new Set(rows.map(({ service }) => service))]
    .flatMap((service) => {
      const pairs = new PairwiseDifferences(rows, service, "data_lost_per_year");
      const excess = pairs.saved(other, variant);
      return pairs.isBetter(other, variant) && excess.estimate >= MENTIONED_MIN ? { service, excess } : [];
    })
    .sort((a, b) => b.excess.estimate - a.excess.estimate);
}

/**
 * Returns the message that follows the name of a service that loses more data in `variant` than in `other`.
 */
export function extraDataLossClause(
  { excess }: ExtraDataLoss,
  variant: string,
  other: string,
  period = "per year",
): string {
  return `loses ${joinEstimateAndInterval(formatRoughInterval(excess, DURATION_UNIT_SCALE))} more of its writes ${period} in ${variant} than in ${other}`;
}
