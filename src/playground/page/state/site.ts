/** One site on the page: what has been recorded of its history, and the thread that records more and looks ahead. */
import { batch, computed, effect, signal } from "@preact/signals";
import type { Remote } from "comlink";
import { type Act, sameUntil } from "../../../analysis/live/acts.ts";
import { Tape } from "../../../analysis/live/tape.ts";
import { isInService } from "../../../model/moment.ts";
import { Story } from "../../../report/narrative/story.ts";
import { countUpTo } from "../../../report/timeline/film.ts";
import type { Box } from "../../../report/topology/boxes.ts";
import { type Fates, fatesOf, LOOK_AHEAD, lossesOf } from "../../../report/topology/fates.ts";
import { partsInSight, planOf, type SitePlan } from "../../../report/topology/plan.ts";
import type { Simulator } from "../../simulator.ts";
import type { Clock } from "./clock.ts";
import type { LongRun } from "./long-run.ts";

/** The thread is asked for so much work at a time, s, so that it is soon free for what a person wants. */
const PATIENCE = 0.15;
/** Parts that it looks at in about that time. */
const LOOKS = { rows: 40, tiles: 16, folded: 6 };
/** Recording pauses so many changes, or events, ahead of the clock. */
const AHEAD_MAX = 400_000;

const NO_FATES: Fates = new Map();

export class Site {
  readonly thread: Remote<Simulator>;
  readonly begun: ReturnType<Simulator["begin"]>;
  readonly plan: SitePlan;
  readonly longRun: LongRun;
  /** Up to `until`, s. */
  readonly recorded = signal({ until: 0, story: new Story([]) });
  readonly unfolded = signal<ReadonlySet<Box>>(new Set());
  /** Those of the beginning, as far as they are needed to say what is worse now. */
  readonly firstFates = signal(NO_FATES);
  readonly #looked = signal({ time: Number.NaN, fates: NO_FATES });
  readonly #isBusy = signal(false);
  readonly #clock: Clock;
  readonly #tape: Tape;
  #acts: readonly Act[] = [];

  /** At the time of the clock: the state, how many events of the story have happened, and what has been looked ahead at. */
  readonly moment = computed(() =>
    this.#tape.at(Math.min(this.#clock.time.value, this.recorded.value.until)),
  );
  readonly told = computed(() =>
    countUpTo(this.recorded.value.story.events, this.#clock.time.value, ({ time }) => time),
  );
  readonly fates = computed(() =>
    this.#looked.value.time === this.#clock.time.value ? this.#looked.value.fates : NO_FATES,
  );

  constructor(thread: Remote<Simulator>, begun: Site["begun"], clock: Clock, longRun: LongRun) {
    this.thread = thread;
    this.begun = begun;
    this.plan = planOf(begun.model);
    this.longRun = longRun;
    this.#clock = clock;
    this.#tape = new Tape(begun.moment);
    this.recorded.peek().story.add(begun.events);
  }

  /** Keeps the thread at what is most urgent, until `ended`. */
  work(ended: AbortSignal): void {
    const stop = effect(() => {
      const job = this.#isBusy.value ? undefined : this.#nextJob();
      if (job === undefined) return;
      this.#isBusy.value = true;
      const acts = this.#acts;
      void job.then((keep) =>
        batch(() => {
          // Otherwise it is of a history that is no more.
          if (acts === this.#acts) keep();
          this.#isBusy.value = false;
        }),
      );
    });
    ended.addEventListener("abort", stop);
  }

  /** What they change is forgotten, and recorded anew. */
  setActs(acts: readonly Act[]): void {
    const { until: before, story } = this.recorded.peek();
    const until = Math.min(before, sameUntil(this.#acts, acts));
    this.#acts = acts;
    void this.thread.setActs(acts);
    this.#tape.cutAfter(until);
    this.#looked.value = { time: Number.NaN, fates: NO_FATES };
    this.recorded.value = { until, story: new Story(story.events.filter(({ time }) => time <= until)) };
  }

  /** A job ends in a function that keeps what it found. */
  #nextJob(): Promise<() => void> | undefined {
    const { until, story } = this.recorded.value;
    const time = this.#clock.time.value;
    const ahead = Math.max(this.#tape.ahead, story.events.length - this.told.value);
    const isMore = until < this.plan.model.horizon;
    if (isMore && until <= time) return this.#record();
    const look = this.#clock.isPlaying.value ? undefined : this.#lookAhead(time);
    return look ?? (isMore && ahead < AHEAD_MAX ? this.#record() : undefined);
  }

  async #record() {
    const { story, until: from } = this.recorded.peek();
    const { until, changes, events } = await this.thread.record(from, PATIENCE);
    return () => {
      this.#tape.append(changes);
      story.add(events);
      this.recorded.value = { until, story };
    };
  }

  #lookAhead(time: number) {
    const [known, first] = [this.fates.value, this.firstFates.value];
    const open = partsInSight(this.plan, this.unfolded.value).filter(
      (part) => !known.has(part) && isInService(this.moment.value, part),
    );
    if (open.length > 0) {
      return this.#more(known, time, open).then((fates) => () => {
        this.#looked.value = { time, fates };
      });
    }
    const felt = [...known].flatMap(([part, { length }]) => (length > 0 && !first.has(part) ? part : []));
    if (felt.length === 0 || time === 0) return undefined;
    return this.#more(first, 0, felt).then((fates) => () => {
      this.firstFates.value = fates;
    });
  }

  /** With the first few of the open parts. */
  async #more(known: Fates, time: number, open: readonly number[]): Promise<Fates> {
    const parts = open.slice(0, LOOKS[this.plan.scale]);
    return new Map([
      ...known,
      ...fatesOf(parts, await this.thread.lookAhead(time, lossesOf(this.plan, parts), LOOK_AHEAD)),
    ]);
  }
}
