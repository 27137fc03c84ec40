/** The key `demand` of clusters and instance groups, which is the utilization of an instance's vCPUs. */

import { entryIn } from "../../kernel/entry-in.ts";
import type { CpuDemandProfile } from "../../model/instances.ts";
import { sumBy } from "../../statistics/sum.ts";
import { HOUR } from "../../text/units.ts";
import { isMap, withoutUndefined } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import { map } from "./maps.ts";
import { parseQuantity, percentage, quantity } from "./quantities.ts";
import { either, number, optional, type SchemaType, value } from "./type.ts";

/** The time of day at which CPU demand peaks, in seconds: early afternoon. */
const PEAK = 14 * HOUR;
/**
 * The variation of the median VM in the Bitbrains trace (docs/methods/platform.md#cpu-demand). `daily` is the
 * amplitude of its daily cycle and `noise` the standard deviation of the rest, both as fractions of its mean
 * demand. `correlation` is that of the noise from hour to hour.
 */
export const TRACED_VARIATION = { daily: 0.1, noise: 0.65, correlation: 0.57 } as const;

/** The default noise is a multiple of 1 / NOISE_STEPS, so that groups share a few noise series. */
const NOISE_STEPS = 20;

/**
 * The type of `demand`, the utilization of an instance's vCPUs: `20%..40%` from night to day, or a constant
 * `30%`.
 */
export const cpuDemandType: SchemaType<CpuDemandProfile> = value(
  "a CPU utilization: 20%..40% from night to day, or a constant 30%",
  { type: "string", examples: ["20%..40%", "30%"] },
  profileOf,
);

const demandShape = map({
  mean: optional(percentage, "mean CPU utilization"),
  factor: optional(number(0), "multiple of the mean that applies otherwise"),
  daily: optional(percentage, "swing between night and day, as a share of the mean on either side"),
  peak: optional(quantity("duration", { most: 24 * HOUR }), "time of day of the highest demand"),
  noise: optional(quantity("percentage", { most: 10 }), "standard deviation, as a share of the demand"),
  correlation: optional(
    quantity("percentage", { most: 0.999999 }),
    "correlation of the noise from hour to hour",
  ),
});

/** The type of a group's `demand`, which replaces that of its cluster or parts of it. */
export const groupDemandType: SchemaType<GroupDemand> = either(
  cpuDemandType,
  demandShape,
  (written) => !isMap(written),
);

type GroupDemand = Partial<CpuDemandProfile> & { readonly factor?: number };

interface GroupWithDemand {
  readonly count: number;
  readonly cpu: number;
  readonly demand?: GroupDemand;
}

interface ClusterWithDemand {
  readonly demand: CpuDemandProfile;
  readonly instances?: Readonly<Record<string, GroupWithDemand>>;
}

const surplusScales = new WeakMap<ClusterWithDemand, number>();

function cachedSurplusScaleOf(cluster: ClusterWithDemand): number {
  return entryIn(surplusScales, cluster, () => surplusScaleOf(cluster));
}

/** Returns the CPU demand of a group. What the group leaves open is as in its cluster. */
export function cpuDemandOf(cluster: ClusterWithDemand, group: GroupWithDemand): CpuDemandProfile {
  const { factor, noise, ...stated } = group.demand ?? {};
  const profile = { ...cluster.demand, ...withoutUndefined(stated) };
  const { daily } = profile;
  const mean =
    factor === undefined
      ? profile.mean
      : Math.min(1 / (1 + daily), factor * profile.mean * cachedSurplusScaleOf(cluster));
  const usual = cluster.demand.daily === 0 ? 0 : noiseAt(mean * (1 + daily));
  return { ...profile, mean, noise: noise ?? usual };
}

/**
 * Returns the scale, at least 1, of all groups with a `factor`. What some of them would demand beyond their
 * vCPUs at the peak goes to the others, so that their total stays as stated.
 */
function surplusScaleOf({ demand: usual, instances = {} }: ClusterWithDemand): number {
  const groups = Object.values(instances).flatMap(({ count, cpu, demand = {} }) => {
    const { factor = 0, mean = usual.mean, daily = usual.daily } = demand;
    return factor > 0 ? { vcpus: count * cpu, peak: factor * mean * (1 + daily) } : [];
  });
  let wanted = sumBy(groups, ({ vcpus, peak }) => vcpus * peak);
  let unscaled = wanted;
  let scale = 1;
  for (const { vcpus, peak } of groups.sort((a, b) => b.peak - a.peak).slice(0, -1)) {
    if (scale * peak <= 1) break;
    wanted -= vcpus;
    unscaled -= vcpus * peak;
    if (unscaled > 0) scale = wanted / unscaled;
  }
  return scale;
}

/**
 * Returns the default noise of an instance whose utilization peaks at `peak`. Above one half, the noise is a
 * share of the idle rest, because the limit of the vCPUs would otherwise cut much of the stated demand.
 */
function noiseAt(peak: number): number {
  const headroom = Math.min(1, Math.max(0, (1 - peak) / peak));
  return Math.round(NOISE_STEPS * TRACED_VARIATION.noise * headroom) / NOISE_STEPS;
}

function profileOf(written: unknown): CpuDemandProfile {
  if (isMap(written))
    throw new InvalidValueError(
      "only a group of instances takes a map here; for a cluster, write a range such as 20%..40%, or a constant 30%",
    );
  const parts = String(written).split("..");
  if (parts.length === 2 && parts.some((part) => /^\s*\d+\s*$/.test(part))) {
    const withUnits = parts.map((part) => part.trim().replace(/\d$/, "$&%")).join("..");
    // Parse the range with the missing % signs added, so that any other error in the range is reported first.
    profileOf(withUnits);
    throw new InvalidValueError(`${written} needs a unit at both ends; did you mean ${withUnits}?`);
  }
  const [night, day = night] = parts.map((part) => parseQuantity(part.trim(), "percentage", { most: 1 }));
  if (night > day)
    throw new InvalidValueError(
      "the nighttime utilization comes first and must not exceed the daytime one: 20%..40%",
    );
  const rounded = (number: number) => Number(number.toPrecision(12));
  const mean = rounded((night + day) / 2);
  const daily = mean === 0 ? 0 : rounded((day - night) / 2 / mean);
  const noise = night === day ? 0 : noiseAt(day);
  return { mean, daily, peak: PEAK, noise, correlation: TRACED_VARIATION.correlation };
}
