/** Samples the errors of assumed values from the distributions that `{unknown: ...}` would give them. */

import { SITE_FACTORS } from "../../catalog/plausible-ranges.ts";
import { StateArrays } from "../../kernel/arrays.ts";
import { Streams } from "../../kernel/streams.ts";
import { type ErrorSampler, STRATA, stratifiedSample } from "../../statistics/uncertainty/plausible-range.ts";
import { errorQuantiles } from "./range.ts";

const strataByRange = new Map<string, Float64Array>();
const samplesByAssumption = new Map<string, Float64Array>();

/** Samples the errors of an assumption. They depend on its number and range, but not on the run's seed. */
export const sampledErrors: ErrorSampler = ({ assumption, errorFactor, isRate }) => {
  const range = `${isRate} ${errorFactor}`;
  return cached(samplesByAssumption, `${assumption} ${range}`, () => {
    const strata = cached(strataByRange, range, () => {
      const at = errorQuantiles(errorFactor, isRate);
      return Float64Array.from({ length: STRATA }, (_, stratum) => at((stratum + 0.5) / STRATA));
    });
    const streams = new Streams(new StateArrays(), [`assumption|${assumption}`]);
    streams.reseed("", 0);
    return stratifiedSample(strata, () => streams.uniform(0));
  });
};

/** Samples the errors together with the lognormal factor that the site's rates, or its times, share. */
export const sampledSiteErrors: ErrorSampler = (value) => {
  if (value.isCalibrated) return sampledErrors(value);
  const isFrequency = value.isRate || value.chance !== undefined;
  const [assumption, errorFactor] = isFrequency ? [-1, SITE_FACTORS.rates] : [-2, SITE_FACTORS.times];
  const shared = sampledErrors({ name: "site", assumption, errorFactor, isRate: false });
  return sampledErrors(value).map((error, i) => error * shared[i]);
};

function cached(cache: Map<string, Float64Array>, key: string, compute: () => Float64Array): Float64Array {
  if (!cache.has(key)) cache.set(key, compute());
  return cache.get(key)!;
}
