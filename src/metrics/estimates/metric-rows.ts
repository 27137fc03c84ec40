/** The estimates of a run as rows of metrics.arrow, and found again in them. */
import type { Cost } from "../../model/cost.ts";
import type { Interval } from "../../statistics/interval.ts";
import type { RowOf } from "../../tables/table.ts";
import type { METRICS } from "../../tables/tables.ts";
import { COST_ITEMS, CURRENCY, DOWNTIME_COST, PAID } from "../definitions/cost.ts";
import type { Catalogue, ValueFor } from "../definitions/metric.ts";
import { PLATFORM_METRICS } from "../definitions/platform.ts";
import { RULE_METRICS } from "../definitions/rule.ts";
import { SERVICE_FAMILIES, SERVICE_METRICS } from "../definitions/service/index.ts";
import { DOWNTIME_SHARES } from "../definitions/service/shares.ts";
import { SET_METRICS } from "../definitions/service-set.ts";
import type { Estimates } from "./result.ts";

/** Numbers that do not exist are not finite here, and null in the file and in JSON. */
export type MetricRow = RowOf<typeof METRICS>;

/** Services first; then sets of them; then the platform, rules and cost, whose subject is the scenario. */
export function metricRows(
  { services, sets, platform, rules, cost: costs }: Estimates,
  { name: variant, cost }: { readonly name: string; readonly cost?: Pick<Cost, "currency" | "items"> },
): MetricRow[] {
  const row = (subject: string, metric: string, unit: string, value: Interval): MetricRow => ({
    variant,
    subject,
    metric,
    unit: unit === CURRENCY && cost !== undefined ? cost.currency : unit,
    estimate: value.estimate,
    lower: value.lower,
    upper: value.upper,
    confidence: value.confidence,
    replications: value.observations,
    method: value.method,
  });
  /** `of` is added to the names of metrics of which there is one for each of several things. */
  const rows = (
    subject: string,
    catalogue: Catalogue<never>,
    values: Readonly<Record<string, Interval | undefined>>,
    of = "",
  ) =>
    Object.entries(catalogue).flatMap(([name, { unit }]) => {
      const value = values[name];
      return value === undefined ? [] : [row(subject, `${name}${of}`, unit, value)];
    });
  const each = (subject: string, name: string, unit: string, values: readonly ValueFor[]) =>
    values.map(({ of, value }) => row(subject, `${name}/${of}`, unit, value));
  return [
    ...services.flatMap(({ name, metrics, shares, each: others }) => [
      ...rows(name, SERVICE_METRICS, metrics),
      ...Object.entries(DOWNTIME_SHARES).flatMap(([family, { unit }]) =>
        each(name, family, unit, shares[family as keyof typeof shares]),
      ),
      ...Object.entries(SERVICE_FAMILIES).flatMap(([family, { unit }]) =>
        each(name, family, unit, others[family as keyof typeof others]),
      ),
    ]),
    ...sets.flatMap(({ name, metrics }) => rows(name, SET_METRICS, metrics)),
    ...rows(variant, PLATFORM_METRICS, platform),
    ...rules.flatMap(({ name, metrics }) => rows(variant, RULE_METRICS, metrics, `/${name}`)),
    ...(cost === undefined
      ? []
      : each(variant, "cost_period", CURRENCY, COST_ITEMS.cost_period.estimate(cost))),
    ...rows(variant, PAID, costs),
    ...services.flatMap(({ name, costOfDowntime }) =>
      rows(name, DOWNTIME_COST, { cost_downtime_period: costOfDowntime }),
    ),
    ...rows(variant, DOWNTIME_COST, costs),
  ];
}

/** The values in the rows of a run, looked up by what they are about. */
export class MetricLookup {
  /** By subject, then by metric, in the order of the table. */
  readonly #subjects = new Map<string, Map<string, Interval>>();

  constructor(rows: readonly MetricRow[]) {
    for (const { subject, metric, replications: observations, ...row } of rows) {
      const own = this.#subjects.get(subject) ?? new Map<string, Interval>();
      const { estimate, lower, upper, confidence, method } = row;
      this.#subjects.set(
        subject,
        own.set(metric, { estimate, lower, upper, confidence, observations, method }),
      );
    }
  }

  /** Undefined when the run has no such metric. */
  find(subject: string, metric: string): Interval | undefined {
    return this.#subjects.get(subject)?.get(metric);
  }

  /** All of a family: of `downtime_share` the rows `downtime_share/host crash` and so on. */
  each(subject: string, family: string): ValueFor[] {
    const start = `${family}/`;
    return [...(this.#subjects.get(subject) ?? [])]
      .filter(([metric]) => metric.startsWith(start))
      .map(([metric, value]) => ({ of: metric.slice(start.length), value }));
  }
}
