/** Merges the progress of a sweep's concurrent designs into counts that never fall. */

import { REPLICATIONS_MIN } from "../../../engine/rare-events/planning/plan-forecast.ts";
import type { Shard } from "../../../runner/checkpoints/job.ts";
import type { Evaluation } from "../../../runner/evaluation/evaluation.ts";
import { CommandForecast } from "../../../runner/pool/command-forecast.ts";
import { type Progress, secondsSince } from "../../../runner/pool/progress.ts";
import type { RequestedSweepOptions } from "../outcome.ts";

/** The duration is predicted after this share of the replications, or after simulating for these seconds. */
const PREDICTED_AFTER = { share: 0.1, seconds: 3 };

type DesignWork = Pick<Evaluation, "busy" | "simulated" | "replications">;

export class SweepProgress {
  /** The number of designs that are certain to be simulated. */
  readonly #designs: number;
  readonly #isSelection: boolean;
  readonly #workers: number;
  readonly #forecast: CommandForecast;
  /** The seconds that the replications of each design would have taken on all workers. */
  readonly #seconds = new Map<number, number>();
  readonly #report: RequestedSweepOptions["onProgress"];
  readonly #start = performance.now();
  /** The planned replications of each design that has started. */
  readonly #planned = new Map<number, number>();
  /** The replications expected of each other design. */
  #each: number;
  #total = 0;
  #done = 0;
  #tuned = 0;
  /** The completed share. New work divides what is left of it, and never lowers it. */
  #share = 0;
  /** The time at which the first replications arrived, in milliseconds. */
  #simulatingSince = Infinity;
  #isPredicted = false;

  /** `designs` is the number of designs in the sweep. */
  constructor(designs: number, options: RequestedSweepOptions & { readonly part?: Shard }) {
    const { onProgress, replications = REPLICATIONS_MIN, select, part, workers } = options;
    this.#designs = select || part ? 0 : designs;
    this.#isSelection = Boolean(select);
    this.#report = onProgress;
    this.#each = replications;
    this.#workers = workers;
    this.#forecast = new CommandForecast(Math.ceil(designs / (part?.of ?? 1)));
  }

  /** Records that the design `point` has finished `count` more of its `planned` replications. */
  add(number: number, count: number, planned: number, { busy, simulated, replications }: DesignWork): void {
    const seconds = busy / this.#workers;
    const left = (seconds * (planned - replications)) / Math.max(1, simulated);
    this.#forecast.update(number, seconds - (this.#seconds.get(number) ?? 0), left);
    this.#seconds.set(number, seconds);
    if (this.#planned.size === 0) this.#each = planned;
    this.#simulatingSince = Math.min(this.#simulatingSince, performance.now());
    this.#total += planned - (this.#planned.get(number) ?? 0);
    this.#planned.set(number, planned);
    this.#share += ((1 - this.#share) * count) / (this.#of - this.#done + 1);
    this.#done += count;
    this.#reportReplications();
  }

  /** Reports the pilot that has advanced furthest, until the first design has replications. */
  tune(number: number, progress: Progress): void {
    const { secondsLeft = 0, of, done } = progress;
    // The pilot's forecast covers its remaining replications, and about as many as a design plans.
    this.#forecast.update(number, secondsLeft / (of - done + this.#each), secondsLeft);
    if (this.#done > 0) this.#reportReplications();
    else if (progress.done > this.#tuned) this.#report?.({ ...progress, secondsLeft: this.#secondsLeft });
    this.#tuned = Math.max(this.#tuned, progress.done);
  }

  get #secondsLeft(): number | undefined {
    const elapsed = secondsSince(this.#start);
    const left = this.#forecast.secondsLeft(elapsed);
    // A selection plans only one round ahead, so it is taken to be at most half done.
    return this.#isSelection && left !== undefined ? Math.max(left, elapsed) : left;
  }

  get #of(): number {
    return this.#total + this.#each * Math.max(0, this.#designs - this.#planned.size) || this.#each;
  }

  #reportReplications(): void {
    const [done, of, elapsed] = [this.#done, this.#of, secondsSince(this.#start)];
    const simulating = secondsSince(this.#simulatingSince);
    const isDue =
      done >= PREDICTED_AFTER.share * of ||
      (done >= REPLICATIONS_MIN && simulating >= PREDICTED_AFTER.seconds);
    if (!this.#isPredicted && this.#designs > 0 && isDue) {
      this.#isPredicted = true;
      this.#report?.({
        phase: "run",
        done,
        of,
        elapsed,
        expected: elapsed + (this.#secondsLeft ?? 0),
      });
    }
    this.#report?.({
      phase: "run",
      done,
      of,
      elapsed,
      secondsLeft: this.#secondsLeft,
      overall: this.#designs > 0 ? () => this.#share : undefined,
    });
  }
}
