/** Warns about topology labels that go stale, because a node keeps its label when its VM moves. */

import {
  type SampledPlacement,
  SMALL_PLACEMENT_SAMPLE_SIZE,
  sampledPlacements,
} from "../../engine/failure-tests/sampled-placements.ts";
import { NONE } from "../../kernel/none.ts";
import type { TopologyLabel } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import type { Scenario } from "../../scenario/index.ts";
import type { KeyPath } from "../../scenario/paths.ts";
import type { AnyInstanceGroupSpec } from "../../scenario/schema/workloads.ts";
import { type HostOrDomainId, SinglePointFinder } from "../single-points/single-points.ts";
import type { ScenarioFinding } from "../warning.ts";
import {
  type ClusterWithWorkloads,
  type PodGroup,
  topologyDomainOfNode,
  workloadKeysOf,
} from "./pod-clusters.ts";
import { VmMoveAnalyzer } from "./vm-moves.ts";

const NO_PLACEMENT: SampledPlacement = new Int32Array(0);

export function staleLabelWarnings(
  scenario: Scenario,
  model: Model,
  pods: ClusterWithWorkloads,
): ScenarioFinding[] {
  const { cluster, topologies, workloads } = pods;
  if (cluster.hosts.every((node) => model.hosts[node].nestedIn === undefined)) return [];
  const moves = new VmMoveAnalyzer(model);
  const points = new SinglePointFinder(model);
  const spec = scenario.clusters[cluster.name];
  return topologies.flatMap((topology, index): ScenarioFinding[] => {
    if (topology.followsVm || topology.name === "host") return [];
    const isZone = index === cluster.nodes?.zone;
    const users = workloads.filter((each) => keyThatUses(scenario, each, topology.name, isZone));
    if (users.length === 0 && !isZone) return [];
    const nodes = isZone ? cluster.hosts : [...new Set(users.flatMap((each) => each.nodes))];
    const family = familyBehind(model, points, topology, nodes);
    if (family === undefined) return [];
    const placeOf = (host: number): HostOrDomainId => pointOf(points, family, host, NO_PLACEMENT);
    const movable = [...new Set(nodes.flatMap((node) => moves.groupOf(node) ?? []))].flatMap((group) => {
      const movers = moves.moversOf(group, placeOf);
      return movers === undefined ? [] : [{ group, movers }];
    });
    const example = movable.flatMap(({ group }) => moves.hostsOf(group).map(placeOf)).find((at) => at >= 0);
    if (example === undefined) return [];
    const figures = {
      label: topology.name,
      vms: model.groups[movable[0].group].name,
      moved_by: movable[0].movers,
      domain_kind: typeof family === "string" ? family : "host",
      example: points.nameOf(example),
    };
    const path: KeyPath =
      users.length > 0
        ? [...users[0].path, keyThatUses(scenario, users[0], topology.name, isZone) as string]
        : ["clusters", cluster.name, spec.zone === undefined ? "hosts" : "zone"];
    return [
      {
        code: "stale-node-label",
        parts: users.length > 0 ? workloadKeysOf(users) : [cluster.name],
        figures,
        path,
      },
    ];
  });
}

/**
 * Returns the name of the workload's setting (`apart`, `spread`, `preferApart` or `zonal`) that refers to the
 * topology `label`, or undefined if none does.
 */
function keyThatUses({ clusters }: Scenario, { path, key }: PodGroup, label: string, isZone: boolean) {
  const { workload: spec } = (clusters[path[1]].instances?.[key] ?? {}) as AnyInstanceGroupSpec;
  if (spec?.apart?.some(({ name }) => name === label)) return "apart";
  if (spec?.spread?.some(({ over }) => over.name === label)) return "spread";
  if (spec?.preferApart?.some(({ name }) => name === label)) return "preferApart";
  return isZone && spec?.zonal ? "zonal" : undefined;
}

/**
 * Returns the host or domain in `family` on which `host` depends as a single point of failure in `placement`,
 * or -1 if there is none. `family` is a kind of domain, such as "rack", or the index of a cluster of hosts.
 */
function pointOf(
  points: SinglePointFinder,
  family: string | number,
  host: number,
  placement: SampledPlacement,
) {
  const all = points.of({ kind: "host", index: host }, placement, false);
  return all.find((point) => points.familyOf(point) === family) ?? NONE;
}

/**
 * Returns the physical counterpart of a topology label. The result is either a kind of domain, such as
 * "rack", or the index of a cluster whose hosts the label stands for. A kind of domain with the same name as
 * the label is preferred. Any other counterpart must group the nodes exactly as the label does, in every
 * sampled initial placement.
 */
function familyBehind(
  model: Model,
  points: SinglePointFinder,
  topology: TopologyLabel,
  nodes: readonly number[],
): string | number | undefined {
  const placements = sampledPlacements(model, SMALL_PLACEMENT_SAMPLE_SIZE);
  const labeled = nodes.filter(
    (node) =>
      model.hosts[node].nestedIn !== undefined &&
      topologyDomainOfNode(model, topology, node, placements[0]) !== NONE,
  );
  if (labeled.length === 0) return undefined;
  // `points.of` lists the node itself first, so that entry is skipped. The hosts and domains that the node
  // depends on are tried from the outermost inward, with locations before other dependencies.
  const [, ...around] = points.of({ kind: "host", index: labeled[0] }, placements[0], false);
  const families = around
    .toReversed()
    .sort((a, b) => Number(points.isPlace(b)) - Number(points.isPlace(a)))
    .map((point) => points.familyOf(point));
  if (families.includes(topology.name)) return topology.name;
  return families.find((family) =>
    placements.every((placement) => {
      const labels = labeled.map((node) => topologyDomainOfNode(model, topology, node, placement));
      const places = labeled.map((node) => pointOf(points, family, node, placement));
      const pairs = new Set(labels.map((label, i) => `${label} ${places[i]}`)).size;
      return pairs > 1 && pairs === new Set(labels).size && pairs === new Set(places).size;
    }),
  );
}
