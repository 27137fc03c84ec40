import { BranchingSimulation } from "../src/engine/branches/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import { type ModelTask, runTask, type TaskResult, type WorkerSetup } from "./task.ts";

/** What runs the tasks of one thread, in Node or in a browser. Each simulation is made when it is first needed, and kept. */
export function simulatorsOf({ models, migrations }: WorkerSetup): (task: ModelTask) => TaskResult {
  const plain: Simulation[] = [];
  const branching: BranchingSimulation[] = [];
  const simulatorFor = ({ model, plan }: ModelTask) => {
    if (plan === undefined) {
      plain[model] ??= new Simulation(models[model], { migrations });
      return plain[model];
    }
    branching[model] ??= new BranchingSimulation(models[model], { migrations });
    return branching[model];
  };
  return (task) => runTask(() => simulatorFor(task), task);
}
