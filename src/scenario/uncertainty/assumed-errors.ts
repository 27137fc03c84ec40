/**
 * Samples the factors by which assumed values may be wrong. It uses the same distributions as an uncertain
 * parameter (`{unknown: ...}`).
 */

import { SITE_WIDE_ERROR_FACTORS } from "../../catalog/plausible-ranges.ts";
import { StateArrays } from "../../kernel/arrays.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import { RandomStreams } from "../../kernel/streams.ts";
import {
  type AssumptionErrorSampler,
  STRATA_PER_ASSUMPTION,
  stratifiedAssumptionSample,
} from "../../statistics/uncertainty/plausible-range.ts";
import { errorQuantileFunction } from "./range.ts";

const strataByRange = new Map<string, Float64Array>();
const samplesByAssumption = new Map<string, Float64Array>();

/**
 * Samples the factors by which an assumed value may be wrong. The samples depend on the assumption's index
 * and range, but not on the run's seed.
 */
export const sampleAssumptionErrors: AssumptionErrorSampler = ({ assumption, errorFactor, isRate }) => {
  const range = `${isRate} ${errorFactor}`;
  return cached(samplesByAssumption, `${assumption} ${range}`, () => {
    const strata = cached(strataByRange, range, () => {
      const at = errorQuantileFunction(errorFactor, isRate);
      return Float64Array.from({ length: STRATA_PER_ASSUMPTION }, (_, stratum) =>
        at((stratum + 0.5) / STRATA_PER_ASSUMPTION),
      );
    });
    const streams = new RandomStreams(new StateArrays(), [`assumption|${assumption}`]);
    streams.reseed("", 0);
    return stratifiedAssumptionSample(strata, () => streams.uniform(0));
  });
};

/**
 * Samples the error factors of an assumed value, and multiplies each by a lognormal site factor, which models
 * an error common to the whole site. All rates and probabilities share one site factor, and all durations
 * share another. A calibrated value gets no site factor.
 */
export const sampleErrorsWithSiteFactor: AssumptionErrorSampler = (value) => {
  if (value.isCalibrated) return sampleAssumptionErrors(value);
  const isFrequency = value.isRate || value.chance !== undefined;
  const [assumption, errorFactor] = isFrequency
    ? [-1, SITE_WIDE_ERROR_FACTORS.rates]
    : [-2, SITE_WIDE_ERROR_FACTORS.times];
  const shared = sampleAssumptionErrors({ name: "site", assumption, errorFactor, isRate: false });
  return sampleAssumptionErrors(value).map((error, i) => error * shared[i]);
};

function cached(cache: Map<string, Float64Array>, key: string, compute: () => Float64Array): Float64Array {
  return entryIn(cache, key, () => compute());
}
