/**
 * The timeline of a replication: a row for all that happens, in the order in which it happens; used only when asked for.
 *
 * What ends something belongs to the incident in which that began, and says how long it lasted. That an instance is
 * unavailable gets a row only while it runs (it hangs, or cannot be reached), since a row for its loss says the same;
 * what hosts suffer from domains is told by the effects, not once more by their availability.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import { EFFECTS, type Effect } from "../../model/effects.ts";
import type { Model } from "../../model/model.ts";
import { causeNames, type Parts, partNames } from "../../model/parts.ts";
import { ColumnLog } from "../../tables/column-log.ts";
import type { ColumnBatch, ColumnsOf } from "../../tables/table.ts";
import { TIMELINE } from "../../tables/tables.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import {
  MIGRATION_OUTCOMES,
  MIGRATION_REASONS,
  type MigrationOutcome,
  type MigrationReason,
} from "../mechanisms/migration/outcomes.ts";
import { type ClusterState, HOST_UP, RUNNING } from "../state/state.ts";

/** The dictionary of the "event" column. */
export const TIMELINE_EVENTS = [
  "incident opened",
  "process failed",
  "process repaired",
  "domain down",
  "domain up",
  "domain starting",
  "effect began",
  "effect ended",
  "host lost",
  "host booting",
  "host stays down",
  "host back",
  "host fenced",
  "host declared dead",
  "host given up",
  "maintenance began",
  "host taken out",
  "instance lost",
  "instance unavailable",
  "instance available",
  "instance waiting",
  "instance stranded",
  "instance starting",
  "instance running",
  "power-on failed",
  "operator called",
  "migration started",
  "migration ended",
  "quorum down",
  "quorum up",
  "majority lost",
  "leader elected",
  "voter disk lost",
  "voter replaced",
  "quorum given up",
  "quorum data lost",
  "quorum data restored",
  "volume down",
  "volume lost",
  "piece rebuilt",
  "service down",
  "service up",
  "fault noticed",
  "repair began",
] as const;

export type TimelineEvent = (typeof TIMELINE_EVENTS)[number];

export type TimelineColumns = ColumnsOf<typeof TIMELINE>;

/** Numbers of the events, by name. */
const EVENT = Object.fromEntries(TIMELINE_EVENTS.map((name, index) => [name, index])) as Record<
  TimelineEvent,
  number
>;

/** Why an instance that runs is not available: out of reach, storage of its host, its volume, its migration, itself. */
export const REASONS_UNAVAILABLE = ["network", "storage", "volume", "pause", "fault"] as const;
export type UnavailableBy = (typeof REASONS_UNAVAILABLE)[number];

/**
 * Why an instance runs no more: it went with its host, or was stopped; its guest hung for too long, crashed, or never came up; or it never
 * ran for want of room.
 */
export const REASONS_LOST = ["with its host", "stopped", "no room", "hung", "stuck", "crashed"] as const;
export type LostBy = (typeof REASONS_LOST)[number];

/** `since` of what has not begun. */
const NEVER = -1;

/** Things that begin and end: when each began, and in which incident. */
class Spans {
  private readonly engine: Engine;
  private readonly since: Float64Array;
  private readonly incident: Int32Array;

  constructor(engine: Engine, count: number) {
    this.engine = engine;
    this.since = engine.arrays.float64(count).fill(NEVER);
    this.incident = engine.arrays.int32(count).fill(NONE);
  }

  begin(index: number): void {
    this.since[index] = this.engine.queue.now;
    this.incident[index] = this.engine.queue.incident;
  }

  isOpen(index: number): boolean {
    return this.since[index] !== NEVER;
  }

  /** The incident of what is open; otherwise the current one. */
  incidentOf(index: number): number {
    return this.isOpen(index) ? this.incident[index] : this.engine.queue.incident;
  }

  /** How long it has been open, s; NaN if it is not. */
  lasted(index: number): number {
    return this.isOpen(index) ? this.engine.queue.now - this.since[index] : Number.NaN;
  }

  end(index: number): void {
    this.since[index] = NEVER;
  }
}

export class Timeline implements Partial<Events> {
  private readonly rows = new ColumnLog(TIMELINE);
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly state: ClusterState;
  private readonly parts: Parts;
  /** Codes of details: causes, effects, reasons and outcomes of migrations, reasons for being unavailable or lost. */
  private readonly causeDetails: Int32Array;
  private readonly effectDetails: ReadonlyMap<Effect, number>;
  private readonly reasonDetails: Int32Array;
  private readonly outcomeDetails: Int32Array;
  private readonly unavailableDetails: Int32Array;
  private readonly lostDetails: Int32Array;
  /** Number of the first store among the parts. */
  private readonly firstStore: number;
  private replication = 0;
  /** Causes of the incidents of this replication. */
  private causes: number[] = [];

