/**
 * Defines the playback clock and its controls. All simulations shown on the playground page share this clock.
 */
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import {
  type IncidentNarrator,
  type IncidentSegment,
  SETTLED_AFTER,
} from "../../../report/narrative/incident-narrative.ts";
import { countWithKeyAtMost, SLOWDOWN_LEAD_SECONDS, TimeScale } from "../../../report/timeline/time-scale.ts";

/**
 * The maximum wall-clock time by which one animation frame advances playback, in seconds. The cap is needed
 * because a hidden tab gets frames only rarely.
 */
const FRAME_MAX = 0.1;
/**
 * The maximum number of events by which playback may advance any of the displayed simulations in one
 * animation frame.
 */
const EVENTS_AHEAD = 200;
/** Playback does not pause for an outage this soon after it starts, which the log shows as the same time. */
const SAME_TIME = 0.1;

/**
 * The data that the playback clock reads from a `DisplayedSimulation`, the object that holds the simulation
 * of one scenario. Times are in seconds.
 */
interface RecordedSite {
  readonly plan: { readonly model: { readonly horizon: number } };
  readonly recorded: ReadonlySignal<{ readonly until: number; readonly narrative: IncidentNarrator }>;
  readonly eventCount: ReadonlySignal<number>;
}

export class PlaybackClock {
  /** The simulated time on display, in seconds. */
  readonly time = signal(0);
  readonly isPlaying = signal(false);
  /** Whether playback is following a single incident and will stop at its end. */
  readonly isWatching = signal(false);
  /** The service or quorum at whose outage playback has paused, or an empty string. */
  readonly pausedFor = signal("");
  readonly speed = signal(1);
  /** The simulated seconds per wall-clock second in the last frame. */
  readonly rate = signal(0);
  /**
   * The start time, in seconds, of the incident that playback follows to its end, or NaN if there is none.
   */
  readonly #watched = signal(Number.NaN);
  readonly #sites: ReadonlySignal<readonly RecordedSite[]>;
  #frame = 0;
  #playedFrom = 0;

