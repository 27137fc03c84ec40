/** Lists the workloads of Kubernetes clusters with the facts that several warnings need. */

import type { SampledPlacement } from "../../engine/failure-tests/sampled-placements.ts";
import { NONE } from "../../kernel/none.ts";
import type { Cluster } from "../../model/clusters.ts";
import type { TopologyLabel, Workload } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import type { Scenario } from "../../scenario/index.ts";
import type { KeyPath } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { instanceGroupPaths } from "../placement.ts";

/** A Kubernetes workload, such as a Deployment or StatefulSet, with its replicas and its allowed nodes. */
export interface PodGroup {
  readonly group: number;
  /**
   * The workload's key in the scenario. If the scenario key `per` copies the workload for each service, all
   * copies have the same `key`.
   */
  readonly key: string;
  readonly path: KeyPath;
  readonly workload: Workload;
  readonly replicas: readonly number[];
  /** The nodes that the workload's node affinity allows. */
  readonly nodes: readonly number[];
}

export interface ClusterWithWorkloads {
  readonly cluster: Cluster;
  readonly topologies: readonly TopologyLabel[];
  readonly workloads: readonly PodGroup[];
}

export function clustersWithWorkloads(scenario: Scenario, model: Model): ClusterWithWorkloads[] {
  const clusters = model.clusters.filter(({ kubernetes }) => kubernetes !== undefined);
  const paths = clusters.length === 0 ? [] : instanceGroupPaths(scenario, model);
  return clusters.map((cluster) => ({
    cluster,
    topologies: cluster.nodes?.topologies ?? [],
    workloads: groupByKey(cluster.instances, (replica) => model.instances[replica].group).map(
      ([group, replicas]) => {
        const workload = model.groups[group].workload as Workload;
        const path = paths[group];
        return {
          group,
          key: String(path.at(-1)),
          path,
          workload,
          replicas,
          nodes: allowedNodesFor(cluster, workload),
        };
      },
    ),
  }));
}

/** Returns the nodes of `cluster` that the node affinity of `workload` allows. */
export function allowedNodesFor({ hosts }: Cluster, { allowed }: Workload): readonly number[] {
  return allowed === undefined ? hosts : hosts.filter((node) => allowed[node] === 1);
}

/** Returns the distinct scenario keys of `workloads`. */
export function workloadKeysOf(workloads: readonly PodGroup[]): string[] {
  return [...new Set(workloads.map(({ key }) => key))];
}

/** Returns the topology domain with which `node` is labeled in `placement`, or -1 if it has none. */
export function topologyDomainOfNode(
  model: Model,
  { placeOfHost }: TopologyLabel,
  node: number,
  placement: SampledPlacement,
): number {
  let host = node;
  while (host >= 0 && placeOfHost[host] === NONE)
    host = placement[model.hosts[host].nestedIn ?? NONE] ?? NONE;
  return host < 0 ? NONE : placeOfHost[host];
}
