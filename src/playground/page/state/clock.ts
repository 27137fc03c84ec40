/** The time that is shown, which all sites on the page share, and the ways to move it. */
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import type { Chapter } from "../../../report/narrative/story.ts";
import { countUpTo, Film, LEAD } from "../../../report/timeline/film.ts";
import { DAY } from "../../../text/units.ts";
import type { Site } from "./site.ts";

/** A frame that comes later, as in a tab that was hidden, counts so much, s. */
const FRAME_MAX = 0.1;
/** Events of each site that a frame may pass. */
const EVENTS_AHEAD = 200;

export class Clock {
  /** s */
  readonly time = signal(0);
  readonly isPlaying = signal(false);
  /** It plays one chapter, and stops at its end. */
  readonly isWatching = signal(false);
  readonly speed = signal(1);
  /** Simulated seconds that a second showed in the last frame. */
  readonly rate = signal(0);
  /** Start of the chapter that is followed whatever else happens, s; playing stops at its end. */
  readonly #watched = signal(Number.NaN);
  readonly #sites: ReadonlySignal<readonly Site[]>;
  #frame = 0;

  /** s: the end of the history, and of what all sites have recorded of it. */
  readonly horizon = computed(() => Math.min(...this.#sites.value.map(({ plan }) => plan.model.horizon)));
  readonly until = computed(() => Math.min(...this.#sites.value.map(({ recorded }) => recorded.value.until)));
  readonly isWaiting = computed(() => this.time.value > this.until.value);

  /** Start of the chapter at hand, s: that which is watched, is about to begin, or had the last event. */
  readonly #atHand = computed(() => {
    const [time, watched] = [this.time.value, this.#watched.value];
    if (time >= watched - LEAD && time <= this.#endOf(watched) + LEAD) return watched;
    const last = this.#stories().flatMap((story) => {
      const event = story.events[countUpTo(story.events, time + LEAD, (one) => one.time) - 1];
      return event === undefined ? [] : { time: event.time, start: story.chapterOf(event)?.start };
    });
    return last.sort((a, b) => b.time - a.time)[0]?.start;
  });

  /** By site: that chapter, if it has it too. */
  readonly chapters = computed(() => this.#chaptersFrom(this.#atHand.value));

  constructor(sites: ReadonlySignal<readonly Site[]>) {
    this.#sites = sites;
  }

  /** Goes to a time, s, and stands still. */
  seek(time: number): void {
    cancelAnimationFrame(this.#frame);
    batch(() => {
      this.isPlaying.value = false;
      this.isWatching.value = false;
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

  /** The same as `seek`, within the chapter at hand, which stays so. */
  scrub(time: number): void {
    this.#watched.value = this.#atHand.value ?? Number.NaN;
    this.seek(time);
  }

  /** Plays the chapter that begins at `start` to its end; both in s. */
  watch(start: number, from = start - LEAD): void {
    this.#watched.value = start;
    this.#play(from, true);
  }

  /** To the next instant at which something happens (1), or the one before (-1). */
  step(direction: 1 | -1): void {
    const times = this.#stories().flatMap(({ events }) => events.map(({ time }) => time));
    this.seek(nearest(times, this.time.value, direction) ?? (direction < 0 ? 0 : this.until.value));
  }

  /** The same for the beginning of an outage; false if none is known. */
  toOutage(direction: 1 | -1): boolean {
    const time = nearest(
      this.#stories().flatMap(({ outages }) => outages.map(({ from }) => from)),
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
    let before = performance.now();
    const frame = (now: number) => {
      this.#frame = requestAnimationFrame(frame);
      if (now > before) batch(() => this.#advance(Math.min(FRAME_MAX, (now - before) / 1000)));
      before = now;
    };
    this.#frame = requestAnimationFrame(frame);
  }

  /** By so many seconds on the wall. */
  #advance(seconds: number): void {
    const [time, until, horizon] = [this.time.value, this.until.value, this.horizon.value];
    if (time > until) return;
    const end = this.isWatching.value ? Math.max(time, this.#endOf(this.#watched.value)) : horizon;
    const film = this.#filmAround(time);
    const next = Math.max(
      time,
      Math.min(end, film.timeAt(film.positionOf(time) + seconds * this.speed.value)),
    );
    this.rate.value = (next - time) / seconds;
    this.time.value = next;
    // What has not been recorded for a while after its last event may still go on.
    if (next === end && until >= Math.min(horizon, end + 2 * DAY)) this.pause();
  }

  /** As much of the film of the whole history as a frame needs. */
  #filmAround(time: number): Film {
    const near = this.#sites.value.flatMap(({ recorded, told }) =>
      recorded.value.story.events
        .slice(Math.max(0, told.value - 1), told.value + EVENTS_AHEAD)
        .map((event) => event.time),
    );
    return new Film(Math.max(0, ...near.filter((one) => one <= time)), this.until.value, near);
  }

  #stories() {
    return this.#sites.value.map(({ recorded }) => recorded.value.story);
  }

  /** Those with an incident that opened then; of several that are one chapter it may be a later one. */
  #chaptersFrom(start = Number.NaN): (Chapter | undefined)[] {
    return this.#stories().map(({ chapters }) => {
      const chapter = chapters[countUpTo(chapters, start, (one) => one.start) - 1];
      return chapter?.events[countUpTo(chapter.events, start, ({ time }) => time) - 1].time === start
        ? chapter
        : undefined;
    });
  }

  #endOf(start: number): number {
    return Math.max(start, ...this.#chaptersFrom(start).map((chapter) => chapter?.end ?? start));
  }
}

function nearest(times: readonly number[], from: number, direction: 1 | -1): number | undefined {
  return times.filter((time) => direction * (time - from) > 0).sort((a, b) => direction * (a - b))[0];
}
