/**
 * Defines the base class of the worker pools, which starts and stops their threads. Each thread has a
 * separate simulation.
 */

import { channel } from "node:diagnostics_channel";
import type { MessagePort } from "node:worker_threads";
import { Piscina } from "piscina";
import type { TaskFailure } from "../../../workers/task.ts";
import { RunawaySimulationError } from "../../kernel/runaway.ts";
import { packagePath } from "../../package-path.ts";
import { isOutOfMemory, type WorkerError, workerError } from "./worker-error.ts";

/**
 * The default number of tasks that a thread holds: one running and one queued. The thread then never waits
 * for the main thread to send its next task.
 */
const TASKS_PER_THREAD = 2;

/**
 * The diagnostics channel on which each task is published when it is submitted, and again with its result.
 * bench/phases.ts subscribes to it.
 */
const TASKS = channel("quorate:task");

export interface WorkerPoolOptions {
  /** The maximum number of threads. */
  readonly workers: number;
  /** An abort signal that closes the pool as soon as it fires. */
  readonly signal?: AbortSignal;
  /** The maximum number of tasks that a thread holds at a time. */
  readonly tasksPerThread?: number;
  /** The size limit of the young generation of each thread's heap, in MB. Node 20 defaults to 48. */
  readonly youngGenerationMb?: number;
}

/**
 * A pool of threads that turn each `Task` into a `Value`. It starts with one thread, and adds another when a
 * task finds all of them busy. Its creator must call `close`.
 */
export abstract class WorkerPool<Task, Value, Failure extends TaskFailure = TaskFailure> {
  /** The maximum number of threads. */
  readonly workers: number;
  readonly #piscina: Piscina<Task, { readonly ok: true; readonly value: Value } | Failure>;
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = (): void => void this.close();
  #isClosed = false;
  #destroyed: Promise<void> | undefined;
  #started = 1;
  /** The error from a failed thread. Once it is set, all unfinished and later tasks are rejected with it. */
  #failure: WorkerError | undefined;

  /** Starts the first thread. In each thread, the bundle `file` creates a task handler from `setup`. */
  constructor(
    file: string,
    setup: unknown,
    { workers, signal, tasksPerThread = TASKS_PER_THREAD, youngGenerationMb }: WorkerPoolOptions,
  ) {
    this.workers = workers;
    this.#piscina = new Piscina({
      filename: packagePath("dist/node/main.cjs"),
      argv: [file],
      workerData: setup,
      resourceLimits: { maxYoungGenerationSizeMb: youngGenerationMb },
      minThreads: 1,
      maxThreads: 1,
      // An idle thread stays, because a new one would have to optimize the engine again.
      idleTimeout: Infinity,
      concurrentTasksPerWorker: tasksPerThread,
      loadBalancer: (_, threads) => this.#choose(threads, tasksPerThread),
    });
    // piscina emits this event for a thread that fails without a task.
    this.#piscina.on("error", (error: Error) => this.#fail(error));
    this.#signal = signal;
    signal?.addEventListener("abort", this.#onAbort, { once: true });
  }

  /** The number of threads that have been started. */
  get threads(): number {
    return Math.max(this.#started, this.#piscina.threads.length);
  }

  /**
   * Runs `task` on a worker thread and transfers `ports` to it. If the task throws, the error is rebuilt with
   * the right class, because errors lose their class between threads. `ports` is `object[]` rather than
   * `MessagePort[]` so that quorate's .d.ts files compile without @types/node.
   */
  async run(task: Task, ports?: readonly object[]): Promise<Value> {
    this.checkOpen();
    const { options } = this.#piscina;
    // The pool library, piscina, reads `maxThreads` whenever a task has to wait.
    options.maxThreads = Math.max(options.maxThreads, Math.min(this.workers, this.threadsWanted(task)));
    TASKS.publish({ task });
    const result = await this.#piscina
      .run(task, { transferList: ports as MessagePort[] | undefined })
      .catch((error: Error) => {
        this.#fail(error);
        throw this.#failure ?? error;
      });
    TASKS.publish({ task, result });
    if (result.ok) return result.value;
    if (result.isRunaway) throw new RunawaySimulationError(result.message);
    if (isOutOfMemory(result)) throw workerError(result);
    const error = this.errorOf(result, task);
    error.stack = result.stack;
    throw error;
  }

  /** Throws if the pool has been closed. */
  checkOpen(): void {
    if (this.#isClosed) throw this.#failure ?? new Error("the worker threads were stopped");
  }

  /** Terminates all threads immediately. Tasks in progress are rejected. */
  async close(): Promise<void> {
    this.#signal?.removeEventListener("abort", this.#onAbort);
    this.#isClosed = true;
    this.#started = this.threads;
    this.#destroyed ??= this.#piscina.destroy();
    await this.#destroyed;
  }

  /** Returns the error to report when `task` ends in `failure` because of a bug. */
  protected abstract errorOf(failure: Failure, task: Task): Error;

  /**
   * Returns how many threads are worth running for the work that remains from `task` onward. The pool caps
   * the result at `workers`.
   */
  protected threadsWanted(_task: Task): number {
    return this.workers;
  }

  /**
   * Closes the pool because of `error`. Errors that follow from closing, such as a late result, are ignored.
   */
  #fail(error: Error): void {
    if (this.#isClosed) return;
    this.#failure = workerError(error);
    void this.close();
  }

  /**
   * Returns the least busy thread. A tie goes to the oldest thread, whose code is best optimized. Returns
   * null if all threads are full, so that Piscina queues the task or starts another thread.
   */
  #choose<Thread extends { readonly currentUsage: number }>(
    threads: readonly Thread[],
    most: number,
  ): Thread | null {
    const limit = this.#piscina.threads.length < this.#piscina.maxThreads ? 1 : most;
    const available = threads.filter(({ currentUsage }) => currentUsage < limit);
    return available.sort((a, b) => a.currentUsage - b.currentUsage)[0] ?? null;
  }
}
