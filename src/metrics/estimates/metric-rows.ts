/** Converts the estimates of a run into rows of metrics.arrow, and looks them up again in stored rows. */

import type { CostModel } from "../../model/cost.ts";
import type { Interval } from "../../statistics/interval.ts";
import { parseStoredIntervalMethod } from "../../storage/stored-phrases.ts";
import type { RowOf } from "../../tables/table.ts";
import type { METRICS_TABLE } from "../../tables/tables.ts";
import {
  COST_ITEM_METRIC_FAMILIES,
  COST_TOTAL_METRICS,
  CURRENCY_PLACEHOLDER,
  DOWNTIME_COST_METRICS,
} from "../definitions/cost.ts";
import type { MetricCatalog, MetricFamilyValue } from "../definitions/metric.ts";
import { PLATFORM_METRICS } from "../definitions/platform.ts";
import { QUORUM_METRIC_FAMILIES, QUORUM_METRICS } from "../definitions/quorum.ts";
import { ROLLOUT_METRICS } from "../definitions/rollout.ts";
import { PLACEMENT_RULE_METRICS } from "../definitions/rule.ts";
import { SERVICE_METRIC_FAMILIES, SERVICE_METRICS } from "../definitions/service/index.ts";
import { DOWNTIME_SHARE_METRIC_FAMILIES } from "../definitions/service/shares.ts";
import { SERVICE_SET_METRICS } from "../definitions/service-set.ts";
import { TOTAL_METRIC_FAMILIES, TOTAL_METRICS } from "../definitions/total.ts";
import type { RunEstimates, ServiceEstimates, ServiceResult, ServiceSetResult } from "./result.ts";

/** A row of metrics.arrow. Missing numbers are non-finite here, and null in the file and in JSON. */
export type MetricRow = RowOf<typeof METRICS_TABLE>;

/** The estimates of a run, or the subset of them that a sweep computes for each design. */
type MetricSources = Partial<
  Pick<RunEstimates, "platform" | "quorums" | "changes" | "totals" | "rules" | "cost">
> & {
  readonly sets?: readonly Omit<ServiceSetResult, "services">[];
  readonly services: readonly (ServiceEstimates &
    Partial<Pick<ServiceResult, "shares" | "costOfDowntime">>)[];
};

/**
 * Returns the rows of metrics.arrow: first for services, then for sets of identical services, and then for
 * the platform, placement rules and costs. Rows of the last three kinds have the scenario's name in their
 * `subject` column. The rows of quorums, changes and totals follow.
 */
