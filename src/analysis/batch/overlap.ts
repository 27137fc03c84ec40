/** Merges the progress of the scenarios of a batch. */
import type { MultiRunOptions } from "../../runner/options.ts";
import type { Progress } from "../../runner/pool/progress.ts";
import { sum } from "../../statistics/sum.ts";

/**
 * Merges the progress of concurrent scenarios. It reports the first unfinished scenario, together with the
 * completed share of the whole batch.
 */
export class BatchProgressMerger {
  readonly #report: MultiRunOptions["onProgress"];
  readonly #shares: (() => number)[];
  readonly #isFinished: boolean[];
  /** The seconds that each scenario was expected to take in total, as of its pilot. */
  readonly #durations = new Map<number, number>();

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
      const { secondsLeft: own, elapsed } = progress;
      if (own !== undefined) this.#durations.set(index, elapsed + own);
      if (index !== this.#isFinished.indexOf(false)) return;
      const secondsLeft = own === undefined ? undefined : own + this.#secondsOfOthers(index);
      report({ ...progress, overall: progress.overall && overall, secondsLeft }, index);
    };
  }

  /** Returns the time that the other scenarios still need. Those without a forecast are taken as average. */
  #secondsOfOthers(index: number): number {
    const mean = sum([...this.#durations.values()]) / this.#durations.size;
    return sum(
      this.#shares.map((share, i) => (i === index ? 0 : (1 - share()) * (this.#durations.get(i) ?? mean))),
    );
  }

  finish(index: number): void {
    this.#shares[index] = () => 1;
    this.#isFinished[index] = true;
  }
}
