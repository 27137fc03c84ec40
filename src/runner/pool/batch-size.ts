/**
 * This module chooses the batch size: the number of replications sent to a worker thread as one task. A batch
 * must take long enough to amortize the round trip to the thread (about 0.1 ms). It must also be short enough
 * that progress is smooth and Ctrl-C loses little. Results never depend on the batch size.
 */

/** How long a worker thread should take for one batch of replications, in seconds. */
const TARGET_SECONDS = 0.25;
/**
 * The maximum size of the rows that a task should return, in bytes. Several tasks per thread are held in
 * memory.
 */
const BYTES_MAX = 1 << 20;
/**
 * The maximum factor by which the batch size grows per task, because a thread's first replications are slow
 * and unrepresentative.
 */
const GROWTH_MAX = 8;

export class BatchSizer {
  readonly #fixed: number | undefined;
  #size = 1;

  /** If `fixed` is given, every task has that number of replications. This is meant for tests. */
  constructor(fixed?: number) {
    this.#fixed = fixed;
    if (fixed !== undefined) this.#size = fixed;
  }

  /**
   * Returns the size of the next task. Tasks shrink as `remaining` runs low, so that all workers finish
   * together.
   */
  next(remaining: number, workers: number): number {
    if (this.#fixed !== undefined) return Math.min(this.#fixed, remaining);
    return Math.min(this.#size, Math.max(1, Math.ceil(remaining / (2 * workers))));
  }

  /**
   * Adjusts the batch size after a task of `replications` replications took `seconds` and returned `bytes` of
   * rows.
   */
  observe(replications: number, seconds: number, bytes = 0): void {
    if (this.#fixed !== undefined) return;
    const wanted =
      seconds > 0 ? Math.round((TARGET_SECONDS / seconds) * replications) : this.#size * GROWTH_MAX;
    const fitting = Math.floor((BYTES_MAX / bytes) * replications);
    this.#size = Math.max(1, Math.min(wanted, fitting, this.#size * GROWTH_MAX));
  }
}
