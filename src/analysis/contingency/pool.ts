/** Provides the worker threads that simulate failure combinations. */
import type {
  ContingencySetup,
  ContingencyTask,
  ContingencyTaskResult,
} from "../../../workers/contingency-task.ts";
import type { DisasterRecoverySetup, DisasterReplicationOutcomes } from "../../../workers/recovery-task.ts";
import type { TaskFailure } from "../../../workers/task.ts";
import { WorkerPool, type WorkerPoolOptions } from "../../runner/pool/worker-pool.ts";

/** The error thrown if a combination of failures cannot be simulated, which indicates a bug in quorate. */
export class ContingencyError extends Error {
  override readonly name = "ContingencyError";
}

export class ContingencyPool extends WorkerPool<ContingencyTask, ContingencyTaskResult> {
  constructor(setup: ContingencySetup, options: WorkerPoolOptions) {
    super("contingencies", setup, options);
  }

  protected errorOf({ message }: TaskFailure): Error {
    return new ContingencyError(`the simulation of a failure combination failed: ${message}`);
  }
}

/**
 * The worker threads that run the simulations for the disaster-recovery table. Each task is a replication
 * index.
 */
export class DisasterRecoveryWorkerPool extends WorkerPool<number, DisasterReplicationOutcomes> {
  constructor(setup: DisasterRecoverySetup, options: WorkerPoolOptions) {
    super("recoveries", setup, options);
  }

  protected errorOf({ message }: TaskFailure): Error {
    return new ContingencyError(`the simulation of a disaster failed: ${message}`);
  }
}
