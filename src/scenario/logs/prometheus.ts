/**
 * Reads outages from a Prometheus /api/v1/query_range response. It supports `up`, `probe_success` and any
 * other metric that is 1 while a component works and 0 otherwise, as well as `kube_node_status_condition` and
 * `ALERTS`, which is present only while an alert is active.
 */

import { formatCountWithNoun } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { OutageLogOptions, ParsedOutageLog, Period, UpAndDownPeriods } from "./log.ts";
import { combineMonitoredStates, outagesFromDownPeriods, periodsWithSamples } from "./monitoring.ts";
import { subtractPeriods, unionOfPeriods } from "./periods.ts";
import { type OutageLogPathOrigin, type OutageLogProblemCollector, WHOLE_FILE_POSITION } from "./problems.ts";
import {
  formatNamesInParentheses,
  parseSeriesSamples,
  type SeriesSamples,
  sampleRunLimiter,
  seriesInResponse,
} from "./prometheus-response.ts";
import {
  assignSeriesToComponents,
  type ComponentSeries,
  differingLabels,
  isAlertSeries,
  isOneWhenDown,
  selectUpDownSeries,
  seriesLabelValue,
} from "./prometheus-series.ts";
import { inferQueryStep, SAMPLE_GAP_THRESHOLD_STEPS, samplingIntervalOfSeries } from "./prometheus-step.ts";
import { rowsWhere } from "./where.ts";

export { isPrometheusResponse } from "./prometheus-response.ts";

/**
 * Converts a Prometheus range query response to an outage log. Throws an OutageLogError if the response is
 * invalid.
 */
export function outageLogFromPrometheus(
  json: unknown,
  options: OutageLogOptions,
  problems: OutageLogProblemCollector,
): ParsedOutageLog {
  const { namedBy } = options;
  const response = seriesInResponse(json, namedBy, problems);
  const labels = [...new Set(response.series.flatMap((one) => Object.keys(one.labels)))];
  const cell = (row: number, column: number) => ({
    text: seriesLabelValue(response.series[row], labels[column]),
  });
  const { kept, notes = [] } = rowsWhere(
    { names: labels, length: response.series.length, cell },
    options.where,
    problems,
  );
  if (kept?.length === 0)
    throw problems.fatal(WHOLE_FILE_POSITION, `no series is left; correct --where. ${notes[0]}`);
  const relevant = selectUpDownSeries(
    kept?.map((row) => response.series[row]) ?? response.series,
    namedBy,
    problems,
  );
  const {
    series: named,
    label,
    notes: labelNotes,
  } = assignSeriesToComponents(relevant.series, options, problems);
  const series = named.map((one) => ({ ...one, samples: parseSeriesSamples(one, problems) }));
  if (series.every(({ samples }) => samples.values.every(Number.isNaN)))
    throw problems.fatal({ text: "NaN" }, 'every sample is NaN; query a 0/1 metric such as up{job="..."}');
  const isEverUp = series.some((one) => one.samples.values.includes(isOneWhenDown(one) ? 0 : 1));
  // Also use the timestamps of skipped alerts, such as pending ones, to infer the query's step, because they
  // are sampled at that step too.
  const used = new Set(named.map(({ values }) => values));
  const unusedAlerts = response.series.filter(
    (one) => !isEverUp && seriesLabelValue(one, "__name__") === "ALERTS" && !used.has(one.values),
  );
  const samples = [
    ...series.map((one) => one.samples),
    ...unusedAlerts.map((one) => parseSeriesSamples(one, problems)),
  ];
  const stepMs = inferQueryStep(
    samples.map(({ times }) => times),
    !isEverUp,
    options.step,
    problems,
  );
  const step = stepMs / 1000;
  const countRow = sampleRunLimiter(problems);
  const byPart = groupByKey(series, ({ part }) => part);
  const watched = new Map(
    byPart.map(([part, ofPart]) => {
      const runs = ofPart.map((one) => ({
        isInverted: isOneWhenDown(one),
        ...runsOf(
          one.samples,
          isEverUp ? samplingIntervalOfSeries(one.samples.times, stepMs) : stepMs,
          countRow,
        ),
      }));
      return [part, statesOf(runs, step)];
    }),
  );
  const sampled = periodsWithSamples(watched.values());
  if (sampled.length === 0)
    throw problems.fatal(WHOLE_FILE_POSITION, "the samples cover no time; query a longer period");
  const last = sampled[sampled.length - 1].until;
  return {
    entries: [...watched]
      .flatMap(([part, states]) => outagesFromDownPeriods(states, part, isEverUp ? last : Infinity))
      .sort((a, b) => a.start - b.start),
    columns:
      label === undefined ? [] : [{ role: "part", name: label, isGuessed: options.part === undefined }],
    first: sampled[0].from,
    last,
    resolution: step,
    isSampled: true,
    ...(isEverUp && { watched }),
    notes: [
      ...response.notes,
      ...notes,
      ...relevant.notes,
      ...labelNotes,
      ...(series.every(isAlertSeries) ? alertNotes(series, namedBy) : joinNotes(byPart, isEverUp, namedBy)),
      ...(isEverUp ? [] : [ONLY_OUTAGES]),
      ...(series.every(mayBeAggregatedAlert) ? [ONLY_ONES] : []),
      ...unusedNotes(samples, options),
    ],
    assumed: [
      `Samples are ${formatCountWithNoun(step, "second")} apart. Shorter outages are either missed or rounded up to that interval.`,
    ],
  };
}