  private readonly failed: Spans;
  /** Hosts that are down or in maintenance, instances that are lost, and all other parts that are down. */
  private readonly down: Spans;
  /** Instances that run and are not available. */
  private readonly unavailable: Spans;
  /** By effect and host. */
  private readonly effects: Spans;
  /** 1 for an instance that no host can take: it is looked for one again and again, which is told once. */
  private readonly isStranded: Uint8Array;
  /** What the guest has come to that is about to be told as lost. */
  private guestFailure: "hung" | "stuck" | "crashed" | undefined;
  /** When an instance last began to run, s. */
  private readonly ranAt: Float64Array;

  /** To be called before the engine is sealed. */
  constructor({ model, engine, state, parts }: Context) {
    this.model = model;
    this.engine = engine;
    this.state = state;
    this.parts = parts;
    const details = detailNames(model);
    const codes = (names: readonly string[]) => Int32Array.from(names, (name) => details.indexOf(name));
    this.causeDetails = codes(model.causes);
    this.effectDetails = new Map(EFFECTS.map((effect) => [effect, details.indexOf(effect)]));
    this.reasonDetails = codes(MIGRATION_REASONS);
    this.outcomeDetails = codes(MIGRATION_OUTCOMES);
    this.unavailableDetails = codes(REASONS_UNAVAILABLE);
    this.lostDetails = codes(REASONS_LOST);
    this.firstStore = parts.firstCluster + model.clusters.length;
    this.failed = new Spans(engine, model.processes.length);
    this.down = new Spans(engine, parts.count);
    this.unavailable = new Spans(engine, model.instances.length);
    this.effects = new Spans(engine, EFFECTS.length * model.hosts.length);
    this.isStranded = engine.arrays.uint8(model.instances.length);
    this.ranAt = engine.arrays.float64(model.instances.length).fill(NEVER);
  }

  /** A replication begins. */
  begin(replication: number): void {
    this.replication = replication;
    this.causes = [];
    this.rows.clear();
  }

  /** The rows since the last call, also in the middle of a replication, and forgets them. */
  take(): ColumnBatch {
    return this.rows.take();
  }

  /** What is not in the engine's arrays, for a snapshot. */
  copy(): readonly number[] {
    return this.causes.slice();
  }

  /** Goes back, or forth, to a copy; rows that were not taken are forgotten. */
  restore(causes: readonly number[]): void {
    this.causes = causes.slice();
    this.rows.clear();
  }

  incidentOpened(cause: number, part: number): void {
    this.causes[this.engine.queue.incident] = cause;
    this.add(EVENT["incident opened"], part);
  }

  processFailed(process: number): void {
    this.failed.begin(process);
    const row = this.add(EVENT["process failed"], this.ownerOf(process));
    this.rows.columns.detail[row] = this.causeDetails[this.model.processes[process].cause];
  }

  processRepaired(process: number): void {
    const row = this.addEnd(EVENT["process repaired"], this.ownerOf(process), this.failed, process);
    this.rows.columns.detail[row] = this.causeDetails[this.model.processes[process].cause];
  }

  faultNoticed(process: number): void {
    const { resetBy, subject } = this.model.processes[process];
    if (resetBy === undefined) this.add(EVENT["fault noticed"], this.ownerOf(process));
    else if (this.state.phase[subject] === RUNNING) this.guestFailure = "crashed";
  }

  repairBegan(process: number): void {
    this.add(EVENT["repair began"], this.ownerOf(process));
  }

  partChanged(part: number, up: boolean): void {
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (part >= firstService) this.turned(part, up, EVENT["service up"], EVENT["service down"]);
    else if (part >= firstQuorum) this.turned(part, up, EVENT["quorum up"], EVENT["quorum down"]);
    else if (part >= firstDomain) this.turned(part, up, EVENT["domain up"], EVENT["domain down"]);
    else if (part >= firstInstance) this.instanceTurned(part - firstInstance, up);
  }

  /** Domains, quorum groups and services; that they come up at the beginning is no event. */
  private turned(part: number, up: boolean, wentUp: number, wentDown: number): void {
    if (!up) {
      this.down.begin(part);
      this.add(wentDown, part);
    } else if (this.down.isOpen(part)) this.addEnd(wentUp, part, this.down, part);
  }

