/**
 * The entry point of a worker thread for `advise` and `size`. These commands create their designs after the
 * thread has started, so each task includes its own model.
 */
import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { Simulation } from "../src/engine/simulation.ts";
import { withoutServiceSoftwareFaults } from "../src/model/causes/own-faults.ts";
import type { Model } from "../src/model/model.ts";
import { LruCache } from "./lru-cache.ts";
import { ParameterSampleSimulator } from "./parameter-samples.ts";
import {
  type ReplicationTask,
  type ReplicationTaskResult,
  runReplicationTask,
  type Simulator,
} from "./task.ts";

export interface DesignTask extends ReplicationTask {
  /**
   * A number that uniquely identifies `model` within the worker pool, so that a thread can reuse its
   * simulation.
   */
  readonly key: number;
  readonly model: Model;
  /**
   * The services whose software faults were removed from `model`. The worker removes them from each parameter
   * sample too.
   */
  readonly faultless: readonly string[];
}

/** The number of simulations that a thread keeps for reuse. */
const KEPT = 4;

function simulatorFor(
  { key, model, faultless, plan, isTuning }: DesignTask,
  simulators: LruCache<string, Simulator>,
): Simulator {
  // Sample the uncertain parameters except in the pilot, which tunes importance sampling with all of them at
  // their medians.
  const isSampled = model.unknowns !== undefined && !isTuning;
  const name = `${key} ${isSampled} ${plan === undefined}`;
  return simulators.use(name, () =>
    isSampled
      ? new ParameterSampleSimulator(model, {}, (sample) => withoutServiceSoftwareFaults(sample, faultless))
      : new (plan === undefined ? Simulation : BranchingSimulation)(model),
  );
}

export default function createHandler(): (task: DesignTask) => ReplicationTaskResult {
  const simulators = new LruCache<string, Simulator>(KEPT);
  return (task) => runReplicationTask(() => simulatorFor(task, simulators), task);
}
