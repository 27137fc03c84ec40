/** Runs evaluations on the pool, reports their progress, and turns an abort into an exception. */

import { setImmediate } from "node:timers/promises";
import type { Model } from "../../model/model.ts";
import type { ResumableJob } from "../../runner/checkpoints/job.ts";
import {
  type Evaluation,
  type Stage,
  simulateUntilRuleStops,
  stageOf,
} from "../../runner/evaluation/evaluation.ts";
import type { SamplingSetup } from "../../runner/method.ts";
import type { Progress } from "../../runner/pool/progress.ts";
import { secondsSince } from "../../runner/pool/progress.ts";
import type { ReplicationPool } from "../../runner/pool/replication-pool.ts";
import { resultStorageSpecFor } from "../../runner/run-tables.ts";
import { sumBy } from "../../statistics/sum.ts";
import { DesignEvaluation } from "./design-evaluation.ts";

/**
 * The error that ends a search early after an interruption. The search catches it and keeps its findings so
 * far.
 */
export class SearchInterrupted extends Error {}

export interface SearchControls {
  readonly signal?: AbortSignal;
  readonly job?: ResumableJob;
  /** Receives the replications of each evaluation, in the order of their creation. */
  readonly counts?: number[];
  /** Called after each batch of replications. `stage` says what the search is doing, such as "Screening". */
  readonly onProgress?: (progress: Progress, stage: string) => void;
}

/** Returns the next size of `evaluations` that have reached `count` replications, or undefined to stop. */
export type NextCount = (count: number, evaluations: readonly DesignEvaluation[]) => number | undefined;

const UNKNOWN_REPLICATIONS = 40;

export class EvaluationRunner {
  readonly pool: ReplicationPool;
  readonly signal: AbortSignal | undefined;
  readonly job: ResumableJob | undefined;
  readonly #counts: number[];
  readonly #numbers = new WeakMap<Evaluation, number>();
  readonly #onProgress: SearchControls["onProgress"];
  /** Describes what the search has found so far. */
  provisional: Progress["provisional"];
  #stage = "";
  /**
   * For progress reports, `#share` is the fraction of the search that is done. `#span` holds the fractions at
   * which the current part of the search begins and ends.
   */
  #share = 0;
  #span = [0, 0];
  #done = 0;
  #start = performance.now();

  constructor(pool: ReplicationPool, { signal, job, onProgress, counts = [] }: SearchControls) {
    this.#counts = counts;
    this.job = job;
    this.pool = pool;
    this.signal = signal;
    this.#onProgress = onProgress;
  }

  /** Creates the evaluation of `model`, which reuses the replications that the results folder has. */
  evaluationOf(model: Model, sampling: SamplingSetup, seed: string): DesignEvaluation {
    const stored = { ...resultStorageSpecFor(model, false), number: this.#counts.length, seed };
    const runner = this.job?.withCheckpoints(sampling.runner, stored) ?? sampling.runner;
    const evaluation = new DesignEvaluation(model, { ...sampling, runner }, seed);
    this.#numbers.set(evaluation, stored.number);
    this.#counts.push(0);
    return evaluation;
  }

  /** Starts a named stage, and resets the count of replications in progress reports to 0. */
  begin(stage: string): void {
    this.#stage = stage;
    this.#done = 0;
    this.#start = performance.now();
  }

  /**
   * Sets `share` as the fraction of the whole search that progress reports should reach at the end of the
   * next piece of work. It is an estimate for a typical search.
   */
  expect(share: number): void {
    this.#span = [this.#span[1], share];
  }

  report(progress: Progress): void {
    const [from, to] = this.#span;
    // More rounds may follow, so the progress stays short of the end of `#span` even when all replications
    // planned so far are done.
    if (progress.phase === "run")
      this.#share = Math.max(
        this.#share,
        from + ((to - from) * progress.done) / (progress.of + UNKNOWN_REPLICATIONS),
      );
    const overall = to > 0 ? () => this.#share : undefined;
    // The first pilot forecasts the first part of the search. Later, the completed share is a better guide.
    const isFirst = to > 0 && this.#share === 0 && progress.secondsLeft !== undefined;
    const secondsLeft = isFirst ? progress.secondsLeft / to : undefined;
    this.#onProgress?.({ ...progress, secondsLeft, overall, provisional: this.provisional }, this.#stage);
  }

  /** Simulates the stages of a stopping rule. Throws SearchInterrupted if the signal aborts. */
  async simulate(next: () => Stage): Promise<void> {
    let of = 0;
    const counted = (): Stage => {
      const stage = next();
      of = this.#done + sumBy([...stage], ([each, total]) => Math.max(0, total - each.replications));
      return stage;
    };
    const onBatch = (count: number, evaluation: Evaluation): void => {
      const number = this.#numbers.get(evaluation);
      if (number !== undefined) this.#counts[number] = evaluation.replications;
      this.#done += count;
      this.report({ phase: "run", done: this.#done, of, elapsed: secondsSince(this.#start) });
    };
    await simulateUntilRuleStops(counted, { workers: this.pool.workers, signal: this.signal, onBatch });
    this.checkSignal();
  }

  /** Extends `evaluations` together to `first` replications, and then to each count that `next` returns. */
  extend(evaluations: readonly DesignEvaluation[], first: number, next?: NextCount): Promise<void> {
    let count: number | undefined;
    return this.simulate(() => {
      count = count === undefined ? first : next?.(count, evaluations);
      return stageOf(evaluations, count);
    });
  }

  /**
   * Yields to the event loop, so that the pool can dispatch tasks during long work on the main thread. Throws
   * if the search was interrupted or the pool is closed.
   */
  async pause(): Promise<void> {
    await setImmediate();
    this.checkSignal();
    this.pool.checkOpen();
  }

  checkSignal(): void {
    if (this.signal?.aborted) throw new SearchInterrupted();
  }
}
