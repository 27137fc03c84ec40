/**
 * Generates CPU demand noise by the circular bootstrap of Politis and Romano (1992). All instances read one
 * long circular series from independent random offsets, so they are independent without drawing a number per
 * instance and hour.
 *
 * The series is max(0, 1 + noise * x), where x is a first-order autoregressive (AR(1)) process, x' = r x + e,
 * with uniform innovations e. The second half of x is the negated first half, and x is rescaled, so its mean
 * is exactly 0 and its variance 1.
 */
import { StateArrays } from "../../../kernel/arrays.ts";
import { RandomStreams } from "../../../kernel/streams.ts";
import type { CpuDemandProfile } from "../../../model/instances.ts";

/**
 * The length of the circular noise series, in hours (7.5 years). At this length, the series' autocorrelations
 * match the intended values to about 0.01.
 */
export const NOISE_SERIES_HOURS = 1 << 16;

/**
 * The resolution of the noise series. Every factor is a multiple of this value, so sums of demand are exact.
 */
export const NOISE_RESOLUTION = 2 ** -14;

/**
 * A cache of noise series, which take a few milliseconds to generate and do not depend on the scenario's
 * seed.
 */
const CACHE = new Map<string, Float32Array>();

/**
 * Returns the factor by which CPU demand is multiplied in each hour, for a `noise` level and an hour-to-hour
 * `correlation` from 0 to 0.999. The result is shared and must not be modified.
 */
export function noiseSeriesOf({
  noise,
  correlation,
}: Pick<CpuDemandProfile, "noise" | "correlation">): Float32Array {
  const key = `${noise} ${correlation}`;
  const known = CACHE.get(key);
  if (known !== undefined) return known;
  const factors =
    noise === 0 ? new Float32Array(NOISE_SERIES_HOURS).fill(1) : generateFactors(noise, correlation);
  CACHE.set(key, factors);
  return factors;
}

function generateFactors(noise: number, correlation: number): Float32Array {
  const half = NOISE_SERIES_HOURS / 2;
  const streams = new RandomStreams(new StateArrays(), ["noise"]);
  streams.reseed("demand", 0);
  const innovations = new Float64Array(half).map(() => streams.uniform(0) - 0.5);
  const series = new Float64Array(half);
  // Generate AR(1) noise for the first half of a cyclic series. The second half is the first half negated. To
  // avoid a jump where the halves meet, the first half must continue from the negative of its own last value.
  // The first lap finds that last value, and the second lap starts from its negative.
  let x = 0;
  for (let lap = 0; lap < 2; lap++) {
    for (let hour = 0; hour < half; hour++) {
      x = correlation * x + innovations[hour];
      series[hour] = x;
    }
    x = -x;
  }
  const scale = noise / Math.sqrt(series.reduce((sum, value) => sum + value * value, 0) / half);
  const factors = new Float32Array(NOISE_SERIES_HOURS);
  series.forEach((value, hour) => {
    const deviation = NOISE_RESOLUTION * Math.round((scale * value) / NOISE_RESOLUTION);
    factors[hour] = Math.max(0, 1 + deviation);
    factors[half + hour] = Math.max(0, 1 - deviation);
  });
  return factors;
}
