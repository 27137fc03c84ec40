/**
 * Finds the rollouts and drains that a change would block. Such a change seems to save downtime only because
 * releases or patches are no longer delivered. One replication without random failures shows this.
 */

import { sampledPlacements } from "../../engine/failure-tests/sampled-placements.ts";
import type { EventHandlers } from "../../engine/mechanisms/dispatcher.ts";
import { Simulation } from "../../engine/simulation.ts";
import { withoutRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { formatKeyPath } from "../../scenario/paths.ts";
import { sumBy } from "../../statistics/sum.ts";
import { DAY } from "../../text/units.ts";
import { catalogViewOf, type SiteGroup } from "./catalog/site.ts";
import type { PatchedDesign } from "./design.ts";

/** A rollout, drain or placement that succeeds in the baseline, but not after a change. */
export interface BlockedOperation {
  /** A clause that describes what is blocked, such as "drains no longer complete". */
  readonly reason: string;
  /** The label of the instance group that causes the operation to be blocked, if that is known. */
  readonly subject?: string;
}

/**
 * The minimum share of the baseline's completed rollouts that a design must also complete. It is below 1
 * because the horizon can cut off the last rollout if a change slows the rollouts.
 */
const KEPT_SHARE = 0.75;
/** The number of initial placements in which unplaced instances are counted. */
const PLACEMENTS = 8;
/** The time allowed for a workload's test rollout, and for the test drain of each node. */
const ALLOWED_SECONDS = { rollout: 2 * DAY, drain: DAY };

const known = new WeakMap<PatchedDesign, readonly BlockedOperation[]>();

/**
 * Returns the rollouts, drains and placements that succeed in the baseline but not in `design`. The result is
 * cached.
 */
export function findBlockedOperations(design: PatchedDesign): readonly BlockedOperation[] {
  const { baseline, model } = design;
  return known.getOrInsertComputed(design, () => [
    ...unplacedReplicas(design),
    ...stoppedRollouts(baseline.model, model, (change) => ({
      reason: `the rollouts of ${model.changes[change].name} no longer complete`,
    })),
    ...stoppedTestChanges(design),
  ]);
}

function unplacedReplicas(design: PatchedDesign): BlockedOperation[] {
  const [before, after] = [design.baseline, design].map((each) => {
    const placements = sampledPlacements(each.model, PLACEMENTS);
    const meanOf = (instances: readonly number[]): number =>
      placements.flatMap((hostOf) => instances.filter((instance) => hostOf[instance] < 0)).length /
      placements.length;
    return new Map(catalogViewOf(each).groups.map(({ name, instances }) => [name, meanOf(instances)]));
  });
  const added = ({ name }: SiteGroup): number => (after.get(name) ?? 0) - (before.get(name) ?? 0);
  const { groups } = catalogViewOf(design);
  // A change blocks placement only if the total number of unplaced instances rises. In a cluster that is
  // already too full, a rise in one group may only reflect a different placement.
  if (sumBy(groups, (group) => added(group)) < 0.5) return [];
  return groups
    .filter((group) => added(group) > 0)
    .map(({ label, workload }) => ({
      reason: `a ${workload ? "replica" : "VM"} of ${label} cannot be placed`,
      subject: label,
    }));
}

/**
 * Simulates a rolling update of each changed workload and a drain of its cluster's nodes, and returns the
 * updates and drains that no longer complete. Both happen in real clusters, even if the scenario has neither.
 */
function stoppedTestChanges(design: PatchedDesign): BlockedOperation[] {
  const paths = Object.keys(design.patch);
  const changed = catalogViewOf(design).workloads.filter(({ path }) => {
    const prefix = formatKeyPath(path);
    return paths.some((each) => each === prefix || each.startsWith(`${prefix}.`));
  });
  if (changed.length === 0) return [];
  const clusters = [...new Set(changed.map(({ cluster }) => cluster))];
  const horizon =
    ALLOWED_SECONDS.rollout + ALLOWED_SECONDS.drain * Math.max(...clusters.map(({ hosts }) => hosts.length));
  const tests = [
    ...changed.map(({ name, label }) => ({
      to: name,
      first: 1,
      reason: `a rolling update of ${label} no longer completes`,
      subject: label,
    })),
    ...clusters.map(({ name }) => ({
      to: name,
      first: ALLOWED_SECONDS.rollout,
      reason: `the nodes of ${name} can no longer be drained`,
    })),
  ];
  // These names must stay as they are, because they seed the random streams of the test rollouts.
  const names = tests.map((_, i) => `trial_${i}_of_advice`);
  const patch = tests.map(({ to, first }, i) => [
    `changes.${names[i]}`,
    { to, first: `${first}s`, every: `${2 * horizon}s` },
  ]);
  const [before, after] = [design.baseline, design].map((each) => {
    const model = each.with(Object.fromEntries(patch))?.model;
    const changes = model?.changes.map((change) =>
      names.includes(change.name) ? change : { ...change, first: Infinity, every: Infinity },
    );
    return model && changes && { ...model, changes, horizon, warmUp: 0 };
  });
  return before && after
    ? stoppedRollouts(before, after, (change) => tests[names.indexOf(after.changes[change].name)])
    : [];
}

function stoppedRollouts(
  before: Model,
  after: Model,
  describe: (change: number) => BlockedOperation,
): BlockedOperation[] {
  if (after.changes.length === 0) return [];
  const [old, now] = [deliveryOf(before), deliveryOf(after)];
  return [
    ...old.rollouts.flatMap((count, change) =>
      now.rollouts[change] < KEPT_SHARE * count ? describe(change) : [],
    ),
    // A rollout still completes if it gives up a drain, by skipping the host or forcing its instances off.
    // Abandoned drains are therefore counted separately.
    ...(KEPT_SHARE * now.drainsGivenUp > old.drainsGivenUp ? [{ reason: "drains no longer complete" }] : []),
  ];
}

interface Delivery {
  /**
   * The number of completed rollouts of each recurring change. A rollout can end with targets skipped, so the
   * count is:
   * min(rollouts ended, target updates / number of targets)
   */
  readonly rollouts: readonly number[];
  readonly drainsGivenUp: number;
}

const deliveries = new WeakMap<Model, Delivery>();

function deliveryOf(model: Model): Delivery {
  return deliveries.getOrInsertComputed(model, () => {
    const [ended, applied] = [model.changes.map(() => 0), model.changes.map(() => 0)];
    let drainsGivenUp = 0;
    const counter: EventHandlers = {
      rolloutEnded: (change) => void ended[change]++,
      changeApplied: (change) => void applied[change]++,
      drainGivenUp: () => void drainsGivenUp++,
    };
    const quiet = { ...withoutRandomFaults(model), script: [], traces: [] };
    new Simulation(quiet, { extension: () => ({ listeners: [counter] }) }).run("stopped work", 0);
    const rollouts = model.changes.map(({ stages }, change) =>
      Math.min(ended[change], applied[change] / stages.flatMap(({ subjects }) => subjects).length),
    );
    return { rollouts, drainsGivenUp };
  });
}
