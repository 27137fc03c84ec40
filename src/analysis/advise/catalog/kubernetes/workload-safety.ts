/** Decides whether a workload can run twice, or restart, without harm to its data. */
import { type SoftwareKind, softwareKindByName } from "../../../../catalog/stateful-software.ts";
import type { ReplicaObstacle } from "../../advice.ts";
import type { SiteGroup } from "../site.ts";

/** Returns the reason why `group` cannot safely run another replica, or undefined if it can. */
export function replicaObstacle(group: SiteGroup): ReplicaObstacle | undefined {
  const { replicable, isInEstate, workload, instances, storage } = group;
  if (replicable !== undefined) return replicable ? undefined : "declared";
  const runs = softwareOf(group);
  const isSingle = instances.length === 1;
  if (isStore(group)) return "store";
  if (runs === "singleton") return "singleton";
  if (workload?.kind !== "Deployment") return "stateful-set";
  if (runs === "writer" || workload.attachesVolume || workload.boundTo) return "volume";
  if (runs === undefined && isSingle && storage !== "ephemeral") return "volume";
  if (isSingle ? !surges(group) : workload.recreates && (isInEstate || runs !== undefined)) return "strategy";
  if (runs === undefined && isInEstate) return "old-estate";
  if (runs === "addressed" && isSingle) return "addressed";
  return runs === "worker" && isSingle ? "no-service" : undefined;
}

export function canSafelyAddReplica(group: SiteGroup): boolean {
  return replicaObstacle(group) === undefined;
}

/** Returns whether it is safe to change the pod template of `group`. Such a change replaces all its pods. */
export function canSafelyChangePodTemplate(group: SiteGroup): boolean {
  const hasVolume = group.storage !== "ephemeral" && group.runs !== "ephemeral-store";
  if (isStore(group) && !hasVolume) return false;
  // Only a StatefulSet or the Recreate strategy stops the old pod first. A Deployment's rolling update starts
  // the new pod while the old one is still terminating, even without a surge.
  const stopsFirst = group.workload?.kind !== "Deployment" || group.workload.recreates;
  return canSafelyAddReplica(group) || (hasVolume && stopsFirst);
}

/**
 * Returns whether `group` may keep local state: it has a single replica, and the scenario does not say
 * whether it can be replicated. Only its owner can then confirm that it is stateless.
 */
export function mayKeepLocalState({ instances, replicable }: SiteGroup): boolean {
  return instances.length === 1 && replicable === undefined;
}

function softwareOf({ runs, localName }: SiteGroup): SoftwareKind | undefined {
  return runs ?? softwareKindByName(localName);
}

function isStore(group: SiteGroup): boolean {
  return group.areMembers || softwareOf(group) === "store" || group.runs === "ephemeral-store";
}

/** Returns whether an update starts a new pod while the one that it replaces still runs. */
function surges({ workload }: SiteGroup): boolean {
  return workload?.kind === "Deployment" && !workload.recreates && workload.maxSurge > 0;
}
