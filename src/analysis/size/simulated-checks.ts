/** Checks a cluster by simulating it at peak load, without random failures. */

import { withPeakCpuDemand } from "../../engine/failure-tests/peak-load-test.ts";
import {
  SMALL_PLACEMENT_SAMPLE_SIZE,
  sampledPlacements,
} from "../../engine/failure-tests/sampled-placements.ts";
import type { EventHandlers } from "../../engine/mechanisms/dispatcher.ts";
import { Simulation } from "../../engine/simulation.ts";
import { withoutRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { canMigrateAffinityGroup } from "../../model/policies/placement.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { DAY } from "../../text/units.ts";
import { findFirstOverload } from "../../warnings/overload/overload.ts";
import { type OverloadFigures, overloadText } from "../../warnings/wording/overload-catalog.ts";
import { type ClusterToSize, clusterIndexInModel, type HostCountDesign } from "./design.ts";
import { hostDesignWithChanges } from "./family.ts";
import type { FailedSizingCheck } from "./sizing.ts";
import { invalidDesignAsFailedCheck } from "./totals.ts";

/**
 * The name of the patching rollout that the checks add. The name also seeds the checks' random draws, so it
 * must not change.
 */
const ROLLOUT = "drill_of_size";

/** The simulated seconds that are allowed for draining and patching one host. */
const HOST_TIME = DAY;

/** Places the VMs, fails hosts and locations, and patches every host. Returns the first check that fails. */
export function firstFailedSimulatedCheck(
  design: HostCountDesign,
  sized: ClusterToSize,
): FailedSizingCheck | undefined {
  const index = clusterIndexInModel(design.model, sized);
  const groups = design.model.groups.filter(({ cluster }) => cluster === index);
  if (groups.length === 0) return undefined;
  const horizon = HOST_TIME * (1 + design.model.clusters[index].hosts.length);
  // Each group gets a service that needs all of its VMs, so that harm to any VM shows as an outage.
  const groupOfService = new Map(groups.map((group, i) => [`${ROLLOUT}_${i}`, group]));
  const extended = hostDesignWithChanges(design, {
    [`changes.${ROLLOUT}`]: { to: sized.name, first: "1h", every: `${2 * horizon}s` },
    ...Object.fromEntries(
      [...groupOfService].map(([service, group]) => [
        `services.${service}`,
        { needs: `all of ${group.name}` },
      ]),
    ),
  });
  if (extended instanceof ScenarioError) return invalidDesignAsFailedCheck(extended);
  const { model } = extended;
  const { instances } = model.clusters[index];
  if (
    sampledPlacements(model, SMALL_PLACEMENT_SAMPLE_SIZE).some((hostOf) =>
      instances.some((vm) => hostOf[vm] < 0),
    )
  )
    return { check: "placement", reason: "Even without a failure, some VMs find no host." };
  const overload = findFirstOverload(
    model,
    [...model.services.keys()].filter((service) => groupOfService.has(model.services[service].name)),
    sized.failures,
  );
  if (overload !== undefined) {
    const names = overload.services.map((service) => `a VM of ${groupOfService.get(service)?.name}`);
    return { check: checkOf(overload), reason: overloadText(overload.cluster, names.slice(0, 1), overload) };
  }
  if (sized.failures === 0 || canBePatched(model, index, horizon)) return undefined;
  const hasReserve = model.clusters[index].admission.policy !== "none";
  const alternative = hasReserve ? ' or using the failover reserve, which "spare: 0" releases' : "";
  return {
    check: "patching",
    reason: `A host cannot be drained at peak load without stopping VMs${alternative}.`,
  };
}

function checkOf({ unplaced, needed_cores }: OverloadFigures): FailedSizingCheck["check"] {
  if (unplaced) return "placement";
  return needed_cores ? "CPU" : "memory";
}

/**
 * Returns the VMs that cannot live-migrate to another host. A drain stops these VMs regardless of the number
 * of hosts.
 */
export function nonMigratableVms(model: Model, cluster: number): number[] {
  const { clusters, instances, groups, rules, affinityGroups = [] } = model;
  const { hosts, instances: own, placement } = clusters[cluster];
  const pins = rules.filter(
    ({ kind, must, allowed }) =>
      kind === "pin" && must && hosts.filter((host) => allowed[host] === 1).length < 2,
  );
  const pinned = new Set(
    [...pins, ...(canMigrateAffinityGroup(placement) ? [] : affinityGroups)].flatMap(
      (rule) => rule.instances,
    ),
  );
  return own.filter((vm) => {
    const { migratable, eviction } = groups[instances[vm].group];
    return !migratable || eviction === "restart" || pinned.has(vm);
  });
}

/** Simulates a rollout over all hosts at peak load, and returns whether every movable VM keeps running. */
function canBePatched(model: Model, cluster: number, horizon: number): boolean {
  const fixed = new Set(nonMigratableVms(model, cluster));
  const movable = new Set(model.clusters[cluster].instances.filter((vm) => !fixed.has(vm)));
  if (movable.size === 0) return true;
  const seen = { isPatched: false, isStopped: false };
  const listener: EventHandlers = {
    rolloutEnded: () => {
      seen.isPatched = true;
    },
    drainGivenUp: () => {
      seen.isStopped ||= fixed.size === 0;
    },
    instanceLost: (vm) => {
      seen.isStopped ||= movable.has(vm);
    },
  };
  const changes = model.changes.map((change) =>
    change.name === ROLLOUT ? change : { ...change, first: Infinity, every: Infinity },
  );
  const quiet = {
    ...withPeakCpuDemand(withoutRandomFaults(model)),
    changes,
    script: [],
    traces: [],
    horizon,
    warmUp: 0,
  };
  new Simulation(quiet, { extension: () => ({ listeners: [listener] }) }).run(ROLLOUT, 0);
  // A VM that cannot migrate may block the rollout at any cluster size, so an unfinished rollout fails the
  // check only if the cluster has no such VM.
  return !seen.isStopped && (seen.isPatched || fixed.size > 0);
}
