/** Chooses between importance sampling and plain Monte Carlo, based on pilot replications. */

import type { ReplicationRunner } from "../../workers/task.ts";
import { type BranchPlan, nearOwnPlan, scalePlan, sharedPlan } from "../engine/rare-events/branch-plan.ts";
import { sourceClasses } from "../engine/rare-events/source-classes.ts";
import { strataOf } from "../engine/rare-events/strata.ts";
import { RunAccumulator, summarizeModel } from "../metrics/accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../metrics/accumulators/service-accumulator.ts";
import { chanceValues } from "../metrics/definitions/service/exceedance-chance.ts";
import type { Model } from "../model/model.ts";
import { momentsOf, variance } from "../statistics/moments.ts";
import { NO_UNCERTAINTY } from "../statistics/uncertainty/parameter-uncertainty.ts";
import { type BranchTuning, tuneBranches, withBranches } from "./pool/branches.ts";
import { type Progress, secondsSince } from "./pool/progress.ts";

/**
 * The sampling method: "forced" is importance sampling by forced failures, and "plain" is plain Monte Carlo.
 */
export type Method = "forced" | "plain";

/** The sampling method chosen for one model, with the pilot results behind the choice. */
export interface SamplingSetup {
  /**
   * The runner that simulates the model's replications. `runner.plan` is defined if importance sampling is
   * used.
   */
  readonly runner: ReplicationRunner;
  /**
   * The mean CPU cost of a replication, where 1 is the cost of simulating one event in a small model.
   * Undefined if no trial (pilot) replications were run to measure it.
   */
  readonly events?: number;
  /**
   * The results of the last round of trial replications that tuned importance sampling. Present only if
   * importance sampling is used.
   */
  readonly pilot?: RunAccumulator;
  /** For each service, the replications that a run needs to sample the rare placements that matter. */
  readonly leastReplications?: readonly number[];
  /** The reason for falling back to plain Monte Carlo although importance sampling was requested. */
  readonly plainBecause?: string;
}

export const NO_RANDOM_FAILURES = "the scenario has no random failures, so importance sampling was not used";
const FREQUENT_OUTAGES = "outages are frequent enough that importance sampling was not needed";
const MOSTLY_BROKEN = "a failure is in progress most of the time, so importance sampling was not used";

/** A service's outages count as rare if their mean number per replication is below this limit. */
const RARE_OUTAGE_LIMIT = 0.3;

/**
 * Losses of data and breaches of an RTO or RPO count as rare below this chance per year. Above it, 20,000
 * plain replications estimate the chance within about 5 %.
 */
const RARE_RECOVERY_LIMIT = 0.07;

/**
 * Scales the shared plan of variants with deep strata, which takes about twice the work of their own plans.
 */
const SHARED_DEEP_FRACTION = 0.5;

interface MethodOptions {
  readonly method?: Method;
  readonly seed: string;
  readonly signal?: AbortSignal;
  /**
   * Called with the progress of the trial replications that choose the sampling method, and the index of the
   * model being simulated.
   */
  readonly onProgress?: (progress: Progress, model: number) => void;
}

/**
 * Chooses between plain Monte Carlo and importance sampling, using trial replications. It decides for all
 * `models` together, so that the same failures are injected in each. Returns undefined if `signal` aborted
 * the trial.
 */
export async function chooseSampling(
  runners: readonly ReplicationRunner[],
  models: readonly Model[],
  { method = "forced", seed, signal, onProgress }: MethodOptions,
): Promise<SamplingSetup[] | undefined> {
  const plain = (plainBecause?: string) => runners.map((runner) => ({ runner, plainBecause }));
  if (method === "plain") return plain();
  const sources = models.map(sourceClasses);
  if (sources.every(({ length }) => length === 0)) return plain(NO_RANDOM_FAILURES);
  const tunings: BranchTuning[] = [];
  const shared = (model: number): BranchPlan =>
    sharedPlan(
      tunings.map(({ plan }) => plan),
      sources[model],
      models[model],
    );
  const isDeep = (model: number) => strataOf(models[model], sources[model].length).isDeep;
  for (const [i, model] of models.entries()) {
    const started = performance.now();
    const tuning = await tuneBranches(runners[i], model, seed, {
      signal,
      // Variants can lose data in very different ways, so each explores its own deep strata.
      ...(i > 0 &&
        !isDeep(i) &&
        !isDeep(0) && { known: { plan: shared(i), branchFraction: tunings[0].branchFraction } }),
      onProgress: (done, of) => onProgress?.({ phase: "learn", done, of, elapsed: secondsSince(started) }, i),
    });
    if (tuning === undefined) return undefined;
    tunings.push(tuning);
  }
  const pilots = tunings.map(({ last }, i) => {
    const accumulator = new RunAccumulator(summarizeModel(models[i]));
    for (const { batches } of last) accumulator.add(batches);
    return accumulator;
  });
  const isBroken = (tuning: BranchTuning, i: number) => tuning.isMostlyBroken && !isAnyRare(pilots[i]);
  const reason = tunings.every(isBroken) ? MOSTLY_BROKEN : FREQUENT_OUTAGES;
  if (tunings.every((tuning, i) => isBroken(tuning, i) || isPlainAsEfficient(pilots[i], tuning)))
    return plain(reason).map((setup, i) => ({
      ...setup,
      events: tunings[i].nominalEvents,
      leastReplications: tunings[i].leastReplications,
    }));
  const branchFraction = Math.min(
    models.some(({ unknowns }) => unknowns) ? branchFractionWithUncertainty(pilots) : 1,
    models.length > 1 && models.every((_, i) => isDeep(i)) ? SHARED_DEEP_FRACTION : 1,
  );
  return tunings.map(({ plan, events, nominalEvents, leastReplications }, i) => ({
    runner: withBranches(runners[i], scalePlan(nearOwnPlan(shared(i), plan), branchFraction)),
    pilot: pilots[i],
    leastReplications,
    events: events - (1 - branchFraction) * (events - nominalEvents),
  }));
}

