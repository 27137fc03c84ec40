/**
 * Holds the state of one simulation on the playground page: its recorded timeline, and the worker that
 * extends the recording and forecasts the impact of failures.
 */
import { batch, computed, effect, signal } from "@preact/signals";
import type { Remote } from "comlink";
import { faultsDivergeAt, type InjectedFault } from "../../../analysis/interactive/injected-faults.ts";
import { SiteStateHistory } from "../../../analysis/interactive/state-log.ts";
import { isComponentServing } from "../../../model/moment.ts";
import { IncidentNarrator } from "../../../report/narrative/incident-narrative.ts";
import { countWithKeyAtMost } from "../../../report/timeline/time-scale.ts";
import {
  BLAST_RADIUS_FAILURE_SECONDS,
  type BlastRadii,
  blastRadiiOf,
  failActionsFor,
} from "../../../report/topology/blast-radius.ts";
import type { TopologyBox } from "../../../report/topology/boxes.ts";
import {
  layOutTopology,
  type TopologyLayout,
  visibleDomainsAndHosts,
} from "../../../report/topology/topology-layout.ts";
import type { PlaygroundSimulator } from "../../simulator.ts";
import type { PlaybackClock } from "./clock.ts";
import type { LongRunEstimator } from "./long-run.ts";

/** The wall-clock time per recording request, in seconds. It is short so that the worker stays responsive. */
const RECORD_BUDGET = 0.15;
/**
 * The batch size for computing blast radii: the number of components whose failure is simulated in one worker
 * request. The keys are the display modes of the topology diagram. The values make a request take about
 * `RECORD_BUDGET` seconds.
 */
const FORECASTS_PER_REQUEST = { rows: 40, tiles: 16, folded: 6 };
/** Recording pauses when it is this many state changes or events ahead of the playback clock. */
const AHEAD_MAX = 400_000;

const NO_BLAST_RADII: BlastRadii = new Map();

/** One simulation on the playground page, with its recorded timeline and the worker that runs it. */
export class DisplayedSimulation {
  readonly thread: Remote<PlaygroundSimulator>;
  /** The model, editable settings and initial state that the worker returned when it started. */
  readonly begun: ReturnType<PlaygroundSimulator["begin"]>;
  readonly plan: TopologyLayout;
  readonly longRun: LongRunEstimator;
  /** The events recorded so far, which cover the timeline up to `until`, in seconds. */
  readonly recorded = signal({ until: 0, narrative: new IncidentNarrator([]) });
  readonly unfolded = signal<ReadonlySet<TopologyBox>>(new Set());
  /**
   * Each component's blast radius at time 0: the service outages that its failure would have caused then. The
   * page compares these with the current radii to show which have grown. A component whose current radius is
   * empty cannot have become worse, so it gets no entry.
   */
  readonly initialBlastRadii = signal(NO_BLAST_RADII);
  readonly #forecast = signal({ time: Number.NaN, blastRadii: NO_BLAST_RADII });
  readonly #isBusy = signal(false);
  readonly #clock: PlaybackClock;
  readonly #stateLog: SiteStateHistory;
  #faults: readonly InjectedFault[] = [];

