/** run.json of a run that is over. */

import type { ExperimentRecord } from "../metrics/accumulators/record.ts";
import { costTotals } from "../metrics/definitions/cost.ts";
import { manifestHead, type RunManifest } from "../metrics/estimates/manifest.ts";
import type { Estimates, ServiceResult } from "../metrics/estimates/result.ts";
import { verdictReason } from "../metrics/estimates/verdict-reason.ts";
import { defaultWarnings } from "../metrics/estimates/warnings.ts";
import type { Cost } from "../model/cost.ts";
import type { Model } from "../model/model.ts";
import { isScriptAlone } from "../model/without-random-faults.ts";
import { toWarning } from "../warnings/catalog.ts";
import { singlePointWarnings } from "../warnings/shared-fates.ts";
import type { Warning } from "../warnings/warning.ts";
import type { RunOptions } from "./options.ts";
import { decidingService, type Plan, type PrecisionGoal, precisionReached } from "./precision.ts";
import { type RunScenario, scenarioOf } from "./scenario.ts";

/** What came of it besides the estimates. */
interface Finished extends Pick<RunManifest, "replications" | "tables" | "timing"> {
  readonly statisticalWarnings: readonly Warning[];
  readonly record: ExperimentRecord;
  readonly isForced: boolean;
  readonly plainBecause: string | undefined;
  /** Undefined when it was stopped before it was known how many replications to run. */
  readonly plan: Plan | undefined;
}

/** No absolute paths, and nothing but `timing` differs between two runs of the same. */
export function runManifest(
  scenario: RunScenario,
  model: Model,
  { seed, version, confidence, signal }: RunOptions,
  { services }: Estimates,
  { isForced, plainBecause, plan, replications, statisticalWarnings, tables, timing, record }: Finished,
): RunManifest {
  const { horizon, warmUp, cost, unknowns } = model;
  const interrupted = signal?.aborted ?? false;
  const isScripted = isScriptAlone(model);
  const singlePoints = singlePointWarnings(model);
  return {
    ...manifestHead(version),
    command: "run",
    scenario: scenarioOf(scenario),
    seed,
    horizon_s: horizon,
    warm_up_s: warmUp,
    confidence,
    replications,
    method: plan?.goal === undefined ? { kind: "fixed" } : methodOf(plan.goal, plan, services),
    ...(isForced && { failures: "forced" }),
    ...(plainBecause !== undefined && { plain_because: plainBecause }),
    interrupted,
    objectives: services.flatMap(objectivesOf),
    ...(cost !== undefined && { cost: costOf(cost) }),
    ...(unknowns !== undefined && { unknowns: [...unknowns.inputs] }),
    shared_fates: singlePoints.map(({ message }) => message),
    ...(isScripted && { happened: firstOutages(record) }),
    warnings: statisticalWarnings.map(({ message }) => message),
    diagnostics: [
      ...(interrupted ? [toWarning({ code: "interrupted", parts: [], figures: replications })] : []),
      ...scenario.warnings(),
      ...(isScripted ? [] : statisticalWarnings),
      ...singlePoints,
      ...(isScripted ? [] : defaultWarnings(scenario.defaultRates, services)),
    ],
    tables,
    timing,
  };
}

/** The others are in outages.arrow. */
const HAPPENED_MAX = 100;

function firstOutages({ model, services }: ExperimentRecord): RunManifest["happened"] {
  return services
    .flatMap(({ outages: { histories, starts, durations, ended } }, service) =>
      Array.from(
        histories.values().filter((history) => history === 0),
        (_, i) => ({
          service: model.services[service].name,
          start_s: model.warmUp + starts.values()[i],
          duration_s: durations.values()[i],
          censored: ended.values()[i] === 0,
        }),
      ),
    )
    .sort((a, b) => a.start_s - b.start_s)
    .slice(0, HAPPENED_MAX);
}

/** What decided how many replications were run, and what came of it. */
function methodOf(
  { precision, maximum, events }: PrecisionGoal,
  plan: Plan,
  estimates: Estimates["services"],
): RunManifest["method"] {
  return {
    kind: "precision",
    precision,
    maximum,
    ...(events !== undefined && { events }),
    pilot_replications: plan.pilotReplications,
    decided_by: decidingService(plan)?.service ?? null,
    services: plan.services.map(({ service, precision: asked, replications }) => {
      const found = estimates.find(({ name }) => name === service);
      const reached = found && precisionReached(found);
      return { service, precision: asked, replications: replications ?? null, reached: reached ?? null };
    }),
    unreachable: plan.services
      .filter(({ replications }) => replications === undefined)
      .map(({ service }) => service),
  };
}

/** What has to be paid; the cost of downtime is among the metrics. */
function costOf(cost: Cost): RunManifest["cost"] {
  const { least, most } = costTotals(cost);
  return {
    currency: cost.currency,
    period_s: cost.period,
    total: least,
    total_with_optional: most,
    items: [...cost.items],
  };
}

/** A share as it was written, without the rounding in its last digits. */
export function plain(share: number): number {
  return Number(share.toPrecision(12));
}

function objectivesOf(service: ServiceResult): RunManifest["objectives"] {
  return service.thresholds.map((threshold) => {
    const { availability, longest, years, verdict } = threshold;
    const { clause } = verdictReason(service, threshold);
    return {
      service: service.name,
      ...(availability !== undefined && { availability: plain(availability) }),
      ...(longest !== undefined && { longest_s: longest }),
      ...(years !== undefined && { years: plain(years) }),
      verdict,
      reason: `${clause[0].toUpperCase()}${clause.slice(1)}.`,
    };
  });
}
