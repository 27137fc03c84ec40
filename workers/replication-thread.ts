import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { type AuxiliaryTask, runAuxiliaryTask } from "./auxiliary-tasks.ts";
import { LruCache } from "./lru-cache.ts";
import type { ParameterSampleSimulator } from "./parameter-samples.ts";
import { createSimulationTaskHandler } from "./simulators.ts";
import type { ReplicationTaskWithModelIndex, ReplicationWorkerSetup } from "./task.ts";

/**
 * Returns the handler for the tasks of a `ReplicationPool`. `Sampler` is required for models with uncertain
 * parameters. Result rows are copied to the main thread instead of being transferred, because a transfer
 * detaches the buffer. V8 then checks every typed array access in that thread, which costs 13 % in speed.
 */
export function createReplicationTaskHandler(
  setup: ReplicationWorkerSetup,
  Sampler?: typeof ParameterSampleSimulator,
): (task: ReplicationTaskWithModelIndex | AuxiliaryTask) => unknown {
  const { models, migrations, keptModels = Infinity } = setup;
  const branching = new LruCache<number, BranchingSimulation>(keptModels);
  const replicate = createSimulationTaskHandler(setup, Sampler, branching);
  return (task) => {
    if ("seed" in task) return replicate(task);
    const model = models[task.model];
    return runAuxiliaryTask(
      task,
      model,
      () => branching.peek(task.model) ?? new BranchingSimulation(model, { migrations }),
    );
  };
}
