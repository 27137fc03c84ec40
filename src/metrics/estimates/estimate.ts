/** Computes all estimates of a run from its accumulated replications. */

import { pickSloFields, type ServiceObjectives } from "../../model/services.ts";
import type { Interval } from "../../statistics/interval.ts";
import { asExact, hasQualifier } from "../../statistics/qualifiers.ts";
import { countNonZero } from "../../statistics/sizing-sample.ts";
import { NO_PARAMETER_UNCERTAINTY } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import type { ModelSummary, RunAccumulator, ServiceRecords } from "../accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";
import { identicalServiceSets } from "../accumulators/sets.ts";
import { COST_TOTAL_METRICS, DOWNTIME_COST_METRICS } from "../definitions/cost.ts";
import {
  collectMetricFamilyValues,
  estimateCatalogMetrics,
  normalizeInterval,
} from "../definitions/metric.ts";
import { PLATFORM_METRICS } from "../definitions/platform.ts";
import { PLACEMENT_RULE_METRICS } from "../definitions/rule.ts";
import { estimateAssumptionEffects } from "../definitions/service/assumptions.ts";
import { estimateErrorBudgets } from "../definitions/service/budgets.ts";
import { SERVICE_METRIC_FAMILIES, SERVICE_METRICS } from "../definitions/service/index.ts";
import { availabilitySloWithVerdict } from "../definitions/service/objective.ts";
import { annualDowntimeEstimators } from "../definitions/service/periods.ts";
import { DOWNTIME_SHARE_METRIC_FAMILIES } from "../definitions/service/shares.ts";
import type { ServiceEstimatorInput } from "../definitions/service/source.ts";
import { slosWithVerdicts } from "../definitions/service/thresholds.ts";
import {
  unavailabilitiesOfRun,
  unavailabilityFromInfrastructure,
} from "../definitions/service/unavailability.ts";
import { SERVICE_SET_METRICS } from "../definitions/service-set.ts";
import { rootCauseRowsOf } from "./causes.ts";
import { estimateChanges } from "./changes.ts";
import { cutSetsFor } from "./cut-sets.ts";
import { guessedDowntimeOf } from "./guessed-downtime.ts";
import { componentImportanceRows } from "./importance.ts";
import { estimateQuorums, sourceOfAllQuorums } from "./quorums.ts";
import type { RunEstimates, ServiceEstimates, ServiceResult, ServiceSetResult } from "./result.ts";
import { rootCauseRiskRows } from "./risks.ts";
import { estimateTotals } from "./totals.ts";

export function estimateRun(accumulator: RunAccumulator, confidence: number): RunEstimates {
  if (accumulator.replications === 0)
    return { services: [], sets: [], risks: [], causes: [], platform: {}, rules: [], cost: {} };
  const { model, uncertainty } = accumulator;
  const unavailabilities = unavailabilitiesOfRun(accumulator, confidence);
  const services = unavailabilities.map((unavailability, service) =>
    serviceResult(service, accumulator, unavailability, confidence),
  );
  const { list: rules = [], observed = 0 } = model.rules ?? {};
  return {
    services,
    sets: estimateSetMeans(accumulator, confidence).map(({ name, members, metrics }) => ({
      name,
      services: members.map((member) => services[member]),
      metrics,
    })),
    totals: estimateTotals(accumulator, confidence),
    risks: model.isMetricsOnly ? [] : rootCauseRiskRows(accumulator, confidence),
    causes: model.isMetricsOnly
      ? []
      : accumulator.attributed.flatMap((attributed, service) =>
          rootCauseRowsOf(model, service, attributed, { confidence, uncertainty }),
        ),
    platform: estimateCatalogMetrics(PLATFORM_METRICS, {
      accumulator,
      quorums: sourceOfAllQuorums(accumulator, confidence, unavailabilities),
      confidence,
      uncertainty,
    }),
    quorums: estimateQuorums(accumulator, confidence, unavailabilities),
    changes: estimateChanges(accumulator, confidence),
    rules: rules.map(({ name, must }, rule) => {
      const source = { accumulator: accumulator.rules[rule], observed, confidence, uncertainty };
      return { name, must, metrics: estimateCatalogMetrics(PLACEMENT_RULE_METRICS, source) };
    }),
    cost: estimateCost(accumulator, confidence),
  };
}

/**
 * Estimates the metrics and SLO verdicts of one service. `accumulator` must hold at least one replication.
 */