/**
 * The target relative variance (variance / mean^2) of downtime across replications, in a scenario with
 * uncertain parameters. Such a run needs many replications to sample the parameter values. Averaging over
 * them already removes most noise, so each replication can be less precise. If the pilot run measures a
 * variance below this target, importance sampling injects proportionally fewer failures.
 */
const VARIANCE_PER_SAMPLE = 0.02;
/**
 * The smallest factor that `branchFractionWithUncertainty` may return. That function saves time by scaling
 * down the number of failures that importance sampling injects.
 */
const BRANCH_FRACTION_MIN = 1 / 8;

/**
 * Returns the factor by which to scale down failure injection (importance sampling) if the scenario has
 * uncertain parameters. Such a run needs many replications anyway to try enough parameter values, so each
 * replication can be less precise.
 */
function branchFractionWithUncertainty(pilots: readonly RunAccumulator[]): number {
  const variances = pilots.flatMap(({ services }) => services.map(relativeVariance)).filter(Number.isFinite);
  return Math.min(
    1,
    Math.max(BRANCH_FRACTION_MIN, ...variances.map((relative) => relative / VARIANCE_PER_SAMPLE)),
  );
}

function isAnyRare({ services }: RunAccumulator): boolean {
  return services.some(
    (service) =>
      momentsOf(service.outageCounts.values()).mean < RARE_OUTAGE_LIMIT || hasRareRecoveries(service),
  );
}

/** Returns whether losses of data, or breaches of an RTO or RPO, are rare for a service or were not seen. */
function hasRareRecoveries({ losses, recovery }: ServiceAccumulator): boolean {
  return [...recovery.map(({ breaches }) => breaches), ...(losses ? [losses.any] : [])].some(
    (exceedances) => momentsOf(chanceValues(exceedances, NO_UNCERTAINTY)).mean < RARE_RECOVERY_LIMIT,
  );
}

/**
 * Returns whether plain Monte Carlo is at least as efficient as importance sampling. Each method is judged by
 * its largest relative variance among the services, times its events per replication.
 */
function isPlainAsEfficient({ services }: RunAccumulator, tuning: BranchTuning): boolean {
  const { events, nominalEvents, leastReplications } = tuning;
  // The last pilot round has probably missed the outages of rare placements, and so would plain sampling.
  if (leastReplications.some((count) => count > 0)) return false;
  if (services.some(hasRareRecoveries)) return false;
  const withDowntime = services.filter(({ downtimeShares }) => momentsOf(downtimeShares.values()).mean > 0);
  if (withDowntime.length === 0) return false;
  const largest = (varianceOf: (service: ServiceAccumulator) => number) =>
    Math.max(...withDowntime.map(varianceOf));
  return largest(plainVariance) * nominalEvents <= largest(relativeVariance) * events;
}

/** Returns the variance of a service's downtime per replication, divided by its squared mean. */
export function relativeVariance({ downtimeShares }: ServiceAccumulator): number {
  const moments = momentsOf(downtimeShares.values());
  return variance(moments) / moments.mean ** 2;
}

/**
 * Estimates the relative variance (variance over squared mean) that a service's downtime per replication
 * would have in plain Monte Carlo, assuming independent outages.
 */
export function plainVariance({
  outages,
  downtimeShares,
  observed,
  replications,
}: ServiceAccumulator): number {
  const weights = outages.weights.values();
  const squares = outages.durations
    .values()
    .reduce((sum, duration, i) => sum + weights[i] * duration ** 2, 0);
  return squares / replications / (momentsOf(downtimeShares.values()).mean * observed) ** 2;
}
