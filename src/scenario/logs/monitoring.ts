/** Combines what several monitored series show about one component, and finds the gaps in the data. */
import { formatCountWithNoun, formatDuration } from "../../text/format/format.ts";
import { formatUtcTime } from "../../text/format/moment.ts";
import type { OutageLogEntry, ParsedOutageLog, Period, UpAndDownPeriods } from "./log.ts";
import { periodAt, subtractPeriods, totalPeriodDuration, unionOfPeriods } from "./periods.ts";

/**
 * How long Prometheus repeats the last sample of a series that has stopped without a staleness marker, in
 * seconds. This is the default of its flag `--query.lookback-delta`.
 */
const LOOKBACK = 300;

/**
 * Combines several sources of samples of one component. The samples are `step` seconds apart. The component
 * is up while any source reports it up, and down while a source reports it down and none reports it up.
 *
 * As an exception, a down period counts as unobserved if no source changed to down during that period or up
 * to `max(step, LOOKBACK)` seconds before it. This happens when an exporter has long been down and the series
 * that showed the host to be up merely stops.
 */
export function combineMonitoredStates(sources: readonly UpAndDownPeriods[], step: number): UpAndDownPeriods {
  if (sources.length === 1) return sources[0];
  const up = unionOfPeriods(sources.flatMap((source) => source.up));
  const reports = sources.flatMap((source) => source.down);
  const failures = Float64Array.from(reports, ({ from }) => from).sort();
  const delay = Math.max(step, LOOKBACK);
  let next = 0;
  const down = subtractPeriods(unionOfPeriods(reports), up).filter(({ from, until }) => {
    while (failures[next] < from - delay) next++;
    return failures[next] < until;
  });
  return { up, down };
}

/** Returns the outages of a component. One that lasts until `last`, the end of the log, is still open. */
export function outagesFromDownPeriods(
  { down }: UpAndDownPeriods,
  part: string,
  last: number,
): OutageLogEntry[] {
  return down.map(({ from, until }) => ({
    part,
    start: from,
    end: until >= last ? Infinity : until,
    cause: "",
  }));
}

/**
 * Returns the periods in which a component's failures could be observed. Each lasts from an up sample to the
 * next gap in the samples. An outage that was already in progress when the samples began or resumed is
 * therefore excluded.
 */
export function failureObservablePeriods(states: UpAndDownPeriods): Period[] {
  return periodsWithSamples([states]).flatMap(({ from, until }) => {
    const firstUp = periodAt(states.down, from)?.until ?? from;
    return firstUp < until ? [{ from: firstUp, until }] : [];
  });
}

/** Returns the periods in which any of `components` has samples. */
export function periodsWithSamples(components: Iterable<UpAndDownPeriods>): Period[] {
  return unionOfPeriods([...components].flatMap(({ up, down }) => [...up, ...down]));
}

/**
 * Returns notes on the time in `log` for which `components` have no samples. `treatment` is a sentence,
 * included in each note, that says how this time is treated.
 */
export function missingSampleNotes(
  log: ParsedOutageLog,
  components: readonly UpAndDownPeriods[],
  treatment: string,
): string[] {
  const sampled = periodsWithSamples(log.watched?.values() ?? []);
  const gaps = subtractPeriods([{ from: log.first, until: log.last }], sampled);
  const sampledTime = totalPeriodDuration(sampled);
  // Ignore missing time that is shorter than one sampling interval, because series of raw samples begin and
  // end at different moments within an interval.
  const missing = components
    .map((states) => sampledTime - totalPeriodDuration(states.up) - totalPeriodDuration(states.down))
    .filter((time) => time > log.resolution - 0.001);
  const notes: string[] = [];
  if (gaps.length > 0) {
    const where = `${formatCountWithNoun(gaps.length, "gap")}, starting ${formatUtcTime(gaps[0].from)}`;
    notes.push(
      `No series has samples for ${formatDuration(totalPeriodDuration(gaps))} (${where}). ${treatment} An outage may have taken Prometheus down with it, and would then be missing from the log.`,
    );
  }
  if (missing.length > 0) {
    const total = formatDuration(missing.reduce((sum, time) => sum + time));
    notes.push(
      `${formatCountWithNoun(missing.length, "component has", "components have")} no samples for a total of ${total} while other series do. ${treatment} An outage may have removed a target from Prometheus or taken its Prometheus server down, and would then be missing from the log.`,
    );
  }
  return notes;
}
