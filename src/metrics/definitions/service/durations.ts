/** How long the outages of a service last; nothing is said without one. */

import { clampInterval, type Interval } from "../../../statistics/interval.ts";
import { quantileInterval } from "../../../statistics/quantile-interval.ts";
import { survivalCurve, survivalQuantile } from "../../../statistics/survival.ts";
import { rowsByHalf } from "../../../statistics/uncertainty/worlds.ts";
import { weightedQuantileInterval } from "../../../statistics/weighted-quantile.ts";
import { formatDuration, formatDurationInterval, formatExpected } from "../../../text/format/format.ts";
import { YEAR } from "../../../text/units.ts";
import { timeOfEach } from "../estimators.ts";
import { exact } from "../metric.ts";
import type { ServiceMetrics, ServiceSource } from "./source.ts";

const LONGEST = "longest seen";
const LONGEST_CUT_OFF = "longest seen, cut off by the horizon";
/** Years; what is rarer need not be told apart. */
const SELDOM = 1e6;

const AS_LONG = "; one as long comes ";

export const DURATIONS = {
  outage_duration_mean: {
    unit: "s",
    label: "mean outage duration",
    detail: "page",
    description: "Downtime divided by the number of outages. Censored outages count up to the horizon.",
    tell: formatDurationInterval,
    estimate: ({ record, ...sure }) => {
      if (record.outages.length === 0) return undefined;
      const downtimes = record.downtimeShares.values().map((share) => share * record.observed);
      const mean = timeOfEach(downtimes, record.outageCounts.values(), sure);
      return { ...mean, observations: record.replications };
    },
  },
  outage_duration_median: {
    unit: "s",
    label: "median outage duration",
    description: "Median outage duration.",
    tell: formatDurationInterval,
    estimate: (source) => quantile(source, 0.5),
  },
  outage_duration_p95: {
    unit: "s",
    label: "p95 outage duration",
    detail: "alone",
    description: "95th percentile of outage duration.",
    tell: formatDurationInterval,
    estimate: (source) => quantile(source, 0.95),
  },
  outage_duration_longest: {
    unit: "s",
    label: "longest simulated outage",
    detail: "alone",
    description:
      "Longest simulated outage. No interval. `method` states whether it is censored and, with importance sampling, its return period.",
    tell: ({ estimate, method }) => ({
      estimate: `${method.startsWith(LONGEST_CUT_OFF) ? "> " : ""}${formatDuration(estimate)}`,
      interval: method.split(AS_LONG)[1] ?? "",
    }),
    estimate: ({ record }) => {
      const { longest, longestCensored, longestWeight, replications, observed } = record;
      if (record.outages.length === 0) return undefined;
      const seen = longestCensored ? LONGEST_CUT_OFF : LONGEST;
      const years = Number(((replications * observed) / longestWeight / YEAR).toPrecision(1));
      const often =
        years > SELDOM ? "less than once in 1 M years" : `about once in ${formatExpected(years)} years`;
      return exact(longest, replications, record.hasBranches ? `${seen}${AS_LONG}${often}` : seen);
    },
  },
} satisfies ServiceMetrics;

function quantile(source: ServiceSource, probability: number): Interval | undefined {
  const pooled = pooledQuantile(source, probability);
  if (pooled === undefined || source.doubt.isNone) return pooled;
  const { durations, weights, histories, replications } = source.record.outages;
  const [duration, weight] = [durations.values(), weights.values()];
  const halves = Float64Array.from(rowsByHalf(histories.values(), replications), (rows) => {
    let left = probability * rows.reduce((sum, row) => sum + weight[row], 0);
    for (const row of rows.sort((a, b) => duration[a] - duration[b])) {
      left -= weight[row];
      if (left <= 0) return duration[row];
    }
    return Number.NaN;
  });
  return clampInterval(source.doubt.among(pooled, halves), 0, Number.POSITIVE_INFINITY);
}

/**
 * Kaplan-Meier where the horizon cut outages off, order statistics where it did not. With branches, weighted: outages cut off count as
 * far as they were seen, as hardly any are.
 */
function pooledQuantile({ record, confidence }: ServiceSource, probability: number): Interval | undefined {
  const { length, durations, ended, replications, weights, histories } = record.outages;
  if (length === 0) return undefined;
  if (record.hasBranches) {
    const outages = { values: durations.values(), weights: weights.values(), clusters: histories.values() };
    return { ...weightedQuantileInterval(outages, probability, confidence), observations: replications };
  }
  const interval = ended.values().includes(0)
    ? survivalQuantile(survivalCurve(durations.values(), ended.values(), confidence), probability)
    : quantileInterval(durations.values(), probability, confidence);
  return { ...clampInterval(interval, 0, Number.POSITIVE_INFINITY), observations: replications };
}
