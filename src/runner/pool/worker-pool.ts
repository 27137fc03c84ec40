/**
 * Defines the base class of the worker pools, which starts and stops their threads. Each thread has a
 * separate simulation.
 */

import { channel } from "node:diagnostics_channel";
import type { StructuredSerializeOptions } from "node:worker_threads";
import { Piscina } from "piscina";
import type { TaskFailure } from "../../../workers/task.ts";
import { RunawaySimulationError } from "../../kernel/runaway.ts";
import { packagePath } from "../../package-path.ts";
import { isOutOfMemory, workerError } from "./worker-error.ts";

/**
 * The default number of tasks that a thread holds: one running and one queued. The thread then never waits
 * for the main thread to send its next task.
 */
const TASKS_PER_THREAD = 2;

/**
 * The size limit of the young generation of each thread's heap, in MB. A running simulation allocates little,
 * but building simulations and returning rows would grow the generation to Node's limit of 96 MB.
 */
const YOUNG_GENERATION_MB = 12;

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
}

interface WaitingTask<Task> {
  readonly task: Task;
  readonly ports: readonly object[] | undefined;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** Each thread is a piscina pool of one, because piscina can neither resize a pool nor address a thread. */
interface PoolThread {
  readonly number: number;
  readonly piscina: Piscina;
  tasks: number;
}

/**
 * A queue of tasks, and the threads that turn each `Task` into a `Value`. It starts with one thread, and adds
 * another when a task finds all of them busy. Its creator must call `close`.
 */
export abstract class WorkerPool<Task, Value, Failure extends TaskFailure = TaskFailure> {
  /** The maximum number of threads. */
  readonly workers: number;
  readonly #options: ConstructorParameters<typeof Piscina>[0];
  readonly #tasksPerThread: number;
  readonly #threads: PoolThread[] = [];
  readonly #waiting: WaitingTask<Task>[] = [];
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = (): void => void this.close();
  #threadsAllowed = 1;
  #destroyed: Promise<unknown> | undefined;
  /**
   * The error that rejects all unfinished and later tasks, once the pool has closed or a thread has failed.
   */
  #failure: Error | undefined;

  /** Starts the first thread. In each thread, the bundle `file` creates a task handler from `setup`. */
  constructor(
    file: string,
    setup: unknown,
    { workers, signal, tasksPerThread = TASKS_PER_THREAD }: WorkerPoolOptions,
  ) {
    this.workers = workers;
    this.#tasksPerThread = tasksPerThread;
    this.#options = {
      filename: packagePath("dist/node/main.cjs"),
      argv: [file],
      workerData: setup,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
      minThreads: 1,
      maxThreads: 1,
      concurrentTasksPerWorker: tasksPerThread,
    };
    this.#startThread();
    this.#signal = signal;
    signal?.addEventListener("abort", this.#onAbort, { once: true });
  }

  /** The number of threads that have been started. */
  get threads(): number {
    return this.#threads.length;
  }

  /**
   * Runs `task` on a worker thread and transfers `ports` to it. If the task throws, the error is rebuilt with
   * the right class, because errors lose their class between threads. `ports` is `object[]` rather than
   * `MessagePort[]` so that quorate's .d.ts files compile without @types/node.
   */
  async run(task: Task, ports?: readonly object[]): Promise<Value> {
    this.checkOpen();
    this.#threadsAllowed = Math.max(this.#threadsAllowed, Math.min(this.workers, this.threadsWanted(task)));
    TASKS.publish({ task });
    const result = (await new Promise<unknown>((resolve, reject) => {
      this.#waiting.push({ task, ports, resolve, reject });
      this.#dispatch();
    })) as { readonly ok: true; readonly value: Value } | Failure;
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
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Terminates all threads immediately. Tasks in progress are rejected. */
  async close(): Promise<void> {
    this.#signal?.removeEventListener("abort", this.#onAbort);
    this.#failure ??= new Error("the worker threads were stopped");
    for (const { reject } of this.#waiting.splice(0)) reject(this.#failure);
    this.#destroyed ??= Promise.all(this.#threads.map(({ piscina }) => piscina.destroy()));
    await this.#destroyed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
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

  /** Returns whether the thread with the given number would start a task sooner than other threads. */
  protected isPreparedFor(_thread: number, _task: Task): boolean {
    return true;
  }

  /** Returns what to send for `task`. Each thread receives its messages in the order of these calls. */
  protected messageFor(_thread: number, task: Task): Task {
    return task;
  }

  #startThread(): PoolThread {
    const thread = { number: this.threads, piscina: new Piscina(this.#options), tasks: 0 };
    // piscina emits this event for a thread that fails without a task.
    thread.piscina.on("error", (error: Error) => this.#fail(error));
    this.#threads.push(thread);
    return thread;
  }

  /** Gives each free thread the oldest task for which it is prepared, or else the oldest of all. */
  #dispatch(): void {
    while (this.#waiting.length > 0) {
      const thread = this.#freeThread(this.#waiting[0].task);
      if (thread === undefined) return;
      const prepared = this.#waiting.findIndex(({ task }) => this.isPreparedFor(thread.number, task));
      void this.#runOn(thread, this.#waiting.splice(Math.max(0, prepared), 1)[0]);
    }
  }

  /** Returns a least busy thread. Older threads are preferred, because their code is better optimized. */
  #freeThread(task: Task): PoolThread | undefined {
    const least = Math.min(...this.#threads.map(({ tasks }) => tasks));
    if (least > 0 && this.threads < this.#threadsAllowed) return this.#startThread();
    if (least === this.#tasksPerThread) return undefined;
    const free = this.#threads.filter(({ tasks }) => tasks === least);
    return free.find(({ number }) => this.isPreparedFor(number, task)) ?? free[0];
  }

  async #runOn(thread: PoolThread, { task, ports, resolve, reject }: WaitingTask<Task>): Promise<void> {
    thread.tasks++;
    try {
      // piscina takes an array, but infers its type from another overload of `postMessage`.
      const transferList = ports as StructuredSerializeOptions | undefined;
      resolve(await thread.piscina.run(this.messageFor(thread.number, task), { transferList }));
      thread.tasks--;
      this.#dispatch();
    } catch (error) {
      this.#fail(error as Error);
      reject(this.#failure);
    }
  }

  /** Closes the pool because of `error`. Errors that follow from closing are ignored. */
  #fail(error: Error): void {
    this.#failure ??= workerError(error);
    void this.close();
  }
}
