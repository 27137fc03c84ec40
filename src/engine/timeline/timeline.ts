/**
 * Records the timeline of a replication, if requested: one row per event, in chronological order. A row that
 * ends a condition, such as "host back", carries the condition's duration and the incident that started it.
 * Redundant rows are left out. For example, when an instance stops running, it gets an "instance lost" row
 * but no "instance unavailable" row. When a network partition cuts off a rack, each host gets a row for the
 * partition, but none for becoming unavailable.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { StorageHostChange } from "../../model/datastores.ts";
import { EFFECTS, type Effect } from "../../model/effects.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import type { WithheldBy } from "../../model/policies/recovery.ts";
import { ColumnLog } from "../../tables/column-log.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { TIMELINE } from "../../tables/tables.ts";
import { OBSTACLES, type Obstacle } from "../mechanisms/changes/obstacles.ts";
import type { Context } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import {
  MIGRATION_OUTCOMES,
  MIGRATION_REASONS,
  type MigrationOutcome,
  type MigrationReason,
} from "../mechanisms/migration/outcomes.ts";
import { type ClusterState, HOST_UP, RUNNING } from "../state/state.ts";
import {
  detailNames,
  QUORUM_DETAILS,
  REASONS_LOST,
  REASONS_UNAVAILABLE,
  TIMELINE_EVENTS,
  type TimelineEvent,
} from "./names.ts";

/** Maps each timeline event name to its index in `TIMELINE_EVENTS`. */
const EVENT = Object.fromEntries(TIMELINE_EVENTS.map((name, index) => [name, index])) as Record<
  TimelineEvent,
  number
>;

/** The placeholder timestamp for something that has not begun. */
const NEVER = -1;

/** Tracks the start time and incident of conditions that begin and end, such as a host being down. */
class SpanTracker {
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
    this.since[index] = NEVER;
  }
}

export class Timeline extends Listener {
  private readonly rows = new ColumnLog(TIMELINE);
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly state: ClusterState;
  private readonly parts: Parts;
  /**
   * For each failure cause, the number to store in the timeline's "detail" column. It is the index of the
   * cause's name in `detailNames(model)`. The other `*Details` fields work the same way.
   */
  private readonly causeDetails: Int32Array;
  private readonly effectDetails: ReadonlyMap<Effect, number>;
  private readonly reasonDetails: Int32Array;
  private readonly outcomeDetails: Int32Array;
  private readonly unavailableDetails: Int32Array;
  private readonly lostDetails: Int32Array;
  private readonly obstacleDetails: Int32Array;
  /** Tracks the periods in which the rollout of a change waits. */
  private readonly waits: SpanTracker;
  private readonly quorumDetails: Int32Array;
  /** The detail for the row of the quorum group that is about to go down or come up, or -1. */
  private quorumDetail = NONE;
  /**
   * The code of the first datastore in the timeline's "part" column, which numbers all components first and
   * the datastores after them.
   */
  readonly firstStore: number;
  private replication = 0;
  /** The cause of each incident of the current replication, indexed by incident number. */
  private causes: number[] = [];

  private readonly failed: SpanTracker;
  /**
   * Tracks the periods in which a host is down or in maintenance, an instance is lost, or another component
   * is down.
   */
  private readonly down: SpanTracker;
  /** Tracks the periods in which an instance is running but unavailable. */
  private readonly unavailable: SpanTracker;
  /**
   * Tracks the periods in which a host suffers a failure effect such as a network partition. `effectOn` gives
   * the index for a host and effect.
   */
  private readonly effects: SpanTracker;
  /**
   * Holds 1 for each instance that no host can take, so that repeated placement attempts produce only one
   * row.
   */
  private readonly isStranded: Uint8Array;
  /**
   * How a guest OS has just failed. It is kept until the timeline records the loss of that instance, with
   * this value as the reason.
   */
  private guestFailure: "hung" | "stuck" | "crashed" | undefined;
  /** The time at which each instance last entered the running state, in seconds. */
  private readonly ranAt: Float64Array;

  /**
   * Creates the timeline. It allocates state arrays, so it must be created before the engine is sealed
   * against further allocation.
   */
  constructor({ model, engine, state, parts }: Context) {
    super();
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
    this.obstacleDetails = codes(OBSTACLES);
    this.waits = new SpanTracker(engine, model.changes.length);
    this.quorumDetails = codes(QUORUM_DETAILS);
    this.firstStore = parts.firstCluster + model.clusters.length;
    this.failed = new SpanTracker(engine, model.processes.length);
    this.down = new SpanTracker(engine, parts.count);
    this.unavailable = new SpanTracker(engine, model.instances.length);
    this.effects = new SpanTracker(engine, EFFECTS.length * model.hosts.length);
    this.isStranded = engine.arrays.uint8(model.instances.length);
    this.ranAt = engine.arrays.float64(model.instances.length).fill(NEVER);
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
   * Returns a copy of each incident's cause, for `restore`. The engine's snapshots already cover the rest of
   * the timeline's state.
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
    this.add(EVENT["incident opened"], part);
  }

