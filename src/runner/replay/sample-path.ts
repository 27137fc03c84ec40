/**
 * Identifies and starts a reproducible sample path: either a replication, or an importance-sampling branch,
 * which splits off a replication by forcing failures.
 */

import { type BranchPath, beginBranchReplay } from "../../engine/rare-events/branch-path.ts";
import { planForParameterSample } from "../../engine/rare-events/branch-plan.ts";
import { BranchingSimulation } from "../../engine/rare-events/branching-simulation.ts";
import { strataOf, stratumCount } from "../../engine/rare-events/strata.ts";
import { Simulation, type SimulationOptions } from "../../engine/simulation.ts";
import type { Model } from "../../model/model.ts";
import { sourceNames } from "../../model/source-numbers.ts";
import { sampledModel } from "../../scenario/uncertainty/sampled-model.ts";
import type { StoredRun } from "../stored/stored-run.ts";

export interface SamplePath {
  readonly seed: string;
  readonly replication: number;
  /**
   * The extra failures that importance sampling injected into the replication to produce this history. If
   * undefined, the replication is replayed without any.
   */
  readonly branch?: BranchPath & {
    /**
     * The names of the failures that importance sampling injected, in order. Unlike indexes, names allow the
     * same failures to be injected into an edited model that still defines them.
     */
    readonly sources: readonly string[];
  };
}

/**
 * Returns what is needed to replay one replication, or one of its branches. A branch is a copy of the
 * simulation in which importance sampling injected an extra failure. `number` is the branch number; omit it
 * for the replication itself. Returns undefined if there is no such branch.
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
  // The stored importance-sampling plan has injection rates for each group of similar failures. Another
  // version of the simulator may have formed different groups, which makes the plan unusable.
  const classes = simulation.classes.length;
  if (sampledPlan.frequencies.length !== stratumCount(strataOf(sampled, classes)) * classes) return undefined;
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
 * Returns the time in seconds at which a sample path ends. That is normally the simulation horizon. A path on
 * which importance sampling injected failures has its own end, usually when the system has recovered.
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
