/**
 * What each instance asks for in any hour, running or not: cpu * mean * (1 + daily * cos(2 pi (t - peak) / 24 h)) times its noise
 * (noise.ts), at most its vCPUs. Nothing that happens changes that, so variants see the same demand.
 *
 * All demands are multiples of 2^-40 cores, whose sums are exact up to 8,192 cores: the load of a host does not depend on the order in
 * which instances came and went, and hosts with the same instances tie.
 */
import { NONE } from "../../../kernel/none.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import { numbered } from "../../../model/lists.ts";
import { cosineOfTurns } from "../../../statistics/numerics/elementary.ts";
import type { Context } from "../context.ts";
import { GRAIN, RING, recordOf } from "./noise.ts";

/** Time between changes of demand, s; and how many of them a day has. */
export const STEP = 3600;
export const STEPS_A_DAY = 24;

// What modules export and import is no constant to the compiler, and is fetched and checked in each turn of a loop.
const STEPS = STEPS_A_DAY;
const MASK = RING - 1;

/** A record of noise is followed by its first day once more, so that no day is cut in two. */
const RECORD = RING + STEPS;
/** More than any index: what is masked by it need not be checked for overflow. */
const SMALL = 0xfffffff;

/** Cores. */
const EXACT = 2 ** -40;

export class Profiles {
  private readonly context: Context;
  /** Records of noise one after the other. */
  private readonly noise: Float32Array;
  /** By profile, which groups with the same size and demand share: where its record begins; its vCPUs; 1 if noise can take it beyond them; for each step of a day, cores without noise. */
  private readonly record: Int32Array;
  private readonly most: Float64Array;
  private readonly isCapped: Uint8Array;
  private readonly usual: Float64Array;
  /** By instance: its profile; its stream, if it has noise; its place in the ring at time 0. */
  private readonly profile: Int32Array;
  private readonly stream: Int32Array;
  private readonly place: Int32Array;
  /** Of the instances being added up: where their day begins in `noise`. */
  private readonly noiseAt: Int32Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    const { instances } = model;
    const profileOf = numbered(model.groups.map(({ cpu, demand }) => JSON.stringify([cpu, demand])));
    // One group for each profile.
    const groups = [...new Map(model.groups.map((group, index) => [profileOf[index], group])).values()];
    const records = groups.map(({ demand }) => recordOf(demand));
    const different = [...new Set(records)];
    this.noise = new Float32Array(different.length * RECORD);
    different.forEach(({ factors }, index) => {
      this.noise.set(factors, index * RECORD);
      this.noise.set(factors.subarray(0, STEPS), index * RECORD + RING);
    });
    const days = groups.map(usualDay);
    this.record = Int32Array.from(records, (record) => different.indexOf(record) * RECORD);
    this.most = Float64Array.from(groups, ({ cpu }) => rounded(cpu, EXACT));
    this.isCapped = Uint8Array.from(days, (day, group) =>
      Math.max(...day) * records[group].loudest > this.most[group] ? 1 : 0,
    );
    this.usual = Float64Array.from(days.flat());
    this.profile = Int32Array.from(instances, ({ group }) => profileOf[group]);
    this.stream = Int32Array.from(instances, ({ name, group }) =>
      model.groups[group].demand.noise > 0 ? engine.stream(`${name}|demand`) : NONE,
    );
    // It never changes after a mark.
    this.place = engine.arrays.journal(instances.length).int32();
    this.noiseAt = new Int32Array(instances.length);
  }

  /** Draws the places for a replication. */
  start(): void {
    const { streams } = this.context.engine;
    this.stream.forEach((stream, instance) => {
      if (stream !== NONE) this.place[instance] = Math.floor(RING * streams.uniform(stream));
    });
  }

  /** Cores that an instance asks for in a step, counted from time 0. */
  at(instance: number, step: number): number {
    const profile = this.profile[instance];
    const asked = this.usual[STEPS * profile + (step % STEPS)] * this.noise[this.placeOf(instance, step)];
    return Math.min(asked, this.most[profile]);
  }

  /** Adds what an instance asks for in the rest of a day, from a step on, to the day's line that begins at `line` of `sums`; or takes it away. */
  addRest(instance: number, step: number, sign: 1 | -1, sums: Float64Array, line: number): void {
    const noise = this.noise;
    const usual = this.usual;
    const profile = this.profile[instance];
    const most = this.most[profile];
    for (let hour = step % STEPS, at = this.placeOf(instance, step); hour < STEPS; hour++, at++) {
      const asked = usual[STEPS * profile + hour] * noise[at];
      sums[line + hour] += sign * Math.min(asked, most);
    }
  }

  /**
   * Sets such a line to what the first `count` of the instances ask for together in the day that begins with a step. Much of a quiet year
   * is spent here. Instances of one profile differ by their noise alone, which is added up first. `instances` is used up.
   */
  sumDay(instances: Int32Array, count: number, step: number, sums: Float64Array, line: number): void {
    const { profile, noiseAt } = this;
    for (let hour = 0; hour < STEPS; hour++) sums[line + hour] = 0;
    for (let left = count; left > 0; ) {
      const own = profile[instances[0]];
      let alike = 0;
      let others = 0;
      for (let i = 0; i < left; i++) {
        const instance = instances[i];
        if (profile[instance] !== own) instances[others++] = instance;
        else if (this.isCapped[own] === 1) this.addRest(instance, step, 1, sums, line);
        else noiseAt[alike++] = this.placeOf(instance, step);
      }
      if (alike > 0) this.addAlike(own, alike, sums, line);
      left = others;
    }
  }

  /** With the sums of six hours in registers it takes half as long. */
  private addAlike(profile: number, count: number, sums: Float64Array, line: number): void {
    const { noise, usual, noiseAt } = this;
    for (let hour = 0; hour < STEPS; hour += 6) {
      let a = 0;
      let b = 0;
      let c = 0;
      let d = 0;
      let e = 0;
      let f = 0;
      for (let i = 0; i < count; i++) {
        const n = (noiseAt[i] + hour) & SMALL;
        a += noise[n];
        b += noise[n + 1];
        c += noise[n + 2];
        d += noise[n + 3];
        e += noise[n + 4];
        f += noise[n + 5];
      }
      const at = (line + hour) & SMALL;
      const u = (STEPS * profile + hour) & SMALL;
      sums[at] += a * usual[u];
      sums[at + 1] += b * usual[u + 1];
      sums[at + 2] += c * usual[u + 2];
      sums[at + 3] += d * usual[u + 3];
      sums[at + 4] += e * usual[u + 4];
      sums[at + 5] += f * usual[u + 5];
    }
  }

  private placeOf(instance: number, step: number): number {
    return this.record[this.profile[instance]] + ((this.place[instance] + step) & MASK);
  }
}

/** Cores without noise in each step of a day; so coarse that they are exact with it too. */
function usualDay({ cpu, demand }: InstanceGroup): number[] {
  return Array.from({ length: STEPS }, (_, step) => {
    const curve = cosineOfTurns((step - demand.peak / STEP) / STEPS);
    return rounded(
      cpu * demand.mean * Math.max(0, 1 + demand.daily * curve),
      demand.noise > 0 ? EXACT / GRAIN : EXACT,
    );
  });
}

function rounded(cores: number, unit: number): number {
  return unit * Math.round(cores / unit);
}
