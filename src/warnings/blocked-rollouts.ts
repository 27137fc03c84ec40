/** Finds the changes that can never drain a host, although nothing has failed. */
import { Simulation } from "../engine/simulation.ts";
import type { PlannedChange } from "../model/changes.ts";
import type { Model } from "../model/model.ts";
import { startingNew } from "../model/start/start.ts";
import type { ScenarioFinding } from "./warning.ts";
import type { RolloutObstacle } from "./wording/unkept-interval.ts";

/** Whether storage can spare a host depends on the placement, so an obstacle must be in this many. */
const PLACEMENTS = 4;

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
function drainedHostsOf({ hosts, clusters, stores }: Model, { every, stages }: PlannedChange): number[] {
  const mayBlock = clusters.map(
    (cluster, index) =>
      cluster.hosts.every((host) => hosts[host].joins === undefined) &&
      (cluster.admission.hosts > 0 ||
        stores.some((store) => store.kind === "replicated" && store.cluster === index)),
  );
  return stages
    .flatMap(({ kind, subjects }) => (kind === "host" && every < Infinity ? subjects : []))
    .filter((host) => mayBlock[hosts[host].cluster]);
}

function firstObstacleTo(
  change: PlannedChange,
  { context, mechanisms }: Simulation,
): RolloutObstacle | undefined {
  const { model, state } = context;
  for (const host of drainedHostsOf(model, change)) {
    if (!state.isOpenAndManageable(host)) continue;
    const cluster = model.clusters[model.hosts[host].cluster].name;
    if (!mechanisms.admission.admitsWithout(host)) return { cluster, obstacle: "admission" };
    if (!mechanisms.volumes.drainGate.canSpare(host)) return { cluster, obstacle: "storage" };
  }
  return undefined;
}
