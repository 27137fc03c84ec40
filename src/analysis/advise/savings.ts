/** Estimates what one design saves compared with another, from paired replications. */

import { costTotals } from "../../metrics/definitions/cost.ts";
import type { GuessedDowntime } from "../../metrics/estimates/result.ts";
import { simulatesDataLoss } from "../../model/services.ts";
import type { Interval } from "../../statistics/interval.ts";
import { meansByParameterSampleHalf } from "../../statistics/uncertainty/parameter-samples.ts";
import type { DowntimeFormula } from "../../statistics/uncertainty/plausible-range.ts";
import { YEAR } from "../../text/units.ts";
import type { DesignEvaluation } from "../designs/design-evaluation.ts";
import { isRobustlyBetter, meanDifference, widenedForUnsampledHarm } from "../designs/figures.ts";
import type { TargetServices } from "../designs/targets.ts";
import type { AppliedChange } from "./candidates.ts";
import type { PatchedDesign } from "./design.ts";

/**
 * A second root cause is listed in `DowntimeSaving.risks` if:
 * saving on the second cause >= SECOND_RISK_SHARE * saving on the first cause
 */
const SECOND_RISK_SHARE = 0.3;

/**
 * A saving counts as large if it is at least this many times the minimum saving for which a change is
 * recommended.
 */
const LARGE_THRESHOLDS = 5;

export interface DowntimeSaving {
  /** The downtime saved per year, summed over the target services (`TargetServices`), in seconds. */
  readonly seconds: Interval;
  /** The estimated downtime saved for each target service, in seconds per year. */
  readonly byService: readonly number[];
  /**
   * The downtime saved per year, summed with the weights of the target services. The search bases its
   * decisions on this value.
   */
  readonly weighted: Interval;
  /**
   * The lower confidence bound of `weighted`, considering only sampling error and not parameter uncertainty.
   */
  readonly weightedAtLeast: number;
  /**
   * The reduction in data loss, in seconds of writes per year, or undefined if data loss is not simulated.
   */
  readonly data: Interval | undefined;
  /** The root causes whose downtime falls most. */
  readonly risks: readonly string[];
  /**
   * Whether a confirmed saving stays positive across the plausible ranges of the assumed (default) rates and
   * times. It is undefined if there are no assumed values.
   */
  readonly orderHolds?: boolean;
  /**
   * True if the saving has only an upper bound. That bound is too small to recommend the change, so the
   * saving was not estimated.
   */
  readonly isBound?: true;
  /**
   * The part of `weighted` that comes from the failures of assumed components, and the key of the main one.
   */
  readonly guessed?: GuessedDowntime;
  readonly replications: number;
  readonly isConfirmed: boolean;
}

export interface SavingEstimationOptions {
  readonly targets: TargetServices;
  readonly confidence: number;
  readonly isConfirmed: boolean;
  /**
   * The share of time in which a service is down from faults that the evaluations omit. A change saves
   * nothing during that time, so the saving's lower bound is reduced by `hiddenShare * |estimate|`.
   */
  readonly hiddenShare: number;
}

/**
 * Returns the saving of `after` over `before`, from the first `replications` of each. Both evaluations must
 * belong to the same experiment.
 */
