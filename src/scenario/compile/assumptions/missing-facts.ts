/** Collects the cautious defaults that depend on the rest of a scenario. */

import { assumed, type DefaultTree, sourced } from "../../../catalog/sourced-default.ts";
import { assumedArrayDefaults } from "./assumed-arrays.ts";
import { assumedLinkDefaults } from "./assumed-links.ts";
import { assumedLockDefaults } from "./assumed-locks.ts";
import { assumedOverheadDefaults } from "./assumed-overheads.ts";
import type { StatedSite } from "./stated-site.ts";

/** Returns the defaults with which to read the scenario again. Most scenarios need none. */
export function defaultsForMissingFacts(stated: StatedSite): DefaultTree[] {
  return [
    ...assumedArrayDefaults(stated),
    ...assumedLinkDefaults(stated),
    ...assumedLockDefaults(stated),
    ...assumedOverheadDefaults(stated),
    ...statelessPodDefaults(stated),
    ...volumeRecoveryDefaults(stated),
  ];
}

function statelessPodDefaults(stated: StatedSite): DefaultTree[] {
  const storage = sourced(
    "empty",
    "`recovery: reschedule` is for pods, which have no volume unless they state one",
  );
  return Object.keys(stated.scenario.clusters)
    .filter((cluster) => stated.hasStatelessPods(cluster))
    .map((cluster) => ({ clusters: { [cluster]: { storage } } }));
}

const RECOVERY_WITH_VOLUME = assumed(
  "people",
  "Kubernetes frees the volume of a lost node only when a responder deletes or taints the node",
);

/** `recovery: reschedule` is for stateless pods, so the pods with a stated volume wait for responders. */
function volumeRecoveryDefaults({ scenario, isStated }: StatedSite): DefaultTree[] {
  return Object.entries(scenario.clusters).flatMap(([cluster, { recovery, storage, instances = {} }]) =>
    Object.entries(instances).flatMap(([name, group]): DefaultTree[] => {
      const { name: kind, path } = group.storage ?? storage;
      const hasVolume = isStated(path) && !["local", "empty"].includes(kind);
      if (recovery.name !== "reschedule" || group.recovery !== undefined || !hasVolume) return [];
      return [{ clusters: { [cluster]: { instances: { [name]: { recovery: RECOVERY_WITH_VOLUME } } } } }];
    }),
  );
}
