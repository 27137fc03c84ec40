import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import type { ParameterSampleSimulator } from "./parameter-samples.ts";
import { RecentlyUsed } from "./recently-used.ts";
import { type ModelTask, runTask, type TaskResult, type WorkerSetup } from "./task.ts";

/**
 * Returns the task handler of one thread, in Node or in a browser. Each simulation is created on first use
 * and then reused. `Sampler` is required only for models with uncertain parameters, and is passed in because
 * it loads the whole scenario compiler. The handler keeps its importance-sampling simulations in
 * `branching`, keyed by model index.
 */
export function createTaskHandler(
  { models, migrations, overlap = 1, keptModels = Infinity }: WorkerSetup,
  Sampler?: typeof ParameterSampleSimulator,
  branching = new RecentlyUsed<number, BranchingSimulation>(keptModels),
): (task: ModelTask) => TaskResult {
  const plain = new RecentlyUsed<number, Simulation>(keptModels);
  const sampled = new RecentlyUsed<number, ParameterSampleSimulator>(overlap);
  const simulatorFor = ({ model, plan, isTuning }: ModelTask) => {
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
  return (task) => runTask(() => simulatorFor(task), task);
}