  override processFailed(process: number): void {
    const { owner, subject, effect, slow } = this.model.processes[process];
    // A stun or disk stall of an instance gets a single row, which carries its duration.
    if (owner === "instance" && slow !== undefined) this.addPause(EVENT["disk stalled"], subject, slow.pause);
    if (owner === "instance" && effect !== undefined) return;
    this.failed.begin(process);
    const row = this.add(EVENT["process failed"], this.ownerOf(process));
    this.rows.columns.detail[row] = this.causeDetails[this.model.processes[process].cause];
  }

  override processRepaired(process: number): void {
    const { owner, effect } = this.model.processes[process];
    if (owner === "instance" && effect !== undefined) return;
    const row = this.addEnd(EVENT["process repaired"], this.ownerOf(process), this.failed, process);
    this.rows.columns.detail[row] = this.causeDetails[this.model.processes[process].cause];
  }

  override faultNoticed(process: number): void {
    const { resetBy, subject } = this.model.processes[process];
    if (resetBy === undefined) this.add(EVENT["fault noticed"], this.ownerOf(process));
    else if (this.state.phase[subject] === RUNNING) this.guestFailure = "crashed";
  }

  override repairBegan(process: number): void {
    this.add(EVENT["repair began"], this.ownerOf(process));
  }

  override partChanged(part: number, up: boolean): void {
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (part >= firstService) this.recordTransition(part, up, EVENT["service up"], EVENT["service down"]);
    else if (part >= firstQuorum) this.recordTransition(part, up, EVENT["quorum up"], EVENT["quorum down"]);
    else if (part >= firstDomain) this.recordTransition(part, up, EVENT["domain up"], EVENT["domain down"]);
    else if (part >= firstInstance) this.recordInstanceTransition(part - firstInstance, up);
  }

  /** Records that a domain, quorum group or service went up or down. Coming up at time 0 is not recorded. */
  private recordTransition(part: number, up: boolean, wentUp: number, wentDown: number): void {
    if (up && !this.down.isOpen(part)) return;
    if (!up) this.down.begin(part);
    const row = up ? this.addEnd(wentUp, part, this.down, part) : this.add(wentDown, part);
    if (this.model.quorums[part - this.parts.firstQuorum]?.isLeaderless)
      this.quorumDetail = this.quorumDetails[QUORUM_DETAILS.indexOf(up ? "writes resumed" : "member silent")];
    if (this.quorumDetail !== NONE) this.rows.columns.detail[row] = this.quorumDetail;
    this.quorumDetail = NONE;
  }

  private recordInstanceTransition(instance: number, up: boolean): void {
    if (!up) {
      if (this.state.phase[instance] !== RUNNING) return;
      this.unavailable.begin(instance);
      if (this.state.starved[instance] !== 0) return;
      const row = this.addInstance(EVENT["instance unavailable"], instance, this.engine.queue.incident);
      this.rows.columns.detail[row] = this.unavailableDetails[this.whyUnavailable(instance)];
    } else if (this.unavailable.isOpen(instance)) {
      const part = this.parts.firstInstance + instance;
      const row = this.addEnd(EVENT["instance available"], part, this.unavailable, instance);
      this.rows.columns.at[row] = this.state.hostOf[instance];
    } else if (this.ranAt[instance] !== this.engine.queue.now && this.engine.queue.now > 0) {
      // The instance was unreachable when it started running, so it becomes available only now.
      this.addInstance(EVENT["instance available"], instance, this.engine.queue.incident);
    }
  }

  /** Returns the index in `REASONS_UNAVAILABLE` of the reason why a running instance is unavailable. */
  private whyUnavailable(instance: number): number {
    const { hostOf, cutOff, partitioned, stalled, volumeDown, faults } = this.state;
    if (faults[instance] > 0) return REASONS_UNAVAILABLE.indexOf("fault");
    const host = hostOf[instance];
    if (cutOff[host] === 1 || partitioned[host] === 1 || this.state.isUnready[host] === 1)
      return REASONS_UNAVAILABLE.indexOf("network");
    if (stalled[host] === 1 && this.state.groupOf(instance).hangsWithHost)
      return REASONS_UNAVAILABLE.indexOf("storage");
    return REASONS_UNAVAILABLE.indexOf(volumeDown[instance] === 1 ? "volume" : "pause");
  }

  private whyLost(instance: number): number {
    const host = this.state.hostOf[instance];
    if (host === NONE) return REASONS_LOST.indexOf("no room");
    return REASONS_LOST.indexOf(this.state.hostPhase[host] === HOST_UP ? "stopped" : "with its host");
  }

