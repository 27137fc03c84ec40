/**
 * What instances ask for, and all that run on a host together, run a day ahead: a daily curve with autocorrelated noise.
 *
 * demand = cpu * mean * (1 + daily * curve) * max(0, 1 + noise * x), between 0 and the limit. x is a first-order
 * autoregressive process of variance 1: x' = r x + sqrt(1 - r^2) e, where e is uniform with variance 1 and costs one
 * random number. Noise is drawn whether or not an instance runs, so that variants see the same demand.
 *
 * Nothing that happens changes what an instance asks for, only where. So its steps are computed in one go, while its stream and its
 * noise are in registers, and it takes them along when it moves. In a quiet year most time is spent here.
 */
import type { Journal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import { nextInteger } from "../../../kernel/streams.ts";
import type { Context } from "../context.ts";
import { dailyCurve } from "./daily-curve.ts";

export const STEPS_AT_ONCE = 24;

// What modules export and import is no constant to the compiler, and is fetched and checked in each turn of a loop.
const STEPS = STEPS_AT_ONCE;
const draw = nextInteger;

/** Standard deviations in one of the 2^32 values of a uniform distribution. */
const UNIFORM_UNIT = Math.sqrt(12) / 2 ** 32;

/**
 * Added and taken away again, it leaves a multiple of 2^-40 cores. Sums of these are exact up to 8,192 cores: the load of a host
 * does not depend on the order in which instances came and went, and hosts with the same instances tie.
 */
const COARSE = 4096;

/** 2^this lines are one row of the journal. */
const ROW_SHIFT = 4;

/** The first line is what each instance of the group under way would ask for without noise. */
const FIRST_HOST = 1;

export class Forecast {
  /** By cluster: number of the present step, from 0. */
  readonly steps: Int32Array;
  /** Host where an instance's demand is counted, or -1. */
  readonly countedOn: Int32Array;

  private readonly context: Context;
  /** A line of steps for each host, then for each instance; cores. In one array, which is checked once where three are thrice. */
  private readonly lines: Float64Array;
  private readonly firstInstance: number;
  private readonly journal: Journal;
  /** By cluster, the groups with demand; by group, its instances. */
  private readonly groups: readonly number[][];
  private readonly members: readonly number[][];
  /** By instance: its stream; noise * x of the last step that is computed. */
  private readonly stream: Int32Array;
  private readonly noise: Float64Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    const { arrays } = engine;
    const instances = model.instances.length;
    this.members = model.groups.map(() => []);
    this.groups = model.clusters.map(() => []);
    this.stream = new Int32Array(instances).fill(NONE);
    model.instances.forEach(({ name, group }, instance) => {
      const { cluster, demand } = model.groups[group];
      if (demand.mean === 0) return;
      if (this.members[group].push(instance) === 1) this.groups[cluster].push(group);
      this.stream[instance] = engine.stream(`${name}|demand`);
    });
    this.firstInstance = FIRST_HOST + model.hosts.length;
    this.journal = arrays.journal(((this.firstInstance + instances) >> ROW_SHIFT) + 1, STEPS << ROW_SHIFT);
    this.lines = this.journal.float64();
    this.steps = arrays.int32(model.clusters.length).fill(NONE);
    this.countedOn = arrays.int32(instances).fill(NONE);
    this.noise = arrays.float64(instances);
  }

  hasDemand(cluster: number): boolean {
    return this.groups[cluster].length > 0;
  }

  varies(cluster: number): boolean {
    const { groups } = this.context.model;
    return this.groups[cluster].some((one) => groups[one].demand.noise > 0 || groups[one].demand.daily !== 0);
  }

  /** Cores that an instance of a cluster asks for now, running or not. */
  ofInstance(instance: number, cluster: number): number {
    return this.lines[STEPS * (this.firstInstance + instance) + this.stepOf(cluster)];
  }

  /** Cores asked for by all that are counted on a host as a step begins. */
  ofHost(host: number, step: number): number {
    return this.lines[STEPS * (FIRST_HOST + host) + step];
  }

  /** Goes on to the next step of a cluster. */
  step(cluster: number): void {
    this.steps[cluster]++;
    if (this.stepOf(cluster) === 0) this.runAhead(cluster);
  }

  /** In the steps to come an instance counts on another host of its cluster, or with -1 on none. */
  move(instance: number, host: number, cluster: number): void {
    const step = this.stepOf(cluster) + 1;
    const source = this.countedOn[instance];
    if (source !== NONE) this.add(instance, source, step, -1);
    if (host !== NONE) this.add(instance, host, step, 1);
    this.countedOn[instance] = host;
  }

  /** Where the present step stands among those that are computed. */
  stepOf(cluster: number): number {
    return (this.steps[cluster] + STEPS) % STEPS;
  }

  /** Computes the steps of a cluster that begin now. */
  private runAhead(cluster: number): void {
    const { model, engine } = this.context;
    const { now } = engine.queue;
    const lines = this.lines;
    for (const host of model.clusters[cluster].hosts) {
      const first = this.changing(FIRST_HOST + host);
      for (let at = first; at < first + STEPS; at++) lines[at] = 0;
    }
    this.changing(0);
    for (const group of this.groups[cluster]) {
      const { cpu, demand } = model.groups[group];
      for (let step = 0; step < STEPS; step++) {
        const curve = dailyCurve(now + step * model.demandStep, demand.peak);
        lines[step] = cpu * demand.mean * Math.max(0, 1 + demand.daily * curve);
      }
      this.runGroupAhead(group);
    }
  }

  private runGroupAhead(group: number): void {
    const { model, engine } = this.context;
    const { streams, queue } = engine;
    const { cpu, demand } = model.groups[group];
    const lines = this.lines;
    // Numbers of the model may be boxed, and would be unboxed in every step; results of `Math` are not.
    const kept = Math.min(1, demand.correlation);
    const most = Math.abs(cpu);
    const atFirst = UNIFORM_UNIT * demand.noise;
    const added = Math.sqrt(1 - kept * kept) * atFirst;
    const first = queue.now === 0 ? atFirst : added;
    for (const instance of this.members[group]) {
      const generator = streams.take(this.stream[instance]);
      const own = this.changing(this.firstInstance + instance);
      const host = STEPS * (FIRST_HOST + this.countedOn[instance]);
      let x = this.noise[instance];
      let scale = first;
      for (let step = 0; step < STEPS; step++) {
        x = kept * x + scale * (draw(generator) + 0.5);
        scale = added;
        let asked = lines[step] * (1 + x);
        if (!(asked >= 0 && asked <= most)) asked = Math.max(0, Math.min(asked, most));
        asked = asked + COARSE - COARSE;
        lines[own + step] = asked;
        if (host > 0) lines[host + step] += asked;
      }
      this.noise[instance] = x;
      streams.putBack(this.stream[instance], generator);
    }
  }

  private add(instance: number, host: number, from: number, sign: 1 | -1): void {
    const lines = this.lines;
    const sum = this.changing(FIRST_HOST + host);
    const own = STEPS * (this.firstInstance + instance);
    for (let step = from; step < STEPS; step++) lines[sum + step] += sign * lines[own + step];
  }

  /** Where a line begins that is about to change. */
  private changing(line: number): number {
    this.journal.changing(line >> ROW_SHIFT);
    return STEPS * line;
  }
}
