/** Schedules the scenarios of a batch, several at a time, and merges their progress. */
import type { MultiRunOptions } from "../../runner/options.ts";
import type { Progress } from "../../runner/pool/progress.ts";

/**
 * The delay between the starts of successive slots of `runInConcurrentSlots`, in milliseconds. For a batch
 * that ends sooner, starting another slot would cost more time than it saves.
 */
const SLOT_DELAY_MS = 500;

/**
 * Calls `work` for each index below `count`, in order and at most `slots` at a time, and returns the results
 * of the calls that started. The first call always starts, but no further call starts after an interruption
 * or a failure. After a failure, it waits for the running calls and rejects with the error of the lowest
 * index.
 */
export async function runInConcurrentSlots<T>(
  count: number,
  slots: number,
  work: (index: number) => Promise<T>,
  signal: AbortSignal | undefined,
): Promise<T[]> {
  const started: Promise<T>[] = [];
  const ended = new AbortController();
  const mayStart = (): boolean =>
    started.length === 0 || (started.length < count && !signal?.aborted && !ended.signal.aborted);
  const runSlot = async (slot: number): Promise<void> => {
    if (slot > 0) await delay(slot * SLOT_DELAY_MS, ended.signal);
    while (mayStart()) {
      const running = work(started.length);
      started.push(running);
      await running.catch(() => ended.abort());
    }
    ended.abort();
  };
  await Promise.all(Array.from({ length: slots }, (_, slot) => runSlot(slot)));
  return Promise.all(started);
}

/** Resolves after `ms` milliseconds, or as soon as `signal` fires. */
function delay(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal.addEventListener("abort", () => resolve(clearTimeout(timer)));
  });
}

/**
 * Merges the progress of concurrent scenarios. It reports the first unfinished scenario, together with the
 * completed share of the whole batch.
 */
export class BatchProgressMerger {
  readonly #report: MultiRunOptions["onProgress"];
  readonly #shares: (() => number)[];
  readonly #isFinished: boolean[];

  constructor(count: number, report: MultiRunOptions["onProgress"]) {
    this.#report = report;
    this.#shares = Array.from({ length: count }, () => () => 0);
    this.#isFinished = new Array<boolean>(count).fill(false);
  }

  /** Returns the progress callback for the scenario `index`, or undefined if progress is not reported. */
  of(index: number): ((progress: Progress) => void) | undefined {
    const report = this.#report;
    if (report === undefined) return undefined;
    const overall = (): number => this.#shares.reduce((sum, share) => sum + share(), 0) / this.#shares.length;
    return (progress) => {
      if (progress.overall !== undefined) this.#shares[index] = progress.overall;
      if (index === this.#isFinished.indexOf(false))
        report({ ...progress, overall: progress.overall && overall }, index);
    };
  }

  finish(index: number): void {
    this.#shares[index] = () => 1;
    this.#isFinished[index] = true;
  }
}
