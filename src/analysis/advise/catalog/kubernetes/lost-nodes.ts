/** Holds the code shared by the catalog entries that release the pods of a lost node. */
import type { CatalogDesignView, SiteCluster, SiteGroup } from "../site.ts";

export const POWER_OFF_WARNING = "The node must be off first, or two writers can corrupt a volume.";

/**
 * Returns the workloads of `cluster` whose pods stay stuck on a lost node, although they could run on another
 * node.
 */
export function strandedWorkloadsIn(site: CatalogDesignView, cluster: SiteCluster): SiteGroup[] {
  return site.groups.filter(
    ({ cluster: { name }, workload }) =>
      name === cluster.name &&
      workload !== undefined &&
      !(workload.isStatic || workload.isDaemon || workload.isReleased || workload.boundTo === "node") &&
      (workload.kind === "StatefulSet" || workload.attachesVolume),
  );
}
