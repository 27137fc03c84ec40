import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import { type ModelTask, runTask, type TaskResult, type WorkerSetup } from "./task.ts";
import type { WorldsSimulator } from "./worlds.ts";

/**
 * What runs the tasks of one thread, in Node or in a browser. Each simulation is made when it is first needed, and kept. `Worlds` is needed
 * for models with inputs that are not known; it brings the whole language along.
 */
export function simulatorsOf(
  { models, migrations }: WorkerSetup,
  Worlds?: typeof WorldsSimulator,
): (task: ModelTask) => TaskResult {
  const plain: Simulation[] = [];
  const branching: BranchingSimulation[] = [];
  let worlds: { model: number; simulator: WorldsSimulator } | undefined;
  const simulatorFor = ({ model, plan, isLearning }: ModelTask) => {
    // Where to look is learned with the middle values.
    if (models[model].unknowns !== undefined && !isLearning) {
      if (Worlds === undefined)
        throw new Error("the parameter sampler was not loaded for a model with uncertain parameters");
      if (worlds?.model !== model) worlds = { model, simulator: new Worlds(models[model], { migrations }) };
      return worlds.simulator;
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
