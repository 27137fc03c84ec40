/**
 * The noise of demand, as one long record that closes to a ring. Each instance reads it from a place of its own, drawn at random, so
 * instances are independent of each other and none has to draw a number for each hour: the circular bootstrap of Politis and Romano (1992).
 *
 * The record is 1 + noise * x, at least 0. x is a first-order autoregressive series: x' = r x + e with uniform e. Its second half
 * mirrors the first, and it is scaled: its mean is 0 and its variance 1 without error.
 */
import { StateArrays } from "../../../kernel/arrays.ts";
import { Streams } from "../../../kernel/streams.ts";
import type { DemandProfile } from "../../../model/instances.ts";

/** Hours of the ring, seven and a half years; its correlations are right to about 0.01. */
export const RING = 1 << 16;

/** The record has multiples of this. */
export const GRAIN = 2 ** -14;

export interface NoiseRecord {
  /** By what demand is multiplied in each hour of the ring; the largest of them. */
  readonly factors: Float32Array;
  readonly loudest: number;
}

/** They are the same for all scenarios and seeds, and take some milliseconds. */
const RECORDS = new Map<string, NoiseRecord>();

/** Not to be changed. The correlation is from 0 to 0.999. */
export function recordOf({ noise, correlation }: Pick<DemandProfile, "noise" | "correlation">): NoiseRecord {
  const key = `${noise} ${correlation}`;
  const known = RECORDS.get(key);
  if (known !== undefined) return known;
  const factors = noise === 0 ? new Float32Array(RING).fill(1) : noisy(noise, correlation);
  const record = { factors, loudest: factors.reduce((a, b) => Math.max(a, b)) };
  RECORDS.set(key, record);
  return record;
}

function noisy(noise: number, correlation: number): Float32Array {
  const half = RING / 2;
  const streams = new Streams(new StateArrays(), ["noise"]);
  streams.reseed("demand", 0);
  const steps = new Float64Array(half).map(() => streams.uniform(0) - 0.5);
  const series = new Float64Array(half);
  // The first lap only finds where the second begins: at the mirror image of its end.
  let x = 0;
  for (let lap = 0; lap < 2; lap++) {
    for (let hour = 0; hour < half; hour++) {
      x = correlation * x + steps[hour];
      series[hour] = x;
    }
    x = -x;
  }
  const scale = noise / Math.sqrt(series.reduce((sum, one) => sum + one * one, 0) / half);
  const factors = new Float32Array(RING);
  series.forEach((one, hour) => {
    const deviation = GRAIN * Math.round((scale * one) / GRAIN);
    factors[hour] = Math.max(0, 1 + deviation);
    factors[half + hour] = Math.max(0, 1 - deviation);
  });
  return factors;
}