  /** The end of the timeline, in seconds. */
  readonly horizon = computed(() => Math.min(...this.#sites.value.map(({ plan }) => plan.model.horizon)));
  /** The time up to which every simulation on the page has been recorded, in seconds. */
  readonly until = computed(() => Math.min(...this.#sites.value.map(({ recorded }) => recorded.value.until)));
  readonly isWaiting = computed(() => this.time.value > this.until.value);

  /**
   * The start time of the current incident, in seconds. The incident chosen for playback (`#watched`) is
   * current from `SLOWDOWN_LEAD_SECONDS` before its start until equally long after its end. Otherwise, the
   * current incident is the one with the latest event at or before `time + SLOWDOWN_LEAD_SECONDS`.
   */
  readonly #currentStart = computed(() => {
    const [time, watched] = [this.time.value, this.#watched.value];
    if (time >= watched - SLOWDOWN_LEAD_SECONDS && time <= this.#endOf(watched) + SLOWDOWN_LEAD_SECONDS)
      return watched;
    const last = this.#narratives().flatMap((narrative) => {
      const event =
        narrative.events[
          countWithKeyAtMost(narrative.events, time + SLOWDOWN_LEAD_SECONDS, (event) => event.time) - 1
        ];
      return event === undefined ? [] : { time: event.time, start: narrative.segmentOf(event)?.start };
    });
    return last.sort((a, b) => b.time - a.time)[0]?.start;
  });

  /**
   * For each simulation on the page, the timeline segment that contains the current incident, or undefined if
   * the incident does not occur in that simulation.
   */
  readonly segments = computed(() => this.#segmentsAt(this.#currentStart.value));

  constructor(sites: ReadonlySignal<readonly RecordedSite[]>) {
    this.#sites = sites;
  }

  /** Moves to `time`, in seconds, and pauses. */
  seek(time: number): void {
    cancelAnimationFrame(this.#frame);
    batch(() => {
      this.isPlaying.value = false;
      this.isWatching.value = false;
      this.pausedFor.value = "";
      this.rate.value = 0;
      this.time.value = Math.max(0, Math.min(time, this.horizon.value));
    });
  }

  pause(): void {
    this.seek(this.time.value);
  }

  toggle(): void {
    if (this.isPlaying.value) this.pause();
    else this.#play(this.time.value < this.horizon.value ? this.time.value : 0);
  }

  /** Moves to `time` like `seek`, but keeps the current incident selected. */
  scrub(time: number): void {
    this.#watched.value = this.#currentStart.value ?? Number.NaN;
    this.seek(time);
  }

  /**
   * Plays the incident that begins at `start` until its end, starting at `from`. Both times are in seconds.
   */
  watch(start: number, from = start - SLOWDOWN_LEAD_SECONDS): void {
    this.#watched.value = start;
    this.#play(from, true);
  }

  /** Moves to the next event if `direction` is 1, or to the previous event if it is -1. */
  step(direction: 1 | -1): void {
    const times = this.#narratives().flatMap(({ events }) => events.map(({ time }) => time));
    this.seek(nearest(times, this.time.value, direction) ?? (direction < 0 ? 0 : this.until.value));
  }

  /**
   * Moves to the start of the next (1) or previous (-1) outage. Returns false if no such outage has been
   * recorded.
   */
  toOutage(direction: 1 | -1): boolean {
    const time = nearest(
      this.#narratives().flatMap(({ outages }) => outages.map(({ from }) => from)),
      this.time.value,
      direction,
    );
    if (time === undefined) return false;
    this.#watched.value = Number.NaN;
    this.seek(time);
    return true;
  }

  #play(from: number, isWatching = from < this.#endOf(this.#watched.value)): void {
    batch(() => {
      this.seek(from);
      this.isPlaying.value = true;
      this.isWatching.value = isWatching;
    });
    this.#playedFrom = from;
    let before = performance.now();
    const frame = (now: number) => {
      this.#frame = requestAnimationFrame(frame);
      if (now > before) batch(() => this.#advance(Math.min(FRAME_MAX, (now - before) / 1000)));
      before = now;
    };
    this.#frame = requestAnimationFrame(frame);
  }

  /** Advances playback by `seconds` of wall-clock time. */
  #advance(seconds: number): void {
    const [time, until, horizon] = [this.time.value, this.until.value, this.horizon.value];
    if (time > until) return;
    const end = this.isWatching.value ? Math.max(time, this.#endOf(this.#watched.value)) : horizon;
    const near = this.#eventsNearby();
    const instants = near.map((event) => event.time);
    const timeScale = new TimeScale(Math.max(0, ...instants.filter((each) => each <= time)), until, instants);
    const next = Math.max(
      time,
      Math.min(end, timeScale.timeAt(timeScale.positionOf(time) + seconds * this.speed.value)),
    );
    const after = Math.max(time, this.#playedFrom + SAME_TIME);
    const [outage] = near
      .filter(({ event }) => event === "service down" || event === "quorum down")
      .filter((event) => after < event.time && event.time <= next)
      .sort((a, b) => a.time - b.time);
    if (outage !== undefined) {
      this.seek(outage.time);
      this.pausedFor.value = outage.part;
      return;
    }
    this.rate.value = (next - time) / seconds;
    this.time.value = next;
    // An incident may continue after its last recorded event, so pause only once the recording extends well
    // past that event.
    if (next === end && until >= Math.min(horizon, end + SETTLED_AFTER)) this.pause();
  }

  /** Returns the latest event of each simulation, and those that the next animation frame can reach. */
  #eventsNearby() {
    return this.#sites.value.flatMap(({ recorded, eventCount }) =>
      recorded.value.narrative.events.slice(
        Math.max(0, eventCount.value - 1),
        eventCount.value + EVENTS_AHEAD,
      ),
    );
  }

  #narratives() {
    return this.#sites.value.map(({ recorded }) => recorded.value.narrative);
  }

  /**
   * Returns, for each simulation on the page, the timeline segment that has an event at the time `start`, if
   * any. Incidents that begin close together share a segment, so the segment may have begun earlier.
   */
  #segmentsAt(start = Number.NaN): (IncidentSegment | undefined)[] {
    return this.#narratives().map(({ segments }) => {
      const segment = segments[countWithKeyAtMost(segments, start, (candidate) => candidate.start) - 1];
      return segment?.events[countWithKeyAtMost(segment.events, start, ({ time }) => time) - 1].time === start
        ? segment
        : undefined;
    });
  }

  #endOf(start: number): number {
    return Math.max(start, ...this.#segmentsAt(start).map((segment) => segment?.settled ?? start));
  }
}

function nearest(times: readonly number[], from: number, direction: 1 | -1): number | undefined {
  return times.filter((time) => direction * (time - from) > 0).sort((a, b) => direction * (a - b))[0];
}
