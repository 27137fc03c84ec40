/**
 * How many replications go into one task. Long enough that handing it to a thread and back (about 0.1 ms) does not
 * matter, short enough that progress is smooth and little is lost on Ctrl-C. Results never depend on it.
 */

/** What a task should take, s. */
const TARGET = 0.25;
/** Bytes of rows that a task should give at most, as several wait for each thread. */
const BYTES_MAX = 1 << 21;
/** Tasks grow at most by this factor, as the first replications of a thread are slow and tell little. */
const GROWTH = 8;

export class BatchSize {
  readonly #fixed: number | undefined;
  #size = 1;

  /** `fixed`: always that many (for tests). */
  constructor(fixed?: number) {
    this.#fixed = fixed;
    if (fixed !== undefined) this.#size = fixed;
  }

  /** Size of the next task when so many replications are left, shared out so that all workers end together. */
  next(remaining: number, workers: number): number {
    if (this.#fixed !== undefined) return Math.min(this.#fixed, remaining);
    return Math.min(this.#size, Math.max(1, Math.ceil(remaining / (2 * workers))));
  }

  /** A task of so many replications took `seconds`, and gave `bytes`. */
  observe(replications: number, seconds: number, bytes = 0): void {
    if (this.#fixed !== undefined) return;
    const wanted = seconds > 0 ? Math.round((TARGET / seconds) * replications) : this.#size * GROWTH;
    const fitting = Math.floor((BYTES_MAX / bytes) * replications);
    this.#size = Math.max(1, Math.min(wanted, fitting, this.#size * GROWTH));
  }
}
