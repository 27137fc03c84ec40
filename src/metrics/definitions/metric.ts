/**
 * What a metric is. One definition says all there is to say of it: its rows in metrics.arrow, how it is estimated, what people
 * read and where, and its line in docs/reference/results.md follow from that.
 */

import type { Interval } from "../../statistics/interval.ts";
import type { Formatted } from "../../text/format/format.ts";

export interface Metric<Source> {
  readonly unit: string;
  /** What it is, in a sentence for the data dictionary. */
  readonly description: string;
  /**
   * The row label or column heading, which must make sense alone. A metric without one appears only in the
   * tables. Every service metric with a label and no `detail` is also a column of sweep.arrow.
   */
  readonly label?: string;
  /** Replaces `label` if the meaning of the metric depends on the length of a replication. */
  readonly labelOf?: (service: Labelled) => string;
  /** Told only where one thing is told of alone, or only on the page, which has room for all; else everywhere. */
  readonly detail?: "alone" | "page";
  /** How a value reads; the unit is for money, whose currency is that of the scenario. */
  readonly tell: (value: Interval, unit: string) => Formatted;
  /** Undefined when there is nothing to say. `observations` of the interval are the replications behind it. */
  readonly estimate: (source: Source) => Interval | undefined;
}

/** As much of a service as a label can depend on. */
export interface Labelled {
  /** Observed time of a replication, s. */
  readonly observed: number;
}

/** Metrics by the names that they have in metrics.arrow, in the order in which they are told. */
export type Catalogue<Source> = Readonly<Record<string, Metric<Source>>>;

/** The values of a catalogue by name. */
export type ValuesOf<Metrics> = {
  readonly [Name in keyof Metrics]: Metrics[Name] extends { estimate: (source: never) => infer Value }
    ? Value
    : never;
};

/** One metric for each of several things, such as the share of downtime by each root cause: `downtime_share/host crash`. */
export interface Family<Source> {
  readonly unit: string;
  readonly description: string;
  /** What there is one for each of, as documentation writes it. */
  readonly each: string;
  readonly estimate: (source: Source) => readonly ValueFor[];
}

export interface ValueFor {
  readonly of: string;
  readonly value: Interval;
}

export function estimateAll<Source, Metrics extends Catalogue<Source>>(
  catalogue: Metrics,
  source: Source,
): ValuesOf<Metrics> {
  return valuesBy(catalogue, (name) => {
    const value = catalogue[name].estimate(source);
    return value && known(value);
  });
}

/** The values of a catalogue, each found by its name. */
export function valuesBy<Metrics extends Catalogue<never>>(
  catalogue: Metrics,
  find: (name: string) => Interval | undefined,
): ValuesOf<Metrics> {
  return Object.fromEntries(Object.keys(catalogue).map((name) => [name, find(name)])) as ValuesOf<Metrics>;
}

/**
 * An estimate as it is when it is read back from a file, which has null for all that is not finite: without an estimate
 * that is NaN, a bound that does not exist is infinite, and without any there is no confidence.
 */
export function known({ estimate, lower, upper, confidence, observations, method }: Interval): Interval {
  const hasLower = Number.isFinite(lower);
  const hasUpper = Number.isFinite(upper);
  return {
    estimate: Number.isFinite(estimate) ? estimate : Number.NaN,
    lower: hasLower ? lower : Number.NEGATIVE_INFINITY,
    upper: hasUpper ? upper : Number.POSITIVE_INFINITY,
    confidence: hasLower || hasUpper ? confidence : Number.NaN,
    observations,
    method,
  };
}

/** What is counted or stated, not estimated: a value without an interval. */
export function exact(estimate: number, replications: number, method: string): Interval {
  return {
    estimate,
    lower: Number.NEGATIVE_INFINITY,
    upper: Number.POSITIVE_INFINITY,
    confidence: Number.NaN,
    observations: replications,
    method,
  };
}

/** A metric that people are told of, with its name. */
export interface Told<Name> extends Metric<never> {
  readonly name: Name;
  readonly label: string;
}

/** Those that are told where several things stand beside each other, where one is told of alone, or on the page. */
export function toldMetrics<Metrics extends Catalogue<never>>(
  catalogue: Metrics,
  where: "beside" | "alone" | "page",
): Told<keyof Metrics>[] {
  return Object.entries<Metric<never>>(catalogue).flatMap(([name, metric]) => {
    const { label, detail } = metric;
    const isTold = where === "page" || detail === undefined || detail === where;
    return label !== undefined && isTold ? [{ ...metric, name, label }] : [];
  });
}

/** The values of several families, each found by its name. */
export function familiesBy<Families extends Readonly<Record<string, Family<never>>>>(
  families: Families,
  valuesFor: (name: keyof Families & string) => readonly ValueFor[],
): ValuesOfEach<Families> {
  return Object.fromEntries(
    Object.keys(families).map((name) => [name, valuesFor(name)]),
  ) as ValuesOfEach<Families>;
}

export type ValuesOfEach<Families> = { readonly [Name in keyof Families]: readonly ValueFor[] };
