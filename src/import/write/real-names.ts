/**
 * Maps the names in estate.yaml to the real objects that they stand for, such as hosts and Kubernetes nodes.
 */
import type { RealCluster, RealHost, RealObjectsByCluster } from "../../scenario/real-names.ts";
import type { KubernetesNode } from "../node.ts";
import type { WrittenCluster } from "./cluster.ts";
import { type EstateNameAllocator, sortByName } from "./names.ts";
import type { GeneratedKubernetesCluster } from "./workloads.ts";

export function realObjectsByEstateName(
  clusters: readonly WrittenCluster[],
  withPods: readonly GeneratedKubernetesCluster[],
  names: EstateNameAllocator,
): RealObjectsByCluster {
  const hostOfNode = new Map(
    clusters.flatMap(({ name, source }) =>
      source.vms.flatMap(({ node, host }) =>
        node && host ? [[node.object, `${name}/${names.of(host)}`] as const] : [],
      ),
    ),
  );
  const ofKubernetes = ({ nodeNames, workloads, groupNames }: GeneratedKubernetesCluster): RealCluster => ({
    hosts: inOrder(
      [...nodeNames].map(([node, name]) => [name, { name: node.name, on: hostOfNode.get(node) }]),
    ),
    workloads: Object.fromEntries(workloads.map(({ real }, i) => [groupNames[i], real])),
    topologyKeys: topologyKeysOf([...nodeNames.keys()]),
  });
  return Object.fromEntries([
    ...clusters.map((cluster) => [cluster.name, ofHypervisors(cluster, clusters, names)]),
    ...withPods.map((cluster) => [cluster.name, ofKubernetes(cluster)]),
  ]);
}

function ofHypervisors(
  { source, instances }: WrittenCluster,
  all: readonly WrittenCluster[],
  names: EstateNameAllocator,
): RealCluster {
  const hasNamesake = all.some((other) => other.source !== source && other.source.name === source.name);
  const hosts = source.hosts.filter(({ isAssumed }) => !isAssumed);
  return {
    // Only vSphere clusters record a real name. The import invents the names of most other clusters, and no
    // command refers to them.
    name: source.platform === "vsphere" && !source.isStandalone ? source.name : undefined,
    datacenter: hasNamesake ? source.scope?.datacenter : undefined,
    hosts: inOrder(hosts.map((host) => [names.of(host), { name: host.name, zone: host.place.zone }])),
    vms: Object.fromEntries(
      instances.map((group) => [
        group.name,
        group.vms.map(({ name, namespace, resource }) => ({ name, namespace, resource })),
      ]),
    ),
    topologyKeys: source.nodes && topologyKeysOf(source.nodes),
  };
}

function inOrder(hosts: readonly [string, RealHost][]): RealCluster["hosts"] {
  return Object.fromEntries(sortByName(hosts, ([name]) => name));
}

function topologyKeysOf(nodes: readonly KubernetesNode[]): string[] {
  const first = nodes[0]?.labels ?? {};
  return Object.keys(first)
    .filter((key) => nodes.every(({ labels }) => Object.hasOwn(labels, key)))
    .filter((key) => nodes.some(({ labels }) => labels[key] !== first[key]))
    .sort();
}
