/**
 * Provides the pools of worker threads for replications and for contingency analysis. Each thread has a
 * separate simulation.
 */
import { existsSync } from "node:fs";
import { Piscina } from "piscina";
import type {
  ContingencyBatch,
  ContingencySetup,
  ContingencyTask,
} from "../../../workers/contingency-task.ts";
import {
  type ModelTask,
  type ReplicationBatch,
  ReplicationError,
  type ReplicationRunner,
  type TaskFailure,
  type TaskResult,
  type WorkerSetup,
} from "../../../workers/task.ts";
import { Runaway } from "../../kernel/runaway.ts";

export class ReplicationPool {
  readonly workers: number;
  readonly #piscina: Piscina<ModelTask, TaskResult>;

  /** Starts exactly `workers` threads. */
  constructor(setup: WorkerSetup, workers: number) {
    this.workers = workers;
    this.#piscina = startThreads("replications", setup, workers);
  }

  /** Returns a runner for the model with index `model` in the worker setup. */
  runner(model = 0): ReplicationRunner {
    return { workers: this.workers, run: (task) => this.#run({ ...task, model }) };
  }

  /** Terminates all threads immediately. Tasks in progress are rejected. */
  async close(): Promise<void> {
    await this.#piscina.destroy();
  }

  async #run(task: ModelTask): Promise<ReplicationBatch> {
    const result = await this.#piscina.run(task);
    if (result.ok) return result.value;
    if (result.isRunaway) throw new Runaway(result.message);
    const error = new ReplicationError(
      `replication ${result.replication} of seed "${task.seed}" failed: ${result.message}`,
    );
    error.stack = result.stack;
    throw error;
  }
}

/**
 * Calls `use` with a pool of `workers` threads. The pool is closed when `use` ends, or as soon as `signal`
 * aborts.
 */
export async function withPool<T>(
  setup: WorkerSetup,
  { workers, signal }: { readonly workers: number; readonly signal?: AbortSignal },
  use: (pool: ReplicationPool) => Promise<T>,
): Promise<T> {
  const pool = new ReplicationPool(setup, workers);
  const stop = () => void pool.close();
  signal?.addEventListener("abort", stop, { once: true });
  try {
    return await use(pool);
  } finally {
    signal?.removeEventListener("abort", stop);
    await pool.close();
  }
}

/** A combination of failures could not be simulated, which indicates a bug in quorate. */
export class ContingencyError extends Error {
  override readonly name = "ContingencyError";
}

export class ContingencyPool {
  readonly workers: number;
  readonly #piscina: Piscina<
    ContingencyTask,
    { readonly ok: true; readonly value: ContingencyBatch } | TaskFailure
  >;

  /** Starts exactly `workers` threads. */
  constructor(setup: ContingencySetup, workers: number) {
    this.workers = workers;
    this.#piscina = startThreads("contingencies", setup, workers);
  }

  async run(task: ContingencyTask): Promise<ContingencyBatch> {
    const result = await this.#piscina.run(task);
    if (result.ok) return result.value;
    if (result.isRunaway) throw new Runaway(result.message);
    const error = new ContingencyError(`the simulation of a failure combination failed: ${result.message}`);
    error.stack = result.stack;
    throw error;
  }

  /** Terminates all threads immediately. Tasks in progress are rejected. */
  async close(): Promise<void> {
    await this.#piscina.destroy();
  }
}

/**
 * Starts exactly `workers` threads that run the module `file` in workers/. Each thread receives `setup` once.
 */
export function startThreads<Task, Result>(
  file: string,
  setup: unknown,
  workers: number,
): Piscina<Task, Result> {
  return new Piscina({
    filename: workerFile(file),
    minThreads: workers,
    maxThreads: workers,
    // Each thread has its next task queued, so that it never waits for the main thread to be scheduled.
    concurrentTasksPerWorker: 2,
    workerData: setup,
  });
}

/** Returns the URL of a worker module: the compiled file if it exists, or else its TypeScript source. */
function workerFile(name: string): string {
  const compiled = new URL(`../../../workers/${name}.js`, import.meta.url);
  return existsSync(compiled) ? compiled.href : new URL(`../../../workers/${name}.ts`, import.meta.url).href;
}
