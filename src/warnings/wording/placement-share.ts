/**
 * Formats the share of sampled placements in which a warning applies, with only as much precision as the
 * sample size supports.
 */
import { formatWholePercent } from "../../text/format/format.ts";

/**
 * How often a warning applies: `placements` is the number of sampled placements, and `probability` is the
 * share of them in which it applies.
 */
export interface AffectedPlacementShare {
  readonly probability: number;
  readonly placements: number;
}

/** Returns a phrase such as `55 % of placements`, or `3 of 8 sampled placements` for a small sample. */
export function placementShareText({ probability, placements }: AffectedPlacementShare): string {
  if (placements < 100) return `${Math.round(probability * placements)} of ${placements} sampled placements`;
  if (probability === 1) return "all placements";
  const step = placements < 400 ? 0.1 : 0.05;
  if (probability < 0.7 * step) return `less than ${formatWholePercent(step)} of placements`;
  if (probability > 1 - 0.7 * step) return `more than ${formatWholePercent(1 - step)} of placements`;
  return `${formatWholePercent(step * Math.round(probability / step))} of placements`;
}
