/** Finds the changes that can never drain a host, although nothing has failed. */
import { DEFAULT_PLACEMENT_OPTIONS } from "../engine/mechanisms/placement/options.ts";
import { Simulation } from "../engine/simulation.ts";
import { NONE } from "../kernel/none.ts";
import type { PlannedChange } from "../model/changes.ts";
import type { Cluster } from "../model/clusters.ts";
import { migratesWhenEvicted } from "../model/instances.ts";
import type { Model } from "../model/model.ts";
import type { PlacementRefusal } from "../model/placement-refusals.ts";
import { startingNew } from "../model/start/start.ts";
import { LATE_SHARE_MAX } from "./unkept-intervals.ts";
import type { ScenarioFinding } from "./warning.ts";
import type { RolloutObstacle } from "./wording/unkept-interval.ts";

/** Whether storage and rules let a host go depends on the placement, so an obstacle must be in this many. */
const PLACEMENTS = 4;

const RULE_REFUSALS: readonly PlacementRefusal[] = [
  "host affinity",
  "anti-affinity rule",
  "spread rule",
  "own pod",
];

export function blockedRolloutFindings(model: Model): ScenarioFinding[] {
  const changes = model.changes.filter((change) => drainedHostsOf(model, change).length > 0);
  if (changes.length === 0) return [];
  const simulation = new Simulation({ ...startingNew(model), isMetricsOnly: true });
  let blocked = changes.map((change) => ({ change, obstacle: undefined as RolloutObstacle | undefined }));
  for (let placement = 0; placement < PLACEMENTS && blocked.length > 0; placement++) {
    simulation.begin("blocked rollouts", placement);
    blocked = blocked
      .map(({ change }) => ({ change, obstacle: firstObstacleTo(change, simulation) }))
      .filter(({ obstacle }) => obstacle !== undefined);
  }
  return blocked.map(({ change, obstacle }) => ({
    code: "rollouts-wait",
    parts: [change.name],
    figures: { interval_s: change.every, ...obstacle },
    path: ["changes", change.name, "to"],
  }));
}

/** Returns the hosts of a change that can have an obstacle. A cluster that grows may gain room later. */
function drainedHostsOf(model: Model, { every, stages }: PlannedChange): number[] {
  const { hosts, clusters, stores, rules, groups, instances } = model;
  const ruled = new Set(
    rules.flatMap((rule) =>
      rule.must && rule.instances.length > 0 ? groups[instances[rule.instances[0]].group].cluster : [],
    ),
  );
  const mayBlock = clusters.map(
    (cluster, index) =>
      cluster.hosts.every((host) => hosts[host].joins === undefined) &&
      (cluster.admission.hosts > 0 ||
        ruled.has(index) ||
        stores.some((store) => store.kind === "replicated" && store.cluster === index)),
  );
  return stages
    .flatMap(({ kind, subjects }) => (kind === "host" && every < Infinity ? subjects : []))
    .filter((host) => mayBlock[hosts[host].cluster]);
}

function firstObstacleTo(change: PlannedChange, simulation: Simulation): RolloutObstacle | undefined {
  const { model, state } = simulation.context;
  const { admission, volumes } = simulation.mechanisms;
  const hosts = drainedHostsOf(model, change).filter((host) => state.isOpenAndManageable(host));
  const clusterOf = (host: number): Cluster => model.clusters[model.hosts[host].cluster];
  for (const host of hosts) {
    const cluster = clusterOf(host).name;
    if (!admission.admitsWithout(host)) return { cluster, obstacle: "admission" };
    if (!volumes.drainGate.canSpare(host)) return { cluster, obstacle: "storage" };
  }
  const held = hosts
    .filter((host) => (change.whenBlocked ?? clusterOf(host).maintenance.whenBlocked) === "wait")
    .flatMap((host) => state.instancesOn(host).find((vm) => isHeldByRules(vm, simulation)) ?? []);
  if (held.length === 0) return undefined;
  // A drain that gives up skips its host, and a few skipped hosts do not make a change late.
  const { name: cluster, maintenance } = clusterOf(state.hostOf[held[0]]);
  const isLate = maintenance.retries === Infinity || held.length > LATE_SHARE_MAX * hosts.length;
  return isLate ? { cluster, obstacle: "rule", instances: state.groupOf(held[0]).name } : undefined;
}

/** Returns whether a drain must migrate `vm`, although its hard rules allow it no other host. */
function isHeldByRules(vm: number, { context: { model, state }, mechanisms }: Simulation): boolean {
  const group = state.groupOf(vm);
  const { placement } = mechanisms;
  const { start } = state.rules.ofInstance;
  const migrates = migratesWhenEvicted(group) && model.clusters[group.cluster].migration.enabled;
  if (!migrates || start[vm] === start[vm + 1]) return false;
  const other = placement.choose(vm, DEFAULT_PLACEMENT_OPTIONS, (host) => host !== state.hostOf[vm]);
  if (other !== NONE) return false;
  const refusals = placement.refusalsOf(vm, DEFAULT_PLACEMENT_OPTIONS);
  return refusals.length > 0 && refusals.every((refusal) => RULE_REFUSALS.includes(refusal));
}
