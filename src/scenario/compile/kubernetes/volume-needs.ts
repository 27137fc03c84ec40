/** Compiles what the detaching and attaching of a workload's volumes needs. */
import type { Cluster } from "../../../model/clusters.ts";
import type { DiskRelease, PodStartDependency } from "../../../model/kubernetes.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { HYPERVISOR_API } from "../../load/imported-names.ts";
import type { WorkloadSpec } from "../../schema/workloads.ts";
import type { Compilation } from "../compilation.ts";

/** These run on the nodes, so their volumes are no disks of the VMs. */
const STORAGE_ON_NODES = ["longhorn", "ceph"];

export function volumeNeedsOf(
  compilation: Compilation,
  group: number,
  spec: WorkloadSpec,
): PodStartDependency[] {
  const { names, groups } = compilation;
  const { cluster, workload } = groups[group];
  const stated = spec.needsToAttach?.flatMap((name): ComponentRef[] => {
    if (name.name === "none") return [];
    if (name.name === HYPERVISOR_API) return hypervisorApisOf(compilation, cluster);
    const found = names.find(name, ["service", "domain"], "service or domain");
    return found?.indices.map((index) => ({ kind: found.kind, index })) ?? [];
  });
  if (!workload?.attachesVolume) return [];
  const needs =
    stated ?? (isDiskOfVm(compilation, group, spec) ? hypervisorApisOf(compilation, cluster) : []);
  return needs.map((need) => ({ ...need, isForNewPods: false, isForVolume: true }));
}

/**
 * Returns when a volume leaves a node whose hypervisor is down, or undefined if it does not wait for that.
 */
export function diskReleaseOf(
  compilation: Compilation,
  group: number,
  spec: WorkloadSpec,
): DiskRelease | undefined {
  const { scenario, groups } = compilation;
  if (!isDiskOfVm(compilation, group, spec)) return undefined;
  const releases = clustersBeneath(compilation, groups[group].cluster).flatMap(
    ({ name }) => scenario.clusters[name].on.needs?.disksOfLostVm?.heldUntil ?? [],
  );
  return releases.includes("placed") ? "placed" : releases[0];
}

function isDiskOfVm(
  { scenario, groups, clusters }: Compilation,
  group: number,
  { needsToAttach, storage }: WorkloadSpec,
): boolean {
  const { cluster, workload } = groups[group];
  if (!workload?.attachesVolume) return false;
  if (needsToAttach !== undefined) return needsToAttach.some(({ name }) => name === HYPERVISOR_API);
  return !STORAGE_ON_NODES.includes((storage ?? scenario.clusters[clusters[cluster].name].storage).name);
}

/** Returns the clusters that run the VMs of the nodes of `cluster`. */
function clustersBeneath({ clusters, hosts, instances, groups }: Compilation, cluster: number): Cluster[] {
  const outer = clusters[cluster].hosts.flatMap((node) => {
    const vm = hosts[node].nestedIn;
    return vm === undefined ? [] : clusters[groups[instances[vm].group].cluster];
  });
  return [...new Set(outer)];
}

/** Returns the management planes of the platforms that attach disks to the VMs of the nodes of `cluster`. */
function hypervisorApisOf(compilation: Compilation, cluster: number): ComponentRef[] {
  const planes = clustersBeneath(compilation, cluster).flatMap(({ name, management }) =>
    management >= 0 && compilation.scenario.clusters[name].on.needs?.management.volume ? management : [],
  );
  return [...new Set(planes)].map((index) => ({ kind: "service", index }));
}
