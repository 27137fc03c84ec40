/**
 * Detects when the branches of all replications cannot be pooled into one Poisson process. In that case,
 * estimates from synthesized years are checked against the unforced years, which are the years of the nominal
 * paths.
 */

import { NONE } from "../../../kernel/none.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { momentsOf, variance } from "../../../statistics/moments.ts";
import { hasQualifier, withIntervalQualifier } from "../../../statistics/qualifiers.ts";
import { parameterSampleIndexOf } from "../../../statistics/uncertainty/parameter-samples.ts";
import type { ParameterUncertaintyEstimator } from "../../../statistics/uncertainty/parameter-uncertainty.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { YEAR } from "../../../text/units.ts";
import type { ExceedanceAccumulator } from "../../accumulators/exceedances.ts";
import type { ServiceAccumulator } from "../../accumulators/service-accumulator.ts";
import type { PoolingTolerance } from "../../accumulators/share-limits.ts";
import type { ConfidenceIntervalOptions } from "../estimators.ts";
import { exceedanceChance } from "./exceedance-chance.ts";

/**
 * The limits on the share of all downtime that is due to regular causes (those that wear out or follow a
 * schedule). It is unsafe to pool the branches of all replications if both limits are exceeded:
 * - `all`: the limit for all outages from regular causes.
 * - `forced`: the limit for only the outages from regular causes that occur in branches.
 */
const REGULAR_SHARE_MAX = { all: 0.2, forced: 0.01 };

/**
 * The limits on how much the downtime in branches may vary between replications. Pooling the branches of all
 * replications is unsafe if both conditions hold. Here V is the variance of that downtime between
 * replications, and S is the variance expected from sampling error alone.
 * - V > `sampling` * S
 * - V - S > `ofYears` * variance of yearly downtime under a Poisson process
 */
const DISPERSION_MAX = { sampling: 2, ofYears: 0.1 };

/**
 * The yearly rates below which exceedances (outages or data losses beyond a limit) count as rare. The chance
 * of at least one in a year is then about equal to the rate, regardless of their spacing. `mean` limits the
 * rate over all replications, and `concentrated` limits the rate in the replications that have exceedances.
 */
const RARE_EXCEEDANCES = { mean: 0.02, concentrated: 0.2 };

const known = new WeakMap<
  ServiceAccumulator,
  { readonly replications: number; readonly isUnsafe: boolean }
>();

/**
 * Returns the accumulator of a service's unforced years (the years of the nominal paths) if the branches of
 * all replications cannot be pooled into one Poisson process. Otherwise returns undefined.
 */
export function unforcedYearsIfPoolingUnsafe(
  accumulator: ServiceAccumulator,
  uncertainty: ParameterUncertaintyEstimator,
): ServiceAccumulator | undefined {
  const { hasBranches, knowsUnforced, replications, capped, limits } = accumulator;
  if (!hasBranches || !knowsUnforced) return undefined;
  if (known.get(accumulator)?.replications !== replications) {
    // Cap the outage durations, so that a few long outages do not hide the frequent ones that determine the
    // downtime of most years.
    const caps = [...limits, YEAR * momentsOf(accumulator.downtimeShares.values()).mean];
    const isUnsafe =
      capped.some(
        ({ all, regular, forced }) =>
          regular > REGULAR_SHARE_MAX.all * all && forced > REGULAR_SHARE_MAX.forced * all,
      ) ||
      caps.some((cap) => {
        const { excess, poisson } = dispersionOf(accumulator, cap, uncertainty);
        return excess > DISPERSION_MAX.ofYears * poisson;
      }) ||
      accumulator.shareLimits.some((limit) => pairError(accumulator, limit, uncertainty) > limit.tolerance);
    known.set(accumulator, { replications, isUnsafe });
  }
  return known.get(accumulator)?.isUnsafe ? accumulator.unforced : undefined;
}

/**
 * Estimates the error in breaches per year that arises because pooling miscounts pairs of outages. With r
 * outages a year:
 * - Pooling counts r^2 / 2 pairs too many for a cause that wears out or follows a schedule.
 * - Pooling counts Var(r) / 2 pairs too few, where Var(r) is the variance between replications.
 * - A pair breaches the SLO if each outage uses half the budget, so r = 2 * capped downtime / `budget`.
 */
function pairError(
  accumulator: ServiceAccumulator,
  { budget, regular }: PoolingTolerance,
  uncertainty: ParameterUncertaintyEstimator,
): number {
  const perYear = YEAR / accumulator.observed;
  const mean = (perYear * regular) / accumulator.replications;
  const { excess } = dispersionOf(accumulator, budget, uncertainty);
  return (2 * Math.max(mean * mean, perYear * excess)) / (budget * budget);
}

/**
 * Returns two variances of the branches' downtime, with each outage capped at `cap` seconds. The variances
 * are scaled so that their ratio applies to one year.
 * - `poisson`: the variance of one replication under a Poisson process.
 * - `excess`: the variance added by differences between replications with the same parameters, or 0 if
 *   sampling error explains those differences.
 */
