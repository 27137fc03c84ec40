/**
 * One replication after the other: puts state, mechanisms and observers together, and runs, stops, copies and resumes
 * what they make happen. What follows from what is in consequences.ts, what happens at time 0 in beginning.ts.
 */

import type { Snapshot } from "../kernel/arrays.ts";
import { Engine } from "../kernel/engine.ts";
import { type LoopHooks, runUntil } from "../kernel/event-loop.ts";
import { NONE } from "../kernel/none.ts";
import { Runaway } from "../kernel/runaway.ts";
import type { Model } from "../model/model.ts";
import type { Moment, MomentChanges } from "../model/moment.ts";
import { Parts } from "../model/parts.ts";
import { SourceNumbers } from "../model/source-numbers.ts";
import type { ColumnBatch } from "../tables/table.ts";
import { Conditions } from "./attribution/conditions.ts";
import { bringUp, startClocks } from "./beginning.ts";
import { consequences } from "./consequences.ts";
import { createMechanisms, type Mechanisms } from "./mechanisms/all.ts";
import type { Context } from "./mechanisms/context.ts";
import { connect, Events } from "./mechanisms/events.ts";
import { placeAll } from "./mechanisms/placement/initial-placement.ts";
import { checkVolumes } from "./mechanisms/storage/volume-invariants.ts";
import { type ObservedSnapshot, Observers } from "./observers/observers.ts";
import { Timeline } from "./observers/timeline.ts";
import { checkInvariants } from "./state/invariants.ts";
import { Path } from "./state/path.ts";
import { ClusterState } from "./state/state.ts";

export interface SimulationOptions {
  /** Record one row per live migration. */
  readonly migrations?: boolean;
  /** Record all that happens for `takeTimeline`; snapshots leave it out. */
  readonly timeline?: boolean;
  /** Follow what each part is doing, for `moment` and `takeChanges`. */
  readonly conditions?: boolean;
  /** Check after every event that nothing is lost or counted twice; slow, for tests. */
  readonly checked?: boolean;
  /** What else takes part, made before the engine is sealed. */
  readonly extension?: (context: Context, mechanisms: Mechanisms) => Extension;
}

/** Hears of everything after those who record; can do something, and stop `advance`, after any event. */
export interface Extension {
  readonly listeners: readonly Partial<Events>[];
  readonly afterEvent?: () => void;
  readonly isStopped?: () => boolean;
}

export interface SimulationSnapshot {
  readonly arrays: Snapshot;
  readonly counts: Snapshot;
  readonly observed: ObservedSnapshot;
  readonly timeline: readonly number[];
}

export class Simulation {
  readonly context: Context;
  private readonly engine = new Engine();
  readonly mechanisms: Mechanisms;
  private readonly observers: Observers;
  private readonly timeline: Timeline | undefined;
  private readonly conditions: Conditions | undefined;
  /** Where is told what is so from the beginning: it is recorded, and nothing follows from it. */
  readonly records = new Events();
  /** Incidents opened in this replication. */
  private readonly incidents: Int32Array;
  private readonly beginning: Pick<SimulationSnapshot, "arrays" | "counts">;
  private readonly hooks: LoopHooks | undefined;

  constructor(model: Model, options: SimulationOptions = {}) {
    const engine = this.engine;
    const state = new ClusterState(model, engine);
    const path = new Path(engine.arrays);
    const [parts, sources, events] = [new Parts(model), new SourceNumbers(model), new Events()];
    this.context = { model, engine, state, parts, sources, path, events };
    const { context } = this;
    this.mechanisms = createMechanisms(context);
    this.observers = new Observers(context, this.mechanisms.volumes, options.migrations ?? false);
    this.timeline = options.timeline ? new Timeline(context) : undefined;
    const conditions = options.conditions ? new Conditions(context, this.observers.reasons) : undefined;
    this.conditions = conditions;
    this.incidents = engine.counts.int32(1);
    const extension = options.extension?.(this.context, this.mechanisms);
    this.connect(extension?.listeners ?? []);
    engine.seal();
    const { instances, placement, admission } = this.mechanisms;
    placeAll(context, instances, placement, admission);
    this.beginning = { arrays: engine.arrays.snapshot(), counts: engine.counts.snapshot() };
    const afterEvent = () => {
      extension?.afterEvent?.();
      conditions?.record();
      if (options.checked) this.check();
    };
    this.hooks = options.checked || options.conditions ? { ...extension, afterEvent } : extension;
  }

