/**
 * The worker thread: holds one simulation of each model it was started with and runs the replications it is told to.
 * Everything worth testing is in task.ts.
 */
import { workerData } from "piscina";
import { BranchingSimulation } from "../src/engine/branches/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import { type ModelTask, runTask, type TaskResult, type WorkerSetup } from "./task.ts";

const { models, migrations }: WorkerSetup = workerData;
/** By model, without branches and with them. */
const plain: Simulation[] = [];
const branching: BranchingSimulation[] = [];

/** Rows are copied, not transferred: once a thread has given a buffer away, V8 checks each use of any typed array, which costs 13 %. */
export default function replications(task: ModelTask): TaskResult {
  const { model, plan } = task;
  return runTask(() => {
    if (plan === undefined) {
      plain[model] ??= new Simulation(models[model], { migrations });
      return plain[model];
    }
    branching[model] ??= new BranchingSimulation(models[model], { migrations });
    return branching[model];
  }, task);
}