function dispersionOf(
  { outages, observed }: ServiceAccumulator,
  cap: number,
  { isNone }: ParameterUncertaintyEstimator,
): { readonly excess: number; readonly poisson: number } {
  const [durations, weights, branches, indexes] = [
    outages.durations,
    outages.weights,
    outages.branches,
    outages.replicationIndexes,
  ].map((column) => column.values());
  const totals = new Float64Array(outages.replications);
  let [sampling, poisson, episode] = [0, 0, 0];
  for (let i = 0; i < durations.length; i++) {
    if (branches[i] === NONE) continue;
    const seconds = Math.min(durations[i], cap);
    totals[indexes[i]] += weights[i] * seconds;
    poisson += (weights[i] * seconds * seconds) / totals.length;
    episode += weights[i] * seconds;
    if (branches[i + 1] === branches[i] && indexes[i + 1] === indexes[i]) continue;
    sampling += (episode * episode) / totals.length;
    episode = 0;
  }
  const groups = groupByKey([...totals.keys()], (replication) =>
    isNone ? 0 : parameterSampleIndexOf(replication),
  );
  const variances = groups.flatMap(([, members]) =>
    members.length < 2 ? [] : variance(momentsOf(members.map((replication) => totals[replication]))),
  );
  const between = momentsOf(variances).mean;
  const excess = between > DISPERSION_MAX.sampling * sampling ? ((between - sampling) * YEAR) / observed : 0;
  return { excess, poisson };
}

/** Returns the `synthesized` estimate if it lies in the `unforced` interval, or else the unforced one. */
export function estimateCheckedByUnforcedYears(synthesized: number, unforced: Interval): number {
  return unforced.lower <= synthesized && synthesized <= unforced.upper ? synthesized : unforced.estimate;
}

/** Widens the `synthesized` interval to cover the `unforced` one, and checks its estimate against that. */
export function widenedToCoverUnforcedYears(synthesized: Interval, unforced: Interval): Interval {
  const covered = {
    ...synthesized,
    estimate: estimateCheckedByUnforcedYears(synthesized.estimate, unforced),
    lower: Math.min(synthesized.lower, unforced.lower),
    upper: Math.max(synthesized.upper, unforced.upper),
  };
  return withIntervalQualifier(covered, "approximate", "approximate, widened to cover the unforced years");
}

/** Marks a figure as computed only from the years of the nominal paths, without forced failures. */
export function markedAsFromUnforcedYears(figure: Interval): Interval {
  return withIntervalQualifier(figure, "unforced years", "counted in the unforced years");
}

/**
 * Returns whether `figure` is marked as approximate, as it is after being widened to cover the unforced
 * years.
 */
export function isApproximate(figure: Interval | undefined): boolean {
  return hasQualifier(figure, "approximate");
}

export function isFromUnforcedYears(figure: Interval | undefined): boolean {
  return hasQualifier(figure, "unforced years");
}

/**
 * Returns the exceedances of the years without forced failures, as a fallback for when the exceedances pooled
 * from the branches are unreliable. Otherwise returns undefined. `pick` selects which exceedances to read
 * from an accumulator.
 */
export function fallbackUnforcedExceedances(
  accumulator: ServiceAccumulator,
  pick: (from: ServiceAccumulator) => ExceedanceAccumulator,
  uncertainty: ParameterUncertaintyEstimator,
): ExceedanceAccumulator | undefined {
  const rates = pick(accumulator).branched.values();
  const { mean } = momentsOf(rates);
  const isFrequent =
    mean >= RARE_EXCEEDANCES.mean ||
    momentsOf(rates.map((rate) => rate * rate)).mean > RARE_EXCEEDANCES.concentrated * mean;
  const unforced = isFrequent ? unforcedYearsIfPoolingUnsafe(accumulator, uncertainty) : undefined;
  return unforced && pick(unforced);
}

/** Estimates the chance that a year breaches the RTO or RPO with the given `index`. */
export function rtoOrRpoBreachChance(
  accumulator: ServiceAccumulator,
  index: number,
  options: ConfidenceIntervalOptions,
): Interval {
  const pick = ({ recovery }: ServiceAccumulator): ExceedanceAccumulator => recovery[index].breaches;
  const unforced = fallbackUnforcedExceedances(accumulator, pick, options.uncertainty);
  return unforced
    ? markedAsFromUnforcedYears(exceedanceChance(unforced, options))
    : exceedanceChance(pick(accumulator), options);
}

/** Estimates the chance that a year has a loss of data, for a service with data. */
export function yearlyDataLossChance(
  accumulator: ServiceAccumulator,
  options: ConfidenceIntervalOptions,
): Interval {
  const pick = ({ losses }: ServiceAccumulator): ExceedanceAccumulator => losses!.any;
  const unforced = fallbackUnforcedExceedances(accumulator, pick, options.uncertainty);
  const pooled = exceedanceChance(pick(accumulator), options);
  return unforced ? widenedToCoverUnforcedYears(pooled, exceedanceChance(unforced, options)) : pooled;
}