export function estimateService(
  service: ServiceObjectives & { readonly name: string },
  accumulator: ServiceAccumulator,
  unavailability: Interval,
  confidence: number,
  {
    uncertainty = NO_PARAMETER_UNCERTAINTY,
    causes,
    ...extras
  }: Partial<
    Pick<ServiceEstimatorInput, "assumptions" | "byInfrastructure" | "hours" | "uncertainty"> &
      Pick<ModelSummary, "causes">
  > = {},
): ServiceEstimates {
  const years = annualDowntimeEstimators(accumulator, confidence, uncertainty);
  const source = {
    accumulator,
    years,
    unavailability,
    ...pickSloFields(service),
    budgetEstimates: estimateErrorBudgets(accumulator, unavailability, { confidence, uncertainty }, causes),
    confidence,
    uncertainty,
    causes,
    ...extras,
  };
  const isExact = hasQualifier(unavailability, "exact");
  const finish = (value: Interval): Interval => normalizeInterval(isExact ? asExact(value) : value);
  const metrics = estimateCatalogMetrics(SERVICE_METRICS, source, finish);
  const each = collectMetricFamilyValues(SERVICE_METRIC_FAMILIES, (family) =>
    SERVICE_METRIC_FAMILIES[family].estimate(source).map(({ of, value }) => ({ of, value: finish(value) })),
  );
  return {
    name: service.name,
    observed: accumulator.observed,
    objective: availabilitySloWithVerdict(service, metrics.availability),
    thresholds: slosWithVerdicts(service, metrics.availability, each),
    metrics,
    each,
  };
}

function serviceResult(
  service: number,
  accumulator: RunAccumulator,
  unavailability: Interval,
  confidence: number,
): ServiceResult {
  const { model, services, attributed, uncertainty } = accumulator;
  const replications = countNonZero(services[service].downtimeShares.values());
  const source = { attributed: attributed[service], replications, names: model, confidence, uncertainty };
  const finish = (value: Interval): Interval =>
    hasQualifier(unavailability, "exact") ? asExact(value) : value;
  const guessed = guessedDowntimeOf(accumulator, service);
  return {
    ...(guessed && { guessed }),
    ...estimateService(model.services[service], services[service], unavailability, confidence, {
      byInfrastructure: unavailabilityFromInfrastructure(accumulator, service, unavailability),
      assumptions: estimateAssumptionEffects(accumulator, service, unavailability, confidence),
      hours: model.hours,
      causes: model.causes,
      uncertainty,
    }),
    shares: collectMetricFamilyValues(DOWNTIME_SHARE_METRIC_FAMILIES, (family) =>
      model.isMetricsOnly
        ? []
        : DOWNTIME_SHARE_METRIC_FAMILIES[family]
            .estimate(source)
            .map(({ of, value }) => ({ of, value: finish(value) })),
    ),
    costOfDowntime: costOfDowntime(accumulator, confidence, service),
    importance: model.isMetricsOnly ? [] : componentImportanceRows(service, accumulator, confidence),
    cutSets: model.isMetricsOnly ? [] : cutSetsFor(service, accumulator),
  };
}

export function estimateSetMeans(
  accumulator: ServiceRecords,
  confidence: number,
): (Omit<ServiceSetResult, "services"> & { readonly members: readonly number[] })[] {
  return identicalServiceSets(accumulator.model.services).map(({ name, members }) => {
    const accumulators = members.map((member) => accumulator.services[member]);
    const metrics = estimateCatalogMetrics(SERVICE_SET_METRICS, {
      accumulators,
      confidence,
      uncertainty: accumulator.uncertainty,
    });
    return { name, members, metrics };
  });
}

export function estimateCost(accumulator: ServiceRecords, confidence: number): RunEstimates["cost"] {
  const { cost } = accumulator.model;
  if (cost === undefined) return {};
  return {
    ...estimateCatalogMetrics(COST_TOTAL_METRICS, cost),
    cost_downtime_period: costOfDowntime(accumulator, confidence),
  };
}

/** Estimates the downtime cost of the service with index `only`, or of all services if `only` is omitted. */
export function costOfDowntime(
  { model, services, uncertainty }: ServiceRecords,
  confidence: number,
  only?: number,
): Interval | undefined {
  const { downtime = [], period = 0 } = model.cost ?? {};
  const priced = downtime.filter(({ service }) => only === undefined || service === only);
  const source = { accumulators: services, downtime: priced, period, confidence, uncertainty };
  const cost = estimateCatalogMetrics(DOWNTIME_COST_METRICS, source).cost_downtime_period;
  return cost && model.isExact?.() ? asExact(cost) : cost;
}
