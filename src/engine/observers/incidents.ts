/**
 * Records one row per incident (an initiating event and its consequences), and updates the row as the
 * consequences unfold. An incident has recovered when every component that it took down is back. Its recovery
 * time is 0 if it took nothing down. Under importance sampling, an incident's weight and results come from
 * the branch or nominal path in which it began. Branches that start later do not change them.
 */

import type { Engine } from "../../kernel/engine.ts";
import type { UndoJournal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import type { JournaledTimes } from "../../kernel/times.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { INCIDENTS_TABLE } from "../../tables/tables.ts";
import type { ComponentFailedTimeTracker } from "../attribution/part-times.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import type { CurrentSamplePath } from "../state/path.ts";
import { RowUndoLog } from "./row-undo-log.ts";
import { observedNow } from "./stopwatches.ts";

export class IncidentObserver extends Listener {
  readonly rows = new TableRowCollector(INCIDENTS_TABLE);
  private readonly engine: Engine;
  private readonly partTimes: ComponentFailedTimeTracker;
  private readonly parts: ComponentNumbering;
  private readonly path: CurrentSamplePath;
  private readonly opened: Int32Array;
  /** The component that each failure process belongs to. */
  private readonly ownerOf: Int32Array;
  private readonly undoLog = new RowUndoLog(() => [...this.rows.arrays, this.open]);
  /**
   * The index of the table row that holds incident 0 of the current replication. Incident numbers restart at
   * 0 in each replication.
   */
  private firstRow = 0;
  /**
   * For each incident in the table, the number of components that it took down and that have not recovered
   * yet.
   */
  private open = new Int32Array(256);
  /**
   * For each failure process (one failure mode of one component), the number of the incident that its ongoing
   * failure belongs to, or NONE if it is not failed.
   */
  private readonly processFailedBy: Int32Array;
  /** The incident in which each host was lost, or NONE while the host is not lost. */
  private readonly hostLostBy: Int32Array;
  private readonly hostCutOffBy: Int32Array;
  /**
   * For each instance, the number of the incident (a failure and its consequences) that took it down, or NONE
   * if no failure currently has it down.
   */
  private readonly instanceLostBy: Int32Array;
  private readonly instanceLostAt: JournaledTimes;
  private readonly isStranded: Uint8Array;
  /** The undo log of `instanceLostBy` and `isStranded`. */
  private readonly journal: UndoJournal;

  constructor({ model, engine, parts, path }: MechanismContext, partTimes: ComponentFailedTimeTracker) {
    super();
    this.engine = engine;
    this.partTimes = partTimes;
    this.parts = parts;
    this.path = path;
    this.opened = engine.arrays.int32(1);
    this.ownerOf = Int32Array.from(model.processes, (process) => parts.ownerOf(process));
    this.processFailedBy = engine.arrays.int32(model.processes.length).fill(NONE);
    this.hostLostBy = engine.arrays.int32(model.hosts.length).fill(NONE);
    this.hostCutOffBy = engine.arrays.int32(model.hosts.length).fill(NONE);
    this.journal = engine.arrays.journal(model.instances.length);
    this.instanceLostBy = this.journal.int32().fill(NONE);
    this.instanceLostAt = engine.arrays.times(model.instances.length);
    this.isStranded = this.journal.uint8();
  }

  /** The number of incidents opened so far in the current replication, from time 0 on. */
  get count(): number {
    return this.opened[0];
  }

  begin(): void {
    this.firstRow = this.rows.length;
    this.opened[0] = 0;
  }

  override incidentOpened(cause: number, part: number): void {
    if (this.engine.queue.now >= 0) this.opened[0]++;
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.cause[row] = cause;
    columns.part[row] = part;
    columns.start_s[row] = this.engine.queue.now;
    columns.recovery_s[row] = 0;
    columns.branch[row] = this.path.branch;
    columns.weight[row] = this.path.weightIn(this.path.homeOf(part)) / this.path.ratio;
    if (row === this.open.length) {
      const grown = new Int32Array(2 * this.open.length);
      grown.set(this.open);
      this.open = grown;
    }
    this.open[row] = 0;
  }

  /**
   * Starts recording a branch, a temporary copy of the simulation in which an extra failure is injected.
   * `endBranch` undoes the branch's changes to earlier incidents, but keeps the incidents that opened in the
   * branch.
   */
  beginBranch(): void {
    this.undoLog.begin(this.rows.length);
  }

  endBranch(): void {
    const { weight, branch } = this.rows.columns;
    // A branch (a copy of the simulation with an injected failure) draws long repair times and other delays
    // more often than they really occur. Any of those draws can affect any incident in the branch, so correct
    // each incident's weight by the likelihood ratio of all of them.
    for (let row = this.undoLog.first; row < this.rows.length; row++) {
      if (branch[row] === this.path.branch) weight[row] *= this.path.ratio;
    }
    this.undoLog.end();
  }

  copyOpen(): Int32Array {
    return this.open.slice(0, this.rows.length);
  }

  restoreOpen(open: Int32Array): void {
    this.open.set(open);
  }

  causeOf(incident: number): number {
    return incident === NONE ? NONE : this.rows.columns.cause[this.firstRow + incident];
  }

  partOf(incident: number): number {
    return incident === NONE ? NONE : this.rows.columns.part[this.firstRow + incident];
  }

  override processFailed(process: number): void {
    this.processFailedBy[process] = this.engine.queue.incident;
    this.partTimes.beginFailure(this.failedPartOf(process));
  }

  override processRepaired(process: number): void {
    this.partTimes.endFailure(this.failedPartOf(process));
    this.processFailedBy[process] = NONE;
  }

  override hostLost(host: number): void {
    const { incident } = this.engine.queue;
    this.hostLostBy[host] = incident;
    if (incident === NONE) return;
    // A host that this incident has already cut off (its switch lost power first, say) is counted only once.
    if (this.hostCutOffBy[host] !== incident) this.rows.columns.hosts_lost[this.rowForUpdate(incident)]++;
    this.addLoss(incident);
  }

  override hostReturned(host: number): void {
    const incident = this.hostLostBy[host];
    if (incident === NONE) return;
    this.hostLostBy[host] = NONE;
    this.removeLoss(incident);
  }

  override hostCutOff(host: number): void {
    const { incident } = this.engine.queue;
    if (incident === NONE || this.hostCutOffBy[host] !== NONE) return;
    this.hostCutOffBy[host] = incident;
    this.rows.columns.hosts_lost[this.rowForUpdate(incident)]++;
    this.addLoss(incident);
  }

  override hostReconnected(host: number): void {
    const incident = this.hostCutOffBy[host];
    if (incident === NONE) return;
    this.hostCutOffBy[host] = NONE;
    this.removeLoss(incident);
  }

  override instanceLost(instance: number): void {
    const { incident } = this.engine.queue;
    this.instanceBack(instance);
    this.journal.changing(instance);
    this.instanceLostBy[instance] = incident;
    this.instanceLostAt.set(instance, observedNow(this.engine));
    if (incident === NONE) return;
    this.rows.columns.instances_lost[this.rowForUpdate(incident)]++;
    if (this.hasCrashed(instance, incident)) this.partTimes.beginFailure(this.partOf(incident));
    this.addLoss(incident);
  }

  override instanceStranded(instance: number): void {
    const incident = this.instanceLostBy[instance];
    if (incident === NONE || this.isStranded[instance] === 1) return;
    this.journal.changing(instance);
    this.isStranded[instance] = 1;
    this.rows.columns.instances_stranded[this.rowForUpdate(incident)]++;
  }

  override instanceRunning(instance: number): void {
    const incident = this.instanceLostBy[instance];
    if (incident === NONE) return;
    this.rows.columns.instances_restarted[this.rowForUpdate(incident)]++;
    this.instanceBack(instance);
  }

  serviceLost(): void {
    const { incident } = this.engine.queue;
    if (incident === NONE) return;
    this.rows.columns.services_lost[this.rowForUpdate(incident)]++;
    this.addLoss(incident);
  }

  /** Records the recovery of a service that `incident` had taken down. */
  serviceBack(incident: number): void {
    if (incident !== NONE) this.removeLoss(incident);
  }

  /** Adds the downtime of the instances that are still lost at the simulation horizon to their incidents. */
  cutOff(): void {
    const { now } = this.engine.queue;
    for (let instance = 0; instance < this.instanceLostBy.length; instance++) {
      const incident = this.instanceLostBy[instance];
      if (incident === NONE) continue;
      const row = this.rowForUpdate(incident);
      this.rows.columns.instance_lost_s[row] += now - this.instanceLostAt.of(instance);
    }
  }

  /** Fills in the `incident` column when a replication ends, numbering that replication's rows from 0. */
  end(): void {
    const { columns } = this.rows;
    for (let row = this.firstRow; row < this.rows.length; row++) columns.incident[row] = row - this.firstRow;
  }

  /**
   * Stops adding the downtime of `instance` to the incident that took it down. Call this when the instance
   * runs again or another incident takes it down.
   */
  private instanceBack(instance: number): void {
    const incident = this.instanceLostBy[instance];
    if (incident === NONE) return;
    const now = observedNow(this.engine);
    this.journal.changing(instance);
    this.instanceLostBy[instance] = NONE;
    this.isStranded[instance] = 0;
    this.rows.columns.instance_lost_s[this.rowForUpdate(incident)] += now - this.instanceLostAt.of(instance);
    if (this.hasCrashed(instance, incident)) this.partTimes.endFailure(this.partOf(incident));
    this.removeLoss(incident);
  }

  /**
   * Returns the component to blame for the active failure mode `process`, for the statistics on time spent
   * failed. For example, if a host goes down:
   * - On its own: returns the host.
   * - Through a common-cause or cluster-wide event: returns that common cause or cluster.
   * - Because one other component failed, such as its rack: returns -1, since that failure is already
   *   counted.
   */
  private failedPartOf(process: number): number {
    const part = this.partOf(this.processFailedBy[process]);
    return part === this.ownerOf[process] || part >= this.parts.firstCommonCause ? part : NONE;
  }

  /**
   * Returns whether `incident` began with a failure of the instance itself, rather than of its host or
   * another component.
   */
  private hasCrashed(instance: number, incident: number): boolean {
    return this.partOf(incident) === this.parts.firstInstance + instance;
  }

  /**
   * Returns the table row of `incident` so that the caller can change it. The old values are saved first,
   * because a branch (a temporary copy of the simulation with an extra failure injected) must undo its
   * changes when it ends.
   */
  private rowForUpdate(incident: number): number {
    const row = this.firstRow + incident;
    this.undoLog.save(row);
    return row;
  }

  private addLoss(incident: number): void {
    const row = this.rowForUpdate(incident);
    this.open[row]++;
    this.rows.columns.recovery_s[row] = Number.NaN;
  }

  private removeLoss(incident: number): void {
    const row = this.rowForUpdate(incident);
    if (--this.open[row] > 0) return;
    this.rows.columns.recovery_s[row] = this.engine.queue.now - this.rows.columns.start_s[row];
  }
}
