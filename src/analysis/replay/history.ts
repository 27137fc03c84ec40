/** What can be told again: a replication, or a branch off it, in which failures were made to happen. */
import { BranchingSimulation } from "../../engine/rare-events/branching-simulation.ts";
import { planInWorld } from "../../engine/rare-events/plan.ts";
import { situationCount } from "../../engine/rare-events/situations.ts";
import { beginOnWay, type Way } from "../../engine/rare-events/way.ts";
import { Simulation, type SimulationOptions } from "../../engine/simulation.ts";
import type { Model } from "../../model/model.ts";
import { sourceNames } from "../../model/source-numbers.ts";
import type { StoredRun } from "../../runner/stored-run.ts";
import { modelIn } from "../../scenario/uncertainty/worlds.ts";

export interface History {
  readonly seed: string;
  readonly replication: number;
  /** The way into the branch; without one it is the replication as it comes. */
  readonly branch?: Way & {
    /** Names of what each departure makes fail: by them the way is gone in a changed model, as far as it has these. */
    readonly sources: readonly string[];
  };
}

/** A replication, or the branch of this number that left it by a plan; undefined when there is none. */
export function historyOf(
  { model, seed, plan }: Pick<StoredRun, "model" | "seed" | "plan">,
  replication: number,
  number?: number,
): History | undefined {
  if (number === undefined) return { seed, replication };
  const world = modelIn(model, seed, replication);
  if (plan === undefined) return undefined;
  const simulation = new BranchingSimulation(world);
  const planHere = planInWorld(plan, model, world);
  // A different engine version may have sorted the failures into other classes.
  const classes = simulation.classes.length;
  if (planHere.frequencies.length !== situationCount(classes) * classes) return undefined;
  const branch = simulation.wayInto(number, seed, replication, planHere);
  if (branch === undefined) return undefined;
  const names = sourceNames(world);
  return {
    seed,
    replication,
    branch: { ...branch, sources: branch.departures.map(({ source }) => names[source]) },
  };
}

/** When it ends, s: a branch when all is well again. */
export function endOf({ horizon }: Model, { branch }: History): number {
  return branch?.end ?? horizon;
}

/** A simulation at its beginning, in the world of its replication. */
export function begin(
  ofAll: Model,
  { seed, replication, branch }: History,
  options: SimulationOptions,
): Simulation {
  const model = modelIn(ofAll, seed, replication);
  if (branch !== undefined) {
    const names = sourceNames(model);
    const departures = branch.departures
      .map((departure, i) => ({ ...departure, source: names.indexOf(branch.sources[i]) }))
      .filter(({ source }) => source >= 0);
    return beginOnWay(model, seed, replication, { ...branch, departures }, options);
  }
  const simulation = new Simulation(model, options);
  simulation.begin(seed, replication);
  return simulation;
}
