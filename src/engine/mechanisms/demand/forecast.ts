/**
 * What all instances that run on a host ask for together, run a day ahead. Nothing that happens changes what an instance asks for
 * (profiles.ts), only where: it takes the rest of its day along when it moves.
 */
import type { Journal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";
import { Profiles, STEPS_A_DAY } from "./profiles.ts";

/** 2^this hosts are one row of the journal. */
const ROW_SHIFT = 2;

export class Forecast {
  /** By cluster: number of the present step, from 0. */
  readonly steps: Int32Array;
  /** Host where an instance's demand is counted, or -1. */
  readonly countedOn: Int32Array;
  /** For each host a line of the steps of the day; cores. */
  readonly lines: Float64Array;

  private readonly context: Context;
  private readonly profiles: Profiles;
  private readonly journal: Journal;
  /** By cluster: 1 if it asks for anything; if that changes. */
  private readonly asks: Uint8Array;
  private readonly changes: Uint8Array;
  /** Those of the host under way. */
  private readonly instances: Int32Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    const { arrays } = engine;
    this.profiles = new Profiles(context);
    this.asks = new Uint8Array(model.clusters.length);
    this.changes = new Uint8Array(model.clusters.length);
    for (const { group } of model.instances) {
      const { cluster, demand } = model.groups[group];
      if (demand.mean === 0) continue;
      this.asks[cluster] = 1;
      if (demand.noise > 0 || demand.daily !== 0) this.changes[cluster] = 1;
    }
    this.journal = arrays.journal((model.hosts.length >> ROW_SHIFT) + 1, STEPS_A_DAY << ROW_SHIFT);
    this.lines = this.journal.float64();
    this.steps = arrays.int32(model.clusters.length).fill(NONE);
    this.countedOn = arrays.int32(model.instances.length).fill(NONE);
    this.instances = new Int32Array(model.instances.length);
  }

  /** A replication begins. */
  start(): void {
    this.profiles.start();
  }

  hasDemand(cluster: number): boolean {
    return this.asks[cluster] === 1;
  }

  varies(cluster: number): boolean {
    return this.changes[cluster] === 1;
  }

  /** Cores that an instance of a cluster asks for now, running or not. */
  ofInstance(instance: number, cluster: number): number {
    return this.profiles.at(instance, this.steps[cluster]);
  }

  /** Cores asked for by all that are counted on a host as a step of the day begins. */
  ofHost(host: number, step: number): number {
    return this.lines[STEPS_A_DAY * host + step];
  }

  /** Goes on to the next step of a cluster. */
  step(cluster: number): void {
    this.steps[cluster]++;
    if (this.stepOf(cluster) === 0) this.runAhead(cluster);
  }

  /** In the steps to come an instance counts on another host of its cluster, or with -1 on none. */
  move(instance: number, host: number, cluster: number): void {
    const source = this.countedOn[instance];
    this.countedOn[instance] = host;
    const next = this.steps[cluster] + 1;
    if (next % STEPS_A_DAY === 0) return;
    if (source !== NONE) this.profiles.addRest(instance, next, -1, this.lines, this.changing(source));
    if (host !== NONE) this.profiles.addRest(instance, next, 1, this.lines, this.changing(host));
  }

  /** Where the present step stands in its day. */
  stepOf(cluster: number): number {
    return (this.steps[cluster] + STEPS_A_DAY) % STEPS_A_DAY;
  }

  /** Computes the day of a cluster that begins now. */
  private runAhead(cluster: number): void {
    const { model, state } = this.context;
    const instances = this.instances;
    for (const host of model.clusters[cluster].hosts) {
      let count = 0;
      for (let one = state.firstOn[host]; one !== NONE; one = state.nextOn[one]) {
        if (this.countedOn[one] === host) instances[count++] = one;
      }
      this.profiles.sumDay(instances, count, this.steps[cluster], this.lines, this.changing(host));
    }
  }

  /** Where the line of a host begins, which is about to change. */
  private changing(host: number): number {
    this.journal.changing(host >> ROW_SHIFT);
    return STEPS_A_DAY * host;
  }
}
