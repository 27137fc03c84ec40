/** Computes all estimates of a run from its accumulated replications. */

import { attachRawData } from "../../compat/api/records.ts";
import { objectivesIn, type ServiceObjectives } from "../../model/services.ts";
import type { Interval } from "../../statistics/interval.ts";
import { countNonZero } from "../../statistics/pilot.ts";
import { NO_UNCERTAINTY } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import type { ModelSummary, RunAccumulator } from "../accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";
import { COST_TOTAL_METRICS, DOWNTIME_COST_METRICS } from "../definitions/cost.ts";
import { collectFamilyValues, estimateAll, normalizeInterval } from "../definitions/metric.ts";
import { PLATFORM_METRICS } from "../definitions/platform.ts";
import { RULE_METRICS } from "../definitions/rule.ts";
import { estimateAssumptions } from "../definitions/service/assumptions.ts";
import { estimateBudgets } from "../definitions/service/budgets.ts";
import { SERVICE_FAMILIES, SERVICE_METRICS } from "../definitions/service/index.ts";
import { objectiveOf } from "../definitions/service/objective.ts";
import { annualDowntimeEstimators } from "../definitions/service/periods.ts";
import { DOWNTIME_SHARES } from "../definitions/service/shares.ts";
import type { ServiceSource } from "../definitions/service/source.ts";
import { slosWithVerdicts } from "../definitions/service/thresholds.ts";
import {
  unavailabilitiesOfRun,
  unavailabilityByInfrastructure,
} from "../definitions/service/unavailability.ts";
import { SERVICE_SET_METRICS } from "../definitions/service-set.ts";
import { causesOf } from "./causes.ts";
import { cutSetsFor } from "./cut-sets.ts";
import { importanceFor } from "./importance.ts";
import type { Estimates, ServiceEstimates, ServiceResult, SetResult } from "./result.ts";
import { risksOf } from "./risks.ts";
import { identicalServiceSets } from "./sets.ts";

export function estimateRun(accumulator: RunAccumulator, confidence: number): Estimates {
  if (accumulator.replications === 0)
    return { services: [], sets: [], risks: [], causes: [], platform: {}, rules: [], cost: {} };
  const { model, uncertainty } = accumulator;
  const services = unavailabilitiesOfRun(accumulator, confidence).map((unavailability, service) =>
    attachRawData(
      accumulator.services[service],
      serviceResult(service, accumulator, unavailability, confidence),
    ),
  );
  const { list: rules = [], observed = 0 } = model.rules ?? {};
  return {
    services,
    sets: estimateSets(accumulator, services, confidence),
    risks: model.isMetricsOnly ? [] : risksOf(accumulator, confidence),
    causes: model.isMetricsOnly
      ? []
      : accumulator.attributed.flatMap((attributed, service) =>
          causesOf(model, service, attributed, { confidence, uncertainty }),
        ),
    platform: estimateAll(PLATFORM_METRICS, { accumulator, confidence, uncertainty }),
    rules: rules.map(({ name, must }, rule) => {
      const source = { accumulator: accumulator.rules[rule], observed, confidence, uncertainty };
      return { name, must, metrics: estimateAll(RULE_METRICS, source) };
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
    uncertainty = NO_UNCERTAINTY,
    causes,
    ...extras
  }: Partial<
    Pick<ServiceSource, "assumptions" | "byInfrastructure" | "hours" | "uncertainty"> &
      Pick<ModelSummary, "causes">
  > = {},
): ServiceEstimates {
  const years = annualDowntimeEstimators(accumulator, confidence, uncertainty);
  const source = {
    accumulator,
    years,
    unavailability,
    ...objectivesIn(service),
    budgetEstimates: estimateBudgets(accumulator, unavailability, { confidence, uncertainty }, causes),
    confidence,
    uncertainty,
    causes,
    ...extras,
  };
  const metrics = estimateAll(SERVICE_METRICS, source);
  const each = collectFamilyValues(SERVICE_FAMILIES, (family) =>
    SERVICE_FAMILIES[family]
      .estimate(source)
      .map(({ of, value }) => ({ of, value: normalizeInterval(value) })),
  );
  return {
    name: service.name,
    observed: accumulator.observed,
    objective: objectiveOf(service.objective, metrics.availability),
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
  const replications = countNonZero(services[service].outageCounts.values());
  const source = { attributed: attributed[service], replications, names: model, confidence, uncertainty };
  return {
    ...estimateService(model.services[service], services[service], unavailability, confidence, {
      byInfrastructure: unavailabilityByInfrastructure(accumulator, service, unavailability),
      assumptions: estimateAssumptions(accumulator, service, unavailability, confidence),
      hours: model.hours,
      causes: model.causes,
      uncertainty,
    }),
    shares: collectFamilyValues(DOWNTIME_SHARES, (family) =>
      model.isMetricsOnly ? [] : DOWNTIME_SHARES[family].estimate(source),
    ),
    costOfDowntime: costOfDowntime(accumulator, confidence, service),
    importance: model.isMetricsOnly ? [] : importanceFor(service, accumulator, confidence),
    cutSets: model.isMetricsOnly ? [] : cutSetsFor(service, accumulator),
  };
}

function estimateSets(
  accumulator: RunAccumulator,
  services: readonly ServiceResult[],
  confidence: number,
): SetResult[] {
  return identicalServiceSets(accumulator.model.services).map(({ name, members }) => {
    const accumulators = members.map((member) => accumulator.services[member]);
    const metrics = estimateAll(SERVICE_SET_METRICS, {
      accumulators,
      confidence,
      uncertainty: accumulator.uncertainty,
    });
    return { name, services: members.map((member) => services[member]), metrics };
  });
}

function estimateCost(accumulator: RunAccumulator, confidence: number): Estimates["cost"] {
  const { cost } = accumulator.model;
  if (cost === undefined) return {};
  return {
    ...estimateAll(COST_TOTAL_METRICS, cost),
    cost_downtime_period: costOfDowntime(accumulator, confidence),
  };
}

/** Estimates the downtime cost of the service with index `only`, or of all services if `only` is omitted. */
function costOfDowntime({ model, services, uncertainty }: RunAccumulator, confidence: number, only?: number) {
  const { downtime = [], period = 0 } = model.cost ?? {};
  const priced = downtime.filter(({ service }) => only === undefined || service === only);
  const source = { accumulators: services, downtime: priced, period, confidence, uncertainty };
  return estimateAll(DOWNTIME_COST_METRICS, source).cost_downtime_period;
}
