/**
 * Uses the labels of Prometheus series to decide which series show outages and which component each one
 * describes.
 */
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { trimmedTextOrEmpty } from "../../text/json/values.ts";
import type { OutageLogOptions } from "./log.ts";
import {
  type OutageLogPathOrigin,
  type OutageLogProblemCollector,
  quoteForTerminal,
  WHOLE_FILE_POSITION,
} from "./problems.ts";
import { formatNamesInParentheses, formatSeriesCount, type PrometheusSeries } from "./prometheus-response.ts";

export interface ComponentSeries extends PrometheusSeries {
  /** The name of the component, or an empty string if no label names components. */
  readonly part: string;
}

const HOST_LABELS = ["node", "host", "hostname", "nodename", "host_name"];
/**
 * The Prometheus labels that can name a component, the most likely first. `instance` comes late because in
 * kube_node_status_condition it names the exporter, not the node.
 */
const PART_LABELS = [...HOST_LABELS, "instance", "service", "job"];

export function seriesLabelValue({ labels }: PrometheusSeries, name: string): string {
  return trimmedTextOrEmpty(labels[name]);
}

const metricOf = (series: PrometheusSeries): string => seriesLabelValue(series, "__name__");
const isCondition = (series: PrometheusSeries): boolean => seriesLabelValue(series, "condition") !== "";
const isPending = (series: PrometheusSeries): boolean => seriesLabelValue(series, "alertstate") === "pending";

export function isAlertSeries(series: PrometheusSeries): boolean {
  return metricOf(series) === "ALERTS" || "alertname" in series.labels || "alertstate" in series.labels;
}

/**
 * Returns whether a value of 1 in `series` means that the component is down, as in an alert. A 0 in such a
 * series rules out only the failure that the series reports.
 */
export function isOneWhenDown(series: PrometheusSeries): boolean {
  return (
    isAlertSeries(series) ||
    (isCondition(series) && /^(false|unknown)$/i.test(seriesLabelValue(series, "status")))
  );
}

/**
 * Returns the series that show whether components are up, and notes on the series that were skipped. Throws
 * an OutageLogError if no series remains.
 */
export function selectUpDownSeries(
  all: readonly PrometheusSeries[],
  namedBy: OutageLogPathOrigin,
  problems: OutageLogProblemCollector,
): { series: readonly PrometheusSeries[]; notes: string[] } {
  let series = all;
  const notes: string[] = [];
  const skip = (isSkipped: (one: PrometheusSeries) => boolean, what: string, label: string, why: string) => {
    const names = series.filter(isSkipped).map((one) => seriesLabelValue(one, label));
    if (names.length === 0) return;
    const described = `${what}${formatNamesInParentheses(names, namedBy)}`;
    if (names.length === series.length)
      throw problems.fatal(WHOLE_FILE_POSITION, `the response contains only series of ${described}; ${why}`);
    notes.push(`Skipped ${formatSeriesCount(names.length)} of ${described}; ${why}.`);
    series = series.filter((one) => !isSkipped(one));
  };
  skip(
    (one) => isCondition(one) && !isAlertSeries(one) && seriesLabelValue(one, "condition") !== "Ready",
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
const METRIC_KINDS: readonly ((series: PrometheusSeries) => boolean)[] = [
  (series) => isCondition(series) && !isAlertSeries(series),
  // The empty name is accepted, because the result of an expression such as `max by (node) (up)` has no
  // metric name.
  (series) => ["up", "probe_success", ""].includes(metricOf(series)) && !isAlertSeries(series),
  (series) => isAlertSeries(series) && metricOf(series) !== "ALERTS_FOR_STATE",
];

function targetOf(series: PrometheusSeries): string {
  return JSON.stringify([seriesLabelValue(series, "job"), seriesLabelValue(series, "instance")]);
}

/**
 * Assigns each series to a component by the value of one label. Also returns that label, and notes on the
 * series that were skipped because they lack it. Throws an OutageLogError if no series has the label that the
 * user specified.
 */
export function assignSeriesToComponents(
  all: readonly PrometheusSeries[],
  { part: requested, namedBy }: OutageLogOptions,
  problems: OutageLogProblemCollector,
): { series: ComponentSeries[]; label: string | undefined; notes: string[] } {
  const label =
    requested ?? PART_LABELS.find((name) => all.some((one) => seriesLabelValue(one, name) !== ""));
  if (label === undefined) return { series: all.map((one) => ({ ...one, part: "" })), label, notes: [] };
  const labeled = all.map((one) => ({ ...one, part: withoutAddress(seriesLabelValue(one, label)) }));
  const hostOf = HOST_LABELS.includes(label) ? hostsByAddress(labeled) : () => "";
  const assigned = labeled.map((one) => (one.part === "" ? { ...one, part: hostOf(one) } : one));
  const skipped = assigned.filter(({ part }) => part === "");
  if (skipped.length === all.length) {
    const present = all.flatMap(({ labels }) => Object.keys(labels)).filter((name) => name !== "__name__");
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      `no series has the label ${quoteForTerminal(label)}; specify one of the labels in the response${formatNamesInParentheses(present, namedBy)}`,
    );
  }
  const jobs = formatNamesInParentheses(
    skipped.map((one) => seriesLabelValue(one, "job")),
    namedBy,
  );
  const note = `Skipped ${formatSeriesCount(skipped.length)}${jobs && ` of some jobs${jobs}`} without the label ${quoteForTerminal(label)}. To name components by another label, specify ${problems.option("part", "LABEL")}.`;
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
function hostsByAddress(all: readonly ComponentSeries[]): (series: PrometheusSeries) => string {
  const named = all.filter(({ part }) => part !== "");
  const findHost = hostNameMatcher(named.map(({ part }) => part));
  const addressOf = (series: PrometheusSeries) => withoutAddress(seriesLabelValue(series, "instance"));
  const hostsAt = new Map(
    groupByKey(named, addressOf).map(([address, series]) => [
      address,
      [...new Set(series.map(({ part }) => part))],
    ]),
  );
  hostsAt.delete("");
  return (series) => {
    const names = [...HOST_LABELS, "instance"].map((label) =>
      withoutAddress(seriesLabelValue(series, label)),
    );
    // Do not match an alert or a node condition by address, because its `instance` may be an exporter that
    // reports on other hosts.
    const neighbors =
      isAlertSeries(series) || isCondition(series) ? [] : (hostsAt.get(addressOf(series)) ?? []);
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
export function differingLabels([first, ...others]: readonly PrometheusSeries[]): string[] {
  const counts = new Map<string, number>();
  const differing = new Set<string>();
  for (const series of others)
    for (const name of Object.keys(series.labels)) {
      counts.set(name, (counts.get(name) ?? 0) + 1);
      if (seriesLabelValue(series, name) !== seriesLabelValue(first, name)) differing.add(name);
    }
  for (const name of Object.keys(first.labels))
    if ((counts.get(name) ?? 0) < others.length) differing.add(name);
  return [...differing].filter((name) => name !== "status" || !isCondition(first));
}
