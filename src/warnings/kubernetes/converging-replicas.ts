/**
 * Warns about replicas that start on enough different hypervisors, but can later end up on the same one when
 * the VMs of their nodes move. Replicas that already share a hypervisor at the start are reported as a single
 * point of failure instead.
 */

import { type SampledPlacement, sampledPlacements } from "../../engine/failure-tests/sampled-placements.ts";
import type { Model } from "../../model/model.ts";
import { sum } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import {
  findSinglePoints,
  minMembersLostToFail,
  type RedundantGroup,
  redundantGroupsIn,
} from "../single-points/fatal-losses.ts";
import { SinglePointFinder } from "../single-points/single-points.ts";
import type { ScenarioFinding } from "../warning.ts";
import { type ClusterWithWorkloads, type PodGroup, workloadKeysOf } from "./pod-clusters.ts";
import { VmMoveAnalyzer } from "./vm-moves.ts";

/**
 * The maximum number of a workload's nodes that are assumed to end up on one hypervisor, because more nodes
 * rarely do. The limit does not apply if the workload has its own placement constraint across hypervisors.
 * Such a workload evidently relies on its nodes being separated.
 */
const NODES_THAT_MEET = 2;
const PLACEMENTS = 4;

export function replicaColocationRiskWarnings(
  model: Model,
  { cluster, topologies, workloads }: ClusterWithWorkloads,
): ScenarioFinding[] {
  const moves = new VmMoveAnalyzer(model);
  const vmGroups = [...new Set(cluster.hosts.flatMap((node) => moves.groupOf(node) ?? []))];
  const movers = new Map(vmGroups.map((group) => [group, moves.moversOf(group)]));
  if (vmGroups.every((group) => movers.get(group) === undefined)) return [];
  const { certain, possible } = findSinglePoints(model, new SinglePointFinder(model));
  const reported = new Set(
    [
      ...certain.map(({ of, point }) => ({ of, point })),
      ...possible.map(({ of, points: [point] }) => ({ of, point })),
    ]
      .filter(({ point }) => point >= model.domains.length)
      .map(({ of }) => of.parts),
  );
  const byGroup = new Map(workloads.map((each) => [each.group, each]));
  const placements = sampledPlacements(model, PLACEMENTS);
  const atRisk = redundantGroupsIn(model).flatMap((of): { pods: PodGroup; vms: number[] }[] => {
    const [{ kind, index }] = of.parts;
    const pods = kind === "instance" ? byGroup.get(model.instances[index].group) : undefined;
    if (pods === undefined || reported.has(of.parts)) return [];
    const hasRule = pods.workload.constraints.some(({ topology }) => topologies[topology].followsVm);
    const limit = hasRule ? Infinity : NODES_THAT_MEET;
    const vms = [...new Set(pods.nodes.flatMap((node) => moves.groupOf(node) ?? []))];
    const isAtRisk =
      vms.some((group) => movers.get(group) !== undefined) &&
      placements.some((placement) => canConverge(moves, of, placement, limit));
    return isAtRisk ? [{ pods, vms }] : [];
  });
  if (atRisk.length === 0) return [];
  const vms = [...new Set(atRisk.flatMap((each) => each.vms))];
  const group = vms.find((each) => movers.get(each) !== undefined) as number;
  // One anti-affinity rule per VM group is enough if each group has at least as many hosts as VMs and the
  // groups share no host, as in separate clusters.
  const hosts = vms.map((each) => moves.hostsOf(each));
  const hasRoom = vms.every(
    (each, i) => model.instances.filter((vm) => vm.group === each).length <= hosts[i].length,
  );
  const isRuleEnough = hasRoom && new Set(hosts.flat()).size === hosts.flat().length;
  const figures = {
    vms: joined((isRuleEnough ? vms : [group]).map((each) => model.groups[each].name)),
    moved_by: movers.get(group) as string,
    fix: isRuleEnough ? ("rule" as const) : ("node group" as const),
  };
  const parts = workloadKeysOf(atRisk.map(({ pods }) => pods));
  return [{ code: "replicas-can-converge", parts, figures, path: atRisk[0].pods.path, atKey: true }];
}

/**
 * Returns whether moving node VMs can make one hypervisor a single point of failure for the pods of the
 * redundant group `of`. The moves must obey the hard placement rules, and at most `limit` nodes may share a
 * hypervisor.
 */
function canConverge(
  moves: VmMoveAnalyzer,
  of: RedundantGroup,
  placement: SampledPlacement,
  limit: number,
): boolean {
  const nodes = of.parts.flatMap(({ kind, index }) =>
    kind === "instance" && placement[index] >= 0 ? placement[index] : [],
  );
  const fullestFirst = groupByKey(nodes, (node) => node).sort(([, a], [, b]) => b.length - a.length);
  const podsOnHost = new Map<number, number[]>();
  for (const [group, same] of groupByKey(fullestFirst, ([node]) => moves.groupOf(node))) {
    if (group === undefined) continue;
    const counts = same.slice(0, Math.min(limit, moves.mostPerHost(group))).map(([, pods]) => pods.length);
    for (const host of moves.hostsOf(group))
      podsOnHost.set(host, [...(podsOnHost.get(host) ?? []), ...counts]);
  }
  const sumOfLargest = (counts: number[]): number => sum(counts.sort((a, b) => b - a).slice(0, limit));
  return [...podsOnHost.values()].some((counts) => sumOfLargest(counts) >= minMembersLostToFail(of));
}
