/**
 * Precomputes the total CPU demand on each host for every hour of the current day. An instance's demand does
 * not depend on simulated events (see profiles.ts). When an instance moves, its demand for the rest of the
 * day is therefore subtracted from the old host and added to the new one.
 */

import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import { NOISE_SERIES_HOURS } from "./noise.ts";
import { DEMAND_STEP_SECONDS, DEMAND_STEPS_PER_DAY, DemandProfiles } from "./profiles.ts";

/**
 * The base-2 logarithm of the number of hosts per row in the undo log for hourly CPU demand. A row is saved
 * before it changes, so that the simulation can roll back.
 */
const ROW_SHIFT = 2;

/**
 * A number of hours, about 90 years, after which both the daily curve and the noise repeat. Adding them makes
 * a step of the default warm-up positive without changing its demand.
 */
const CYCLE = 12 * NOISE_SERIES_HOURS;

export class DemandForecast {
  /** For each cluster, the index of the current hourly step, counted from time 0. */
  readonly steps: Int32Array;
  /** The host on which each instance's CPU demand is counted, or -1. */
  readonly countedOn: Int32Array;
  /**
   * The CPU demand on each host in each hour of the day, in cores, with one row of `DEMAND_STEPS_PER_DAY`
   * values per host.
   */
  readonly hourly: Float64Array;

  private readonly context: MechanismContext;
  private readonly profiles: DemandProfiles;
  private readonly journal: UndoJournal;
  /** 1 for each cluster that has any CPU demand. */
  private readonly hasAnyDemand: Uint8Array;
  /** 1 for each cluster whose CPU demand varies over time. */
  private readonly isVarying: Uint8Array;
  /** A scratch list of the instances on the host whose demand is being summed. */
  private readonly instances: Int32Array;
  /** The undo log of `countedOn`. */
  private readonly instanceJournal: UndoJournal;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    const { arrays } = engine;
    this.profiles = new DemandProfiles(context);
    this.hasAnyDemand = new Uint8Array(model.clusters.length);
    this.isVarying = new Uint8Array(model.clusters.length);
    for (const { group } of model.instances) {
      const { cluster, demand } = model.groups[group];
      if (demand.mean === 0) continue;
      this.hasAnyDemand[cluster] = 1;
      if (demand.noise > 0 || demand.daily !== 0) this.isVarying[cluster] = 1;
    }
    this.journal = arrays.journal((model.hosts.length >> ROW_SHIFT) + 1, DEMAND_STEPS_PER_DAY << ROW_SHIFT);
    this.hourly = this.journal.float64();
    this.steps = arrays.int32(model.clusters.length).fill(engine.start / DEMAND_STEP_SECONDS - 1);
    this.instanceJournal = arrays.journal(model.instances.length);
    this.countedOn = this.instanceJournal.int32().fill(NONE);
    this.instances = new Int32Array(model.instances.length);
  }

  /** Draws each instance's random offset into its demand noise series for a new replication. */
  start(): void {
    this.profiles.start();
  }

  hasDemand(cluster: number): boolean {
    return this.hasAnyDemand[cluster] === 1;
  }

  varies(cluster: number): boolean {
    return this.isVarying[cluster] === 1;
  }

  /** Returns the cores that `instance`, a member of `cluster`, demands in the current hour if it runs. */
  ofInstance(instance: number, cluster: number): number {
    return this.profiles.at(instance, this.steps[cluster] + CYCLE);
  }

  /** Returns the cores demanded on `host` at the start of hour `step` of the current day. */
  ofHost(host: number, step: number): number {
    return this.hourly[DEMAND_STEPS_PER_DAY * host + step];
  }

  /** Advances `cluster` by one hour, and precomputes the demand of the new day if one begins. */
  step(cluster: number): void {
    this.steps[cluster]++;
    if (this.stepOf(cluster) === 0) this.computeDay(cluster);
  }

  /**
   * Advances `cluster` to `hour`, and precomputes the rest of that day. An instance may be halfway through a
   * move, so this reads `countedOn`, and not the lists of the hosts.
   */
  skipTo(cluster: number, hour: number): void {
    const { hosts, instances } = this.context.model.clusters[cluster];
    const isSameDay = hour - this.steps[cluster] < DEMAND_STEPS_PER_DAY - this.stepOf(cluster);
    this.steps[cluster] = hour;
    if (isSameDay) return;
    for (const host of hosts) {
      const row = this.writableRow(host);
      this.hourly.fill(0, row, row + DEMAND_STEPS_PER_DAY);
    }
    for (const instance of instances) {
      const host = this.countedOn[instance];
      if (host !== NONE)
        this.profiles.addRestOfDay(instance, hour + CYCLE, 1, this.hourly, DEMAND_STEPS_PER_DAY * host);
    }
  }

  /**
   * Moves the forecast CPU demand of `instance` to `host` for the remaining hours of the day. If `host` is
   * -1, the demand is only removed from the previous host.
   */
  move(instance: number, host: number, cluster: number): void {
    const source = this.countedOn[instance];
    this.instanceJournal.changing(instance);
    this.countedOn[instance] = host;
    const next = this.steps[cluster] + 1 + CYCLE;
    // Skip the update of `hourly` in the last hour of the day, because no hours remain. Also skip it if
    // demand is constant, because such a cluster reads `hourly` only once, at the start.
    if (!this.varies(cluster) || next % DEMAND_STEPS_PER_DAY === 0) return;
    if (source !== NONE)
      this.profiles.addRestOfDay(instance, next, -1, this.hourly, this.writableRow(source));
    if (host !== NONE) this.profiles.addRestOfDay(instance, next, 1, this.hourly, this.writableRow(host));
  }

  /** Returns the current hour of the day in `cluster`, from 0 to 23. */
  stepOf(cluster: number): number {
    return (this.steps[cluster] + CYCLE) % DEMAND_STEPS_PER_DAY;
  }

  /** Computes the hourly demand on every host of `cluster` for the day that begins now. */
  private computeDay(cluster: number): void {
    const { model, state } = this.context;
    const instances = this.instances;
    for (const host of model.clusters[cluster].hosts) {
      let count = 0;
      for (let instance = state.firstOn[host]; instance !== NONE; instance = state.nextOn[instance]) {
        if (this.countedOn[instance] === host) instances[count++] = instance;
      }
      this.profiles.sumDay(
        instances,
        count,
        this.steps[cluster] + CYCLE,
        this.hourly,
        this.writableRow(host),
      );
    }
  }

  /**
   * Saves the row of `host` in `hourly` to the undo log, so that changes to it can be rolled back, and
   * returns the row's offset.
   */
  private writableRow(host: number): number {
    this.journal.changing(host >> ROW_SHIFT);
    return DEMAND_STEPS_PER_DAY * host;
  }
}