  /** Says who hears of all that happens: an incident is numbered, then all is recorded, then comes what follows. */
  private connect(others: readonly Partial<Events>[]): void {
    const numbers: Partial<Events> = {
      incidentOpened: () => {
        this.engine.queue.incident = this.incidents[0]++;
      },
    };
    const asked = [this.timeline ?? [], this.conditions?.listener ?? []].flat();
    const recorders = [numbers, ...asked, ...this.observers.listeners, ...others];
    connect(this.records, recorders);
    connect(this.context.events, [...recorders, consequences(this.context, this.mechanisms)]);
  }

  /** Simulates one replication from 0 to the horizon; returns the number of events. Its rows wait for `take`. */
  run(seed: string, replication: number): number {
    this.begin(seed, replication);
    const events = this.advance(this.context.model.horizon);
    this.end(events);
    return events;
  }

  /** Sets up the state at time 0. */
  begin(seed: string, replication: number): void {
    const { arrays, counts, streams, queue } = this.engine;
    arrays.restore(this.beginning.arrays);
    counts.restore(this.beginning.counts);
    streams.reseed(seed, replication);
    queue.incident = NONE;
    this.observers.begin(replication);
    this.timeline?.begin(replication);
    bringUp(this.context, this.mechanisms, this.records);
    startClocks(this.mechanisms);
    this.conditions?.begin();
    queue.incident = NONE;
  }

  /** Simulates on to a time, s, unless stopped before; returns the number of events. Runaway when it would never get there. */
  advance(time: number): number {
    const { queue, timers } = this.engine;
    try {
      return runUntil(queue, time, timers.handlers, timers.kinds, timers.subjects, this.hooks);
    } catch (error) {
      throw error instanceof Runaway ? new Runaway(`${this.context.model.name}: ${error.message}`) : error;
    }
  }

  /** The same while nothing begins to fail. What would have is lost for good: for use in `aside`. */
  advanceCalmly(time: number): void {
    const { queue, timers } = this.engine;
    runUntil(queue, time, timers.calmHandlers, timers.kinds, timers.subjects, this.hooks);
  }

  /** Does something to the replication under way, as an event at this instant. */
  intervene(deed: (mechanisms: Mechanisms) => void): void {
    deed(this.mechanisms);
    this.hooks?.afterEvent?.(NONE);
    this.engine.queue.incident = NONE;
  }

  /** Makes an event of the model's script happen now. */
  happen(event: number): void {
    this.intervene(({ script }) => script.happen(event));
  }

  /**
   * Does something in a copy of the state as it is now and comes back: only what has been counted stays, with the outages and
   * incidents recorded.
   */
  aside(follow: () => void): void {
    const { arrays } = this.engine;
    arrays.mark();
    this.observers.beginBranch();
    follow();
    this.observers.endBranch();
    arrays.goBack();
  }

  /** Cuts off what goes on, if the horizon is reached. */
  cutOff(): void {
    if (this.engine.queue.now >= this.context.model.horizon) this.observers.cutOff();
  }

  /** Counted so far in the replication: the `FIGURES` of all services, one kind after the other. */
  counted(): Float64Array {
    return this.observers.counted();
  }

  /** Ends a replication that was begun and has been advanced to the horizon, in so many events; writes its totals. */
  end(events: number): void {
    this.observers.end(events);
  }

  /** The rows of all replications since the last call. */
  take(): ColumnBatch[] {
    return this.observers.take();
  }

  /** What happened since the last call, also in the middle of a replication; needs the option `timeline`. */
  takeTimeline(): ColumnBatch {
    if (this.timeline === undefined) throw new Error("timeline recording is not enabled for this simulation");
    return this.timeline.take();
  }

  /** All that is needed to go on from here again: see `restore`. */
  snapshot(): SimulationSnapshot {
    const { arrays, counts } = this.engine;
    return {
      arrays: arrays.snapshot(),
      counts: counts.snapshot(),
      observed: this.observers.copy(),
      timeline: this.timeline?.copy() ?? [],
    };
  }

  /** Goes back, or forth, to a snapshot of the replication under way. */
  restore(snapshot: SimulationSnapshot): void {
    this.engine.arrays.restore(snapshot.arrays);
    this.engine.counts.restore(snapshot.counts);
    this.observers.restore(snapshot.observed);
    this.timeline?.restore(snapshot.timeline);
    this.conditions?.take();
  }

  /** The state of everything now; needs the option `conditions`. */
  moment(): Moment {
    return this.followed().moment();
  }

  /** How that has changed since the last call. */
  takeChanges(): MomentChanges {
    return this.followed().take();
  }

  private followed(): Conditions {
    if (this.conditions === undefined)
      throw new Error("condition tracking is not enabled for this simulation");
    return this.conditions;
  }

  private check(): void {
    checkInvariants(this.context);
    checkVolumes(this.context, this.mechanisms.volumes);
  }
}