  override hostLost(host: number): void {
    this.down.begin(host);
    this.add(EVENT["host lost"], host);
  }

  override hostReturned(host: number): void {
    this.addEnd(EVENT["host back"], host, this.down, host);
  }

  override domainStarting(domain: number): void {
    this.add(EVENT["domain starting"], this.parts.firstDomain + domain);
  }

  override hostBooting(host: number): void {
    this.add(EVENT["host booting"], host, this.down.incidentOf(host));
  }

  override hostStaysDown(host: number): void {
    this.add(EVENT["host stays down"], host);
  }

  override hostTakenOut(host: number): void {
    this.down.begin(host);
    this.add(EVENT["host taken out"], host);
  }

  override hostDeclaredDead(host: number): void {
    this.add(EVENT["host declared dead"], host);
  }

  override hostEvicted(host: number): void {
    this.add(EVENT["host given up"], host);
  }

  override verdictWithheld(host: number, reason: WithheldBy): void {
    this.add(EVENT[`withheld for ${reason}`], host);
  }

  override hostDisabled(host: number): void {
    this.add(EVENT["host disabled"], host);
  }

  override hostEnabled(host: number): void {
    this.add(EVENT["host enabled"], host);
  }

  override hostFenced(host: number): void {
    this.add(EVENT["host fenced"], host);
  }

  override maintenanceBegan(host: number): void {
    this.add(EVENT["maintenance began"], host);
  }

  override drainBlocked(host: number, obstacle: Obstacle, blocker: number): void {
    this.setObstacle(this.add(EVENT["drain blocked"], host), obstacle, blocker);
  }

  override drainRetried(host: number): void {
    this.add(EVENT["drain retried"], host);
  }

  override drainGivenUp(host: number, obstacle: Obstacle, blocker: number, isForced: boolean): void {
    this.setObstacle(this.add(EVENT[isForced ? "drain forced" : "drain abandoned"], host), obstacle, blocker);
  }

  override rolloutWaiting(change: number, target: number, obstacle: Obstacle, blocker: number): void {
    if (!this.waits.isOpen(change)) this.waits.begin(change);
    this.setObstacle(this.add(EVENT["rollout waiting"], target, NONE), obstacle, blocker);
  }

  override rolloutWaitEnded(change: number, target: number): void {
    const row = this.add(EVENT["rollout wait ended"], target, NONE);
    this.rows.columns.duration_s[row] = this.waits.elapsed(change);
    this.waits.end(change);
  }

  private setObstacle(row: number, obstacle: Obstacle, blocker: number): void {
    this.rows.columns.detail[row] = this.obstacleDetails[obstacle];
    this.rows.columns.at[row] = blocker;
  }

  override effectBegan(host: number, effect: Effect): void {
    // The row of a starved VM already explains why the host in it stops responding.
    const { nestedIn } = this.model.hosts[host];
    if (effect === "cut-off" && nestedIn !== undefined && this.state.starved[nestedIn] !== 0) return;
    this.effects.begin(this.effectOn(host, effect));
    const row = this.add(EVENT["effect began"], host);
    this.rows.columns.detail[row] = this.effectDetails.get(effect) ?? NONE;
  }

  override effectEnded(host: number, effect: Effect): void {
    if (!this.effects.isOpen(this.effectOn(host, effect))) return;
    const row = this.addEnd(EVENT["effect ended"], host, this.effects, this.effectOn(host, effect));
    this.rows.columns.detail[row] = this.effectDetails.get(effect) ?? NONE;
  }

  override guestHung(): void {
    this.guestFailure = "hung";
  }

  override startStuck(): void {
    this.guestFailure = "stuck";
  }

  override instanceLost(instance: number): void {
    this.unavailable.end(instance);
    this.isStranded[instance] = 0;
    this.down.begin(this.parts.firstInstance + instance);
    const row = this.addLostInstance(EVENT["instance lost"], instance);
    const { detail } = this.rows.columns;
    const why =
      this.guestFailure === undefined ? this.whyLost(instance) : REASONS_LOST.indexOf(this.guestFailure);
    detail[row] = this.lostDetails[why];
    this.guestFailure = undefined;
  }

  override instanceWaiting(instance: number): void {
    this.addLostInstance(EVENT["instance waiting"], instance);
  }

  override instanceStranded(instance: number): void {
    if (this.isStranded[instance] === 0) this.addLostInstance(EVENT["instance stranded"], instance);
    this.isStranded[instance] = 1;
  }

  override instanceStarting(instance: number): void {
    this.isStranded[instance] = 0;
    this.addLostInstance(EVENT["instance starting"], instance);
  }

  override restartFailed(instance: number): void {
    this.addLostInstance(EVENT["power-on failed"], instance);
  }

