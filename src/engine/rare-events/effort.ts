/**
 * How much to spend on the branches of a history rather than on further histories. Histories differ by what remains of failures that
 * came by themselves: a voter that was replaced in another's rack, say. Of that, branches tell nothing, however many there are.
 */
import { momentsOf, variance } from "../../statistics/moments.ts";
import type { Findings } from "./findings.ts";

/** Half as many branches are looked at so often. */
const HALVINGS = 6;

/**
 * The part of the planned branches, 1, 1/2, 1/4 ..., with which the figure that is known worst takes the fewest events to know.
 * `round` are histories one by one; `left` and `planned` are by figure the variances that were due to branches in these
 * and would be with the planned ones, relative to its square; `ordinary` and `events` what a history and its planned branches take.
 */
export function bestPart(
  round: readonly Findings[],
  left: readonly number[],
  planned: readonly number[],
  ordinary: number,
  events: number,
): number {
  const remaining = left.map((variance, figure) => Math.max(0, relativeVariance(round, figure) - variance));
  const effort = (part: number) =>
    (ordinary + events * part) *
    Math.max(...planned.map((variance, figure) => remaining[figure] + variance / part));
  const parts = Array.from({ length: HALVINGS }, (_, halvings) => 0.5 ** halvings);
  return parts.reduce((best, part) => (effort(part) < effort(best) ? part : best));
}

function relativeVariance(round: readonly Findings[], figure: number): number {
  const values = momentsOf(round.map((found) => found.figures[figure]));
  return values.mean > 0 ? variance(values) / values.mean ** 2 : 0;
}
