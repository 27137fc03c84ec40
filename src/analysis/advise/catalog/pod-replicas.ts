/** Adds a replica to a Deployment. */
import type { CatalogEntry } from "./entry.ts";
import { scale, workloadTarget } from "./kubectl.ts";
import { resized } from "./resizing.ts";
import { SOURCES, shell } from "./settings.ts";

export const podReplicas: CatalogEntry = {
  id: "pod-replicas",
  title: "Add replicas to workloads",
  kind: "setting",
  dependsOnPlacement: true,
  sideEffects:
    "The application must tolerate another replica, which uses capacity. An autoscaler needs a higher minimum instead.",
  propose: (site) =>
    site.workloads
      // A new replica with a volume would start without the data.
      .filter(
        ({ workload, areMembers }) =>
          workload?.kind === "Deployment" && !workload.attachesVolume && !workload.boundTo && !areMembers,
      )
      .map((group) => {
        const count = group.instances.length + 1;
        const command = scale(workloadTarget(group), count - 1, count);
        return {
          subject: group.label,
          title: `Run ${count} replicas of ${group.label} instead of ${count - 1}`,
          patch: resized(site, group, count),
          setting: shell("kubectl scale", [command], SOURCES.kubernetesApps),
        };
      }),
};
