/**
 * Defines the order in which hosts are added to a cluster. The order does not depend on the load, so a larger
 * design contains every smaller one.
 */

import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { ClusterToSize, HostCounts } from "./design.ts";

/**
 * Returns `counts` after `steps` hosts have joined a cluster. Each step chooses a host group by these
 * criteria, in order:
 * - Groups that serve different affinity rules keep today's proportions.
 * - The location with the fewest hosts comes first.
 * - Hosts that exist today are reused before any is bought.
 * - Larger hosts come first.
 */
export function countsAfterAddingHosts(
  counts: HostCounts,
  { today, traits }: ClusterToSize,
  steps: number,
): HostCounts {
  const more = { ...counts };
  // Groups `paths` by `keyOf`, and returns the group with the lowest `rank`.
  const least = (
    paths: readonly string[],
    keyOf: (path: string) => unknown,
    rank: (same: string[]) => number,
  ): string[] =>
    groupByKey(paths, keyOf)
      .map(([, same]) => same)
      .reduce((a, b) => (rank(b) < rank(a) ? b : a));
  const hostsIn = (paths: string[]): number => sumBy(paths, (path) => more[path]);
  // Adding half a host makes this the Sainte-Laguë method, which favors neither large nor small groups.
  const shareOf = (paths: string[]): number => (hostsIn(paths) + 0.5) / sumBy(paths, (path) => today[path]);
  for (let i = 0; i < steps; i++) {
    const pinned = least(Object.keys(today), (path) => traits[path].pins, shareOf);
    const local = least(pinned, (path) => traits[path].places, hostsIn);
    const unused = local.filter((path) => more[path] < today[path]);
    const largest = least(
      unused.length > 0 ? unused : local,
      (path) => traits[path].size,
      ([path]) => -traits[path].size,
    );
    more[least(largest, String, shareOf)[0]]++;
  }
  return more;
}
