/**
 * Predicts a year of one service from a plain Monte Carlo run. If that run has too few outages, years are
 * instead resampled from the outages that importance sampling found. Each resampled year has different
 * `SiteFactors`.
 */

import { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import { RandomStreams } from "../../kernel/streams.ts";
import {
  type ServiceAccumulationSettings,
  ServiceAccumulator,
} from "../../metrics/accumulators/service-accumulator.ts";
import { estimateShareOfTime } from "../../metrics/definitions/estimators.ts";
import { estimateService } from "../../metrics/estimates/estimate.ts";
import { WEEK } from "../../model/hours.ts";
import type { Model } from "../../model/model.ts";
import type { SiteFactors } from "../../model/uncertainty/site-factors.ts";
import { log } from "../../statistics/numerics/elementary.ts";
import { shuffledIndexes } from "../../statistics/sensitivity/latin-hypercube.ts";
import { NO_PARAMETER_UNCERTAINTY } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { YEAR } from "../../text/units.ts";
import {
  durationMomentsOf,
  type OutageLogResolution,
  outageAsLogged,
  outageLogStatisticsPredictor,
  type ScalingCorrection,
} from "./expectation.ts";
import {
  firstIndexAbove,
  outageFrequencyMultiplier,
  type ScalableOutage,
  scaledOutageDuration,
} from "./outage-sample.ts";
import type { PlainMonteCarloRun } from "./plain-runs.ts";
import { type FactorRange, factorQuantile } from "./posterior.ts";

/**
 * Resampling builds `most` periods, or fewer if they would contain more than `outages` outages in total. It
 * never builds fewer than `least`.
 */
const PERIODS = { most: 10_000, least: 500, outages: 2_000_000 };

/** The data from a plain Monte Carlo run that is reused when periods are resampled. */
interface ResamplingBasis {
  /**
   * The site factors of the run's parameter samples. If present, they are used instead of draws from the
   * factor ranges.
   */
  readonly factors?: readonly SiteFactors[];
  /** The planned outages of each simulated period. Resampling does not randomize their start times. */
  readonly calendars?: readonly (readonly DrawnOutage[])[];
  readonly correction?: ScalingCorrection;
}

/**
 * Builds periods of length `seconds` by drawing outages from `sample`, and accumulates them as if they were
 * plain replications.
 */
export function resampledPeriods(
  sample: readonly ScalableOutage[],
  ranges: SiteFactors<FactorRange>,
  seconds: number,
  service: ServiceAccumulationSettings = {},
  { factors: samples = [], calendars = [[]], correction }: ResamplingBasis = {},
): ServiceAccumulator {
  const streams = new RandomStreams(new StateArrays(), ["prediction"]);
  streams.reseed("", 0);
  const uniform = (): number => streams.uniform(0);
  const gap = (): number => -log(1 - uniform());
  const classes = groupByKey(sample, ({ order }) => order).map(([order, outages]) => {
    let total = 0;
    const cumulative = outages.map(({ frequency }) => (total += frequency));
    return { order, outages, cumulative, total };
  });
  const high = { rates: ranges.rates[1], times: ranges.times[1] };
  const most = classes.reduce(
    (sum, { order, total }) => sum + total * seconds * outageFrequencyMultiplier(order, high),
    calendars[0].length,
  );
  const count = Math.max(PERIODS.least, Math.min(PERIODS.most, Math.floor(PERIODS.outages / most)));
  const [rateLevels, timeLevels] = [0, 1].map(() => shuffledIndexes(count, uniform));
  // For each class (the outages with the same `order`), the time of the first outage is stratified across the
  // periods, so that the share of periods without an outage is exact.
  const firstLevels = classes.map(() => shuffledIndexes(count, uniform));
  const periods = new ServiceAccumulator(0, seconds, undefined, service);
  for (let i = 0; i < count; i++) {
    const factors = samples[i % samples.length] ?? {
      rates: factorQuantile(ranges.rates, (rateLevels[i] + 0.5) / count),
      times: factorQuantile(ranges.times, (timeLevels[i] + 0.5) / count),
    };
    const { frequency = 1, duration = 1 } = correction?.(factors) ?? {};
    const drawn = [...calendars[i % calendars.length]];
    for (const [k, { order, outages, cumulative, total }] of classes.entries()) {
      const expected = Math.min(
        seconds / 60,
        frequency * total * seconds * outageFrequencyMultiplier(order, factors),
      );
      for (
        let arrival = -log(1 - (firstLevels[k][i] + uniform()) / count);
        arrival < expected;
        arrival += gap()
      ) {
        const outage = outages[firstIndexAbove(cumulative, total * uniform())];
        // An outage keeps its time of the week, because an SLO may count only some hours.
        const start = (WEEK * Math.floor((uniform() * seconds) / WEEK) + (outage.start % WEEK)) % seconds;
        drawn.push({
          start,
          end: Math.min(seconds, start + duration * scaledOutageDuration(outage, factors.times)),
          isPlanned: false,
        });
      }
    }
    addPeriod(periods, drawn);
  }
  return periods;
}

interface DrawnOutage {
  readonly start: number;
  readonly end: number;
  readonly isPlanned: boolean;
}

/**
 * Adds the outages of one period to `periods`. An outage that would overlap another is moved to just after
 * it, because the small set of sampled start times makes overlaps artificially common.
 */
function addPeriod(periods: ServiceAccumulator, drawn: DrawnOutage[]): void {
  let free = 0;
  const outages = drawn
    .sort((a, b) => a.start - b.start)
    .flatMap(({ start, end, isPlanned }) => {
      const from = Math.max(free, start);
      free = Math.min(periods.observed, from + end - start);
      return free > from ? { from, total: free - from, isPlanned } : [];
    });
  periods.addReplication(
    outages.reduce((sum, { total }) => sum + total, 0),
    outages.length,
  );
  for (const { from, total, isPlanned } of outages)
    periods.addOutage(from, total, false, 1, NONE, NONE, isPlanned ? { total, atStart: total } : undefined);
}

/** The predicted downtime for the next year in seconds, with its 90 % prediction interval. */
export interface YearlyDowntimePrediction {
  /** The mean number of outages per year that last long enough to appear in the log. */
  readonly outages_per_year: number;
  readonly mean_s: number;
  readonly median_s: number;
  readonly lower_s: number;
  readonly upper_s: number;
  /**
   * The probability that the year breaches an SLO on downtime or recovery time, or null if the service has no
   * such SLO.
   */
  readonly breach_chance: number | null;
}

/**
 * A run's simulated years are used directly, without resampling, if there are at least `years` of them and
 * the relative standard error of the downtime is at most `error`.
 */
const SUFFICIENT = { years: 1000, error: 0.03 };

/**
 * Predicts the yearly downtime of the service with index `index`. `sample` holds the service's unplanned
 * outages, and `correction` adjusts them to match the simulation `run`.
 */
export function predictYearlyDowntime(
  run: PlainMonteCarloRun,
  index: number,
  sample: readonly ScalableOutage[],
  resolution: OutageLogResolution,
  correction: ScalingCorrection | undefined,
): YearlyDowntimePrediction {
  const definition = run.model.services[index];
  const service = {
    ...definition,
    hasData: undefined,
    recovery: definition.recovery?.filter(({ kind }) => kind === "rto"),
  };
  const own = run.samples.flat().filter((outage) => outage.service === index);
  const years = byYear(own, run);
  const random = own.filter(({ isPlanned }) => !isPlanned).map((outage) => scaledOutageDuration(outage, 1));
  const error = Math.sqrt((1 + durationMomentsOf(random).relativeVariance) / random.length);
  const isSufficient = years.length >= SUFFICIENT.years && error <= SUFFICIENT.error;
  const calendars = years.map((outages, i) => calendarOf(outages, run.model, i));
  const periods = isSufficient
    ? run.accumulators.of(index)
    : resampledPeriods(sample, run.ranges, YEAR, service, { factors: run.factors, calendars, correction });
  const shares = periods.downtimeShares.values();
  const downtimes = isSufficient
    ? Float64Array.from(years, (outages) => outages.reduce((sum, { start, end }) => sum + end - start, 0))
    : shares.map((share) => YEAR * share);
  downtimes.sort();
  const [lower_s, median_s, upper_s] = [0.05, 0.5, 0.95].map(
    (level) => downtimes[Math.floor(level * downtimes.length)],
  );
  const mean = estimateShareOfTime(shares, { confidence: 0.95, uncertainty: NO_PARAMETER_UNCERTAINTY });
  const met = estimateService(service, periods, mean, 0.95).metrics.chance_of_meeting_objective;
  const counted = own
    .filter(({ isPlanned }) => isSufficient || isPlanned)
    .reduce((sum, outage) => sum + outageAsLogged(scaledOutageDuration(outage, 1), resolution).chance, 0);
  const scaled = (isSufficient ? [] : run.factors).reduce(
    (sum, { rates, times }) =>
      sum + outageLogStatisticsPredictor(sample, resolution, times, correction)(rates).frequency,
    0,
  );
  return {
    mean_s: YEAR * mean.estimate,
    median_s,
    lower_s,
    upper_s,
    breach_chance: met ? 1 - met.estimate : null,
    outages_per_year: YEAR * (counted / run.seconds / run.samples.length + scaled / run.factors.length),
  };
}

/** Returns the outages of each whole year of `run`, with times from the start of that year. */
function byYear(
  outages: readonly ScalableOutage[],
  { model, replications }: PlainMonteCarloRun,
): DrawnOutage[][] {
  const each = Math.floor((model.horizon - model.warmUp) / YEAR);
  const years = Array.from({ length: each * replications }, (): DrawnOutage[] => []);
  for (const outage of outages) {
    const from = Math.max(0, outage.start - model.warmUp);
    const until = Math.min(each * YEAR, from + scaledOutageDuration(outage, 1));
    for (let year = Math.floor(from / YEAR); year * YEAR < until; year++)
      years[outage.replication * each + year].push({
        start: Math.max(0, from - year * YEAR),
        end: Math.min(YEAR, until - year * YEAR),
        isPlanned: outage.isPlanned,
      });
  }
  return years;
}

/**
 * Returns the planned outages of a year. Their times are shifted by less than a week, so that each outage
 * falls on the same weekday and time of day as in the simulation.
 */
function calendarOf(
  outages: readonly DrawnOutage[],
  { warmUp, horizon }: Model,
  year: number,
): DrawnOutage[] {
  const shift = (warmUp + (year % Math.floor((horizon - warmUp) / YEAR)) * YEAR) % WEEK;
  return outages.flatMap(({ start, end, isPlanned }) => {
    const by = end + shift > YEAR ? shift - WEEK : shift;
    return isPlanned ? { start: start + by, end: end + by, isPlanned } : [];
  });
}
