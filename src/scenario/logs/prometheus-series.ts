/**
 * Uses the labels of Prometheus series to decide which series show outages and which component each one
 * describes.
 */
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import { textOf } from "../../text/json/values.ts";
import type { LogOptions } from "./log.ts";
import { FILE_START, type LogPathOrigin, type LogProblems, quoted } from "./problems.ts";
import { formatNamesInParentheses, formatSeriesCount, type ResponseSeries } from "./prometheus-response.ts";

export interface PartSeries extends ResponseSeries {
  /** The name of the component, or an empty string if no label names components. */
  readonly part: string;
}

const HOST_LABELS = ["node", "host", "hostname", "nodename", "host_name"];
/**
 * The Prometheus labels that can name a component, the most likely first. `instance` comes late because in
 * kube_node_status_condition it names the exporter, not the node.
 */
const PART_LABELS = [...HOST_LABELS, "instance", "service", "job"];

export function labelOf({ labels }: ResponseSeries, name: string): string {
  return textOf(labels[name]);
}

const metricOf = (series: ResponseSeries): string => labelOf(series, "__name__");
const isCondition = (series: ResponseSeries): boolean => labelOf(series, "condition") !== "";
const isPending = (series: ResponseSeries): boolean => labelOf(series, "alertstate") === "pending";

export function isAlert(series: ResponseSeries): boolean {
  return metricOf(series) === "ALERTS" || "alertname" in series.labels || "alertstate" in series.labels;
}

/**
 * Returns whether a value of 1 in `series` means that the component is down, as in an alert. A 0 in such a
 * series rules out only that one kind of failure.
 */
export function isOneWhenDown(series: ResponseSeries): boolean {
  return isAlert(series) || (isCondition(series) && /^(false|unknown)$/i.test(labelOf(series, "status")));
}

/**
 * Returns the series that show whether components are up, and notes on the series that were skipped. Throws a
 * LogError if no series remains.
 */
export function relevantSeries(
  all: readonly ResponseSeries[],
  namedBy: LogPathOrigin,
  problems: LogProblems,
): { series: readonly ResponseSeries[]; notes: string[] } {
  let series = all;
  const notes: string[] = [];
  const skip = (isSkipped: (one: ResponseSeries) => boolean, what: string, label: string, why: string) => {
    const names = series.filter(isSkipped).map((one) => labelOf(one, label));
    if (names.length === 0) return;
    const described = `${what}${formatNamesInParentheses(names, namedBy)}`;
    if (names.length === series.length)
      throw problems.fatal(FILE_START, `the response contains only series of ${described}; ${why}`);
    notes.push(`Skipped ${formatSeriesCount(names.length)} of ${described}; ${why}.`);
    series = series.filter((one) => !isSkipped(one));
  };
  skip(
    (one) => isCondition(one) && !isAlert(one) && labelOf(one, "condition") !== "Ready",
    "other conditions",
    "condition",
    'only condition="Ready" shows outages',
  );
  const isWanted = METRIC_KINDS.find((isOfKind) => series.some(isOfKind)) ?? (() => true);
  skip((one) => !isWanted(one), "other metrics", "__name__", "to use one of them, query it alone");
  const probes = new Set(series.filter((one) => metricOf(one) === "probe_success").map(targetOf));
  skip(
    (one) => metricOf(one) === "up" && probes.has(targetOf(one)),
    "up for probe jobs",
    "job",
    "there it shows the state of the prober, not of the target",
  );
  skip(isPending, "pending alerts", "alertname", "an outage counts only from when its alert fires");
  return { series, notes };
}

/** The kinds of series in order of preference. Only the first kind that a response contains is used. */
const METRIC_KINDS: readonly ((series: ResponseSeries) => boolean)[] = [
  (series) => isCondition(series) && !isAlert(series),
  // The empty name is accepted, because the result of an expression such as `max by (node) (up)` has no
  // metric name.
  (series) => ["up", "probe_success", ""].includes(metricOf(series)) && !isAlert(series),
  (series) => isAlert(series) && metricOf(series) !== "ALERTS_FOR_STATE",
];

function targetOf(series: ResponseSeries): string {
  return JSON.stringify([labelOf(series, "job"), labelOf(series, "instance")]);
}

