/** Builds the contents of run.json for a finished run. */

import { settlingOf } from "../engine/settling/settling.ts";
import type { RunAccumulator } from "../metrics/accumulators/run-accumulator.ts";
import { costTotals } from "../metrics/definitions/cost.ts";
import type { SloWithVerdict } from "../metrics/definitions/service/thresholds.ts";
import { accountRowsOf } from "../metrics/estimates/account-rows.ts";
import { leadingManifestFields, type RunManifest } from "../metrics/estimates/manifest.ts";
import type { RunEstimates, ServiceResult } from "../metrics/estimates/result.ts";
import { verdictReason } from "../metrics/estimates/verdict-reason.ts";
import { downtimeSharesByAssumption } from "../metrics/estimates/warnings.ts";
import { omittedCauses } from "../model/causes/omitted-causes.ts";
import type { CostModel } from "../model/cost.ts";
import { isScriptOnly } from "../model/injection/without-random-faults.ts";
import type { Model } from "../model/model.ts";
import { singlePointWarnings } from "../warnings/single-points/single-point-warnings.ts";
import { siteCapacity } from "../warnings/unequal-capacity.ts";
import { automaticRecoveryOf } from "../warnings/unequal-recovery.ts";
import { toWarning, type Warning } from "../warnings/warning.ts";
import { warningsOfDesign } from "./evaluation/warnings.ts";
import type { RunnerOptions } from "./options.ts";
import {
  type PrecisionGoal,
  precisionReached,
  type RunSize,
  serviceNeedingMostReplications,
} from "./precision.ts";
import { serviceNeedsForPrecisionReport } from "./sizing/size-for-precision.ts";
import { manifestScenarioOf, type RunScenario } from "./stored/described-scenario.ts";

export type ManifestOptions = Pick<RunnerOptions, "seed" | "version" | "confidence" | "signal">;

/** The outcome of a run apart from its estimates. */
interface RunDetails extends Pick<RunManifest, "replications" | "tables" | "timing"> {
  readonly statisticalWarnings: readonly Warning[];
  readonly accumulator: RunAccumulator;
  readonly isForced: boolean;
  readonly plainBecause: string | undefined;
  /** The planned size of the run. Undefined if the run was interrupted before its size was determined. */
  readonly runSize: RunSize | undefined;
}

/**
 * Returns the contents of run.json. They include no absolute paths, and only `timing` differs between
 * identical runs.
 */
export function runManifest(
  scenario: RunScenario,
  model: Model,
  { seed, version, confidence, signal }: ManifestOptions,
  { services }: RunEstimates,
  {
    isForced,
    plainBecause,
    runSize,
    replications,
    statisticalWarnings,
    tables,
    timing,
    accumulator,
  }: RunDetails,
): RunManifest {
  const { horizon, warmUp, cost, unknowns } = model;
  const interrupted = signal?.aborted ?? false;
  const isScripted = isScriptOnly(model);
  const singlePoints = singlePointWarnings(model);
  return {
    ...leadingManifestFields(version),
    command: "run",
    scenario: manifestScenarioOf(scenario),
    seed,
    horizon_s: horizon,
    warm_up_s: warmUp,
    initial_state: model.start.state,
    default_warm_up_s: model.start.warmUp + settlingOf(model),
    confidence,
    replications,
    method: runSize?.goal === undefined ? { kind: "fixed" } : stoppingRuleOf(runSize.goal, runSize, services),
    ...(isForced && { failures: "forced" }),
    ...(plainBecause !== undefined && { plain_because: plainBecause }),
    ...(model.isMetricsOnly && { metrics_only: true }),
    interrupted,
    objectives: services.flatMap(objectivesOf),
    ...(services.some(({ guessed }) => guessed) && {
      assumed_component_downtime: services.flatMap(({ name, guessed }) =>
        guessed ? { service: name, ...guessed } : [],
      ),
    }),
    account: accountRowsOf(accumulator),
    ...(cost !== undefined && { cost: costOf(cost) }),
    ...(unknowns !== undefined && { unknowns: [...unknowns.inputs] }),
    shared_fates: singlePoints.map(({ message }) => message),
    ...(model.services.some(({ role, calls }) => role ?? calls) && { dependencies: dependenciesOf(model) }),
    ...(isScripted ? { happened: firstOutages(accumulator) } : { omitted_causes: omittedCauses(model) }),
    capacity: siteCapacity(model),
    automatic_recovery: automaticRecoveryOf(model),
    warnings: statisticalWarnings.map(({ message }) => message),
    diagnostics: [
      ...(interrupted ? [toWarning({ code: "interrupted", parts: [], figures: replications })] : []),
      ...warningsOfDesign(scenario, model, {
        accumulator,
        statisticalWarnings,
        singlePoints,
        assumedShares: services.map(downtimeSharesByAssumption),
        downtimes: services.map(({ metrics }) => metrics.downtime_per_year.estimate),
      }),
    ],
    tables,
    timing,
  };
}

