/**
 * Stores the rows of a timeline. It also records the events that are fully described by their entry in
 * table.ts and so need no custom handler.
 */
import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { TIMELINE_TABLE } from "../../tables/tables.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { hasHandlerFor, Listener } from "../mechanisms/dispatcher.ts";
import type { EventName } from "../mechanisms/events.ts";
import type { ClusterState } from "../state/state.ts";
import { timelineDetailNames } from "./names.ts";
import { TIMELINE_EVENT_TABLE, TIMELINE_EVENTS, type TimelineEvent } from "./table.ts";

const CODES = new Map(TIMELINE_EVENTS.map((name, code) => [name, code]));

/** The placeholder timestamp for something that has not begun. */
export const NOT_STARTED_TIME = -Infinity;

/** Tracks the start time and incident of conditions that begin and end, such as a host being down. */
export class ConditionSpanTracker {
  private readonly engine: Engine;
  private readonly since: Float64Array;
  private readonly incident: Int32Array;

  constructor(engine: Engine, count: number) {
    this.engine = engine;
    this.since = engine.arrays.float64(count).fill(NOT_STARTED_TIME);
    this.incident = engine.arrays.int32(count).fill(NONE);
  }

  begin(index: number): void {
    this.since[index] = this.engine.queue.now;
    this.incident[index] = this.engine.queue.incident;
  }

  isOpen(index: number): boolean {
    return this.since[index] !== NOT_STARTED_TIME;
  }

  /**
   * Returns the ID of the incident (an initial event and its consequences) that caused an ongoing condition,
   * such as a host being down. If the condition numbered `index` is not ongoing, returns the incident of the
   * event being handled.
   */
  incidentOf(index: number): number {
    return this.isOpen(index) ? this.incident[index] : this.engine.queue.incident;
  }

  /**
   * Returns how long the tracked condition `index` has been active, in seconds, or NaN if it is not active.
   */
  elapsed(index: number): number {
    return this.isOpen(index) ? this.engine.queue.now - this.since[index] : Number.NaN;
  }

  end(index: number): void {
    this.since[index] = NOT_STARTED_TIME;
  }
}

export abstract class TimelineRows extends Listener {
  protected readonly rows = new TableRowCollector(TIMELINE_TABLE);
  protected readonly model: Model;
  protected readonly engine: Engine;
  protected readonly state: ClusterState;
  protected readonly parts: ComponentNumbering;
  /**
   * The code of the first datastore in the timeline's "part" column, which numbers all components first and
   * the datastores after them.
   */
  readonly firstStore: number;
  private replication = 0;
  /** The cause of each incident of the current replication, indexed by incident number. */
  private causes: number[] = [];
  /**
   * Tracks the periods in which a host is down or in maintenance, an instance is lost, or another component
   * is down.
   */
  protected readonly down: ConditionSpanTracker;
  private readonly details: ReadonlyMap<string, number>;

  constructor({ model, engine, state, parts }: MechanismContext) {
    super();
    this.model = model;
    this.engine = engine;
    this.state = state;
    this.parts = parts;
    this.firstStore = parts.firstCluster + model.clusters.length;
    this.down = new ConditionSpanTracker(engine, parts.count);
    this.details = new Map(timelineDetailNames(model).map((name, code) => [name, code]));
    for (const event of TIMELINE_EVENTS) {
      const on = TIMELINE_EVENT_TABLE[event]?.on;
      if (on === undefined) continue;
      if (!(on in this) || hasHandlerFor(this, on as EventName))
        throw new Error(`${on} is not an unused event`);
      Object.assign(this, { [on]: (subject: number, at?: number) => this.noted(event, subject, at) });
    }
  }

  override noted(event: TimelineEvent, index: number, at?: number): void {
    const { subject: kind = "host", isPartOfLoss } = TIMELINE_EVENT_TABLE[event] ?? {};
    const part = kind === "datastore" ? this.firstStore + index : this.parts.of({ kind, index });
    const other = at ?? (kind === "instance" ? this.state.hostOf[index] : NONE);
    this.note(event, part, other, isPartOfLoss ? this.down.incidentOf(part) : undefined);
  }

  /** Clears the timeline for a new replication. */
  begin(replication: number): void {
    this.replication = replication;
    this.causes = [];
    this.rows.clear();
  }

  /** Returns and clears the rows recorded since the previous call. It may be called during a replication. */
  take(): ColumnBatch {
    return this.rows.take();
  }

  /**
   * Returns a copy of the list of incident causes, to pass to `restore`. The engine's snapshots already cover
   * the rest of the timeline's state.
   */
  copy(): readonly number[] {
    return this.causes.slice();
  }

  /**
   * Restores the cause of each incident from a snapshot that `copy` returned, which may be from an earlier or
   * a later simulated time. Also discards the timeline rows that `take` has not yet returned.
   */
  restore(causes: readonly number[]): void {
    this.causes = causes.slice();
    this.rows.clear();
  }

  override incidentOpened(cause: number, part: number): void {
    this.causes[this.engine.queue.incident] = cause;
    this.add("incident opened", part);
  }

  /**
   * Adds a row about the component `part`. `at` is a second component that the row refers to, such as an
   * instance's host, or -1.
   */
  note(event: TimelineEvent, part: number, at: number, incident = this.engine.queue.incident): void {
    const row = this.add(event, part, incident);
    this.rows.columns.at[row] = at;
  }

  /** Adds a row about the component `part`, and sets the row's duration to `seconds`. */
  noteLength(event: TimelineEvent, part: number, seconds: number): void {
    const row = this.add(event, part);
    this.rows.columns.duration_s[row] = seconds;
  }

  /** Adds a timeline row at the current time and returns its index. */
  protected add(event: TimelineEvent, part: number, incident = this.engine.queue.incident): number {
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.variant[row] = 0;
    columns.replication[row] = this.replication;
    columns.time_s[row] = this.engine.queue.now;
    columns.incident[row] = incident;
    columns.cause[row] = incident === NONE ? NONE : this.causes[incident];
    columns.event[row] = CODES.get(event) ?? NONE;
    columns.part[row] = part;
    return row;
  }

  /**
   * Ends the span `index` in `spans`, such as a period of downtime, and adds a row about the component `part`
   * with the span's duration and incident. Returns the new row's index.
   */
  protected addEnd(event: TimelineEvent, part: number, spans: ConditionSpanTracker, index: number): number {
    const row = this.add(event, part, spans.incidentOf(index));
    this.rows.columns.duration_s[row] = spans.elapsed(index);
    spans.end(index);
    return row;
  }

  /** Adds a row for a lost instance, assigned to the incident that took the instance down. */
  protected addLostInstance(event: TimelineEvent, instance: number): number {
    return this.addInstance(event, instance, this.down.incidentOf(this.parts.firstInstance + instance));
  }

  protected addInstance(event: TimelineEvent, instance: number, incident: number): number {
    const row = this.add(event, this.parts.firstInstance + instance, incident);
    this.rows.columns.at[row] = this.state.hostOf[instance];
    return row;
  }

  protected setDetail(row: number, detail: string): void {
    this.rows.columns.detail[row] = this.details.get(detail) ?? NONE;
  }
}
