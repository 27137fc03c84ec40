import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import type { ParameterSampleSimulator } from "./parameter-samples.ts";
import { type ModelTask, runTask, type TaskResult, type WorkerSetup } from "./task.ts";

/**
 * Returns the task handler of one thread, in Node or in a browser. Each simulation is created on first use
 * and then reused. `Sampler` is required only for models with uncertain parameters, and is passed in because
 * it loads the whole scenario compiler. The handler stores its importance-sampling simulations in
 * `branching`, indexed by model.
 */
export function createTaskHandler(
  { models, migrations, overlap = 1 }: WorkerSetup,
  Sampler?: typeof ParameterSampleSimulator,
  branching: BranchingSimulation[] = [],
): (task: ModelTask) => TaskResult {
  const plain: Simulation[] = [];
  /**
   * A cache of the simulators of recently used models with uncertain parameters, ordered from least to most
   * recently used.
   */
  const sampled = new Map<number, ParameterSampleSimulator>();
  const simulatorFor = ({ model, plan, isTuning }: ModelTask) => {
    // Sample the uncertain parameters except in the pilot, which tunes importance sampling with all of them
    // at their medians.
    if (models[model].unknowns !== undefined && !isTuning) {
      if (Sampler === undefined)
        throw new Error("the parameter sampler was not loaded for a model with uncertain parameters");
      const simulator = sampled.get(model) ?? new Sampler(models[model], { migrations });
      sampled.delete(model);
      if (sampled.size >= overlap) sampled.delete([...sampled.keys()][0]);
      sampled.set(model, simulator);
      return simulator;
    }
    if (plan === undefined) {
      plain[model] ??= new Simulation(models[model], { migrations });
      return plain[model];
    }
    branching[model] ??= new BranchingSimulation(models[model], { migrations });
    return branching[model];
  };
  return (task) => runTask(() => simulatorFor(task), task);
}
