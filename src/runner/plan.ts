/** Determines the initial number of replications of a run. */

import { legacyPrecisionGoal } from "../compat/api/run-defaults.ts";
import {
  lastingEffectsMissedByBranches,
  replicationsToSampleEffect,
} from "../engine/rare-events/lasting-effects.ts";
import { REPLICATIONS_MIN } from "../engine/rare-events/tuning.ts";
import { ExceedanceAccumulator } from "../metrics/accumulators/exceedances.ts";
import { type RunAccumulator, summarizeModel } from "../metrics/accumulators/run-accumulator.ts";
import { unseenOverloadTimeShare } from "../metrics/definitions/service/degraded.ts";
import {
  countReplicationsWithExceedance,
  exceedanceChance,
  REPLICATIONS_WITH_EVENTS_MIN,
  replicationsToConfirmChanceLimit,
} from "../metrics/definitions/service/exceedance-chance.ts";
import { estimateWidenedTimeShare } from "../metrics/definitions/service/lasting-margins.ts";
import { REPLICATIONS_TO_DECIDE_MIN } from "../metrics/definitions/service/objective.ts";
import { isFromUnforcedYears, unforcedYearsIfPoolingUnsafe } from "../metrics/definitions/service/pooling.ts";
import { type Slo, slosOf } from "../metrics/definitions/service/thresholds.ts";
import { estimateService } from "../metrics/estimates/estimate.ts";
import type { Model } from "../model/model.ts";
import { hasObjective, type RecoveryObjective } from "../model/services.ts";
import { normalQuantile } from "../statistics/distributions.ts";
import { momentsOf } from "../statistics/moments.ts";
import { log } from "../statistics/numerics/elementary.ts";
import { PARAMETER_SAMPLE_HALF_COUNT } from "../statistics/uncertainty/parameter-samples.ts";
import type { SamplingSetup } from "./method.ts";
import type { RunnerOptions } from "./options.ts";
import { planRunSizeWithPilot, RUN_GROWTH_FACTOR_MAX } from "./pilot.ts";
import { secondsSince } from "./pool/progress.ts";
import {
  DEFAULT_PRECISION_GOAL,
  DEFAULT_REPLICATION_COUNT,
  isDefaultPrecisionGoal,
  type PrecisionGoal,
  type RunSizePlan,
  restrictGoalToServicesWithSlo,
  targetPrecisionsByService,
} from "./precision.ts";

type PlanOptions = Omit<RunnerOptions, "workers" | "folder" | "migrations" | "version">;

/**
 * Returns how many replications a run should start with. If necessary, it estimates the number from a short
 * preliminary run (the pilot). Returns undefined if the pilot was aborted.
 */
export async function initialRunSizePlan(
  sampling: SamplingSetup,
  model: Model,
  options: PlanOptions,
): Promise<RunSizePlan | undefined> {
  const { seed, confidence, batchSize, signal, onProgress } = options;
  const size = goalOf(sampling, model, options);
  if (typeof size === "number") return { replications: size, pilotReplications: 0, services: [] };
  const goal = isDefaultPrecisionGoal(size) ? restrictGoalToServicesWithSlo(size, model.services) : size;
  const leastReplications = leastReplicationsFor(goal, model, sampling);
  if (model.unknowns !== undefined) return withAtLeast(planOverAllSamples(goal, model), leastReplications);
  if (sampling.runner.plan !== undefined)
    return withAtLeast(firstStage(legacyPrecisionGoal(goal, model), model, sampling), leastReplications);
  const started = performance.now();
  const plan = await planRunSizeWithPilot(
    sampling.runner,
    summarizeModel(model),
    seed,
    legacyPrecisionGoal(goal, model),
    confidence,
    {
      batchSize,
      signal,
      onProgress: (done, of) => onProgress?.({ phase: "pilot", done, of, elapsed: secondsSince(started) }),
    },
  );
  return plan && withAtLeast(plan, leastReplications);
}

/**
 * Returns the number of replications that the services of `goal` need in order to sample two kinds of harm:
 * rare harmful placements, and effects that outlast a repair. If an effect is too rare even for
 * `goal.maximum` replications, it widens the confidence interval instead.
 */
function leastReplicationsFor(goal: PrecisionGoal, { services }: Model, sampling: SamplingSetup): number {
  const deciding = targetPrecisionsByService(goal, services.length).map(({ index }) => index);
  const names = new Set(deciding.map((service) => services[service].name));
  return lastingEffectsMissedByBranches(sampling.runner.plan)
    .filter(({ service, measure }) => names.has(service) && measure !== "overlaps")
    .map(replicationsToSampleEffect)
    .filter((count) => count <= goal.maximum)
    .concat(deciding.map((service) => sampling.leastReplications?.[service] ?? 0))
    .reduce((most, count) => Math.max(most, count), 0);
}

/**
 * The minimum number of replications for a model so costly that `REPLICATIONS_MIN` replications would exceed
 * the limit on simulated events.
 */
const COSTLY_REPLICATIONS_MIN = 10;

