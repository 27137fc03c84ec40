/**
 * Identifies and starts a reproducible sample path: either a replication, or an importance-sampling branch,
 * which splits off a replication by forcing failures.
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
   * The forced failures that lead to an importance-sampling branch. If undefined, the sample path is the
   * replication itself, with no forced failures.
   */
  readonly branch?: BranchPath & {
    /**
     * The names of the failure sources that importance sampling forced to fail, one for each point at which
     * the path branched. With names instead of indexes, the same failures can be forced in an edited model
     * that still has those sources.
     */
    readonly sources: readonly string[];
  };
}

/**
 * Returns the sample path of a replication or, if `number` is specified, of the replication's
 * importance-sampling branch with that number. Returns undefined if there is no such branch.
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
  // A different engine version may have grouped the failure sources into different classes, which invalidates
  // the stored importance-sampling plan.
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
 * Returns the time in seconds at which a sample path ends: the horizon or, for an importance-sampling branch,
 * the end of the recovery from its forced failures.
 */
export function endOf({ horizon }: Model, { branch }: SamplePath): number {
  return branch?.end ?? horizon;
}

/**
 * Returns a simulation at the start of a sample path, with the values that its replication drew for the
 * uncertain parameters.
 */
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
