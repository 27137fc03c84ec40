/**
 * Computes the CPU demand of each instance in any hour t, whether or not the instance runs:
 * demand = min(cpu, cpu * mean * (1 + daily * cos(2 pi (t - peak) / 24 h)) * noise factor)
 * `cpu` is the number of vCPUs, and the noise factor comes from noise.ts. Events never change the demand, so
 * compared variants see the same values.
 *
 * All demands are multiples of 2^-40 cores, so sums up to 8,192 cores are exact. A host's load therefore does
 * not depend on the order in which instances came and went, and hosts with equal instances tie exactly.
 */
import { NONE } from "../../../kernel/none.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import { denseIds } from "../../../model/lists.ts";
import { cosineOfTurns } from "../../../statistics/numerics/elementary.ts";
import type { MechanismContext } from "../context.ts";
import { NOISE_RESOLUTION, NOISE_SERIES_HOURS, noiseSeriesOf } from "./noise.ts";

/** The interval between changes of CPU demand, in seconds. */
export const DEMAND_STEP_SECONDS = 3600;
export const DEMAND_STEPS_PER_DAY = 24;

// Module-local copies of constants, for hot loops. The JIT compiler does not treat an exported or imported
// binding as constant, and would reload it in every iteration.
const STEPS = DEMAND_STEPS_PER_DAY;
const MASK = NOISE_SERIES_HOURS - 1;

/**
 * The number of elements that one series takes in the array `noise`. The series' first day is repeated at its
 * end, so that any 24 hours can be read as one contiguous slice.
 */
const PADDED_LENGTH = NOISE_SERIES_HOURS + STEPS;
/**
 * Hot loops compute array indices as `(a + b) & INDEX_MASK`. The mask never changes a valid index, but it
 * lets the JIT compiler omit the overflow check on the addition.
 */
const INDEX_MASK = 0xfffffff;

/** The unit to which CPU demand is rounded so that its sums are exact, in cores. */
const RESOLUTION = 2 ** -40;

