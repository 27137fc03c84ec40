/**
 * The structure of nested clusters, in which the hosts of an inner cluster are instances of an outer cluster.
 */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../model.ts";

/**
 * Returns, for each instance, the host of a nested cluster that runs as that instance, or -1 if there is
 * none.
 */
export function nestedHostByInstance({ hosts, instances }: Model): Int32Array {
  const hostOf = new Int32Array(instances.length).fill(NONE);
  hosts.forEach(({ nestedIn }, host) => {
    if (nestedIn !== undefined) hostOf[nestedIn] = host;
  });
  return hostOf;
}

/**
 * Returns the indices of all clusters, sorted by nesting depth so that each follows the clusters that its
 * hosts run in. Clusters of equal depth keep the model's order.
 */
export function clustersOutermostFirst({ clusters, hosts, instances, groups }: Model): number[] {
  const depths = new Array<number>(clusters.length).fill(NONE);
  const depthOf = (cluster: number): number => {
    if (depths[cluster] !== NONE) return depths[cluster];
    let depth = 0;
    for (const host of clusters[cluster].hosts) {
      const { nestedIn } = hosts[host];
      if (nestedIn === undefined) continue;
      depth = Math.max(depth, 1 + depthOf(groups[instances[nestedIn].group].cluster));
    }
    depths[cluster] = depth;
    return depth;
  };
  return clusters.map((_, cluster) => cluster).sort((a, b) => depthOf(a) - depthOf(b));
}
