/**
 * Estimates the long-run availability of one scenario in dedicated web workers, refining the estimate as
 * replications finish.
 */
import { batch, signal } from "@preact/signals";
import { proxy } from "comlink";
import type { ReplicationTask } from "../../../../workers/task.ts";
import { EXPORTED_FILE, type ExportedYaml, seedOption } from "../../../analysis/interactive/export-yaml.ts";
import type { RunAtAGlance } from "../../../report/views/run/glance.ts";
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
  readonly estimate = signal<RunAtAGlance | undefined>(undefined);
  readonly isWorking = signal(false);
  /** Whether `estimate` is the result of `quorate run`. */
  readonly isFinal = signal(false);
  readonly seed: string;
  readonly #design: PlaygroundDesign;
  readonly #clock: PlaybackClock;
  #work = new AbortController();

  constructor(design: PlaygroundDesign, seed: string, clock: PlaybackClock) {
    this.#clock = clock;
    this.#design = design;
    this.seed = seed;
  }

  /** Runs replications until the estimate is final. Does nothing if it is already final or in progress. */
  async start(): Promise<void> {
    if (this.isWorking.peek() || this.isFinal.peek()) return;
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
    const onEstimate = (estimate: RunAtAGlance) => {
      if (estimate.replications > (this.estimate.peek()?.replications ?? 0)) this.estimate.value = estimate;
    };
    const final = await threads[0].refineEstimate(this.seed, THREADS, proxy(run), proxy(onEstimate));
    batch(() => {
      this.estimate.value = final;
      this.isFinal.value = true;
      this.stop();
    });
  }

  /** Returns the YAML of the scenario that is being estimated. */
  async exported(): Promise<ExportedYaml> {
    const asking = new AbortController();
    const exported = await (await startSimulationWorker(this.#design, asking.signal)).exportYaml([]);
    asking.abort();
    const command = `quorate run ${EXPORTED_FILE}${seedOption(this.seed)}`.replaceAll(/\s/g, " ");
    return {
      ...exported,
      scenario: `# The playground shows the result of: ${command}\n${exported.scenario}`,
    };
  }

  /** Stops the workers and keeps the current estimate. */
  stop(): void {
    this.#work.abort();
    this.isWorking.value = false;
  }
}
