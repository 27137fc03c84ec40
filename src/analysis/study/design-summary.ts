/** Summarizes the model of each design of a study, which may have too many to keep them all. */

import { costTotals } from "../../metrics/definitions/cost.ts";
import type { Slo } from "../../metrics/definitions/service/thresholds.ts";
import { isRebalanced } from "../../model/clusters.ts";
import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { hasObjective, pickSloFields, type ServiceObjectives } from "../../model/services.ts";
import type { UncertainParameter } from "../../model/uncertainty/uncertain-parameters.ts";
import { groupByKey } from "../../text/format/grouped.ts";

/** The services, SLOs and cost of one design. */
export interface DesignSummary {
  readonly services: readonly (ServiceObjectives & {
    readonly name: string;
    readonly oneOf?: string;
    readonly isPriced?: boolean;
  })[];
  /** The length of one replication without its warm-up, in seconds. */
  readonly observed: number;
  /** Whether all failures are scripted. */
  readonly isScripted?: boolean;
  readonly instances: number;
  /** A text that is equal for designs whose clusters rebalance alike. */
  readonly rebalancing: string;
  /** The uncertain parameters, if there are any. */
  readonly unknowns?: readonly UncertainParameter[];
  /** The cost excluding optional items, or undefined if the scenario specifies no costs. */
  readonly cost?: { readonly total: number };
  /** The currency and period of the costs, including that of downtime. */
  readonly costUnit?: { readonly currency: string; readonly period: number };
}

/** A service that the sweep reports on, as it appears in the model of one design. */
export interface ReportedService extends ServiceObjectives {
  readonly name: string;
  /** The index of the service in the model of the design. */
  readonly index: number;
}

export function summarizeDesign(model: Model): DesignSummary {
  const { services, cost } = model;
  return {
    services: services.map((service, index) => ({
      name: service.name,
      oneOf: service.oneOf,
      isPriced: cost?.downtime.some((price) => price.service === index && price.perSecond > 0),
      ...pickSloFields(service),
    })),
    observed: model.horizon - model.warmUp,
    isScripted: isScriptOnly(model),
    instances: model.instances.length,
    rebalancing: JSON.stringify(
      model.clusters.map((cluster) => isRebalanced(cluster) && cluster.rebalancing),
    ),
    unknowns: model.unknowns?.inputs,
    cost: cost?.items.length ? { total: costTotals(cost).least } : undefined,
    costUnit: cost && { currency: cost.currency, period: cost.period },
  };
}

/** Returns the uncertain parameters of all designs, each with the first range that it has. */
export function uncertainParametersOf(summaries: readonly DesignSummary[]): UncertainParameter[] {
  const all = summaries.flatMap(({ unknowns = [] }) => unknowns);
  return groupByKey(all, ({ name }) => name).map(([, [first]]) => first);
}

/**
 * Returns the names of the services by which designs qualify: those that exist at every design and have
 * an SLO at one or more. If none has an SLO, it returns all services that exist at every design.
 */
export function judgedServiceNames(summaries: readonly DesignSummary[]): string[] {
  const everywhere = summaries[0].services
    .map(({ name }) => name)
    .filter((name) => summaries.every(({ services }) => services.some((other) => other.name === name)));
  const isWanted = (name: string) =>
    summaries.some(({ services }) => services.some((other) => other.name === name && hasObjective(other)));
  const wanted = everywhere.filter(isWanted);
  return wanted.length > 0 ? wanted : everywhere;
}

/** Returns the judged services, followed by the others that every design has and that have a price in any. */
export function reportedServiceNames(summaries: readonly DesignSummary[]): string[] {
  const priced = new Set(
    summaries.flatMap(({ services }) => services.flatMap(({ name, isPriced }) => (isPriced ? name : []))),
  );
  const isEverywhere = (name: string): boolean =>
    summaries.every(({ services }) => services.some((other) => other.name === name));
  return [...new Set([...judgedServiceNames(summaries), ...[...priced].filter(isEverywhere)])];
}

/** Returns the services `names` of one design, followed by its others that have an SLO or a price. */
export function reportedServicesOfDesign(
  { services }: DesignSummary,
  names: readonly string[],
): ReportedService[] {
  const others = services
    .filter((service) => hasObjective(service) || service.isPriced)
    .map(({ name }) => name);
  return [...new Set([...names, ...others])].map((name) => {
    const index = services.findIndex((service) => service.name === name);
    return { ...services[index], index };
  });
}

/** Returns whether an SLO is a plain target for long-run availability. */
export function isLongRunAvailabilitySlo({ measure, budget }: Slo): boolean {
  return measure === "downtime" && budget === undefined;
}

/** Returns the services `names` of one design, followed by its others that have an SLO. */
export function judgedServicesOfDesign(design: DesignSummary, names: readonly string[]): ReportedService[] {
  return reportedServicesOfDesign(design, names).filter((each, i) => i < names.length || hasObjective(each));
}

/** Returns, as text, everything that `model` simulates except for its rebalancing. */
export function siteOf({ name, title, cost, unknowns, clusters, ...site }: Model): string {
  return JSON.stringify([site, unknowns?.inputs, clusters.map(({ rebalancing, ...cluster }) => cluster)]);
}
