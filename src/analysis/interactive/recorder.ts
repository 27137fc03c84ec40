/**
 * Records one replication chunk by chunk for interactive playback and fault injection, and forecasts the
 * effect of an action at any time. A single simulation does both by switching between snapshots.
 */

import { FaultInjector, type PredictedInterruption } from "../../engine/fault-injector.ts";
import { withSettledPlacements } from "../../engine/settling/settling.ts";
import type { Simulation, SimulationSnapshot } from "../../engine/simulation.ts";
import { timelineDictionaries } from "../../engine/timeline/names.ts";
import { TIMELINE_EVENT_TABLE, TIMELINE_EVENTS } from "../../engine/timeline/table.ts";
import { withInjectableFailures } from "../../model/injection/injection-points.ts";
import type { Model } from "../../model/model.ts";
import type { SiteMoment, SiteMomentChanges } from "../../model/moment.ts";
import { PLANNED_CAUSES } from "../../model/parts.ts";
import { firstInstantOf } from "../../model/start/start.ts";
import { decodeTimelineEvent, type ReplayedEvent } from "../../runner/replay/replay.ts";
import { type SamplePath, startSamplePathSimulation } from "../../runner/replay/sample-path.ts";
import { sampledModel } from "../../scenario/uncertainty/sampled-model.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import { TIMELINE_TABLE } from "../../tables/tables.ts";
import {
  faultsDivergeAt,
  type InjectedFault,
  type Intervention,
  interventionsOf,
  scriptSecondsFromMilliseconds,
  type UserAction,
} from "./injected-faults.ts";

/**
 * One chunk of a recording: the state changes and events after the previous chunk, up to and including the
 * time `until`, in seconds.
 */
export interface RecordedChunk {
  readonly until: number;
  readonly changes: SiteMomentChanges;
  /**
   * The events in this chunk of simulated time. For routine incidents such as maintenance, only the events
   * that concern services are included.
   */
  readonly events: readonly ReplayedEvent[];
}

interface TimedSnapshot {
  readonly time: number;
  readonly snapshot: SimulationSnapshot;
}

/**
 * The number of snapshots spread evenly over the timeline. It is small because a snapshot of thousands of
 * hosts takes tens of megabytes.
 */
const MILESTONES = 12;
/**
 * The number of simulation snapshots kept for the most recently visited times, in addition to the evenly
 * spaced ones.
 */
const RECENT = 3;
/** The warm-up is simulated in this many steps, so that its events do not pile up in memory. */
const WARM_UP_STEPS = 100;

/**
 * The causes of routine incidents, such as maintenance. These incidents occur thousands of times, so they are
 * not reported in detail.
 */
const ROUTINE: readonly string[] = PLANNED_CAUSES;

/**
 * Returns those `events` that begin a failure, outage or shortage that does not end, or that open its
 * incident.
 */
function eventsInProgress(events: readonly ReplayedEvent[]): ReplayedEvent[] {
  const open = new Map<string, ReplayedEvent>();
  for (const each of events) {
    const { event, part, detail } = each;
    if (event === "service down" || event.startsWith("service short of")) open.set(part, each);
    else if (event === "service up" || event === "service no longer degraded") open.delete(part);
    else if (event === "process failed") open.set(`${part} ${detail}`, each);
    else if (event === "process repaired") open.delete(`${part} ${detail}`);
  }
  const kept = new Set(open.values());
  const incidents = new Set([...kept].map(({ incident }) => incident));
  return events.filter(
    (each) => kept.has(each) || (each.event === "incident opened" && incidents.has(each.incident)),
  );
}

export class PlaybackRecorder {
  /** The initial state and the events at time 0. */
  readonly opening: { readonly moment: SiteMoment; readonly events: readonly ReplayedEvent[] };
  readonly #model: Model;
  readonly #simulation: Simulation;
  readonly #injector: FaultInjector;
  readonly #names: Readonly<Record<string, readonly string[]>>;
  readonly #numbers: ReadonlyMap<string, number>;
  /**
   * For each incident, true if all its events are reported. For routine incidents, such as unscripted
   * maintenance, only the events about services are reported.
   */
  readonly #isReported: boolean[] = [];
  #faults: readonly InjectedFault[] = [];
  #steps: readonly Intervention[] = [];
  #milestones: TimedSnapshot[] = [];
  #recent: TimedSnapshot[] = [];