  /** The state of all components at the playback time. */
  readonly moment = computed(() =>
    this.#stateLog.at(Math.min(this.#clock.time.value, this.recorded.value.until)),
  );
  /** The number of recorded events that have happened by the playback time. */
  readonly eventCount = computed(() =>
    countWithKeyAtMost(this.recorded.value.narrative.events, this.#clock.time.value, ({ time }) => time),
  );
  /** The names of the services that lack CPU or memory at the playback time. */
  readonly degraded = computed(() => {
    const { events, degradations } = this.recorded.value.narrative;
    const time = events[this.eventCount.value - 1]?.time ?? 0;
    return degradations.filter(({ from, to }) => from <= time && time < to).map(({ part }) => part);
  });
  /**
   * The blast radius of each component if it failed at the current playback time. It covers only the
   * components whose failure has been simulated so far.
   */
  readonly blastRadii = computed(() =>
    this.#forecast.value.time === this.#clock.time.value ? this.#forecast.value.blastRadii : NO_BLAST_RADII,
  );

  constructor(
    thread: Remote<PlaygroundSimulator>,
    begun: DisplayedSimulation["begun"],
    clock: PlaybackClock,
    longRun: LongRunEstimator,
  ) {
    this.thread = thread;
    this.begun = begun;
    this.plan = layOutTopology(begun.model);
    this.longRun = longRun;
    this.#clock = clock;
    this.#stateLog = new SiteStateHistory(begun.moment);
    this.recorded.peek().narrative.add(begun.events);
  }

  /**
   * Gives the simulation worker thread one job at a time, the most urgent first, until the AbortSignal
   * `ended` fires.
   */
  work(ended: AbortSignal): void {
    const stop = effect(() => {
      const job = this.#isBusy.value ? undefined : this.#nextJob();
      if (job === undefined) return;
      this.#isBusy.value = true;
      const faults = this.#faults;
      void job.then((keep) =>
        batch(() => {
          // Discard the result if the injected faults changed while the job was running.
          if (faults === this.#faults) keep();
          this.#isBusy.value = false;
        }),
      );
    });
    ended.addEventListener("abort", stop);
  }

  /**
   * Replaces the injected faults. Events recorded after the first time at which the old and new faults differ
   * are discarded, so that they are simulated again.
   */
  setFaults(faults: readonly InjectedFault[]): void {
    const { until: before, narrative } = this.recorded.peek();
    const until = Math.min(before, faultsDivergeAt(this.#faults, faults));
    this.#faults = faults;
    void this.thread.setFaults(faults);
    this.#stateLog.cutAfter(until);
    this.#forecast.value = { time: Number.NaN, blastRadii: NO_BLAST_RADII };
    this.recorded.value = {
      until,
      narrative: new IncidentNarrator(narrative.events.filter(({ time }) => time <= until)),
    };
  }

  /**
   * Starts the most urgent background job, if any: simulating more of the timeline or, while playback is
   * paused, forecasting from the playback time. The promise resolves to a function that stores the result.
   */
  #nextJob(): Promise<() => void> | undefined {
    const { until, narrative } = this.recorded.value;
    const time = this.#clock.time.value;
    const ahead = Math.max(this.#stateLog.ahead, narrative.events.length - this.eventCount.value);
    const isMore = until < this.plan.model.horizon;
    if (isMore && until <= time) return this.#record();
    const forecast = this.#clock.isPlaying.value ? undefined : this.#lookAhead(time);
    return forecast ?? (isMore && ahead < AHEAD_MAX ? this.#record() : undefined);
  }

  async #record() {
    const { narrative, until: from } = this.recorded.peek();
    const { until, changes, events } = await this.thread.record(from, RECORD_BUDGET);
    return () => {
      this.#stateLog.append(changes);
      narrative.add(events);
      this.recorded.value = { until, narrative };
    };
  }

  #lookAhead(time: number) {
    const [known, first] = [this.blastRadii.value, this.initialBlastRadii.value];
    const open = visibleDomainsAndHosts(this.plan, this.unfolded.value).filter(
      (part) => !known.has(part) && isComponentServing(this.moment.value, part),
    );
    if (open.length > 0) {
      return this.#forecastBatch(known, time, open).then((blastRadii) => () => {
        this.#forecast.value = { time, blastRadii };
      });
    }
    const withImpact = [...known].flatMap(([part, { length }]) =>
      length > 0 && !first.has(part) ? part : [],
    );
    if (withImpact.length === 0 || time === 0) return undefined;
    return this.#forecastBatch(first, 0, withImpact).then((blastRadii) => () => {
      this.initialBlastRadii.value = blastRadii;
    });
  }

  /**
   * Forecasts the blast radius of a failure at `time` for each of the first few components in `open`. Returns
   * these forecasts merged with the earlier ones in `known`.
   */
  async #forecastBatch(known: BlastRadii, time: number, open: readonly number[]): Promise<BlastRadii> {
    const parts = open.slice(0, FORECASTS_PER_REQUEST[this.plan.scale]);
    return new Map([
      ...known,
      ...blastRadiiOf(
        parts,
        await this.thread.lookAhead(time, failActionsFor(this.plan, parts), BLAST_RADIUS_FAILURE_SECONDS),
      ),
    ]);
  }
}
