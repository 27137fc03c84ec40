/**
 * Estimates the long-run availability of one scenario in dedicated web workers, refining the estimate as
 * replications finish.
 */
import { signal } from "@preact/signals";
import { proxy } from "comlink";
import type { ReplicationTask } from "../../../../workers/task.ts";
import type { LiveEstimate } from "../../../analysis/interactive/live-estimate.ts";
import type { PlaygroundDesign } from "../../simulator.ts";
import type { PlaybackClock } from "./clock.ts";
import { startSimulationWorker } from "./thread.ts";

/** The number of workers for an estimate. Two cores are left for the page and for recording the timeline. */
const THREADS = Math.max(1, Math.min(4, navigator.hardwareConcurrency - 2));

/**
 * Whether the background availability estimate pauses during the playback of an incident. A machine with at
 * most two cores cannot run both.
 */
const YIELDS_TO_PLAYBACK = navigator.hardwareConcurrency <= 2;

/**
 * A background estimate of one scenario's long-run availability, which web workers refine as replications
 * finish.
 */
export class LongRunEstimator {
  readonly estimate = signal<LiveEstimate | undefined>(undefined);
  readonly isWorking = signal(false);
  /** The service names, in the same order as the estimated unavailabilities. */
  readonly services: readonly string[];
  readonly #design: PlaygroundDesign;
  readonly #seed: string;
  readonly #clock: PlaybackClock;
  #work = new AbortController();

  constructor(design: PlaygroundDesign, seed: string, services: readonly string[], clock: PlaybackClock) {
    this.#clock = clock;
    this.#design = design;
    this.#seed = seed;
    this.services = services;
  }

  /** Runs replications until the estimate is final. Does nothing if it is already final or in progress. */
  async start(): Promise<void> {
    if (this.isWorking.peek() || this.estimate.peek()?.isFinal) return;
    this.#work = new AbortController();
    this.isWorking.value = true;
    const { signal: ended } = this.#work;
    const threads = await Promise.all(
      Array.from({ length: THREADS }, () => startSimulationWorker(this.#design, ended)),
    );
    let tasks = 0;
    const run = async (task: ReplicationTask) => {
      while (YIELDS_TO_PLAYBACK && this.#clock.isWatching.peek()) await new Promise(requestAnimationFrame);
      return threads[tasks++ % THREADS].run(task);
    };
    const onEstimate = (estimate: LiveEstimate) => {
      if (estimate.replications >= (this.estimate.peek()?.replications ?? 0)) this.estimate.value = estimate;
      if (estimate.isFinal) this.stop();
    };
    await threads[0].refineEstimate(this.#seed, THREADS, proxy(run), proxy(onEstimate));
  }

  /** Returns the YAML of the scenario that is being estimated. */
  async text(): Promise<string> {
    const asking = new AbortController();
    const { scenario } = await (await startSimulationWorker(this.#design, asking.signal)).exportYaml([]);
    asking.abort();
    return scenario;
  }

  /** Stops the workers and keeps the current estimate. */
  stop(): void {
    this.#work.abort();
    this.isWorking.value = false;
  }
}