  private instanceTurned(instance: number, up: boolean): void {
    if (!up) {
      if (this.state.phase[instance] !== RUNNING) return;
      this.unavailable.begin(instance);
      const row = this.addInstance(EVENT["instance unavailable"], instance, this.engine.queue.incident);
      this.rows.columns.detail[row] = this.unavailableDetails[this.whyUnavailable(instance)];
    } else if (this.unavailable.isOpen(instance)) {
      const part = this.parts.firstInstance + instance;
      const row = this.addEnd(EVENT["instance available"], part, this.unavailable, instance);
      this.rows.columns.at[row] = this.state.hostOf[instance];
    } else if (this.ranAt[instance] !== this.engine.queue.now && this.engine.queue.now > 0) {
      // It began to run when it could not be reached.
      this.addInstance(EVENT["instance available"], instance, this.engine.queue.incident);
    }
  }

  /** Index of the reason for which a running instance is not available. */
  private whyUnavailable(instance: number): number {
    const { hostOf, cutOff, partitioned, stalled, volumeDown, faults } = this.state;
    if (faults[instance] > 0) return REASONS_UNAVAILABLE.indexOf("fault");
    const host = hostOf[instance];
    if (cutOff[host] === 1 || partitioned[host] === 1) return REASONS_UNAVAILABLE.indexOf("network");
    if (stalled[host] === 1 && this.state.groupOf(instance).hangsWithHost)
      return REASONS_UNAVAILABLE.indexOf("storage");
    return REASONS_UNAVAILABLE.indexOf(volumeDown[instance] === 1 ? "volume" : "pause");
  }

  private whyLost(instance: number): number {
    const host = this.state.hostOf[instance];
    if (host === NONE) return REASONS_LOST.indexOf("no room");
    return REASONS_LOST.indexOf(this.state.hostPhase[host] === HOST_UP ? "stopped" : "with its host");
  }

  hostLost(host: number): void {
    this.down.begin(host);
    this.add(EVENT["host lost"], host);
  }

  hostReturned(host: number): void {
    this.addEnd(EVENT["host back"], host, this.down, host);
  }

  domainStarting(domain: number): void {
    this.add(EVENT["domain starting"], this.parts.firstDomain + domain);
  }

  hostBooting(host: number): void {
    this.add(EVENT["host booting"], host, this.down.incidentOf(host));
  }

  hostStaysDown(host: number): void {
    this.add(EVENT["host stays down"], host);
  }

  hostTakenOut(host: number): void {
    this.down.begin(host);
    this.add(EVENT["host taken out"], host);
  }

  hostDeclaredDead(host: number): void {
    this.add(EVENT["host declared dead"], host);
  }

  hostGivenUp(host: number): void {
    this.add(EVENT["host given up"], host);
  }

  hostFenced(host: number): void {
    this.add(EVENT["host fenced"], host);
  }

  maintenanceBegan(host: number): void {
    this.add(EVENT["maintenance began"], host);
  }

  effectBegan(host: number, effect: Effect): void {
    this.effects.begin(this.effectOn(host, effect));
    const row = this.add(EVENT["effect began"], host);
    this.rows.columns.detail[row] = this.effectDetails.get(effect) ?? NONE;
  }

  effectEnded(host: number, effect: Effect): void {
    const row = this.addEnd(EVENT["effect ended"], host, this.effects, this.effectOn(host, effect));
    this.rows.columns.detail[row] = this.effectDetails.get(effect) ?? NONE;
  }

  guestHung(): void {
    this.guestFailure = "hung";
  }

  startStuck(): void {
    this.guestFailure = "stuck";
  }

  instanceLost(instance: number): void {
    this.unavailable.end(instance);
    this.isStranded[instance] = 0;
    this.down.begin(this.parts.firstInstance + instance);
    const row = this.addOfLost(EVENT["instance lost"], instance);
    const { detail } = this.rows.columns;
    const why =
      this.guestFailure === undefined ? this.whyLost(instance) : REASONS_LOST.indexOf(this.guestFailure);
    detail[row] = this.lostDetails[why];
    this.guestFailure = undefined;
  }

  instanceWaiting(instance: number): void {
    this.addOfLost(EVENT["instance waiting"], instance);
  }

  instanceStranded(instance: number): void {
    if (this.isStranded[instance] === 0) this.addOfLost(EVENT["instance stranded"], instance);
    this.isStranded[instance] = 1;
  }

  instanceStarting(instance: number): void {
    this.isStranded[instance] = 0;
    this.addOfLost(EVENT["instance starting"], instance);
  }

  restartFailed(instance: number): void {
    this.addOfLost(EVENT["power-on failed"], instance);
  }

  operatorCalled(instance: number): void {
    this.addOfLost(EVENT["operator called"], instance);
  }

