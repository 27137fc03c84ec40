/** Lists the single points of failure of a design, grouped so that they can be compared between designs. */

import { findSinglePoints } from "../../warnings/single-points/fatal-losses.ts";
import { SinglePointFinder } from "../../warnings/single-points/single-points.ts";
import { storageSinglePointWarnings } from "../../warnings/single-points/storage-single-points.ts";
import type { AppliedChange } from "./candidates.ts";
import type { PatchedDesign } from "./design.ts";

/**
 * The single points of failure of one quorum, service or datastore that are of the same kind, such as all
 * hosts or all racks.
 */
export interface SinglePointOfFailureGroup {
  /** The kind of domain, or "host". */
  readonly kind: string;
  readonly points: readonly string[];
  readonly of: string;
  /** Whether these components are single points of failure in every placement. */
  readonly isCertain: boolean;
}

export function groupSinglePointsOfFailure({ model }: PatchedDesign): SinglePointOfFailureGroup[] {
  const points = new SinglePointFinder(model);
  const { certain, possible } = findSinglePoints(model, points);
  const kindOf = (name: string): string =>
    model.domains.find((domain) => domain.name === name)?.level ?? "host";
  return [
    ...certain.map(({ point, of }) => ({ points: [points.nameOf(point)], of: of.name, isCertain: true })),
    ...possible.map((loss) => ({
      points: loss.points.map((point) => points.nameOf(point)),
      of: loss.of.name,
      isCertain: loss.probability === 1,
    })),
    ...storageSinglePointWarnings(model, points).map(({ parts: [point, of] }) => ({
      points: [point],
      of,
      isCertain: true,
    })),
  ].map((weak) => ({ ...weak, kind: kindOf(weak.points[0]) }));
}

/**
 * Returns the groups of single points of failure that a change eliminates. A group is eliminated only if its
 * quorum, service or datastore has no single point of failure of the group's `kind` left.
 */
export function singlePointsOfFailureRemovedBy({
  before,
  after,
}: AppliedChange): SinglePointOfFailureGroup[] {
  const earlier = groupSinglePointsOfFailure(before);
  const left = earlier.length === 0 ? [] : groupSinglePointsOfFailure(after);
  return earlier.filter((weak) => !left.some((other) => isSameSinglePointGroup(weak, other)));
}

export function isSameSinglePointGroup(a: SinglePointOfFailureGroup, b: SinglePointOfFailureGroup): boolean {
  return a.kind === b.kind && a.of === b.of;
}
