/** Checks the claims of pods: whether they are being deleted, and whether other nodes can attach them. */

import { z } from "zod";
import { valueAt } from "../../../scenario/paths.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { optionalList } from "../../formats/kubernetes.ts";
import type { CsiDrivers } from "../../formats/workloads/csi-drivers.ts";
import type { Manifests } from "../../formats/workloads/manifests.ts";
import { isPodReady } from "../../formats/workloads/pods.ts";
import {
  METADATA,
  missingOrNull,
  optionalCount,
  type PodManifest,
  type WorkloadManifest,
} from "../../formats/workloads/schemas.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

const NAMES_MAX = 3;

const DRIVER = z.object({ name: z.string(), allocatable: missingOrNull(z.object({ count: optionalCount })) });
const CSI_NODE = z.object({ metadata: METADATA, spec: z.object({ drivers: optionalList(DRIVER) }) });

/**
 * Returns, for each node, the CSI drivers that it has, each with the number of volumes that it can attach.
 */
export function attachLimitsOf({ read }: Manifests): Map<string, Map<string, number>> {
  return new Map(
    read("CSINode", CSI_NODE).map(({ metadata, spec }) => [
      metadata.name,
      new Map(spec.drivers.map(({ name, allocatable }) => [name, allocatable?.count ?? Infinity])),
    ]),
  );
}

/**
 * Finds the PersistentVolumeClaims that are being deleted. Such a claim exists only as long as its pod uses
 * it, so evicting the pod completes the deletion.
 */
export function checkDeletedClaims(cluster: LiveCluster): void {
  for (const live of cluster.movablePods)
    for (const [name, { volumeName = "" }] of cluster.claimsOf(live.pod)) {
      const claim = cluster.rawOf("PersistentVolumeClaim", { metadata: { ...live.pod.metadata, name } });
      if (!valueAt(claim, ["metadata", "deletionTimestamp"])) continue;
      const volume = cluster.rawOf("PersistentVolume", {
        metadata: { name: volumeName, namespace: undefined },
      });
      const fate =
        valueAt(volume, ["spec", "persistentVolumeReclaimPolicy"]) === "Retain"
          ? "its volume is kept, but no claim refers to it"
          : "its volume is deleted with it";
      cluster.describe(live, {
        erases: { check: "disks", messageSuffix: `loses the data of the claim ${name}: ${fate}` },
      });
      cluster.refuseSuccessor(live, {
        check: "disks",
        messageSuffix: `gets no successor with its data, because its claim ${name} is being deleted`,
      });
    }
}

/**
 * Finds the pods whose replacement could not attach their volume, for example because the volume is lost or
 * its zone was renamed.
 */
export function checkLostVolumes(cluster: LiveCluster): void {
  for (const live of cluster.movablePods)
    for (const [name, { unreachable }] of cluster.claimsOf(live.pod)) {
      const claim = cluster.rawOf("PersistentVolumeClaim", { metadata: { ...live.pod.metadata, name } });
      const refuse = (reason: string): void =>
        cluster.refuseSuccessor(live, { check: "disks", messageSuffix: `stays Pending, because ${reason}` });
      if (valueAt(claim, ["status", "phase"]) === "Lost") refuse(`its claim ${name} has lost its volume`);
      else if (unreachable === "certainly") refuse(`no node matches the node affinity of its volume ${name}`);
      else if (unreachable)
        cluster.doubt(
          [live],
          "disks",
          `The volume ${name} of ${live.imported.label} requires a label that no node in the exports has.`,
        );
    }
}

/**
 * Finds the nodes that lack the CSI driver of a pod's volume, or whose node plugin is not ready. The
 * scheduler does not check this, so the pod can get stuck there.
 */
export function checkCsiDriversOnNodes(cluster: LiveCluster, csi: CsiDrivers): void {
  const unreadyByDriver = new Map<string, Set<string | undefined>>();
  const drivers = attachLimitsOf(cluster.manifests);
  for (const live of cluster.movablePods)
    for (const { csiDriver } of cluster.claimsOf(live.pod).values()) {
      if (csiDriver === undefined) continue;
      const allowed = cluster.draft.model.instances[live.replica].variant?.workload?.allowed;
      const names = [...cluster.nodes].flatMap(([{ name }, host]) => (allowed?.[host] ? name : []));
      if (names.some((name) => !drivers.has(name))) cluster.missingInputs.add("attach-limits");
      const unready = unreadyByDriver.getOrInsertComputed(csiDriver, () =>
        nodesWithUnreadyPlugin(cluster, csi.nodePluginsOf(csiDriver)),
      );
      const own = live.pod.spec?.nodeName ?? "";
      const lacking = names.filter(
        (name) => drivers.get(name)?.has(csiDriver) === false || unready.has(name),
      );
      if (lacking.length === 0) continue;
      const state = lacking.some((name) => unready.has(name)) ? "ready" : "registered";
      const text = `A pod of ${live.imported.label} may go to ${formatAbridgedNameList(lacking, NAMES_MAX, " or ")}, where the CSI driver ${csiDriver} is not ${state}.`;
      cluster.doubt([live], "attach-limits", text);
      const isCertain = drivers.get(own)?.has(csiDriver) || state === "ready";
      if (isCertain && names.every((name) => name === own || lacking.includes(name)))
        keepOff(cluster, live, lacking);
    }
}

function nodesWithUnreadyPlugin(
  { pods }: LiveCluster,
  plugins: readonly WorkloadManifest[],
): Set<string | undefined> {
  const own = pods.flatMap(({ workload, pod }) => (plugins.includes(workload) ? pod : []));
  const nodesOf = (some: readonly PodManifest[]) => new Set(some.map(({ spec }) => spec?.nodeName));
  return nodesOf(own).difference(nodesOf(own.filter(isPodReady)));
}

function keepOff(cluster: LiveCluster, live: LivePod, names: readonly string[]): void {
  const { model, instances } = cluster.draft;
  const outOfReach = new Set(instances[live.replica]?.outOfReach);
  for (const name of names) outOfReach.add(cluster.hostOf(name) as number);
  const allowed = model.instances[live.replica].variant?.workload?.allowed?.map((isAllowed, host) =>
    outOfReach.has(host) ? 0 : isAllowed,
  );
  cluster.describe(live, { outOfReach });
  cluster.vary(live, { workload: { allowed } });
}
