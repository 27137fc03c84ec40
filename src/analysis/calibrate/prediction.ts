/**
 * Predicts a period of one service by resampling its simulated outages, each time with other site factors.
 */

import { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import { Streams } from "../../kernel/streams.ts";
import {
  type AccumulatedService,
  ServiceAccumulator,
} from "../../metrics/accumulators/service-accumulator.ts";
import { shareOfTime } from "../../metrics/definitions/estimators.ts";
import { estimateService } from "../../metrics/estimates/estimate.ts";
import { WEEK } from "../../model/hours.ts";
import type { Service } from "../../model/services.ts";
import type { SiteFactors } from "../../model/site-factors.ts";
import { log } from "../../statistics/numerics/elementary.ts";
import { shuffled } from "../../statistics/sensitivity/latin-hypercube.ts";
import { NO_UNCERTAINTY } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import { grouped } from "../../text/format/grouped.ts";
import { YEAR } from "../../text/units.ts";
import { durationAt, frequencyFactor, type ScalableOutage } from "./outage-sample.ts";
import { type FactorRange, factorAt } from "./posterior.ts";

/** The number of resampled periods. It falls toward `least` if they would have more than `outages`. */
const PERIODS = { most: 10_000, least: 500, outages: 2_000_000 };

/** Resamples periods of `seconds` as if they were plain replications. */
export function resampledPeriods(
  sample: readonly ScalableOutage[],
  ranges: SiteFactors<FactorRange>,
  seconds: number,
  service: AccumulatedService = {},
): ServiceAccumulator {
  const streams = new Streams(new StateArrays(), ["prediction"]);
  streams.reseed("", 0);
  const uniform = (): number => streams.uniform(0);
  const gap = (): number => -log(1 - uniform());
  const classes = grouped(sample, ({ order }) => order).map(([order, outages]) => {
    let total = 0;
    const cumulative = outages.map(({ frequency }) => (total += frequency));
    return { order, outages, cumulative, total };
  });
  const high = { rates: ranges.rates[1], times: ranges.times[1] };
  const most = classes.reduce(
    (sum, { order, total }) => sum + total * seconds * frequencyFactor(order, high),
    0,
  );
  const count = Math.max(PERIODS.least, Math.min(PERIODS.most, Math.floor(PERIODS.outages / most)));
  const [rateLevels, timeLevels] = [0, 1].map(() => shuffled(count, uniform));
  const periods = new ServiceAccumulator(0, seconds, undefined, service);
  for (let i = 0; i < count; i++) {
    const factors = {
      rates: factorAt(ranges.rates, (rateLevels[i] + 0.5) / count),
      times: factorAt(ranges.times, (timeLevels[i] + 0.5) / count),
    };
    const drawn: DrawnOutage[] = [];
    for (const { order, outages, cumulative, total } of classes) {
      const expected = Math.min(seconds / 60, total * seconds * frequencyFactor(order, factors));
      for (let arrival = gap(); arrival < expected; arrival += gap()) {
        const outage = outages[firstAbove(cumulative, total * uniform())];
        // The time of the week stays, because an SLO may count only some hours.
        const start = (WEEK * Math.floor((uniform() * seconds) / WEEK) + (outage.start % WEEK)) % seconds;
        drawn.push({
          start,
          end: Math.min(seconds, start + durationAt(outage, factors.times)),
          isPlanned: order === 0,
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
 * Adds a period. An outage that would begin during another follows it, because both are drawn from few times.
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

function firstAbove(sorted: readonly number[], value: number): number {
  let [low, high] = [0, sorted.length - 1];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle] > value) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The downtime of next year in seconds, with its 90 % prediction interval. */
export interface YearPrediction {
  readonly mean_s: number;
  readonly median_s: number;
  readonly lower_s: number;
  readonly upper_s: number;
  /** The chance that the year breaches an SLO on downtime or recovery time, or null without one. */
  readonly breach_chance: number | null;
}

export function predictYear(
  sample: readonly ScalableOutage[],
  ranges: SiteFactors<FactorRange>,
  definition: Service,
): YearPrediction {
  const service = {
    ...definition,
    hasData: undefined,
    recovery: definition.recovery?.filter(({ kind }) => kind === "rto"),
  };
  const years = resampledPeriods(sample, ranges, YEAR, service);
  const shares = years.downtimeShares.values().toSorted();
  const [lower_s, median_s, upper_s] = [0.05, 0.5, 0.95].map(
    (level) => YEAR * shares[Math.floor(level * shares.length)],
  );
  const mean = shareOfTime(shares, { confidence: 0.95, uncertainty: NO_UNCERTAINTY });
  const met = estimateService(service, years, mean, 0.95).metrics.chance_of_meeting_objective;
  return {
    mean_s: YEAR * mean.estimate,
    median_s,
    lower_s,
    upper_s,
    breach_chance: met ? 1 - met.estimate : null,
  };
}
