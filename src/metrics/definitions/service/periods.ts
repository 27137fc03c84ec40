/**
 * Estimates the distribution of a service's downtime over single years, or over whole replications if those
 * are shorter than a year. Plain Monte Carlo counts the simulated years directly. With importance sampling or
 * uncertain parameters, the distribution is computed from a statistical model instead. That model takes the
 * simulated years and adds the outages from any injected failures, at their estimated rates.
 */

import { NONE } from "../../../kernel/none.ts";
import {
  clusteredProportionInterval,
  clusteredQuantileInterval,
  countsAtMostByGroup,
} from "../../../statistics/clustered.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { PeriodDowntimeEstimator } from "../../../statistics/periods.ts";
import { wilsonInterval } from "../../../statistics/proportion.ts";
import { interpolatedQuantile } from "../../../statistics/quantile-interval.ts";
import {
  NO_PARAMETER_UNCERTAINTY,
  type ParameterUncertaintyEstimator,
} from "../../../statistics/uncertainty/parameter-uncertainty.ts";
import { UncertainPeriodDowntimeEstimator } from "../../../statistics/uncertainty/uncertain-periods.ts";
import { YEAR } from "../../../text/units.ts";
import {
  episodeTotalsOfBranches,
  forEachPeriodSliceOfOutage,
  type OutageReducer,
  reducerForOutageLimits,
  sumDowntimeReducer,
} from "../../accumulators/episodes.ts";
import type { SimulatedOutageStore } from "../../accumulators/outage-log.ts";
import type { ServiceAccumulator } from "../../accumulators/service-accumulator.ts";
import {
  estimateCheckedByUnforcedYears,
  markedAsFromUnforcedYears,
  unforcedYearsIfPoolingUnsafe,
  widenedToCoverUnforcedYears,
} from "./pooling.ts";

/**
 * Functions that estimate how a service's downtime per period, usually a year, is distributed. Each returns
 * undefined if there is too little data.
 */
export interface PeriodDowntimeEstimators {
  /**
   * Returns a service's downtime per period (usually a year) in seconds, for plotting. The values are either
   * those of all simulated periods or evenly spaced quantiles of them.
   */
  readonly downtimes: () => Float64Array;
  /** Estimates the share of periods with at most `downtime` seconds of downtime. */
  readonly upTo: (downtime: number) => Interval | undefined;
  /** Estimates the downtime, in seconds, that a period exceeds with probability `chance`. */
  readonly exceededBy: (chance: number) => Interval | undefined;
  /**
   * Returns the point estimate of `exceededBy(1 - share)`, without spending time on its confidence interval.
   */
  readonly quantileAt: (share: number) => number | undefined;
  /**
   * Estimates the share of periods in which no outage longer than `duration` seconds starts. If `downtime` is
   * given, the outages that start in the period must also total at most that many seconds.
   */
  readonly withoutOutageOver: (duration: number, downtime?: number) => Interval | undefined;
  /**
   * Estimators that use only the years of the nominal paths, without forced failures. Present if the years
   * that are synthesized from forced failures are unreliable.
   */
  readonly unforced?: Pick<PeriodDowntimeEstimators, "upTo" | "withoutOutageOver">;
}

/**
 * The number of quantiles to plot for yearly downtime when its distribution comes from a compound Poisson
 * model instead of from simulated years.
 */
const YEARS_SHOWN = 1000;
/** The precision to which a plotted quantile is computed, as a ratio: 1.02 means within 2 %. */
const SHOWN_RATIO = 1.02;

/**
 * Returns estimators for the distribution of a service's annual downtime, or undefined if a replication is
 * shorter than a year.
 */
export function annualDowntimeEstimators(
  accumulator: ServiceAccumulator,
  confidence: number,
  uncertainty = NO_PARAMETER_UNCERTAINTY,
): PeriodDowntimeEstimators | undefined {
  if (accumulator.yearly.years === 0) return undefined;
  const years =
    accumulator.hasBranches || !uncertainty.isNone
      ? synthesizedPeriods(accumulator, YEAR, confidence, uncertainty)
      : observedYears(accumulator, confidence);
  const unforced = unforcedYearsIfPoolingUnsafe(accumulator, uncertainty);
  if (unforced === undefined) return years;
  const plain = annualDowntimeEstimators(unforced, confidence, uncertainty)!;
  const both = (synthesized: Interval | undefined, counted: Interval | undefined): Interval | undefined =>
    synthesized && counted && widenedToCoverUnforcedYears(synthesized, counted);
  const marked = (counted: Interval | undefined): Interval | undefined =>
    counted && markedAsFromUnforcedYears(counted);
  const quantile = (chance: number): Interval => {
    const { yearly } = unforced;
    const counted = clusteredQuantileInterval(yearly.values(), yearly.years, 1 - chance, confidence);
    return { ...counted, lower: Math.max(0, counted.lower), upper: Math.min(YEAR, counted.upper) };
  };
  return {
    downtimes: years.downtimes,
    upTo: (downtime) => both(years.upTo(downtime), plain.upTo(downtime)),
    exceededBy: (chance) => both(years.exceededBy(chance), quantile(chance)),
    quantileAt: (share) => {
      // `1 - chance` can differ from `share` in the last bit, and is what `exceededBy` uses.
      const chance = 1 - share;
      const synthesized = years.quantileAt(1 - chance);
      return synthesized === undefined
        ? undefined
        : estimateCheckedByUnforcedYears(synthesized, quantile(chance));
    },
    withoutOutageOver: (...limits) =>
      both(years.withoutOutageOver(...limits), plain.withoutOutageOver(...limits)),
    unforced: {
      upTo: (downtime) => marked(plain.upTo(downtime)),
      withoutOutageOver: (...limits) => marked(plain.withoutOutageOver(...limits)),
    },
  };
}

