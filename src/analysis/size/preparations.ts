/**
 * Runs the capacity search and the pilot for later platforms while an earlier platform is simulated, because
 * neither step alone keeps the workers busy. The evaluations still start in the order of the platforms,
 * because checkpoints are resumed in that order.
 */
import { markAsHandled } from "../../runner/pool/in-order.ts";
import { type Progress, secondsSince } from "../../runner/pool/progress.ts";
import type { EvaluationRunner } from "../designs/evaluation-runner.ts";
import type { DesignFamily } from "./family.ts";
import { PlatformDesignEvaluator, type PlatformEvaluatorOptions } from "./measurement.ts";
import { type DesignWithLimitingChecks, smallestDesignByCapacity } from "./minimum.ts";
import type { FailedSizingCheck } from "./sizing.ts";

/**
 * The smallest design of a platform and a promise of its evaluator, whose pilot may still be running. If no
 * design is feasible, the preparation is the failed check instead.
 */
type Preparation =
  | { readonly minimum: DesignWithLimitingChecks; readonly measurement: Promise<PlatformDesignEvaluator> }
  | FailedSizingCheck;

export class BackgroundPlatformPreparer {
  readonly #families: readonly DesignFamily[];
  readonly #runner: EvaluationRunner;
  readonly #options: PlatformEvaluatorOptions;
  readonly #started: Promise<Preparation>[] = [];
  /** The index of the platform that is being simulated. No other platform reports progress. */
  #current = -1;

  constructor(
    families: readonly DesignFamily[],
    runner: EvaluationRunner,
    options: PlatformEvaluatorOptions,
  ) {
    this.#families = families;
    this.#runner = runner;
    this.#options = options;
    this.#startMore();
  }

  next(): Promise<Preparation> {
    this.#current++;
    this.#startMore();
    return this.#started[this.#current];
  }

  #startMore(): void {
    const last = Math.min(
      this.#current + Math.ceil(this.#runner.pool.workers / 2),
      this.#families.length - 1,
    );
    while (this.#started.length <= last)
      this.#started.push(markAsHandled(this.#prepare(this.#started.length)));
  }

  async #prepare(index: number): Promise<Preparation> {
    const [family, runner] = [this.#families[index], this.#runner];
    const report = (progress: Progress): void => {
      if (index === this.#current) runner.report(progress);
    };
    const start = performance.now();
    const minimum = await smallestDesignByCapacity(family, async (done) => {
      report({
        phase: "sets",
        done,
        of: family.clusters.length,
        elapsed: secondsSince(start),
        counted: "clusters checked",
      });
      await runner.pause();
    });
    if ("check" in minimum) return minimum;
    return {
      minimum,
      measurement: markAsHandled(PlatformDesignEvaluator.open(runner, minimum.design, this.#options, report)),
    };
  }
}