/** Computes the CPU demand of each instance in any hour, from its daily curve and its random noise. */
export class DemandProfiles {
  private readonly context: MechanismContext;
  /**
   * The time series of random fluctuations in CPU demand, concatenated. Each distinct series is stored once.
   */
  private readonly noise: Float32Array;
  /**
   * For each CPU demand profile, the offset in the array `noise` at which its series of random fluctuations
   * starts. Instance groups with equal vCPUs and demand settings share a profile.
   */
  private readonly seriesStart: Int32Array;
  /** For each demand profile, the number of vCPUs per instance, which is the upper limit of its demand. */
  private readonly maxCores: Float64Array;
  /** For each demand profile and hour of the day, the demand without noise, in cores. */
  private readonly baseDemand: Float64Array;
  /** The demand profile of each instance. */
  private readonly profile: Int32Array;
  /**
   * For each instance, the random stream that draws its offset into the noise series, or -1 if its demand has
   * no noise.
   */
  private readonly stream: Int32Array;
  /** Each instance's random offset into its circular noise series at time 0. */
  private readonly offset: Int32Array;
  /**
   * Scratch space for summing one day's CPU demand over several instances. It holds, for each instance, the
   * index of the day's first hour in `noise` and in `baseDemand`, and the most cores that it can demand.
   */
  private readonly noiseAt: Int32Array;
  private readonly baseAt: Int32Array;
  private readonly capAt: Float64Array;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    const { instances } = model;
    const profileOf = denseIds(model.groups.map(({ cpu, demand }) => JSON.stringify([cpu, demand])));
    // Instance groups with equal vCPUs and demand settings share a demand profile. Pick one group to
    // represent each profile.
    const groups = [...new Map(model.groups.map((group, index) => [profileOf[index], group])).values()];
    const seriesByProfile = groups.map(({ demand }) => noiseSeriesOf(demand));
    const distinct = [...new Set(seriesByProfile)];
    this.noise = new Float32Array(distinct.length * PADDED_LENGTH);
    distinct.forEach((factors, index) => {
      this.noise.set(factors, index * PADDED_LENGTH);
      this.noise.set(factors.subarray(0, STEPS), index * PADDED_LENGTH + NOISE_SERIES_HOURS);
    });
    this.seriesStart = Int32Array.from(seriesByProfile, (series) => distinct.indexOf(series) * PADDED_LENGTH);
    this.maxCores = Float64Array.from(groups, ({ cpu }) => rounded(cpu, RESOLUTION));
    this.baseDemand = Float64Array.from(groups.flatMap(baseDay));
    this.profile = Int32Array.from(instances, ({ group }) => profileOf[group]);
    this.stream = Int32Array.from(instances, ({ name, group }) =>
      model.groups[group].demand.noise > 0 ? engine.stream(`${name}|demand`) : NONE,
    );
    // The offsets never change after the first snapshot, so snapshots need not copy them. Allocating them
    // from a journal makes snapshots skip them. The journal's undo log is not used.
    this.offset = engine.arrays.journal(instances.length).int32();
    this.noiseAt = new Int32Array(instances.length);
    this.baseAt = new Int32Array(instances.length);
    this.capAt = new Float64Array(instances.length);
  }

  /**
   * Draws, for a new replication, the random hour at which each instance starts reading its series of CPU
   * demand noise.
   */
  start(): void {
    const { streams } = this.context.engine;
    this.stream.forEach((stream, instance) => {
      if (stream !== NONE) this.offset[instance] = Math.floor(NOISE_SERIES_HOURS * streams.uniform(stream));
    });
  }

  /** Returns the cores that `instance` demands in hour `step`, counted from time 0. */
  at(instance: number, step: number): number {
    const profile = this.profile[instance];
    const demand =
      this.baseDemand[STEPS * profile + (step % STEPS)] * this.noise[this.noiseIndex(instance, step)];
    return capped(demand, this.maxCores[profile]);
  }

  /**
   * Adds the demand of `instance` from hour `step` to the end of that day to the 24 hourly values that start
   * at index `row` of `sums`. A `sign` of -1 subtracts it instead.
   */
  addRestOfDay(instance: number, step: number, sign: 1 | -1, sums: Float64Array, row: number): void {
    const noise = this.noise;
    const baseDemand = this.baseDemand;
    const profile = this.profile[instance];
    const maxCores = this.maxCores[profile];
    for (let hour = step % STEPS, at = this.noiseIndex(instance, step); hour < STEPS; hour++, at++) {
      const demand = baseDemand[STEPS * profile + hour] * noise[at];
      sums[row + hour] += sign * capped(demand, maxCores);
    }
  }

  /**
   * Computes one day of total hourly CPU demand for the first `count` entries of `instances`, starting at
   * hour `step`. Writes the 24 totals to `sums` from index `row`. This method dominates the run time of an
   * uneventful year. Keeping six hourly sums in registers halves its time.
   */
  sumDay(instances: Int32Array, count: number, step: number, sums: Float64Array, row: number): void {
    const { noise, baseDemand, profile, noiseAt, baseAt, capAt } = this;
    for (let i = 0; i < count; i++) {
      noiseAt[i] = this.noiseIndex(instances[i], step);
      baseAt[i] = STEPS * profile[instances[i]];
      capAt[i] = this.maxCores[profile[instances[i]]];
    }
    for (let hour = 0; hour < STEPS; hour += 6) {
      let a = 0;
      let b = 0;
      let c = 0;
      let d = 0;
      let e = 0;
      let f = 0;
      for (let i = 0; i < count; i++) {
        const n = (noiseAt[i] + hour) & INDEX_MASK;
        const u = (baseAt[i] + hour) & INDEX_MASK;
        const cap = capAt[i];
        a += capped(noise[n] * baseDemand[u], cap);
        b += capped(noise[n + 1] * baseDemand[u + 1], cap);
        c += capped(noise[n + 2] * baseDemand[u + 2], cap);
        d += capped(noise[n + 3] * baseDemand[u + 3], cap);
        e += capped(noise[n + 4] * baseDemand[u + 4], cap);
        f += capped(noise[n + 5] * baseDemand[u + 5], cap);
      }
      const at = (row + hour) & INDEX_MASK;
      sums[at] = a;
      sums[at + 1] = b;
      sums[at + 2] = c;
      sums[at + 3] = d;
      sums[at + 4] = e;
      sums[at + 5] = f;
    }
  }

  private noiseIndex(instance: number, step: number): number {
    return this.seriesStart[this.profile[instance]] + ((this.offset[instance] + step) & MASK);
  }
}

/**
 * Returns the noise-free CPU demand of an instance in each hour of the day, in cores. The values are rounded
 * coarsely enough that multiplying them by a noise factor is exact in floating point.
 */
function baseDay({ cpu, demand }: InstanceGroup): number[] {
  return Array.from({ length: STEPS }, (_, step) => {
    const curve = cosineOfTurns((step - demand.peak / DEMAND_STEP_SECONDS) / STEPS);
    return rounded(
      cpu * demand.mean * Math.max(0, 1 + demand.daily * curve),
      demand.noise > 0 ? RESOLUTION / NOISE_RESOLUTION : RESOLUTION,
    );
  });
}

/** Returns the smaller value. This is faster than `Math.min`, which must also order 0, -0 and NaN. */
function capped(demand: number, cap: number): number {
  if (demand > cap) return cap;
  return demand;
}

function rounded(cores: number, unit: number): number {
  return unit * Math.round(cores / unit);
}
