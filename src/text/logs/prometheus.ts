/**
 * Reads outages from a Prometheus /api/v1/query_range response. It supports `up`, `probe_success` and any
 * other metric that is 1 while a component works and 0 otherwise, as well as `kube_node_status_condition` and
 * `ALERTS`, which is present only while an alert is active.
 */

import { pluralize } from "../format/format.ts";
import { fieldsOf, itemsOf, type JsonFields, textOf } from "./json-values.ts";
import { type Log, type LogEntry, type LogOptions, type Period, spanning } from "./log.ts";
import { FILE_START, type LogProblems, quoted } from "./problems.ts";
import { TIME_MAX } from "./times.ts";

interface Series {
  readonly labels: JsonFields;
  /** The samples in chronological order, with times in seconds since the Unix epoch. */
  readonly samples: readonly { readonly time: number; readonly isDown: boolean }[];
}

/**
 * The Prometheus labels that can name a component, the most likely first. `instance` comes late because in
 * kube_node_status_condition it names the exporter, not the node.
 */
const LABELS = ["node", "host", "hostname", "nodename", "host_name", "instance", "service", "job"];

export function isPrometheusResponse(json: unknown): boolean {
  const { data, errorType } = fieldsOf(json);
  return "resultType" in fieldsOf(data) || errorType !== undefined;
}

/**
 * Converts a Prometheus range query response to an outage log. Throws a LogError if the response is invalid.
 */
export function readPrometheus(
  json: unknown,
  { part: requestedLabel }: LogOptions,
  problems: LogProblems,
): Log {
  const { resultType, result } = fieldsOf(fieldsOf(json).data);
  if (resultType !== "matrix")
    throw problems.fatal(
      FILE_START,
      "this Prometheus response is not a range query result; save a response of /api/v1/query_range",
    );
  const allSeries = relevantSeries(itemsOf(result).map(fieldsOf)).map((series) => seriesOf(series, problems));
  const label =
    requestedLabel ?? LABELS.find((name) => allSeries.some(({ labels }) => textOf(labels[name]) !== ""));
  const partOf = ({ labels }: Series) => (label === undefined ? "" : withoutAddress(textOf(labels[label])));
  const named = allSeries.filter(
    (series) => series.samples.length > 0 && (label === undefined || partOf(series) !== ""),
  );
  if (named.length === 0)
    throw problems.fatal(
      FILE_START,
      `the response contains no samples${requestedLabel ? ` with the label ${quoted(requestedLabel)}` : ""}`,
    );
  const step = stepOf(named);
  const last = named.reduce((latest, { samples }) => Math.max(latest, samples[samples.length - 1].time), 0);
  const isEverUp = named.some(({ samples }) => samples.some(({ isDown }) => !isDown));
  const entries = named.flatMap((series) =>
    outagesOf(series, partOf(series), step, isEverUp ? last : Infinity),
  );
  const skipped = allSeries.length - named.length;
  return {
    entries: entries.sort((a, b) => a.start - b.start),
    columns:
      label === undefined ? [] : [{ role: "part", name: label, isGuessed: requestedLabel === undefined }],
    first: named.reduce((earliest, { samples }) => Math.min(earliest, samples[0].time), last),
    last: last + step,
    resolution: step,
    isSampled: true,
    ...(isEverUp && { watched: periodsOf(named, partOf, step) }),
    notes:
      skipped > 0
        ? [`Skipped ${pluralize(skipped, "series", "series")} with no label that names a component.`]
        : [],
    assumed: [
      `Samples are ${pluralize(step, "second")} apart. Shorter outages are either missed or rounded up to that interval.`,
    ],
  };
}

/**
 * Keeps the Prometheus series that can show outages. Drops node conditions other than `Ready`, and alerts
 * that are only pending.
 */
function relevantSeries(result: readonly JsonFields[]): JsonFields[] {
  const labelsOf = ({ metric }: JsonFields) => fieldsOf(metric);
  const isReady = ({ condition, status }: JsonFields) => condition === "Ready" && status === "true";
  if (result.some((series) => isReady(labelsOf(series))))
    return result.filter((series) => isReady(labelsOf(series)));
  return result.filter((series) => {
    const { condition = "Ready", alertstate } = labelsOf(series);
    return condition === "Ready" && alertstate !== "pending";
  });
}

function seriesOf({ metric, values }: JsonFields, problems: LogProblems): Series {
  const labels = fieldsOf(metric);
  const isNotReady = labels.condition === "Ready" && ["false", "unknown"].includes(textOf(labels.status));
  const down = isNotReady || "alertname" in labels ? "1" : "0";
  const samples = itemsOf(values).flatMap((sample) => {
    const [time, value] = itemsOf(sample);
    const cell = { text: textOf(value) };
    if (cell.text === "NaN") return [];
    if (typeof time !== "number" || !(time >= 0 && time < TIME_MAX))
      throw problems.fatal(
        { text: "values" },
        'a sample has an invalid timestamp; expected Unix seconds and a value, such as [1772374500, "1"]',
      );
    if (cell.text !== "0" && cell.text !== "1")
      throw problems.fatal(
        cell,
        `${problems.describe(cell)} is neither 0 nor 1; query a 0/1 metric such as up, or append "> bool 0" to the query`,
      );
    return [{ time: Math.round(time), isDown: cell.text === down }];
  });
  return { labels, samples: samples.sort((a, b) => a.time - b.time) };
}

/**
 * Extracts the host name from an `instance` label, such as `esx07` from `esx07:9100` or
 * `https://esx07/health`.
 */
function withoutAddress(instance: string): string {
  const host = /^\w+:\/\/([^/]*)/.exec(instance)?.[1] ?? instance;
  return /^\[(.*)\](?::\d+)?$/.exec(host)?.[1] ?? /^([^:]*):\d+$/.exec(host)?.[1] ?? host;
}

/** Estimates the query's step, which is the time between consecutive samples, in seconds. */
function stepOf(allSeries: readonly Series[]): number {
  const gaps = allSeries.flatMap(({ samples }) =>
    samples.slice(1).map(({ time }, i) => time - samples[i].time),
  );
  const sorted = Float64Array.from(gaps.filter((gap) => gap > 0)).sort();
  // Take the 10th percentile of the gaps between samples as the query step, because in an alert series most
  // gaps may lie between separate alerts.
  return sorted[Math.floor(sorted.length / 10)] ?? 60;
}

/**
 * Returns the outages in a series. Each lasts from the first down sample until a sample is up or missing. An
 * outage that includes the sample at time `last` is still open.
 */
function outagesOf({ samples }: Series, part: string, step: number, last: number): LogEntry[] {
  const outages: { start: number; end: number }[] = [];
  for (const [i, { time, isDown }] of samples.entries()) {
    if (!isDown) continue;
    const end = time === last ? Infinity : time + step;
    const continues = samples[i - 1]?.isDown && time - samples[i - 1].time < 1.5 * step;
    if (continues) outages[outages.length - 1].end = end;
    else outages.push({ start: time, end });
  }
  return outages.map((outage) => ({ part, ...outage, cause: "" }));
}

/** Returns the monitored period of each component, from its first up sample to the end of its last sample. */
function periodsOf(
  allSeries: readonly Series[],
  partOf: (series: Series) => string,
  step: number,
): Map<string, Period> {
  const periods = new Map<string, Period>();
  for (const series of allSeries) {
    const until = series.samples[series.samples.length - 1].time + step;
    const from = series.samples.find(({ isDown }) => !isDown)?.time ?? until;
    periods.set(partOf(series), spanning({ from, until }, periods.get(partOf(series))));
  }
  return periods;
}
