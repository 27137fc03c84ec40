/** Provides the worker threads that simulate the designs of a search. */
import type { DesignTask } from "../../../workers/designs.ts";
import {
  type ReplicationBatch,
  ReplicationError,
  type ReplicationRunner,
  type TaskFailure,
} from "../../../workers/task.ts";
import type { Model } from "../../model/model.ts";
import type { ResumableJob } from "../../runner/checkpoints/job.ts";
import { WORK_PER_THREAD, workPerEvent } from "../../runner/pool/thread-count.ts";
import { WorkerPool, type WorkerPoolOptions } from "../../runner/pool/worker-pool.ts";
import { resultStorageSpecFor } from "../../runner/run-tables.ts";

export class DesignWorkerPool extends WorkerPool<DesignTask, ReplicationBatch> {
  /** The number of events simulated so far. */
  events = 0;
  /** The computing work done so far, expressed as the equivalent number of events in a small model. */
  #work = 0;
  #models = 0;
  #evaluations = 0;
  readonly #job: ResumableJob | undefined;

  constructor(options: WorkerPoolOptions, job?: ResumableJob) {
    super("designs", undefined, options);
    this.#job = job;
  }

  /**
   * Adds checkpoints to the runner of a new evaluation. Checkpoints are identified by the evaluation's
   * sequence number, because a search always creates its evaluations in the same order.
   */
  withCheckpoints(runner: ReplicationRunner, model: Model): ReplicationRunner {
    return (
      this.#job?.withCheckpoints(runner, resultStorageSpecFor(model, this.#evaluations++, false)) ?? runner
    );
  }

  /**
   * Returns a runner for `model`. `faultless` names the services whose own faults have been removed from the
   * model.
   */
  runner(model: Model, faultless: readonly string[] = []): ReplicationRunner {
    const key = this.#models++;
    const eventCost = workPerEvent(model);
    return {
      workers: this.workers,
      run: async (task) => {
        const batch = await this.run({ ...task, key, model, faultless });
        this.events += batch.events;
        this.#work += eventCost * batch.events;
        return batch;
      },
    };
  }

  /**
   * Returns how many threads to start. The work so far is doubled as a forecast, because a search usually has
   * much more work ahead of it.
   */
  protected override threadsWanted(): number {
    return 1 + Math.floor((2 * this.#work) / WORK_PER_THREAD);
  }

  protected errorOf({ message }: TaskFailure, { seed, from }: DesignTask): Error {
    return new ReplicationError(`a replication from number ${from} of seed "${seed}" failed: ${message}`);
  }
}
