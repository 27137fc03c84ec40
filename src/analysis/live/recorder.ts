/**
 * One history for whoever watches it and meddles with it: recorded stretch by stretch, and looked ahead from at any of its moments.
 * One simulation does both, going back and forth between snapshots.
 */
import { Hand, type Interruption } from "../../engine/hand.ts";
import { timelineDictionaries } from "../../engine/observers/timeline.ts";
import type { Simulation, SimulationSnapshot } from "../../engine/simulation.ts";
import { rowsOf } from "../../metrics/accumulators/columns.ts";
import { withLevers } from "../../model/levers.ts";
import type { Model } from "../../model/model.ts";
import type { Moment, MomentChanges } from "../../model/moment.ts";
import { modelIn } from "../../scenario/uncertainty/worlds.ts";
import { TIMELINE } from "../../tables/tables.ts";
import { begin, type History } from "../replay/history.ts";
import { eventOf, type ReplayedEvent } from "../replay/replay.ts";
import { type Act, type Deed, type Step, sameUntil, secondsOf, stepsOf } from "./acts.ts";

/** What happened after the stretch before, up to and including `until`, s. */
export interface Stretch {
  readonly until: number;
  readonly changes: MomentChanges;
  /** Of routine only what it does to services. */
  readonly events: readonly ReplayedEvent[];
}

interface Stop {
  readonly time: number;
  readonly snapshot: SimulationSnapshot;
}

/** Snapshots spread over the history, and of the places that were left last: at thousands of hosts each has tens of MB. */
const MILESTONES = 12;
const RECENT = 3;

/** Incidents of these causes come by the thousand. */
const ROUTINE = ["maintenance", "rollout", "rebalancing", "warning"];

export class Recorder {
  /** The state at time 0, and what happened then. */
  readonly opening: { readonly moment: Moment; readonly events: readonly ReplayedEvent[] };
  readonly #model: Model;
  readonly #simulation: Simulation;
  readonly #hand: Hand;
  readonly #names: Readonly<Record<string, readonly string[]>>;
  readonly #numbers: ReadonlyMap<string, number>;
  /** By incident: whether all of it is told. */
  readonly #isTold: boolean[] = [];
  #acts: readonly Act[] = [];
  #steps: readonly Step[] = [];
  #milestones: Stop[] = [];
  #recent: Stop[] = [];

  constructor(model: Model, history: History) {
    this.#model = withLevers(modelIn(model, history.seed, history.replication));
    this.#simulation = begin(this.#model, history, { timeline: true, conditions: true });
    this.#hand = new Hand(this.#simulation);
    this.#names = timelineDictionaries(this.#model);
    const breakable = this.#names.parts.slice(0, this.#simulation.context.parts.firstQuorum);
    this.#numbers = new Map(breakable.map((name, part) => [name, part]));
    this.#advance(0);
    this.opening = { moment: this.#simulation.moment(), events: this.#takeEvents() };
  }

  /** The history has these acts from now on, instead of those before; those on parts that it lacks do nothing. */
  setActs(acts: readonly Act[]): void {
    const same = sameUntil(this.#acts, acts);
    if (this.#now > same) this.#goTo(same);
    this.#milestones = this.#milestones.filter(({ time }) => time <= same);
    this.#recent = this.#recent.filter(({ time }) => time <= same);
    this.#acts = acts;
    this.#steps = stepsOf(acts);
  }

  /** Records on from a time up to which all has been recorded, s, until the horizon or for about so long, s of the clock on the wall. */
  record(from: number, patience: number): Stretch {
    const { horizon } = this.#model;
    this.#goTo(from);
    const deadline = performance.now() + 1000 * patience;
    do this.#advance(Math.min(horizon, this.#now + horizon / 2000));
    while (this.#now < horizon && performance.now() < deadline);
    return { until: this.#now, changes: this.#simulation.takeChanges(), events: this.#takeEvents() };
  }

  /** `time` in s. */
  momentAt(time: number): Moment {
    this.#goTo(time);
    return this.#simulation.moment();
  }

  /** What each of the deeds would interrupt `within` so long if it were done at a time, both in s: see `Hand.lookAhead`. */
  lookAhead(time: number, deeds: readonly Deed[], within: number): Interruption[][] {
    this.#goTo(time);
    const steps = deeds.map((deed) => () => this.#do({ ...deed, time, duration: secondsOf(deed.lasts) }));
    const begun = this.#acts.filter(({ at }) => secondsOf(at) <= time);
    const mendings = stepsOf(begun).flatMap((step) => {
      const part = this.#numbers.get(step.part);
      return step.time > time && part !== undefined ? { part, time: step.time } : [];
    });
    return this.#hand.lookAhead(steps, within, mendings);
  }

  get #now(): number {
    return this.#simulation.context.engine.queue.now;
  }

  #goTo(time: number): void {
    const nearest = [...this.#milestones, ...this.#recent].reduce((best, stop) =>
      stop.time <= time && stop.time > best.time ? stop : best,
    );
    if (time < this.#now || nearest.time > this.#now) {
      const others = this.#recent.filter((stop) => stop.time !== this.#now);
      this.#recent = [this.#stop(), ...others].slice(0, RECENT);
      this.#simulation.restore(nearest.snapshot);
    }
    // In parts, so that what nobody wants to hear never piles up.
    do {
      this.#advance(Math.min(time, this.#now + this.#model.horizon / 100));
      this.#simulation.takeChanges();
      this.#simulation.takeTimeline();
    } while (this.#now < time);
  }

  #advance(time: number): void {
    for (const step of this.#steps.filter((one) => one.time > this.#now && one.time <= time)) {
      this.#simulation.advance(step.time);
      this.#do(step);
    }
    this.#simulation.advance(time);
    const last = this.#milestones.at(-1)?.time ?? -Infinity;
    if (time >= last + this.#model.horizon / MILESTONES) this.#milestones.push(this.#stop());
  }

  #stop(): Stop {
    return { time: this.#now, snapshot: this.#simulation.snapshot() };
  }

  #do({ verb, part: name, duration }: Step): void {
    const part = this.#numbers.get(name);
    if (part === undefined) return;
    if (verb === "fail") this.#hand.fail(part, duration);
    else this.#hand[verb](part);
  }

  #takeEvents(): ReplayedEvent[] {
    const { rows, columns } = rowsOf([this.#simulation.takeTimeline()], TIMELINE);
    const askedFor = new Set([
      ...this.#steps.map(({ time }) => time),
      ...this.#model.script.map(({ at }) => at),
    ]);
    const events: ReplayedEvent[] = [];
    for (let row = 0; row < rows; row++) {
      const incident = columns.incident[row];
      const event = this.#names.events[columns.event[row]];
      if (event === "incident opened") {
        const cause = this.#names.causes[columns.cause[row]];
        this.#isTold[incident] =
          !ROUTINE.includes(cause) || (cause === "maintenance" && askedFor.has(columns.time_s[row]));
      }
      if (this.#isTold[incident] || event.startsWith("service"))
        events.push(eventOf(columns, row, this.#names));
    }
    return events;
  }
}
