/**
 * Identifies and starts a reproducible sample path: either a replication, or one of its branches in which
 * importance sampling forced failures.
 */

import { type BranchPath, beginBranchReplay } from "../../engine/rare-events/branch-path.ts";
import { planForParameterSample } from "../../engine/rare-events/branch-plan.ts";
import { BranchingSimulation } from "../../engine/rare-events/branching-simulation.ts";
import { stratumCount } from "../../engine/rare-events/strata.ts";
import { Simulation, type SimulationOptions } from "../../engine/simulation.ts";
import type { Model } from "../../model/model.ts";
import { sourceNames } from "../../model/source-numbers.ts";
import { sampledModel } from "../../scenario/uncertainty/sampled-model.ts";
import type { StoredRun } from "../stored/stored-run.ts";

export interface SamplePath {
  readonly seed: string;
  readonly replication: number;
  /**
   * The forced failures that lead to the branch. If undefined, this is the nominal path of the replication.
   */
  readonly branch?: BranchPath & {
    /**
     * The name of the failure source that each branch point forces. Names allow the branch to be followed in
     * an edited model, as far as that model still has these sources.
     */
    readonly sources: readonly string[];
  };
}

/**
 * Returns the sample path of a replication or, if `number` is specified, of that branch under the run's
 * sampling plan. Returns undefined if there is no such branch.
 */
export function samplePathOf(
  { model, seed, plan }: Pick<StoredRun, "model" | "seed" | "plan">,
  replication: number,
  number?: number,
): SamplePath | undefined {
  if (number === undefined) return { seed, replication };
  const sampled = sampledModel(model, seed, replication);
  if (plan === undefined) return undefined;
  const simulation = new BranchingSimulation(sampled);
  const sampledPlan = planForParameterSample(plan, model, sampled);
  // A different engine version may have divided the failures into different classes, which invalidates the
  // plan.
  const classes = simulation.classes.length;
  if (sampledPlan.frequencies.length !== stratumCount(classes) * classes) return undefined;
  const branch = simulation.findBranchPath(number, seed, replication, sampledPlan);
  if (branch === undefined) return undefined;
  const names = sourceNames(sampled);
  return {
    seed,
    replication,
    branch: { ...branch, sources: branch.branchPoints.map(({ source }) => names[source]) },
  };
}

/**
 * Returns the time in seconds at which a sample path ends: the horizon or, for a branch, the end of its
 * recovery.
 */
export function endOf({ horizon }: Model, { branch }: SamplePath): number {
  return branch?.end ?? horizon;
}

/** Returns a simulation at the start of a sample path, using the parameter sample of its replication. */
export function begin(
  baseModel: Model,
  { seed, replication, branch }: SamplePath,
  options: SimulationOptions,
): Simulation {
  const model = sampledModel(baseModel, seed, replication);
  if (branch !== undefined) {
    const names = sourceNames(model);
    const branchPoints = branch.branchPoints
      .map((branchPoint, i) => ({ ...branchPoint, source: names.indexOf(branch.sources[i]) }))
      .filter(({ source }) => source >= 0);
    return beginBranchReplay(model, seed, replication, { ...branch, branchPoints }, options);
  }
  const simulation = new Simulation(model, options);
  simulation.begin(seed, replication);
  return simulation;
}