/** Estimates the share of replications in which the service is down for at most `downtime` seconds. */
export function shareOfReplicationsDownAtMost(
  accumulator: ServiceAccumulator,
  downtime: number,
  confidence: number,
  uncertainty = NO_PARAMETER_UNCERTAINTY,
) {
  if (accumulator.hasBranches || !uncertainty.isNone)
    return synthesizedPeriods(accumulator, accumulator.observed, confidence, uncertainty).upTo(downtime);
  const { downtimeShares, observed, replications } = accumulator;
  const upTo = downtimeShares.values().filter((share) => share <= downtime / observed).length;
  return wilsonInterval(upTo, replications, confidence);
}

function observedYears(
  { yearly, outages }: ServiceAccumulator,
  confidence: number,
): PeriodDowntimeEstimators {
  const { years } = yearly;
  const downtimes = yearly.values();
  let sorted: Float64Array | undefined;
  // Returns whether the sample is large enough to estimate the quantile that a year exceeds with probability
  // `chance`. At least one sampled year must be expected to exceed that quantile.
  const isSeen = (chance: number): boolean => downtimes.length * chance >= 1 - 1e-9;
  return {
    downtimes: () => downtimes,
    upTo: (downtime) =>
      clusteredProportionInterval(countsAtMostByGroup(downtimes, years, downtime), years, confidence),
    exceededBy: (chance) =>
      isSeen(chance) ? clusteredQuantileInterval(downtimes, years, 1 - chance, confidence) : undefined,
    quantileAt: (share) => {
      sorted ??= downtimes.toSorted();
      return isSeen(1 - share) ? interpolatedQuantile(sorted, share) : undefined;
    },
    withoutOutageOver: (duration, downtime) => {
      if (outages.replications === 0) return undefined;
      const without = countsAtMostByGroup(
        nominalPeriods(outages, YEAR, years, reducerForOutageLimits(duration, downtime)),
        years,
        downtime ?? 0,
      );
      return clusteredProportionInterval(without, years, confidence);
    },
  };
}

function synthesizedPeriods(
  { yearly, outages, observed }: ServiceAccumulator,
  span: number,
  confidence: number,
  uncertainty: ParameterUncertaintyEstimator,
): PeriodDowntimeEstimators {
  const replications = outages.replications;
  const size = Math.max(1, yearly.years);
  const periodsOf = (combine: OutageReducer) => {
    const seen = nominalPeriods(outages, span, size, combine);
    const length = observed / span;
    const episodes = episodeTotalsOfBranches(outages, combine, { span, periods: replications * length });
    const found = { seen, replications, length, episodes };
    return uncertainty.isNone
      ? new PeriodDowntimeEstimator(found, span)
      : new UncertainPeriodDowntimeEstimator(found, span, uncertainty);
  };
  const downtimes = periodsOf(sumDowntimeReducer);
  const ifAnyData = <Value>(compute: () => Value) => (replications === 0 ? undefined : compute());
  return {
    downtimes: () =>
      Float64Array.from({ length: replications === 0 ? 0 : YEARS_SHOWN }, (_, i) =>
        downtimes.levelOf((i + 0.5) / YEARS_SHOWN, SHOWN_RATIO),
      ),
    upTo: (downtime) => ifAnyData(() => downtimes.upTo(downtime, confidence)),
    exceededBy: (chance) => ifAnyData(() => downtimes.quantile(1 - chance, confidence)),
    quantileAt: (share) => ifAnyData(() => downtimes.levelOf(share)),
    withoutOutageOver: (duration, downtime) =>
      ifAnyData(() => periodsOf(reducerForOutageLimits(duration, downtime)).upTo(downtime ?? 0, confidence)),
  };
}

/**
 * Returns one total per period for the nominal outages, meaning those that occurred without a failure
 * injected by importance sampling. `size` is the number of periods per replication, and `span` is the length
 * of each in seconds. Each total starts at 0, and `combine` folds in the period's outages.
 */
function nominalPeriods(
  { replications, starts, durations, replicationIndexes, branches }: SimulatedOutageStore,
  span: number,
  size: number,
  combine: OutageReducer,
): Float64Array {
  const amounts = new Float64Array(replications * size);
  const [start, replication, branch] = [starts.values(), replicationIndexes.values(), branches.values()];
  durations.values().forEach((duration, outage) => {
    if (branch[outage] !== NONE) return;
    forEachPeriodSliceOfOutage(start[outage], duration, span, combine, (period, _, part) => {
      const index = replication[outage] * size + period;
      if (period < size) amounts[index] = combine(amounts[index], part);
    });
  });
  return amounts;
}