/**
 * Returns how many replications fit within `limit` events, if each costs `events`. The result is at least
 * `REPLICATIONS_TO_DECIDE_MIN` if a service has an SLO, because a verdict needs that many. Otherwise it is at
 * least `COSTLY_REPLICATIONS_MIN`.
 */
function affordable(limit: number, events: number, { services }: Model): number {
  const least = services.some(hasObjective) ? REPLICATIONS_TO_DECIDE_MIN : COSTLY_REPLICATIONS_MIN;
  return Math.max(least, Math.ceil(limit / events));
}

/**
 * Plans the first replications of a run that uses importance sampling. These replications count toward the
 * result, and their variance determines how many more are run.
 */
function firstStage(goal: PrecisionGoal, model: Model, sampling: SamplingSetup): RunSizePlan {
  const { services } = model;
  const most = affordable(DEFAULT_PRECISION_GOAL.events, sampling.events ?? 1, model);
  const replications = Math.min(REPLICATIONS_MIN, most, goal.maximum);
  return {
    goal,
    replications,
    pilotReplications: sampling.pilotReplications ?? 0,
    services: targetPrecisionsByService(goal, services.length).map(({ index, precision }) => ({
      service: services[index].name,
      precision,
      replications,
    })),
  };
}

/**
 * Extends a run until it can confirm each `degraded` SLO that the current estimate meets. Only runs with the
 * default precision goal are extended. An SLO is confirmed once its limit covers the upper bound on the
 * degraded time from overloads that the run has not seen.
 */
export function extendForDegradedSlos(
  plan: RunSizePlan,
  { model, services }: RunAccumulator,
  confidence: number,
): RunSizePlan {
  if (plan.goal === undefined || !isDefaultPrecisionGoal(plan.goal)) return plan;
  const { maximum } = plan.goal;
  const needs = model.services.flatMap(({ degraded = 0 }, i) => {
    const { degradedShares, observed } = services[i];
    if (!(momentsOf(degradedShares.values()).mean < degraded)) return [];
    const need = Math.ceil((-log(1 - confidence) * unseenOverloadTimeShare(observed)) / degraded);
    // Add no replications for an SLO on degraded time that even the maximum number of replications could not
    // confirm.
    return need <= maximum ? need : [];
  });
  return withAtLeast(plan, Math.max(0, ...needs));
}

/**
 * A run tests an undecided verdict repeatedly, so each test divides the allowed error probability by this
 * number.
 */
const LOOKS = 10;

/**
 * Triples the replications of a run with the default precision goal if an SLO verdict is undecided and rests
 * only on the years simulated without forced failures.
 */
export function extendForUnforcedYears(
  plan: RunSizePlan,
  accumulator: RunAccumulator,
  confidence: number,
): RunSizePlan {
  const { model, services, uncertainty, replications } = accumulator;
  if (plan.goal === undefined || !isDefaultPrecisionGoal(plan.goal)) return plan;
  const options = { confidence: 1 - (1 - confidence) / LOOKS, uncertainty };
  const isOpen = model.services.some((service, i) => {
    const hasShare = slosOf(service).some(({ measure }) => measure === "years" || measure === "windows");
    if (!hasShare || unforcedYearsIfPoolingUnsafe(services[i], uncertainty) === undefined) return false;
    const unavailability = estimateWidenedTimeShare(services[i], "downtime", options);
    const { thresholds } = estimateService(service, services[i], unavailability, options.confidence, options);
    return thresholds.some(({ verdict, reached }) => verdict === "undecided" && isFromUnforcedYears(reached));
  });
  return isOpen ? withAtLeast(plan, RUN_GROWTH_FACTOR_MAX * replications) : plan;
}

/**
 * Extends a run to confirm SLOs that have had no breach so far. This applies only if the run has the default
 * precision goal, and only to SLOs that limit the share of breached years or windows.
 */
export function extendForUnbreachedSlos(
  plan: RunSizePlan,
  accumulator: RunAccumulator,
  confidence: number,
): RunSizePlan {
  const { model, services, uncertainty, replications } = accumulator;
  if (plan.goal === undefined || !isDefaultPrecisionGoal(plan.goal)) return plan;
  const { maximum } = plan.goal;
  const options = { confidence, uncertainty };
  const z = normalQuantile((1 + confidence) / 2);
  // With no breach in n replications, the Wilson upper bound and the rule of three both put the chance of a
  // breach below z^2 / n.
  const needOf = ({ limit }: Slo): number => Math.ceil((z * z) / limit);
  const isWithinReach = (slo: Slo): boolean =>
    (slo.measure === "years" || slo.measure === "windows") &&
    slo.recovery === undefined &&
    replications < needOf(slo) &&
    needOf(slo) <= maximum;
  const needs = model.services.flatMap((service, i) => {
    if (!slosOf(service).some(isWithinReach)) return [];
    const unavailability = estimateWidenedTimeShare(services[i], "downtime", options);
    const { thresholds } = estimateService(service, services[i], unavailability, confidence, options);
    return thresholds
      .filter((slo) => isWithinReach(slo) && slo.verdict === "undecided" && slo.reached?.estimate === 1)
      .map(needOf);
  });
  return withAtLeast(plan, Math.max(0, ...needs));
}