/**
 * The maximum number of outages listed in the `happened` field of run.json. All outages are in outages.arrow.
 */
const LISTED_OUTAGES_MAX = 100;

function firstOutages({ model, services }: RunAccumulator): RunManifest["happened"] {
  return services
    .flatMap(({ outages: { replicationIndexes, starts, durations, ended } }, service) =>
      Array.from(
        replicationIndexes.values().filter((replication) => replication === 0),
        (_, i) => ({
          service: model.services[service].name,
          start_s: model.warmUp + starts.values()[i],
          duration_s: durations.values()[i],
          censored: ended.values()[i] === 0,
        }),
      ),
    )
    .sort((a, b) => a.start_s - b.start_s)
    .slice(0, LISTED_OUTAGES_MAX);
}

/**
 * Returns the `method` field of run.json: the precision goal and, for each service, the replications needed
 * and the precision reached.
 */
function stoppingRuleOf(
  { precision, maximum, events }: PrecisionGoal,
  runSize: RunSize,
  estimates: RunEstimates["services"],
): RunManifest["method"] {
  return {
    kind: "precision",
    precision,
    maximum,
    ...(events !== undefined && { events }),
    pilot_replications: runSize.pilotReplications,
    decided_by: serviceNeedingMostReplications(runSize)?.service ?? null,
    services: serviceNeedsForPrecisionReport(runSize, estimates).map(
      ({ service, precision: target, replications }) => {
        const found = estimates.find(({ name }) => name === service);
        const reached = found && precisionReached(found);
        return { service, precision: target, replications: replications ?? null, reached: reached ?? null };
      },
    ),
    unreachable: runSize.services
      .filter(({ replications }) => replications === undefined)
      .map(({ service }) => service),
  };
}

/** Returns the `cost` field of run.json. It excludes the cost of downtime, which is a metric. */
function costOf(cost: CostModel): RunManifest["cost"] {
  const { least, most } = costTotals(cost);
  return {
    currency: cost.currency,
    period_s: cost.period,
    total: least,
    total_with_optional: most,
    items: [...cost.items],
  };
}

/**
 * Rounds `share` to 12 significant digits, which removes floating-point noise from a value that the user
 * wrote.
 */
export function roundOffFloatNoise(share: number): number {
  return Number(share.toPrecision(12));
}

/** Returns the reason for the verdict on an SLO, as a sentence. */
export function verdictReasonSentence(service: ServiceResult, threshold: SloWithVerdict): string {
  const { clause } = verdictReason(service, threshold);
  return `${clause[0].toUpperCase()}${clause.slice(1)}.`;
}

function objectivesOf(service: ServiceResult): RunManifest["objectives"] {
  return service.thresholds.map((threshold) => {
    const { availability, longest, years, verdict, budget, measure, limit, words, recovery } = threshold;
    return {
      service: service.name,
      ...(availability !== undefined && { availability: roundOffFloatNoise(availability) }),
      ...(longest !== undefined && { longest_s: longest }),
      ...(years !== undefined && { years: roundOffFloatNoise(years) }),
      ...(budget?.window !== undefined && {
        window_s: budget.window,
        window_kind: budget.isRolling ? ("rolling" as const) : ("calendar" as const),
      }),
      ...(budget?.windows !== undefined && { windows: roundOffFloatNoise(budget.windows) }),
      ...(budget?.excludesMaintenance && { excluding: "maintenance" as const }),
      ...(budget?.hoursText !== undefined && { hours: budget.hoursText }),
      ...(measure === "degraded" && { degraded: roundOffFloatNoise(limit) }),
      ...(recovery !== undefined && { [`${recovery.kind}_s`]: recovery.limit }),
      ...((budget !== undefined || recovery !== undefined || measure === "degraded") && { name: words }),
      verdict,
      reason: verdictReasonSentence(service, threshold),
    };
  });
}

function dependenciesOf({ services }: Model): RunManifest["dependencies"] {
  const namesOf = (indices: readonly number[]): string[] =>
    [...new Set(indices)].map((i) => services[i].name);
  return services.flatMap(({ name, role, calls = [], terms, cycleLead }) => {
    const needed = cycleLead === undefined || calls.length === 0 ? terms.flatMap(({ parts }) => parts) : [];
    const required = namesOf([
      ...calls.flatMap(({ service, isOptional }) => (isOptional ? [] : service)),
      ...needed.flatMap(({ kind, index }) => (kind === "service" ? index : [])),
    ]);
    const optional = namesOf(calls.flatMap(({ service, isOptional }) => (isOptional ? service : [])));
    return role || required.length + optional.length > 0
      ? { service: name, ...(role && { role }), required, optional }
      : [];
  });
}
