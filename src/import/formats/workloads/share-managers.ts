/** Matches the pods of Longhorn's share managers to the workloads that mount their volumes. */
import type { RunningWorkload } from "./controllers.ts";
import type { Manifests } from "./manifests.ts";
import { createObjectFinder } from "./objects.ts";
import { controllerOf } from "./pods.ts";
import type { PodManifest, WorkloadManifest } from "./schemas.ts";

function isShareManager(pod: PodManifest): boolean {
  return controllerOf(pod)?.kind === "ShareManager";
}

/**
 * Returns the share manager of each workload whose only claim has one. The model runs that manager as a part
 * of the workload.
 */
export function shareManagersOf(
  all: readonly RunningWorkload[],
  { claims }: Manifests,
): Map<WorkloadManifest, RunningWorkload> {
  const managers = all.filter(({ pods }) => pods.some(isShareManager));
  if (managers.length === 0) return new Map();
  // A share manager has the name of its volume.
  const ofVolume = new Map(managers.map((each) => [controllerOf(each.pods[0])?.name, each]));
  const claimsNamed = createObjectFinder(claims);
  return new Map(
    all.flatMap(({ workload }) => {
      const { template, volumeClaimTemplates } = workload.spec;
      const names = template.spec.volumes.flatMap(
        ({ persistentVolumeClaim: claim }) => claim?.claimName ?? [],
      );
      if (names.length !== 1 || volumeClaimTemplates.length > 0) return [];
      const manager = ofVolume.get(
        claimsNamed(names[0], workload.metadata.namespace).at(0)?.spec?.volumeName,
      );
      return manager === undefined ? [] : [[workload, manager]];
    }),
  );
}
