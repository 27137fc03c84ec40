/**
 * Defines the structure of a metric. A single definition determines how the metric is estimated, its rows in
 * metrics.arrow, where and how it is displayed, and its entry in docs/reference/results.md.
 */

import type { Interval } from "../../statistics/interval.ts";
import type { FormattedEstimate } from "../../text/format/format.ts";

export interface MetricDefinition<Source> {
  readonly unit: string;
  /** A one-sentence definition of the metric for the data dictionary. */
  readonly description: string;
  /**
   * The row label or column heading, which must make sense alone. A metric without a label is stored in the
   * result files but not displayed. A labeled service metric is also a column of sweep.arrow, unless `detail`
   * restricts it to certain views.
   */
  readonly label?: string;
  /**
   * Returns the label to show instead of `label`. It is defined for metrics whose meaning depends on the
   * simulated duration of a replication.
   */
  readonly labelOf?: (service: MetricLabelContext) => string;
  /**
   * Restricts where the metric is displayed. "alone" means the HTML report and views that show a single
   * service or scenario, and "page" means only the HTML report. By default, the metric appears everywhere.
   */
  readonly detail?: "alone" | "page";
  /**
   * Formats a value of the metric for display. `unit` matters only for costs, where it is the scenario's
   * currency.
   */
  readonly format: (value: Interval, unit: string) => FormattedEstimate;
  /**
   * Estimates the metric, or returns undefined if the metric does not apply. The result's `observations`
   * field is the number of replications that the estimate is based on.
   */
  readonly estimate: (source: Source) => Interval | undefined;
}

/** The properties of a service that a metric's label can depend on. */
export interface MetricLabelContext {
  /** The observed time of one replication, in seconds. */
  readonly observed: number;
}

/** A set of metrics in display order, keyed by their names in metrics.arrow. */
export type MetricCatalog<Source> = Readonly<Record<string, MetricDefinition<Source>>>;

/** The estimated values of a metric catalog, keyed by metric name. */
export type MetricValuesOf<Metrics> = {
  readonly [Name in keyof Metrics]: Metrics[Name] extends { estimate: (source: never) => infer Value }
    ? Value
    : never;
};

/**
 * A metric with one value per member of a set, such as the share of downtime per root cause. Its rows have
 * names like `downtime_share/host crash`.
 */
export interface MetricFamily<Source> {
  readonly unit: string;
  readonly description: string;
  /**
   * The placeholder for the category in the documented name of a per-category metric, such as "CAUSE" in
   * `downtime_share/CAUSE`.
   */
  readonly each: string;
  readonly estimate: (source: Source) => readonly MetricFamilyValue[];
}

/**
 * One value of a metric that has a value per category, such as downtime by root cause. `of` names the
 * category, such as "host crash".
 */
export interface MetricFamilyValue {
  readonly of: string;
  readonly value: Interval;
}

/**
 * Estimates every metric in `catalog` from `source`. Returns the intervals by metric name, each passed
 * through `finish`.
 */
export function estimateCatalogMetrics<Source, Metrics extends MetricCatalog<Source>>(
  catalog: Metrics,
  source: Source,
  finish = normalizeInterval,
): MetricValuesOf<Metrics> {
  return collectMetricValues(catalog, (name) => {
    const value = catalog[name].estimate(source);
    return value && finish(value);
  });
}

/** Returns the values of all metrics in `catalog`, looking each up by name with `find`. */
export function collectMetricValues<Metrics extends MetricCatalog<never>>(
  catalog: Metrics,
  find: (name: string) => Interval | undefined,
): MetricValuesOf<Metrics> {
  return Object.fromEntries(
    Object.keys(catalog).map((name) => [name, find(name)]),
  ) as MetricValuesOf<Metrics>;
}

/**
 * Normalizes an interval to the form that it has after a round trip through a file, which stores non-finite
 * numbers as null. A missing estimate becomes NaN, a missing bound becomes infinite, and the confidence is
 * NaN if both bounds are missing.
 */
export function normalizeInterval({
  estimate,
  lower,
  upper,
  confidence,
  observations,
  method,
  qualifiers,
  returnPeriod,
}: Interval): Interval {
  const hasLower = Number.isFinite(lower);
  const hasUpper = Number.isFinite(upper);
  return {
    estimate: Number.isFinite(estimate) ? estimate : Number.NaN,
    lower: hasLower ? lower : Number.NEGATIVE_INFINITY,
    upper: hasUpper ? upper : Number.POSITIVE_INFINITY,
    confidence: hasLower || hasUpper ? confidence : Number.NaN,
    observations,
    method,
    ...(qualifiers && { qualifiers }),
    ...(returnPeriod !== undefined && { returnPeriod }),
  };
}

/**
 * Returns a value without a confidence interval, for a quantity that is counted or specified and not
 * estimated.
 */
export function valueWithoutInterval(estimate: number, replications: number, method: string): Interval {
  return {
    estimate,
    lower: Number.NEGATIVE_INFINITY,
    upper: Number.POSITIVE_INFINITY,
    confidence: Number.NaN,
    observations: replications,
    method,
  };
}

/**
 * A metric definition together with its name and display label. Only metrics that have a label are displayed.
 */
export interface LabeledMetric<Name> extends MetricDefinition<never> {
  readonly name: Name;
  readonly label: string;
}

/**
 * Returns the metrics of `catalog` to display in a view: "beside" for several services or scenarios side by
 * side, "alone" for a single one, or "page" for the HTML report.
 */
export function labeledMetrics<Metrics extends MetricCatalog<never>>(
  catalog: Metrics,
  where: "beside" | "alone" | "page",
): LabeledMetric<keyof Metrics>[] {
  return Object.entries<MetricDefinition<never>>(catalog).flatMap(([name, metric]) => {
    const { label, detail } = metric;
    const isShown = where === "page" || detail === undefined || detail === where;
    return label !== undefined && isShown ? [{ ...metric, name, label }] : [];
  });
}

/**
 * Returns an object that maps each name in `families` to `valuesFor(name)`. A family is a metric with several
 * values, such as the share of downtime per root cause.
 */
export function collectMetricFamilyValues<Families extends Readonly<Record<string, MetricFamily<never>>>>(
  families: Families,
  valuesFor: (name: keyof Families & string) => readonly MetricFamilyValue[],
): MetricFamilyValuesOf<Families> {
  return Object.fromEntries(
    Object.keys(families).map((name) => [name, valuesFor(name)]),
  ) as MetricFamilyValuesOf<Families>;
}

export type MetricFamilyValuesOf<Families> = {
  readonly [Name in keyof Families]: readonly MetricFamilyValue[];
};
