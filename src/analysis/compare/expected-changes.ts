/**
 * Estimates how much each metric is expected to change between two versions of a scenario. The expected
 * change is the mean over the uncertain parameters, so its interval covers only sampling error.
 */
import { widenedByMargins } from "../../metrics/definitions/service/account-margins.ts";
import type { Model } from "../../model/model.ts";
import type { Interval } from "../../statistics/interval.ts";
import { pairedDifference } from "../../statistics/paired-difference.ts";
import {
  meansByParameterSampleHalf,
  PARAMETER_SAMPLE_HALF_COUNT,
} from "../../statistics/uncertainty/parameter-samples.ts";
import { meansAndNoiseBySample } from "../../statistics/uncertainty/shrunken-means.ts";
import { DURATION_UNIT_SCALE, formatRoughValue } from "../../text/format/rough.ts";
import { ALL_SERVICES, type Difference } from "../study/differences/difference.ts";
import { replicationPairingOf, verdictOfDifference } from "../study/differences/paired-samples.ts";

/**
 * Returns the per-service rows of `differences`, with confidence intervals for the expected change. A
 * Bonferroni correction makes the intervals hold for all rows simultaneously.
 */
export function withSimultaneousIntervals(
  differences: readonly Difference[],
  models: readonly Model[],
): Difference[] {
  const rows = differences.filter(({ service }) => service !== ALL_SERVICES);
  const comparisons = rows.filter(({ verdict }) => verdict !== "alike").length;
  const [fewer, more = []] = models
    .map(({ unknowns }) => unknowns?.inputs.map(({ name }) => name) ?? [])
    .sort((a, b) => a.length - b.length);
  const hasSameSamples = fewer.every((name) => more.includes(name));
  return rows.map((row) => {
    if (row.verdict === "alike") return row;
    const { samples, over, margins, uncertainty } = replicationPairingOf(row);
    const values = samples[1].map((value, i) => value - samples[0][i]);
    const meanOf = (sample: Float64Array): Interval =>
      pairedDifference(new Float64Array(sample.length), sample, row.confidence, comparisons).difference;
    // The choice of parameter samples adds error in two cases: a renamed parameter gives the two versions
    // different samples, or the run is too short to use every sample.
    const sampling =
      uncertainty.isNone ||
      values.length < 2 ||
      (hasSameSamples && values.length >= PARAMETER_SAMPLE_HALF_COUNT)
        ? uncertainty.samplingError(meanOf(values), values)
        : meanOf(meansAndNoiseBySample(meansByParameterSampleHalf(values)).means);
    const interval = widenedByMargins(sampling, margins, Infinity, -Infinity);
    const [estimate, lower, upper] = [interval.estimate, interval.lower, interval.upper].map(
      (value) => value * over,
    );
    return {
      ...row,
      estimate,
      lower,
      upper,
      comparisons,
      method: interval.method,
      verdict: verdictOfDifference(lower, upper, "undecided"),
    };
  });
}

/**
 * Returns a message for each service whose downtime rises by more than `tolerate` seconds per year, judged by
 * the lower confidence bound.
 */
export function describeDowntimeRegressions(expected: readonly Difference[], tolerate: number): string[] {
  // A rise in infrastructure downtime counts too. That metric is less noisy than total downtime. It is
  // compared only if software downtime is the same in both versions.
  const worse = expected.filter((row) => isDowntimeDifference(row) && row.lower > tolerate);
  return [
    ...new Set(
      worse.map(
        ({ service }) =>
          `the expected downtime of ${service} rose by more than ${formatRoughValue(tolerate, DURATION_UNIT_SCALE)} per year`,
      ),
    ),
  ];
}

/** Returns whether a difference is in yearly downtime, either total downtime or infrastructure downtime. */
export function isDowntimeDifference({ metric }: Difference): boolean {
  return metric === "downtime_per_year" || metric === "infrastructure_downtime_per_year";
}
