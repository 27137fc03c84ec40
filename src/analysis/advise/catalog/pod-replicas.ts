/** Adds a replica to a workload that can have one. */

import type { CatalogEntry } from "./entry.ts";
import { scale, workloadTarget } from "./kubectl.ts";
import { resized } from "./resizing.ts";
import { SOURCES, shell } from "./settings.ts";
import { isReplicable, mayKeepState } from "./workload-safety.ts";

export const podReplicas: CatalogEntry = {
  id: "pod-replicas",
  title: "Add replicas to workloads",
  kind: "setting",
  isPerWorkload: true,
  dependsOnPlacement: true,
  sideEffects:
    "Another replica uses capacity, and must be able to mount any claim of the others. An autoscaler needs a higher minimum instead.",
  propose: (site) =>
    site.workloads
      .filter((group) => isReplicable(group) && !group.areMembers)
      .map((group) => {
        const count = group.instances.length + 1;
        const command = scale(workloadTarget(group), count - 1, count);
        return {
          subject: group.label,
          title: `Run ${count} replicas of ${group.label} instead of ${count - 1}`,
          assumesNoState: mayKeepState(group),
          patch: resized(site, group, count),
          setting: shell("kubectl scale", [command], SOURCES.kubernetesApps),
        };
      }),
};
