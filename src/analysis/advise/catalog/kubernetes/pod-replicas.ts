/** Adds a replica to a workload if it is safe to run another one. */

import {
  kubectlScaleCommand,
  kubectlTargetOfWorkload,
  workloadChangeInstructions,
} from "../commands/kubectl.ts";
import { DOCUMENTATION_URLS } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { resizingPatch } from "../patches/resizing.ts";
import type { SiteGroup } from "../site.ts";
import { canSafelyAddReplica, mayKeepLocalState } from "./workload-safety.ts";

export const podReplicas: ChangeCatalogEntry = {
  id: "pod-replicas",
  title: "Add replicas to workloads",
  kind: "setting",
  isPerWorkload: true,
  dependsOnPlacement: true,
  sideEffects: "Another replica uses capacity. An autoscaler needs a higher minimum instead.",
  propose: (site) =>
    site.workloads
      .filter((group) => canSafelyAddReplica(group) && !group.areMembers)
      .map((group) => {
        const count = group.instances.length + 1;
        const command = kubectlScaleCommand(kubectlTargetOfWorkload(group), count - 1, count);
        return {
          subject: group.label,
          title: `Run ${count} replicas of ${group.label} instead of ${count - 1}`,
          assumesNoState: mayKeepLocalState(group),
          ...(sharesTiedClaim(group) && {
            precondition: `The claim of ${group.label} is tied to one node or zone, so the saving needs a volume for each replica, or a ReadWriteMany one.`,
          }),
          patch: resizingPatch(site, group, count),
          setting: workloadChangeInstructions(
            group,
            "kubectl scale",
            [command],
            DOCUMENTATION_URLS.kubernetesApps,
          ),
        };
      }),
};

/**
 * Returns whether the pods of a Deployment share a volume claim that is tied to one node or zone. The
 * simulation does not model this sharing: it gives each replica its own volume.
 */
function sharesTiedClaim({ workload }: SiteGroup): boolean {
  return workload?.kind === "Deployment" && (workload.attachesVolume || workload.boundTo !== undefined);
}