  override operatorCalled(instance: number): void {
    this.addLostInstance(EVENT["operator called"], instance);
  }

  override instanceRunning(instance: number): void {
    this.ranAt[instance] = this.engine.queue.now;
    const part = this.parts.firstInstance + instance;
    const row = this.addEnd(EVENT["instance running"], part, this.down, part);
    this.rows.columns.at[row] = this.state.hostOf[instance];
  }

  override leaderElected(quorum: number): void {
    if (!this.model.quorums[quorum].isLeaderless)
      this.add(EVENT["leader elected"], this.parts.firstQuorum + quorum);
  }

  override instanceStunned(instance: number, pause: number): void {
    this.addPause(EVENT["instance stunned"], instance, pause);
  }

  private addPause(event: number, instance: number, pause: number): void {
    const row = this.addInstance(event, instance, this.engine.queue.incident);
    this.rows.columns.duration_s[row] = pause;
  }

  override quorumStalled(_quorum: number, isLeader: boolean): void {
    this.quorumDetail =
      this.quorumDetails[QUORUM_DETAILS.indexOf(isLeader ? "leader silent" : "follower stalled")];
  }

  override quorumResumed(): void {
    this.quorumDetail = this.quorumDetails[QUORUM_DETAILS.indexOf("resumed")];
  }

  override quorumLost(quorum: number): void {
    this.add(EVENT["majority lost"], this.parts.firstQuorum + quorum);
  }

  override memberDiskLost(quorum: number, member: number): void {
    const row = this.add(EVENT["voter disk lost"], this.parts.firstQuorum + quorum);
    this.rows.columns.at[row] = member;
  }

  override memberReplaced(quorum: number, member: number): void {
    const row = this.add(EVENT["voter replaced"], this.parts.firstQuorum + quorum);
    this.rows.columns.at[row] = member;
  }

  override rebuildBegan(quorum: number): void {
    this.add(EVENT["quorum given up"], this.parts.firstQuorum + quorum);
  }

  override dataLost(quorum: number): void {
    this.add(EVENT["quorum data lost"], this.parts.firstQuorum + quorum);
  }

  override dataRestored(quorum: number): void {
    this.add(EVENT["quorum data restored"], this.parts.firstQuorum + quorum);
  }

  override volumeDown(instance: number): void {
    this.addInstance(EVENT["volume down"], instance, this.engine.queue.incident);
  }

  override volumeLost(instance: number): void {
    this.addInstance(EVENT["volume lost"], instance, this.engine.queue.incident);
  }

  override replicaRebuilt(store: number, instance: number, host: number): void {
    const part = instance === NONE ? this.firstStore + store : this.parts.firstInstance + instance;
    const row = this.add(EVENT["piece rebuilt"], part);
    this.rows.columns.at[row] = host;
  }

  override salvageNeeded(instance: number): void {
    this.addInstance(EVENT["salvage needed"], instance, this.engine.queue.incident);
  }

  override volumeSalvaged(instance: number): void {
    this.addInstance(EVENT["volume salvaged"], instance, this.engine.queue.incident);
  }

  override storageHostChanged(host: number, change: StorageHostChange): void {
    this.add(EVENT[`storage host ${change}`], host);
  }

  override migrationStarted(instance: number, source: number, target: number, reason: MigrationReason): void {
    const row = this.add(EVENT["migration started"], this.parts.firstInstance + instance);
    const { columns } = this.rows;
    columns.at[row] = source;
    columns.target[row] = target;
    columns.detail[row] = this.reasonDetails[reason];
  }

  override migrationEnded(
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

  /** Adds a row about the component `part`. `at` is the other component that it mentions, or -1. */
  note(event: TimelineEvent, part: number, at: number, incident = this.engine.queue.incident): void {
    const row = this.add(EVENT[event], part, incident);
    this.rows.columns.at[row] = at;
  }

  /** Adds a row about the component `part` whose duration is `seconds`. */
  noteLength(event: TimelineEvent, part: number, seconds: number): void {
    const row = this.add(EVENT[event], part);
    this.rows.columns.duration_s[row] = seconds;
  }

  /** Adds a timeline row at the current time and returns its index. */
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

  /**
   * Records in the timeline that component `part` has left a state, such as being down, and how long the
   * state lasted. Returns the new row's index. Entry `index` of `spans` has been timing the state, and is
   * stopped.
   */
  private addEnd(event: number, part: number, spans: SpanTracker, index: number): number {
    const row = this.add(event, part, spans.incidentOf(index));
    this.rows.columns.duration_s[row] = spans.elapsed(index);
    spans.end(index);
    return row;
  }

  /** Adds a row for a lost instance, assigned to the incident that took the instance down. */
  private addLostInstance(event: number, instance: number): number {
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
