/** Finds the large root causes and the single points of failure that remain after the recommended changes. */

import { momentsOf } from "../../statistics/moments.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { TargetServices } from "../designs/targets.ts";
import type { RemainingRisk } from "./advice.ts";
import type { AppliedChange } from "./candidates.ts";
import { mitigationHintFor, rootCauseCategoryOf } from "./considerations.ts";
import type { PatchedDesign } from "./design.ts";
import { type AdviceSearchState, blocksRolloutOrPlacement } from "./findings.ts";
import {
  groupSinglePointsOfFailure,
  isSameSinglePointGroup,
  type SinglePointOfFailureGroup,
  singlePointsOfFailureRemovedBy,
} from "./single-points.ts";

/**
 * The thresholds for reporting a root cause as a remaining risk. A cause is reported if it accounts for at
 * least the share `large` of the downtime, and less than the share `fixed` of its own downtime has been
 * removed.
 */
const SHARE = { large: 0.1, fixed: 0.5 };

/**
 * Returns whether a change is of a kind that can remove a single point of failure: a placement change or a
 * purchase.
 */
export function canFixSinglePointOfFailure({ candidate }: AppliedChange): boolean {
  return candidate.entry.dependsOnPlacement || candidate.kind === "purchase";
}

export function remainingRisksOf(
  findings: AdviceSearchState,
  baseline: PatchedDesign,
  targets: TargetServices,
): RemainingRisk[] {
  const { now, advised, plan } = findings;
  if (now === undefined) return [];
  const others = [...findings.others.values()]
    .filter((change) => !blocksRolloutOrPlacement(change))
    .sort((a, b) => b.saving.weighted.estimate - a.saving.weighted.estimate);
  const [causes, left] = [now, advised ?? now].map((evaluation) => evaluation.causes(targets));
  const total = [...causes.values()].reduce((sum, seconds) => sum + seconds, 0);
  const downtime = momentsOf(now.downtimes(targets)).mean;
  const ofCauses = [...causes]
    .filter(
      ([cause, seconds]) =>
        seconds >= SHARE.large * total && (left.get(cause) ?? 0) > (1 - SHARE.fixed) * seconds,
    )
    .sort((a, b) => b[1] - a[1])
    .map(([cause, seconds]): RemainingRisk => {
      const share = seconds / total;
      const fix = others.find(
        ({ saving, status }) =>
          status !== "overlapping" &&
          saving.risks.includes(cause) &&
          saving.weighted.lower > 0 &&
          saving.weighted.estimate >= SHARE.fixed * share * downtime,
      );
      const consider = mitigationHintFor(rootCauseCategoryOf(baseline.model, cause));
      return {
        subjects: [cause],
        share,
        affects: [],
        depends_on_placement: false,
        change: fix?.candidate.id ?? null,
        consider,
      };
    });
  // An interrupted search skips the single points of failure, because sampling the placements would delay its
  // exit.
  const weak = advised === undefined ? [] : groupSinglePointsOfFailure(plan.at(-1)?.after ?? baseline);
  const fixes = (weak.length === 0 ? [] : others)
    .filter(canFixSinglePointOfFailure)
    .map((change) => ({ id: change.candidate.id, removed: singlePointsOfFailureRemovedBy(change) }));
  const fixOf = (point: SinglePointOfFailureGroup): string | null =>
    fixes.find(({ removed }) => removed.some((each) => isSameSinglePointGroup(each, point)))?.id ?? null;
  const ofPoints = groupByKey(weak, (point) => `${point.kind} ${fixOf(point)}`).map(
    ([, alike]): RemainingRisk => ({
      subjects: [...new Set(alike.flatMap(({ points }) => points))],
      share: null,
      affects: [...new Set(alike.map(({ of }) => of))],
      depends_on_placement: alike.some(({ isCertain, points }) => !isCertain || points.length > 1),
      change: fixOf(alike[0]),
      consider: mitigationHintFor(alike[0].kind),
    }),
  );
  return [...ofCauses, ...ofPoints];
}