export function metricRows(
  {
    services,
    sets = [],
    platform = {},
    quorums = [],
    changes = [],
    totals = [],
    rules = [],
    cost: costs = {},
  }: MetricSources,
  { name: variant, cost }: { readonly name: string; readonly cost?: Pick<CostModel, "currency" | "items"> },
): MetricRow[] {
  const row = (subject: string, metric: string, unit: string, value: Interval): MetricRow => ({
    variant,
    subject,
    metric,
    unit: unit === CURRENCY_PLACEHOLDER && cost !== undefined ? cost.currency : unit,
    estimate: value.estimate,
    lower: value.lower,
    upper: value.upper,
    confidence: value.confidence,
    replications: value.observations,
    method: value.method,
  });
  /**
   * Returns one table row for each metric in `catalog` that has a value. `suffix` is appended to each metric
   * name, for example to say which placement rule the metric is about.
   */
  const rows = (
    subject: string,
    catalog: MetricCatalog<never>,
    values: Readonly<Record<string, Interval | undefined>>,
    suffix = "",
  ) =>
    Object.entries(catalog).flatMap(([name, { unit }]) => {
      const value = values[name];
      return value === undefined ? [] : [row(subject, `${name}${suffix}`, unit, value)];
    });
  const familyRows = (subject: string, name: string, unit: string, values: readonly MetricFamilyValue[]) =>
    values.map(({ of, value }) => row(subject, `${name}/${of}`, unit, value));
  return [
    ...services.flatMap(({ name, metrics, shares, each: families }) => [
      ...rows(name, SERVICE_METRICS, metrics),
      ...Object.entries(DOWNTIME_SHARE_METRIC_FAMILIES).flatMap(([family, { unit }]) =>
        familyRows(name, family, unit, shares?.[family as keyof typeof shares] ?? []),
      ),
      ...Object.entries(SERVICE_METRIC_FAMILIES).flatMap(([family, { unit }]) =>
        familyRows(name, family, unit, families[family as keyof typeof families]),
      ),
    ]),
    ...sets.flatMap(({ name, metrics }) => rows(name, SERVICE_SET_METRICS, metrics)),
    ...rows(variant, PLATFORM_METRICS, platform),
    ...rules.flatMap(({ name, metrics }) => rows(variant, PLACEMENT_RULE_METRICS, metrics, `/${name}`)),
    ...(cost === undefined
      ? []
      : familyRows(
          variant,
          "cost_period",
          CURRENCY_PLACEHOLDER,
          COST_ITEM_METRIC_FAMILIES.cost_period.estimate(cost),
        )),
    ...rows(variant, COST_TOTAL_METRICS, costs),
    ...services.flatMap(({ name, costOfDowntime }) =>
      rows(name, DOWNTIME_COST_METRICS, { cost_downtime_period: costOfDowntime }),
    ),
    ...rows(variant, DOWNTIME_COST_METRICS, costs),
    ...quorums.flatMap(({ name, metrics, each }) => [
      ...rows(name, QUORUM_METRICS, metrics),
      ...Object.entries(QUORUM_METRIC_FAMILIES).flatMap(([family, { unit }]) =>
        familyRows(name, family, unit, each?.[family as keyof typeof each] ?? []),
      ),
    ]),
    ...changes.flatMap(({ name, metrics }) => rows(variant, ROLLOUT_METRICS, metrics, `/${name}`)),
    ...totals.flatMap(({ name, metrics, each }) => [
      ...rows(name, TOTAL_METRICS, metrics),
      ...Object.entries(TOTAL_METRIC_FAMILIES).flatMap(([family, { unit }]) =>
        familyRows(name, family, unit, each[family as keyof typeof each]),
      ),
    ]),
  ];
}

/**
 * An index of the rows of metrics.arrow by subject (a service, a set of services or the scenario) and metric
 * name.
 */
export class MetricLookup {
  /**
   * The values, keyed by subject (such as a service name) and then by metric name, in the order of
   * metrics.arrow.
   */
  readonly #subjects = new Map<string, Map<string, Interval>>();

  constructor(rows: readonly MetricRow[]) {
    for (const { subject, metric, replications: observations, ...row } of rows) {
      const metrics = this.#subjects.get(subject) ?? new Map<string, Interval>();
      const { estimate, lower, upper, confidence, method } = row;
      this.#subjects.set(
        subject,
        metrics.set(metric, {
          estimate,
          lower,
          upper,
          confidence,
          observations,
          method,
          ...parseStoredIntervalMethod(method, estimate),
        }),
      );
    }
  }

  /**
   * Returns the estimate of `metric` for `subject` (the name of a service, a set of services or the
   * scenario), or undefined if the run has none.
   */
  find(subject: string, metric: string): Interval | undefined {
    return this.#subjects.get(subject)?.get(metric);
  }

  /**
   * Returns the metrics of `subject`, such as a service, whose names start with `family` and a slash. For
   * example, the family `downtime_share` includes `downtime_share/host crash`.
   */
  each(subject: string, family: string): MetricFamilyValue[] {
    const prefix = `${family}/`;
    return [...(this.#subjects.get(subject) ?? [])]
      .filter(([metric]) => metric.startsWith(prefix))
      .map(([metric, value]) => ({ of: metric.slice(prefix.length), value }));
  }
}
