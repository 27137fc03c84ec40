/**
 * Incidents: one row per initiating event, filled in while what followed from it unfolds. An incident is recovered when
 * everything it took down is back; one that took nothing down is recovered at once. It counts as often as the path on which
 * it begins, where it is followed to its end, whatever else fails meanwhile.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { Times } from "../../kernel/times.ts";
import type { Parts } from "../../model/parts.ts";
import { ColumnLog } from "../../tables/column-log.ts";
import { INCIDENTS } from "../../tables/tables.ts";
import type { PartTimes } from "../attribution/part-times.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import type { Path } from "../state/path.ts";
import { KeptRows } from "./kept-rows.ts";

export class Incidents implements Partial<Events> {
  readonly rows = new ColumnLog(INCIDENTS);
  private readonly engine: Engine;
  private readonly partTimes: PartTimes;
  private readonly parts: Parts;
  private readonly path: Path;
  private readonly opened: Int32Array;
  /** The part of each failure process. */
  private readonly ownerOf: Int32Array;
  private readonly kept = new KeptRows(() => [...this.rows.arrays, this.open]);
  /** Row of incident 0 of the replication under way; incidents are numbered from 0 in each replication. */
  private firstRow = 0;
  /** What an incident has taken down and is not back yet, by row. */
  private open = new Int32Array(256);
  /** The incident in which a process failed, a host or an instance was lost; NONE for what is well. */
  private readonly processFailedBy: Int32Array;
  private readonly hostLostBy: Int32Array;
  private readonly hostCutOffBy: Int32Array;
  private readonly instanceLostBy: Int32Array;
  private readonly instanceLostAt: Times;
  private readonly isStranded: Uint8Array;

  constructor({ model, engine, parts, path }: Context, partTimes: PartTimes) {
    this.engine = engine;
    this.partTimes = partTimes;
    this.parts = parts;
    this.path = path;
    this.opened = engine.arrays.int32(1);
    this.ownerOf = Int32Array.from(model.processes, (process) => parts.ownerOf(process));
    this.processFailedBy = engine.arrays.int32(model.processes.length).fill(NONE);
    this.hostLostBy = engine.arrays.int32(model.hosts.length).fill(NONE);
    this.hostCutOffBy = engine.arrays.int32(model.hosts.length).fill(NONE);
    this.instanceLostBy = engine.arrays.int32(model.instances.length).fill(NONE);
    this.instanceLostAt = engine.arrays.times(model.instances.length);
    this.isStranded = engine.arrays.uint8(model.instances.length);
  }

  /** Incidents opened so far in the history under way. */
  get count(): number {
    return this.opened[0];
  }

  begin(): void {
    this.firstRow = this.rows.length;
    this.opened[0] = 0;
  }

  incidentOpened(cause: number, part: number): void {
    this.opened[0]++;
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.cause[row] = cause;
    columns.part[row] = part;
    columns.start_s[row] = this.engine.queue.now;
    columns.recovery_s[row] = 0;
    columns.branch[row] = this.path.branch;
    columns.weight[row] = this.path.weight / this.path.ratio;
    if (row === this.open.length) {
      const grown = new Int32Array(2 * this.open.length);
      grown.set(this.open);
      this.open = grown;
    }
    this.open[row] = 0;
  }

  /** From here on things happen in a branch, until it ends: then all is as it was, and only its own incidents stay. */
  beginBranch(): void {
    this.kept.begin(this.rows.length);
  }

  endBranch(): void {
    const { weight, branch } = this.rows.columns;
    // What they came to depends on all durations that were drawn.
    for (let row = this.kept.first; row < this.rows.length; row++) {
      if (branch[row] === this.path.branch) weight[row] *= this.path.ratio;
    }
    this.kept.end();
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

  processFailed(process: number): void {
    this.processFailedBy[process] = this.engine.queue.incident;
    this.partTimes.began(this.failedWith(process));
  }

  processRepaired(process: number): void {
    this.partTimes.ended(this.failedWith(process));
    this.processFailedBy[process] = NONE;
  }

  hostLost(host: number): void {
    const { incident } = this.engine.queue;
    this.hostLostBy[host] = incident;
    if (incident === NONE) return;
    // Losing power after the switch is one loss.
    if (this.hostCutOffBy[host] !== incident) this.rows.columns.hosts_lost[this.changing(incident)]++;
    this.tookDown(incident);
  }

  hostReturned(host: number): void {
    const incident = this.hostLostBy[host];
    if (incident === NONE) return;
    this.hostLostBy[host] = NONE;
    this.broughtBack(incident);
  }

  hostCutOff(host: number): void {
    const { incident } = this.engine.queue;
    if (incident === NONE || this.hostCutOffBy[host] !== NONE) return;
    this.hostCutOffBy[host] = incident;
    this.rows.columns.hosts_lost[this.changing(incident)]++;
    this.tookDown(incident);
  }

  hostReconnected(host: number): void {
    const incident = this.hostCutOffBy[host];
    if (incident === NONE) return;
    this.hostCutOffBy[host] = NONE;
    this.broughtBack(incident);
  }

  instanceLost(instance: number): void {
    const { incident, now } = this.engine.queue;
    this.instanceBack(instance);
    this.instanceLostBy[instance] = incident;
    this.instanceLostAt.set(instance, now);
    if (incident === NONE) return;
    this.rows.columns.instances_lost[this.changing(incident)]++;
    if (this.hasCrashed(instance, incident)) this.partTimes.began(this.partOf(incident));
    this.tookDown(incident);
  }

  instanceStranded(instance: number): void {
    const incident = this.instanceLostBy[instance];
    if (incident === NONE || this.isStranded[instance] === 1) return;
    this.isStranded[instance] = 1;
    this.rows.columns.instances_stranded[this.changing(incident)]++;
  }

  instanceRunning(instance: number): void {
    const incident = this.instanceLostBy[instance];
    if (incident === NONE) return;
    this.rows.columns.instances_restarted[this.changing(incident)]++;
    this.instanceBack(instance);
  }

  serviceLost(): void {
    const { incident } = this.engine.queue;
    if (incident === NONE) return;
    this.rows.columns.services_lost[this.changing(incident)]++;
    this.tookDown(incident);
  }

  /** A service that an incident took down is available again. */
  serviceBack(incident: number): void {
    if (incident !== NONE) this.broughtBack(incident);
  }

  /** The horizon is reached: what is still down has cost time up to now. */
  cutOff(): void {
    const { now } = this.engine.queue;
    for (let instance = 0; instance < this.instanceLostBy.length; instance++) {
      const incident = this.instanceLostBy[instance];
      if (incident === NONE) continue;
      const row = this.changing(incident);
      this.rows.columns.instance_lost_s[row] += now - this.instanceLostAt.of(instance);
    }
  }

  /** Numbers the rows. */
  end(): void {
    const { columns } = this.rows;
    for (let row = this.firstRow; row < this.rows.length; row++) columns.incident[row] = row - this.firstRow;
  }

  /** An instance that was lost is running again, or is lost anew by another incident. */
  private instanceBack(instance: number): void {
    const incident = this.instanceLostBy[instance];
    if (incident === NONE) return;
    const { now } = this.engine.queue;
    this.instanceLostBy[instance] = NONE;
    this.isStranded[instance] = 0;
    this.rows.columns.instance_lost_s[this.changing(incident)] += now - this.instanceLostAt.of(instance);
    if (this.hasCrashed(instance, incident)) this.partTimes.ended(this.partOf(incident));
    this.broughtBack(incident);
  }

  /**
   * The part that counts as failed while a process is: the one the incident began with, if the process is its own, or if it
   * is a common cause or a cluster, which have none. -1: what follows from a failure is not that failure.
   */
  private failedWith(process: number): number {
    const part = this.partOf(this.processFailedBy[process]);
    return part === this.ownerOf[process] || part >= this.parts.firstCommonCause ? part : NONE;
  }

  /** Whether an instance was lost by itself. */
  private hasCrashed(instance: number, incident: number): boolean {
    return this.partOf(incident) === this.parts.firstInstance + instance;
  }

  /** Row of an incident, which is about to change. */
  private changing(incident: number): number {
    const row = this.firstRow + incident;
    this.kept.changing(row);
    return row;
  }

  private tookDown(incident: number): void {
    const row = this.changing(incident);
    this.open[row]++;
    this.rows.columns.recovery_s[row] = Number.NaN;
  }

  private broughtBack(incident: number): void {
    const row = this.changing(incident);
    if (--this.open[row] > 0) return;
    this.rows.columns.recovery_s[row] = this.engine.queue.now - this.rows.columns.start_s[row];
  }
}
