/**
 * What Prometheus answers to /api/v1/query_range: of `up`, `probe_success` and whatever else is 1 while a part works and 0 while
 * it does not; of `kube_node_status_condition`; and of `ALERTS`, which is there while something is wrong.
 */
import { type Fields, fieldsOf, itemsOf, textOf } from "./json-values.ts";
import { counted, type Entry, type Log, type LogOptions, type Period, spanning } from "./log.ts";
import { BEGINNING, type Problems, quoted } from "./problems.ts";
import { TIME_MAX } from "./times.ts";

interface Series {
  readonly labels: Fields;
  /** In the order of their times, s. */
  readonly samples: readonly { readonly time: number; readonly isDown: boolean }[];
}

/** Labels that name a part, the likeliest first: `instance` of kube_node_status_condition is whoever reports it. */
const LABELS = ["node", "host", "hostname", "nodename", "host_name", "instance", "service", "job"];

export function isOfPrometheus(json: unknown): boolean {
  const { data, errorType } = fieldsOf(json);
  return "resultType" in fieldsOf(data) || errorType !== undefined;
}

/** Throws LogError. */
export function readPrometheus(json: unknown, { part: told }: LogOptions, problems: Problems): Log {
  const { resultType, result } = fieldsOf(fieldsOf(json).data);
  if (resultType !== "matrix")
    throw problems.fatal(
      BEGINNING,
      "this Prometheus response is not a range query result; save a response of /api/v1/query_range",
    );
  const all = telling(itemsOf(result).map(fieldsOf)).map((one) => seriesOf(one, problems));
  const label = told ?? LABELS.find((name) => all.some(({ labels }) => textOf(labels[name]) !== ""));
  const partOf = ({ labels }: Series) => (label === undefined ? "" : withoutAddress(textOf(labels[label])));
  const named = all.filter((one) => one.samples.length > 0 && (label === undefined || partOf(one) !== ""));
  if (named.length === 0)
    throw problems.fatal(
      BEGINNING,
      `the response contains no samples${told ? ` with the label ${quoted(told)}` : ""}`,
    );
  const step = stepOf(named);
  const last = named.reduce((latest, { samples }) => Math.max(latest, samples[samples.length - 1].time), 0);
  const isEverUp = named.some(({ samples }) => samples.some(({ isDown }) => !isDown));
  const entries = named.flatMap((one) => outagesOf(one, partOf(one), step, isEverUp ? last : Infinity));
  const skipped = all.length - named.length;
  return {
    entries: entries.sort((a, b) => a.start - b.start),
    columns: label === undefined ? [] : [{ role: "part", name: label, isGuessed: told === undefined }],
    first: named.reduce((earliest, { samples }) => Math.min(earliest, samples[0].time), last),
    last: last + step,
    resolution: step,
    isSampled: true,
    ...(isEverUp && { watched: periodsOf(named, partOf, step) }),
    notes:
      skipped > 0
        ? [`Skipped ${counted(skipped, "series", "series")} with no label that names a component.`]
        : [],
    assumed: [
      `Samples are ${counted(step, "second")} apart. Shorter outages are either missed or rounded up to that interval.`,
    ],
  };
}

/** Of a node's conditions only that it is ready; of alerts only those that fire. */
function telling(result: readonly Fields[]): Fields[] {
  const labelsOf = ({ metric }: Fields) => fieldsOf(metric);
  const isReady = ({ condition, status }: Fields) => condition === "Ready" && status === "true";
  if (result.some((one) => isReady(labelsOf(one)))) return result.filter((one) => isReady(labelsOf(one)));
  return result.filter((one) => {
    const { condition = "Ready", alertstate } = labelsOf(one);
    return condition === "Ready" && alertstate !== "pending";
  });
}

function seriesOf({ metric, values }: Fields, problems: Problems): Series {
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
        `${problems.called(cell)} is neither 0 nor 1; query a 0/1 metric such as up, or append "> bool 0" to the query`,
      );
    return [{ time: Math.round(time), isDown: cell.text === down }];
  });
  return { labels, samples: samples.sort((a, b) => a.time - b.time) };
}

/** `esx07` of `esx07:9100` and of `https://esx07/health`. */
function withoutAddress(instance: string): string {
  const host = /^\w+:\/\/([^/]*)/.exec(instance)?.[1] ?? instance;
  return /^\[(.*)\](?::\d+)?$/.exec(host)?.[1] ?? /^([^:]*):\d+$/.exec(host)?.[1] ?? host;
}

/** The usual time between two samples, s. */
function stepOf(all: readonly Series[]): number {
  const gaps = all.flatMap(({ samples }) => samples.slice(1).map(({ time }, i) => time - samples[i].time));
  const sorted = Float64Array.from(gaps.filter((gap) => gap > 0)).sort();
  // Of alerts most gaps may be those between two of them.
  return sorted[Math.floor(sorted.length / 10)] ?? 60;
}

/** From the first sample that is down to the first that is not, or is missing. What is down at `last` is still open. */
function outagesOf({ samples }: Series, part: string, step: number, last: number): Entry[] {
  const outages: { start: number; end: number }[] = [];
  for (const [i, { time, isDown }] of samples.entries()) {
    if (!isDown) continue;
    const end = time === last ? Infinity : time + step;
    const goesOn = samples[i - 1]?.isDown && time - samples[i - 1].time < 1.5 * step;
    if (goesOn) outages[outages.length - 1].end = end;
    else outages.push({ start: time, end });
  }
  return outages.map((outage) => ({ part, ...outage, cause: "" }));
}

/** From when each part was first seen to work until it was last seen. */
function periodsOf(
  all: readonly Series[],
  partOf: (one: Series) => string,
  step: number,
): Map<string, Period> {
  const periods = new Map<string, Period>();
  for (const one of all) {
    const until = one.samples[one.samples.length - 1].time + step;
    const from = one.samples.find(({ isDown }) => !isDown)?.time ?? until;
    periods.set(partOf(one), spanning({ from, until }, periods.get(partOf(one))));
  }
  return periods;
}