  constructor(model: Model, samplePath: SamplePath) {
    this.#model = withInjectableFailures(
      sampledModel(withSettledPlacements(model), samplePath.seed, samplePath.replication),
    );
    this.#simulation = startSamplePathSimulation(this.#model, samplePath, {
      timeline: true,
      conditions: true,
    });
    this.#injector = new FaultInjector(this.#simulation);
    this.#names = timelineDictionaries(this.#model);
    const breakable = this.#names.parts.slice(0, this.#simulation.context.parts.firstQuorum);
    this.#numbers = new Map(breakable.map((name, part) => [name, part]));
    const inProgress = this.#skipWarmUp();
    this.#advance(0);
    this.opening = { moment: this.#simulation.moment(), events: [...inProgress, ...this.#takeEvents()] };
  }

  /** Replaces the injected faults with `faults`. Faults on components that the model lacks have no effect. */
  setFaults(faults: readonly InjectedFault[]): void {
    const same = faultsDivergeAt(this.#faults, faults);
    if (this.#now > same) this.#goTo(same);
    this.#milestones = this.#milestones.filter(({ time }) => time <= same);
    this.#recent = this.#recent.filter(({ time }) => time <= same);
    this.#faults = faults;
    this.#steps = interventionsOf(faults);
  }

  /**
   * Continues recording at the simulated time `from`, which must not be past the end of the recording so far.
   * Stops at the horizon or after about `budget` of wall-clock time. Both arguments are in seconds.
   */
  record(from: number, budget: number): RecordedChunk {
    const { horizon } = this.#model;
    this.#goTo(from);
    const deadline = performance.now() + 1000 * budget;
    do this.#advance(Math.min(horizon, this.#now + horizon / 2000));
    while (this.#now < horizon && performance.now() < deadline);
    return { until: this.#now, changes: this.#simulation.takeChanges(), events: this.#takeEvents() };
  }

  /** Returns the state of all components at `time`, in seconds. */
  momentAt(time: number): SiteMoment {
    this.#goTo(time);
    return this.#simulation.moment();
  }

  /**
   * Forecasts the service interruptions that each of the `actions` would cause if it were applied at `time`.
   * The forecast covers the next `within` seconds and assumes no other new failure. `time` is in seconds.
   */
  lookAhead(time: number, actions: readonly UserAction[], within: number): PredictedInterruption[][] {
    this.#goTo(time);
    const steps = actions.map(
      (action) => () =>
        this.#apply({ ...action, time, duration: scriptSecondsFromMilliseconds(action.lasts) }),
    );
    const begun = this.#faults.filter(({ at }) => scriptSecondsFromMilliseconds(at) <= time);
    const repairs = interventionsOf(begun).flatMap((step) => {
      const part = this.#numbers.get(step.part);
      return step.time > time && part !== undefined ? { part, time: step.time } : [];
    });
    return this.#injector.lookAhead(steps, within, repairs);
  }

  /**
   * Simulates the default warm-up. Returns the events that began the failures and outages that are still in
   * progress, moved to time 0.
   */
  #skipWarmUp(): ReplayedEvent[] {
    const warmUp = -firstInstantOf(this.#model.start);
    if (warmUp === 0) return [];
    let events: ReplayedEvent[] = [];
    for (let step = 1; step <= WARM_UP_STEPS; step++) {
      this.#simulation.advance(warmUp * (step / WARM_UP_STEPS - 1) - Number.MIN_VALUE);
      this.#simulation.takeChanges();
      events = eventsInProgress([...events, ...this.#takeEvents()]);
    }
    return events.map((event) => ({ ...event, time: 0 }));
  }

  get #now(): number {
    return this.#simulation.context.engine.queue.now;
  }

  #goTo(time: number): void {
    const nearest = [...this.#milestones, ...this.#recent].reduce((best, saved) =>
      saved.time <= time && saved.time > best.time ? saved : best,
    );
    if (time < this.#now || nearest.time > this.#now) {
      const others = this.#recent.filter((saved) => saved.time !== this.#now);
      this.#recent = [this.#takeSnapshot(), ...others].slice(0, RECENT);
      this.#simulation.restore(nearest.snapshot);
    }
    // Fast-forward in short steps and discard the state changes and timeline events after each, so that they
    // do not pile up in memory.
    do {
      this.#advance(Math.min(time, this.#now + this.#model.horizon / 100));
      this.#simulation.takeChanges();
      this.#simulation.takeTimeline();
    } while (this.#now < time);
  }

  #advance(time: number): void {
    for (const step of this.#steps.filter(
      (candidate) => candidate.time > this.#now && candidate.time <= time,
    )) {
      this.#simulation.advance(step.time);
      this.#apply(step);
    }
    this.#simulation.advance(time);
    const last = this.#milestones.at(-1)?.time ?? -Infinity;
    if (time >= last + this.#model.horizon / MILESTONES) this.#milestones.push(this.#takeSnapshot());
  }

  #takeSnapshot(): TimedSnapshot {
    return { time: this.#now, snapshot: this.#simulation.snapshot() };
  }

  #apply({ verb, part: name, duration }: Intervention): void {
    const part = this.#numbers.get(name);
    if (part === undefined) return;
    if (verb === "fail") this.#injector.fail(part, duration);
    else this.#injector[verb](part);
  }

  #takeEvents(): ReplayedEvent[] {
    const { rows, columns } = taskRowsForTable([this.#simulation.takeTimeline()], TIMELINE_TABLE);
    const scriptedTimes = new Set([
      ...this.#steps.map(({ time }) => time),
      ...this.#model.script.map(({ at }) => at),
    ]);
    const events: ReplayedEvent[] = [];
    for (let row = 0; row < rows; row++) {
      const incident = columns.incident[row];
      const event = TIMELINE_EVENTS[columns.event[row]];
      if (event === "incident opened") {
        const cause = this.#names.causes[columns.cause[row]];
        this.#isReported[incident] =
          !ROUTINE.includes(cause) || (cause === "maintenance" && scriptedTimes.has(columns.time_s[row]));
      }
      if (this.#isReported[incident] || TIMELINE_EVENT_TABLE[event]?.isServiceState)
        events.push(decodeTimelineEvent(columns, row, this.#names));
    }
    return events;
  }
}