/**
 * Assigns each series to a component by the value of one label. Also returns that label, and notes on the
 * series that were skipped because they lack it. Throws a LogError if no series has the label that the user
 * specified.
 */
export function seriesWithParts(
  all: readonly ResponseSeries[],
  { part: requested, namedBy }: LogOptions,
  problems: LogProblems,
): { series: PartSeries[]; label: string | undefined; notes: string[] } {
  const label = requested ?? PART_LABELS.find((name) => all.some((one) => labelOf(one, name) !== ""));
  if (label === undefined) return { series: all.map((one) => ({ ...one, part: "" })), label, notes: [] };
  const labeled = all.map((one) => ({ ...one, part: withoutAddress(labelOf(one, label)) }));
  const hostOf = HOST_LABELS.includes(label) ? hostsByAddress(labeled) : () => "";
  const assigned = labeled.map((one) => (one.part === "" ? { ...one, part: hostOf(one) } : one));
  const skipped = assigned.filter(({ part }) => part === "");
  if (skipped.length === all.length) {
    const present = all.flatMap(({ labels }) => Object.keys(labels)).filter((name) => name !== "__name__");
    throw problems.fatal(
      FILE_START,
      `no series has the label ${quoted(label)}; specify one of the labels in the response${formatNamesInParentheses(present, namedBy)}`,
    );
  }
  const jobs = formatNamesInParentheses(
    skipped.map((one) => labelOf(one, "job")),
    namedBy,
  );
  const note = `Skipped ${formatSeriesCount(skipped.length)}${jobs && ` of some jobs${jobs}`} without the label ${quoted(label)}. To name components by another label, specify ${problems.option("part", "LABEL")}.`;
  return {
    series: assigned.filter(({ part }) => part !== ""),
    label,
    notes: skipped.length > 0 ? [note] : [],
  };
}

/**
 * Returns a function that finds the host of a series that lacks the host label, as when only some jobs have
 * that label or it was added later. Another label of the series must name exactly one known host, or its
 * `instance` address must belong to exactly one. Otherwise the function returns an empty string.
 */
function hostsByAddress(all: readonly PartSeries[]): (series: ResponseSeries) => string {
  const named = all.filter(({ part }) => part !== "");
  const findHost = hostFinder(named.map(({ part }) => part));
  const addressOf = (series: ResponseSeries) => withoutAddress(labelOf(series, "instance"));
  const hostsAt = new Map(
    grouped(named, addressOf).map(([address, series]) => [
      address,
      [...new Set(series.map(({ part }) => part))],
    ]),
  );
  hostsAt.delete("");
  return (series) => {
    const names = [...HOST_LABELS, "instance"].map((label) => withoutAddress(labelOf(series, label)));
    // Do not match an alert or a node condition by address, because its `instance` may be an exporter that
    // reports on other hosts.
    const neighbors = isAlert(series) || isCondition(series) ? [] : (hostsAt.get(addressOf(series)) ?? []);
    return [...names.map(findHost), neighbors].find(({ length }) => length === 1)?.[0] ?? "";
  };
}

/**
 * Extracts the host name from an `instance` label, such as `esx07` from `esx07:9100` or
 * `https://esx07/health`.
 */
function withoutAddress(instance: string): string {
  const host = /^\w+:\/\/([^/]*)/.exec(instance)?.[1] ?? instance;
  return /^\[(.*)\](?::\d+)?$/.exec(host)?.[1] ?? /^([^:]*):\d+(?:\/.*)?$/.exec(host)?.[1] ?? host;
}

/** Returns the names of the labels whose values differ among the series of one component. */
export function differingLabels([first, ...others]: readonly ResponseSeries[]): string[] {
  const counts = new Map<string, number>();
  const differing = new Set<string>();
  for (const series of others)
    for (const name of Object.keys(series.labels)) {
      counts.set(name, (counts.get(name) ?? 0) + 1);
      if (labelOf(series, name) !== labelOf(first, name)) differing.add(name);
    }
  for (const name of Object.keys(first.labels))
    if ((counts.get(name) ?? 0) < others.length) differing.add(name);
  return [...differing].filter((name) => name !== "status" || !isCondition(first));
}