const ONLY_OUTAGES =
  'The response has samples only during outages, so time in which Prometheus was down counts as uptime. Query up{job="..."} to exclude that time.';

const ONLY_ONES =
  'Every sample is 1, which is read as up. If the query aggregates ALERTS, keep the label "alertname", so that 1 is read as down.';

function mayBeAggregatedAlert(series: ComponentSeries & { readonly samples: SeriesSamples }): boolean {
  return (
    seriesLabelValue(series, "__name__") === "" &&
    !isOneWhenDown(series) &&
    !series.samples.values.includes(0)
  );
}

/** The periods, in seconds since the Unix epoch, in which a series is 0 and in which it is 1. */
interface SampleRuns {
  readonly zeros: readonly Period[];
  readonly ones: readonly Period[];
}

/**
 * Compresses samples into runs of equal values. A sample lasts until the next one, or for `stepMs` if the
 * next one is missing. A NaN sample counts as missing.
 */
function runsOf({ times, values }: SeriesSamples, stepMs: number, countRow: () => void): SampleRuns {
  // If the step is a whole number of seconds, round times to seconds, because fractions would only add
  // rounding errors to durations.
  const seconds = (time: number) => (stepMs % 1000 === 0 ? Math.round(time / 1000) : time / 1000);
  const runs: Period[][] = [[], []];
  let first = 0;
  for (let i = 0; i < times.length; i++) {
    const hasNext = times[i + 1] - times[i] < SAMPLE_GAP_THRESHOLD_STEPS * stepMs;
    if (hasNext && Object.is(values[i + 1], values[i])) continue;
    countRow();
    const until = hasNext ? times[i + 1] : times[i] + stepMs;
    runs[values[i]]?.push({ from: seconds(times[first]), until: seconds(until) });
    first = i + 1;
  }
  return { zeros: unionOfPeriods(runs[0]), ones: unionOfPeriods(runs[1]) };
}

/**
 * Returns when a component was up and down according to all its series. An inverted series, such as an alert,
 * is 1 during a failure. The inverted series together count as one source, which is down while any is 1.
 */
function statesOf(series: readonly (SampleRuns & { isInverted: boolean })[], step: number): UpAndDownPeriods {
  const direct = series
    .filter((one) => !one.isInverted)
    .map(({ ones, zeros }) => ({ up: ones, down: zeros }));
  const inverted = series.filter((one) => one.isInverted);
  if (inverted.length === 0) return combineMonitoredStates(direct, step);
  const down = unionOfPeriods(inverted.flatMap(({ ones }) => ones));
  const anyDown = unionOfPeriods([...down, ...direct.flatMap((states) => states.down)]);
  const up = subtractPeriods(unionOfPeriods(inverted.flatMap(({ zeros }) => zeros)), anyDown);
  return combineMonitoredStates([...direct, { up, down }], step);
}

/** Explains how the series of one component were combined, if any component has several. */
function joinNotes(
  byPart: readonly (readonly [string, readonly ComponentSeries[]])[],
  isEverUp: boolean,
  namedBy: OutageLogPathOrigin,
): string[] {
  const differences = byPart.map(([, series]) => differingLabels(series)).filter(({ length }) => length > 0);
  if (differences.length === 0) return [];
  const rule = isEverUp ? "up while any of its series is up" : "down while any of its series is down";
  return [
    `${formatCountWithNoun(differences.length, "component has", "components have")} several series with different labels${formatNamesInParentheses(differences.flat(), namedBy)}. A component counts as ${rule}. To use one job only, query up{job="..."}.`,
  ];
}

function alertNotes(series: readonly ComponentSeries[], namedBy: OutageLogPathOrigin): string[] {
  const names = new Set(series.map((one) => seriesLabelValue(one, "alertname")));
  const parts = new Set(series.map(({ part }) => part));
  if (names.size > 1)
    return [
      `The response has ${names.size} different alerts${formatNamesInParentheses(names, namedBy)}, and each counts as an outage while it fires. To use one alert only, query ALERTS{alertname="..."}.`,
    ];
  return parts.size < series.length
    ? [
        'A component with several series of the alert counts as down while any of them fires. To use one job only, add job="..." to the query.',
      ]
    : [];
}

/** Returns notes on the NaN samples and the column options that were ignored. */
function unusedNotes(samples: readonly SeriesSamples[], options: OutageLogOptions): string[] {
  let missing = 0;
  for (const { values } of samples) for (const value of values) if (Number.isNaN(value)) missing++;
  return [
    ...(missing > 0 ? [`Treated ${formatCountWithNoun(missing, "NaN sample")} as missing.`] : []),
    ...(["start", "end", "cause"] as const)
      .filter((role) => options[role] !== undefined)
      .map((role) => `Ignored the specified ${role} column, because a Prometheus response has no columns.`),
  ];
}
