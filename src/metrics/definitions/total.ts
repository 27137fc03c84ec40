/**
 * Defines the metrics of a total over services. Its downtime is the sum over its members. If their prices
 * differ, each counts in proportion to its price, so that the downtime times the mean price is the cost.
 */
import { unavailabilityInterval } from "../../statistics/availability.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import {
  formatDurationInterval,
  formatMoneyInterval,
  formatNumberInterval,
} from "../../text/format/format.ts";
import { HOUR, YEAR } from "../../text/units.ts";
import type { Total } from "../accumulators/total-accumulator.ts";
import { CURRENCY_PLACEHOLDER } from "./cost.ts";
import { type ConfidenceIntervalOptions, estimateShareOfTime } from "./estimators.ts";
import {
  type MetricCatalog,
  type MetricDefinition,
  type MetricFamily,
  valueWithoutInterval,
} from "./metric.ts";
import type { PeriodDowntimeEstimators } from "./service/periods.ts";

export interface TotalSource extends Required<ConfidenceIntervalOptions> {
  readonly total: Total;
  /** The weighted mean of the members' shares of downtime, in each replication. */
  readonly shares: Float64Array;
  readonly unavailability: Interval;
  readonly years: PeriodDowntimeEstimators | undefined;
  /** The same shares by root cause. */
  readonly causes: ReadonlyMap<string, Float64Array>;
}

/** Converts a mean share of downtime to the total downtime per year. */
function perYear({ total }: TotalSource, share: Interval): Interval {
  return scaleInterval(share, total.members.length * YEAR);
}

function yearExceededBy(chance: number, description: string): MetricDefinition<TotalSource> {
  return {
    unit: "s/year",
    description,
    format: formatDurationInterval,
    estimate: ({ total, years }) => {
      const downtime = years?.exceededBy(chance);
      return downtime && scaleInterval(downtime, total.members.length);
    },
  };
}

const STATED = "stated in the scenario";

export const TOTAL_METRICS = {
  total_services: {
    unit: "1",
    description: "Number of services in the total. Exact.",
    format: formatNumberInterval,
    estimate: ({ total }) => valueWithoutInterval(total.members.length, 0, STATED),
  },
  total_price_per_hour: {
    unit: CURRENCY_PLACEHOLDER,
    description: "Mean price of an hour of downtime, which converts the total's downtimes to costs. Exact.",
    format: formatMoneyInterval,
    estimate: ({ total: { price } }) =>
      price === undefined ? undefined : valueWithoutInterval(price * HOUR, 0, STATED),
  },
  total_downtime_per_year: {
    unit: "s/year",
    description: "Expected downtime per year, summed over the services.",
    format: formatDurationInterval,
    estimate: (source) => perYear(source, source.unavailability),
  },
  total_downtime_per_year_luck: {
    unit: "s/year",
    description: "The same, with an interval for sampling error only. Present if parameters are uncertain.",
    format: formatDurationInterval,
    estimate: (source) =>
      source.uncertainty.isNone
        ? undefined
        : scaleInterval(
            source.uncertainty.samplingError(meanDowntimeOf(source), source.shares),
            source.total.members.length,
          ),
  },
  total_downtime_median_year: yearExceededBy(0.5, "Median of the total downtime of a year."),
  total_downtime_worst_year_in_10: yearExceededBy(0.1, "90th percentile of the total downtime of a year."),
  total_downtime_worst_year_in_100: yearExceededBy(0.01, "99th percentile of the total downtime of a year."),
} satisfies MetricCatalog<TotalSource>;

export const TOTAL_METRIC_FAMILIES = {
  total_downtime_per_year: {
    unit: "s/year",
    each: "CAUSE",
    description:
      "Total downtime per year from one root cause. One failure mode of several single domains of one kind is one cause.",
    estimate: (source) =>
      [...source.causes]
        .map(([of, shares]) => ({ of, value: perYear(source, estimateShareOfTime(shares, source)) }))
        .sort((a, b) => b.value.estimate - a.value.estimate),
  },
  total_doubt_share: {
    unit: "1",
    each: "INPUT",
    description: "Like `doubt_share`, for the total.",
    estimate: (source) =>
      contributionsTo(source).map(({ input, share }) => ({
        of: input,
        value: valueWithoutInterval(share, source.shares.length, "share of the variance between worlds"),
      })),
  },
  total_downtime_per_year_given: {
    unit: "s/year",
    each: "INPUT",
    description: "Like `downtime_per_year_given`, for the total.",
    estimate: (source) =>
      contributionsTo(source).map(({ input, given }) => ({
        of: input,
        value: scaleInterval(given, source.total.members.length),
      })),
  },
} satisfies Readonly<Record<string, MetricFamily<TotalSource>>>;

function meanDowntimeOf({ shares, confidence }: TotalSource): Interval {
  return scaleInterval(unavailabilityInterval(shares, confidence), YEAR);
}

function contributionsTo(source: TotalSource): ReturnType<TotalSource["uncertainty"]["contributions"]> {
  return source.uncertainty.contributions(meanDowntimeOf(source), source.shares);
}