  instanceRunning(instance: number): void {
    this.ranAt[instance] = this.engine.queue.now;
    const part = this.parts.firstInstance + instance;
    const row = this.addEnd(EVENT["instance running"], part, this.down, part);
    this.rows.columns.at[row] = this.state.hostOf[instance];
  }

  leaderElected(quorum: number): void {
    this.add(EVENT["leader elected"], this.parts.firstQuorum + quorum);
  }

  quorumLost(quorum: number): void {
    this.add(EVENT["majority lost"], this.parts.firstQuorum + quorum);
  }

  voterDiskLost(quorum: number, member: number): void {
    const row = this.add(EVENT["voter disk lost"], this.parts.firstQuorum + quorum);
    this.rows.columns.at[row] = member;
  }

  voterReplaced(quorum: number, member: number): void {
    const row = this.add(EVENT["voter replaced"], this.parts.firstQuorum + quorum);
    this.rows.columns.at[row] = member;
  }

  rebuildBegan(quorum: number): void {
    this.add(EVENT["quorum given up"], this.parts.firstQuorum + quorum);
  }

  dataLost(quorum: number): void {
    this.add(EVENT["quorum data lost"], this.parts.firstQuorum + quorum);
  }

  dataRestored(quorum: number): void {
    this.add(EVENT["quorum data restored"], this.parts.firstQuorum + quorum);
  }

  volumeDown(instance: number): void {
    this.addInstance(EVENT["volume down"], instance, this.engine.queue.incident);
  }

  volumeLost(instance: number): void {
    this.addInstance(EVENT["volume lost"], instance, this.engine.queue.incident);
  }

  pieceRebuilt(store: number): void {
    this.add(EVENT["piece rebuilt"], this.firstStore + store);
  }

  migrationStarted(instance: number, source: number, target: number, reason: MigrationReason): void {
    const row = this.add(EVENT["migration started"], this.parts.firstInstance + instance);
    const { columns } = this.rows;
    columns.at[row] = source;
    columns.target[row] = target;
    columns.detail[row] = this.reasonDetails[reason];
  }

  migrationEnded(
    instance: number,
    source: number,
    target: number,
    _reason: MigrationReason,
    outcome: MigrationOutcome,
    started: number,
  ): void {
    const row = this.add(EVENT["migration ended"], this.parts.firstInstance + instance);
    const { columns } = this.rows;
    columns.at[row] = source;
    columns.target[row] = target;
    columns.detail[row] = this.outcomeDetails[outcome];
    columns.duration_s[row] = this.engine.queue.now - started;
  }

  /** Adds a row of now; returns its index. */
  private add(event: number, part: number, incident = this.engine.queue.incident): number {
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.variant[row] = 0;
    columns.replication[row] = this.replication;
    columns.time_s[row] = this.engine.queue.now;
    columns.incident[row] = incident;
    columns.cause[row] = incident === NONE ? NONE : this.causes[incident];
    columns.event[row] = event;
    columns.part[row] = part;
    return row;
  }

  /** Adds the end of a span, with how long it lasted. */
  private addEnd(event: number, part: number, spans: Spans, index: number): number {
    const row = this.add(event, part, spans.incidentOf(index));
    this.rows.columns.duration_s[row] = spans.lasted(index);
    spans.end(index);
    return row;
  }

  /** What happens to an instance that is lost belongs to the incident that took it. */
  private addOfLost(event: number, instance: number): number {
    return this.addInstance(event, instance, this.down.incidentOf(this.parts.firstInstance + instance));
  }

  private addInstance(event: number, instance: number, incident: number): number {
    const row = this.add(event, this.parts.firstInstance + instance, incident);
    this.rows.columns.at[row] = this.state.hostOf[instance];
    return row;
  }

  private ownerOf(process: number): number {
    return this.parts.ownerOf(this.model.processes[process]);
  }

  private effectOn(host: number, effect: Effect): number {
    return EFFECTS.indexOf(effect) * this.model.hosts.length + host;
  }
}

/** The lists of names that the codes in the rows index. */
export function timelineDictionaries(model: Model): Record<string, readonly string[]> {
  return {
    variants: [model.name],
    causes: causeNames(model),
    events: TIMELINE_EVENTS,
    parts: [...partNames(model), ...model.stores.map(({ name }) => name)],
    hosts: model.hosts.map(({ name }) => name),
    details: detailNames(model),
  };
}

function detailNames(model: Model): string[] {
  return [
    ...new Set([
      ...model.causes,
      ...EFFECTS,
      ...MIGRATION_REASONS,
      ...MIGRATION_OUTCOMES,
      ...REASONS_UNAVAILABLE,
      ...REASONS_LOST,
    ]),
  ];
}
