/** Provides the worker threads that simulate failure combinations. */
import type {
  ContingencyBatch,
  ContingencySetup,
  ContingencyTask,
} from "../../../workers/contingency-task.ts";
import type { RecoveryReplication, RecoverySetup } from "../../../workers/recovery-task.ts";
import type { TaskFailure } from "../../../workers/task.ts";
import { type PoolOptions, WorkerPool } from "../../runner/pool/worker-pool.ts";

/** The error thrown if a combination of failures cannot be simulated, which indicates a bug in quorate. */
export class ContingencyError extends Error {
  override readonly name = "ContingencyError";
}

export class ContingencyPool extends WorkerPool<ContingencyTask, ContingencyBatch> {
  constructor(setup: ContingencySetup, options: PoolOptions) {
    super("contingencies", setup, options);
  }

  protected errorOf({ message }: TaskFailure): Error {
    return new ContingencyError(`the simulation of a failure combination failed: ${message}`);
  }
}

/** The threads that simulate the disaster-recovery table. Each task is a replication index. */
export class RecoveryPool extends WorkerPool<number, RecoveryReplication> {
  constructor(setup: RecoverySetup, options: PoolOptions) {
    super("recoveries", setup, options);
  }

  protected errorOf({ message }: TaskFailure): Error {
    return new ContingencyError(`the simulation of a disaster failed: ${message}`);
  }
}
