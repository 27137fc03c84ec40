import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import { LruCache } from "./lru-cache.ts";
import type { ParameterSampleSimulator } from "./parameter-samples.ts";
import {
  type ReplicationTaskResult,
  type ReplicationTaskWithModelIndex,
  type ReplicationWorkerSetup,
  runReplicationTask,
} from "./task.ts";

/**
 * Returns the task handler of one thread, in Node or in a browser. Each simulation is created on first use
 * and then reused. `Sampler` is required only for models with uncertain parameters, and is passed in because
 * it loads the whole scenario compiler. The handler keeps its importance-sampling simulations in
 * `branching`, keyed by model index.
 */
export function createSimulationTaskHandler(
  { models, migrations, overlap = 1, keptModels = Infinity }: ReplicationWorkerSetup,
  Sampler?: typeof ParameterSampleSimulator,
  branching = new LruCache<number, BranchingSimulation>(keptModels),
): (task: ReplicationTaskWithModelIndex) => ReplicationTaskResult {
  const plain = new LruCache<number, Simulation>(keptModels);
  const sampled = new LruCache<number, ParameterSampleSimulator>(overlap);
  const simulatorFor = ({ model, plan, isTuning }: ReplicationTaskWithModelIndex) => {
    // Sample the uncertain parameters except in the pilot, which tunes importance sampling with all of them
    // at their medians.
    if (models[model].unknowns !== undefined && !isTuning) {
      if (Sampler === undefined)
        throw new Error("the parameter sampler was not loaded for a model with uncertain parameters");
      return sampled.use(model, () => new Sampler(models[model], { migrations }));
    }
    if (plan === undefined) return plain.use(model, () => new Simulation(models[model], { migrations }));
    return branching.use(model, () => new BranchingSimulation(models[model], { migrations }));
  };
  return (task) => runReplicationTask(() => simulatorFor(task), task);
}