export function savingBetween(
  before: DesignEvaluation,
  after: DesignEvaluation,
  replications: number,
  { targets, confidence, isConfirmed, hiddenShare }: SavingEstimationOptions,
): DowntimeSaving {
  const { uncertainty } = after.accumulator;
  const saved = (
    values: (evaluation: DesignEvaluation) => Float64Array,
    counted?: TargetServices,
  ): { sampling: Interval; whole: Interval } => {
    const [from, to] = [values(before), values(after)];
    const differences = from.map((value, i) => value - to[i]);
    // Only the designs of a confirmation have bounds of their own.
    const widened = (interval: Interval): Interval =>
      isConfirmed && counted ? widenedForUnsampledHarm(interval, () => counted, before, after) : interval;
    const sampling = meanDifference(differences, confidence);
    const whole = widened(uncertainty.fromHalves(sampling, meansByParameterSampleHalf(differences)));
    return {
      sampling: widened(sampling),
      whole: { ...whole, lower: whole.lower - hiddenShare * Math.abs(whole.estimate) },
    };
  };
  const weighted = saved((evaluation) => evaluation.downtimes(targets, replications), targets);
  const unweighted = { ...targets, weights: targets.weights.map(() => 1) };
  const responseOf = ({ accumulator }: DesignEvaluation): DowntimeFormula =>
    accumulator.responseOf(targets.services, targets.weights);
  const remaining = after.causes(targets, replications);
  const falls = [...before.causes(targets, replications)]
    .map(([cause, seconds]) => ({ cause, fall: seconds - (remaining.get(cause) ?? 0) }))
    .sort((a, b) => b.fall - a.fall);
  return {
    seconds: saved((evaluation) => evaluation.downtimes(unweighted, replications), unweighted).whole,
    byService: targets.services.map(
      (service) => before.downtimeOf(service, replications) - after.downtimeOf(service, replications),
    ),
    weighted: weighted.whole,
    weightedAtLeast: weighted.sampling.lower,
    guessed: isConfirmed ? guessedSavingBetween(before, after, targets) : undefined,
    data: simulatesDataLoss(before.model.services)
      ? saved((evaluation) => evaluation.dataLosses(replications)).whole
      : undefined,
    risks: falls
      .slice(0, 2)
      .flatMap(({ cause, fall }) =>
        weighted.whole.estimate > 0 && fall > 0 && fall >= SECOND_RISK_SHARE * falls[0].fall ? cause : [],
      ),
    orderHolds:
      isConfirmed && weighted.sampling.lower > 0
        ? isRobustlyBetter(responseOf(after), responseOf(before), confidence)
        : undefined,
    replications,
    isConfirmed,
  };
}

/**
 * Returns whether `saving` is positive with statistical significance, and its estimate is at least
 * `threshold`.
 */
export function isSignificantSaving(
  { weighted, weightedAtLeast }: DowntimeSaving,
  threshold: number,
): boolean {
  return weightedAtLeast > 0 && weighted.estimate >= threshold;
}

/**
 * Returns whether `saving` is uncertain but promising: its interval includes 0, its estimate reaches
 * `threshold`, and its upper bound is at least `LARGE_THRESHOLDS` times `threshold`.
 */
export function isPromisingButUncertain(
  { weighted: { estimate, lower, upper } }: DowntimeSaving,
  threshold: number,
): boolean {
  return lower <= 0 && estimate >= threshold && upper >= LARGE_THRESHOLDS * threshold;
}

/** Returns the cost of the priced items of `design` per year. */
export function yearlyCostOf({ model: { cost } }: PatchedDesign): number {
  return cost === undefined ? 0 : (costTotals(cost).least * YEAR) / cost.period;
}

/** Returns what `changes` add to the cost per year, or undefined if the scenario does not price them all. */
export function addedCostOf(changes: readonly AppliedChange[]): number | undefined {
  let total = 0;
  for (const { candidate, before, after } of changes) {
    const added = yearlyCostOf(after) - yearlyCostOf(before);
    if (candidate.kind !== "setting" && !(added > 0)) return undefined;
    total += added;
  }
  return total;
}

function guessedSavingBetween(
  before: DesignEvaluation,
  after: DesignEvaluation,
  targets: TargetServices,
): GuessedDowntime | undefined {
  const [from, to] = [before, after].map((evaluation) => evaluation.guessedDowntime(targets));
  const saved = (from?.downtime_s_per_year ?? 0) - (to?.downtime_s_per_year ?? 0);
  return from && saved > 0 ? { ...from, downtime_s_per_year: saved } : undefined;
}