/**
 * The factor by which a run with the default precision goal may exceed its maximum number of replications to
 * confirm an RTO or RPO.
 */
const CONFIRMATION_EFFORT = 10;

/**
 * If a run with the default precision goal observes no data loss, it is extended until the upper bound on the
 * annual chance of a loss falls to this value.
 */
const UNSEEN_LOSS_CHANCE = 0.01;

/**
 * Adds replications to a run that has the default precision goal. The run must be long enough to confirm each
 * RTO and RPO that had few or no breaches. It must also be long enough to bound the chance of data loss for
 * each service that had few or no losses.
 */
export function extendForRecoverySlos(
  plan: RunSizePlan,
  { services, uncertainty }: RunAccumulator,
  confidence: number,
): RunSizePlan {
  const { goal, step = 1 } = plan;
  if (goal === undefined || !isDefaultPrecisionGoal(goal)) return plan;
  const most = Math.min(CONFIRMATION_EFFORT * goal.maximum, DEFAULT_PRECISION_GOAL.maximum);
  const needs = services.flatMap(({ recovery }) =>
    recovery
      .filter(({ slo, breaches }) => {
        if (countReplicationsWithExceedance(breaches) >= REPLICATIONS_WITH_EVENTS_MIN) return false;
        return exceedanceChance(breaches, { confidence, uncertainty }).lower <= 1 - slo.years;
      })
      .map(({ slo, breaches }) => step * Math.ceil(needToConfirm(slo, breaches, confidence) / step))
      .filter((need) => need <= most),
  );
  const bounds = targetPrecisionsByService(goal, services.length).map(({ index }) => {
    const { losses } = services[index];
    const isRare =
      losses !== undefined && countReplicationsWithExceedance(losses.any) < REPLICATIONS_WITH_EVENTS_MIN;
    return isRare ? replicationsToConfirmChanceLimit(UNSEEN_LOSS_CHANCE, losses.any.repeats, confidence) : 0;
  });
  const confirming = { ...plan, replications: Math.max(plan.replications, ...new Set(needs)) };
  return withAtLeast(confirming, Math.max(0, ...new Set(bounds)));
}

/**
 * Returns how many replications are needed to confirm an RTO or RPO, provided that no replication breaches
 * it.
 */
function needToConfirm(
  { years, isScripted }: RecoveryObjective,
  { repeats }: ExceedanceAccumulator,
  confidence: number,
): number {
  return isScripted ? 0 : replicationsToConfirmChanceLimit(1 - years, repeats, confidence);
}

/** Raises the replications of `plan` to `least`, as far as its goal's maximum allows. */
function withAtLeast(plan: RunSizePlan, least: number): RunSizePlan {
  const { goal, step = 1 } = plan;
  const wanted = Math.min(step * Math.ceil(least / step), goal?.maximum ?? 0);
  return { ...plan, replications: Math.max(plan.replications, wanted) };
}

/**
 * Returns what decides the size of a run: a fixed number of replications or a precision goal. If the goal
 * limits the number of simulated events, its maximum number of replications is lowered to match.
 */
function goalOf(
  { events: eventsPerReplication }: SamplingSetup,
  model: Model,
  { replications: goal = DEFAULT_PRECISION_GOAL, confidence }: PlanOptions,
): number | PrecisionGoal {
  if (typeof goal === "number" || goal.events === undefined) return goal;
  if (eventsPerReplication === undefined) {
    const slos = model.services.flatMap(({ recovery = [] }) => recovery);
    const needs = slos.map((slo) =>
      needToConfirm(slo, new ExceedanceAccumulator(slo, model.warmUp, model.horizon), confidence),
    );
    return Math.max(DEFAULT_REPLICATION_COUNT, ...new Set(needs.filter((need) => need <= goal.maximum)));
  }
  return { ...goal, maximum: Math.min(goal.maximum, affordable(goal.events, eventsPerReplication, model)) };
}

/**
 * Plans a run with uncertain parameters so that every sampled set of parameter values is simulated equally
 * often. The first pass over the sets also serves as the pilot run, which estimates how many replications are
 * needed. That pass runs in full unless the user has set a lower maximum.
 */
function planOverAllSamples(goal: PrecisionGoal, { services }: Model): RunSizePlan {
  const maximum =
    goal.events === undefined
      ? goal.maximum
      : PARAMETER_SAMPLE_HALF_COUNT * Math.max(1, Math.floor(goal.maximum / PARAMETER_SAMPLE_HALF_COUNT));
  return {
    goal: { ...goal, maximum },
    replications: Math.min(PARAMETER_SAMPLE_HALF_COUNT, maximum),
    pilotReplications: 0,
    step: PARAMETER_SAMPLE_HALF_COUNT,
    services: targetPrecisionsByService(goal, services.length).map(({ index, precision }) => ({
      service: services[index].name,
      precision,
    })),
  };
}
