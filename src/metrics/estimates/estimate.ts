/** What is estimated from the record of a run. */

import { withRecord } from "../../compat/api/records.ts";
import type { Promised } from "../../model/services.ts";
import type { Interval } from "../../statistics/interval.ts";
import { countNonZero } from "../../statistics/pilot.ts";
import { NO_DOUBT } from "../../statistics/uncertainty/doubt.ts";
import type { ExperimentRecord } from "../accumulators/record.ts";
import type { ServiceRecord } from "../accumulators/service-record.ts";
import { DOWNTIME_COST, PAID } from "../definitions/cost.ts";
import { estimateAll, familiesBy, known } from "../definitions/metric.ts";
import { PLATFORM_METRICS } from "../definitions/platform.ts";
import { RULE_METRICS } from "../definitions/rule.ts";
import { SERVICE_FAMILIES, SERVICE_METRICS } from "../definitions/service/index.ts";
import { objectiveOf } from "../definitions/service/objective.ts";
import { DOWNTIME_SHARES } from "../definitions/service/shares.ts";
import type { ServiceSource } from "../definitions/service/source.ts";
import { yearsOf } from "../definitions/service/spans.ts";
import { thresholdsOf } from "../definitions/service/thresholds.ts";
import { unavailabilitiesOf, unavailabilityByInfrastructure } from "../definitions/service/unavailability.ts";
import { SET_METRICS } from "../definitions/service-set.ts";
import { cutSetsFor } from "./cut-sets.ts";
import { importanceFor } from "./importance.ts";
import type { Estimates, ServiceEstimates, ServiceResult, SetResult } from "./result.ts";
import { risksOf } from "./risks.ts";
import { setsOf } from "./sets.ts";

export function estimate(record: ExperimentRecord, confidence: number): Estimates {
  if (record.replications === 0)
    return { services: [], sets: [], risks: [], platform: {}, rules: [], cost: {} };
  const { model, doubt } = record;
  const services = unavailabilitiesOf(record, confidence).map((unavailability, service) =>
    withRecord(record.services[service], serviceResult(service, record, unavailability, confidence)),
  );
  const { list: rules = [], observed = 0 } = model.rules ?? {};
  return {
    services,
    sets: estimateSets(record, services, confidence),
    risks: risksOf(record, confidence),
    platform: estimateAll(PLATFORM_METRICS, { record, confidence, doubt }),
    rules: rules.map(({ name, must }, rule) => {
      const source = { record: record.rules[rule], observed, confidence, doubt };
      return { name, must, metrics: estimateAll(RULE_METRICS, source) };
    }),
    cost: estimateCost(record, confidence),
  };
}

/** From at least one replication. */
export function estimateService(
  { name, objective, yearly }: Promised & { readonly name: string },
  record: ServiceRecord,
  unavailability: Interval,
  confidence: number,
  { doubt = NO_DOUBT, ...more }: Partial<Pick<ServiceSource, "byInfrastructure" | "hours" | "doubt">> = {},
): ServiceEstimates {
  const years = yearsOf(record, confidence, doubt);
  const source = { record, years, unavailability, objective, yearly, confidence, doubt, ...more };
  const metrics = estimateAll(SERVICE_METRICS, source);
  const each = familiesBy(SERVICE_FAMILIES, (family) =>
    SERVICE_FAMILIES[family].estimate(source).map(({ of, value }) => ({ of, value: known(value) })),
  );
  return {
    name,
    observed: record.observed,
    objective: objectiveOf(objective, metrics.availability),
    thresholds: thresholdsOf({ objective, yearly }, metrics.availability, each.years_keeping),
    metrics,
    each,
  };
}

function serviceResult(
  service: number,
  record: ExperimentRecord,
  unavailability: Interval,
  confidence: number,
): ServiceResult {
  const { model, services, booked, doubt } = record;
  const replications = countNonZero(services[service].outageCounts.values());
  const source = { booked: booked[service], replications, names: model, confidence, doubt };
  return {
    ...estimateService(model.services[service], services[service], unavailability, confidence, {
      byInfrastructure: unavailabilityByInfrastructure(record, service, unavailability),
      hours: model.hours,
      doubt,
    }),
    shares: familiesBy(DOWNTIME_SHARES, (family) => DOWNTIME_SHARES[family].estimate(source)),
    costOfDowntime: costOfDowntime(record, confidence, service),
    importance: importanceFor(service, record, confidence),
    cutSets: cutSetsFor(service, record),
  };
}

function estimateSets(
  record: ExperimentRecord,
  services: readonly ServiceResult[],
  confidence: number,
): SetResult[] {
  return setsOf(record.model.services).map(({ name, members }) => {
    const records = members.map((member) => record.services[member]);
    const metrics = estimateAll(SET_METRICS, { records, confidence, doubt: record.doubt });
    return { name, services: members.map((member) => services[member]), metrics };
  });
}

function estimateCost(record: ExperimentRecord, confidence: number): Estimates["cost"] {
  const { cost } = record.model;
  if (cost === undefined) return {};
  return {
    ...estimateAll(PAID, cost),
    cost_downtime_period: costOfDowntime(record, confidence),
  };
}

/** Of all services, or of one. */
function costOfDowntime({ model, services, doubt }: ExperimentRecord, confidence: number, only?: number) {
  const { downtime = [], period = 0 } = model.cost ?? {};
  const priced = downtime.filter(({ service }) => only === undefined || service === only);
  const source = { records: services, downtime: priced, period, confidence, doubt };
  return estimateAll(DOWNTIME_COST, source).cost_downtime_period;
}
