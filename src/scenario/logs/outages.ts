/**
 * Turns the entries of a log into the outages of each component. Tickets that overlap or touch are merged,
 * and a ticket that was left open by mistake gets an estimated end.
 */

import { formatCountWithNoun, formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatUtcTime } from "../../text/format/moment.ts";
import type { OutageLogEntry, ParsedOutageLog, Period, UpAndDownPeriods } from "./log.ts";
import {
  combineMonitoredStates,
  failureObservablePeriods,
  missingSampleNotes,
  outagesFromDownPeriods,
} from "./monitoring.ts";
import { periodAt, subtractPeriods, totalPeriodDuration } from "./periods.ts";

export type LoggedOutage = OutageLogEntry;

export interface GroupedComponentOutages<Part> {
  /**
   * The outages of each component, sorted by start and separated by uptime. The list is empty for a monitored
   * component that never failed.
   */
  readonly byPart: ReadonlyMap<Part, readonly LoggedOutage[]>;
  /**
   * The sorted periods in which each component's failures could be observed, if the log records them. Each
   * begins with the component up. An outage that reaches the end of a period has an unknown end.
   */
  readonly watched: ReadonlyMap<Part, readonly Period[]> | undefined;
  /** The names in the log that match no component, the most frequent first. */
  readonly unknown: readonly string[];
  readonly notes: readonly string[];
}

/** Returns the distinct component names in a log. */
export function componentNamesInOutageLog({ entries, watched }: ParsedOutageLog): string[] {
  return [...new Set([...entries.map(({ part }) => part), ...(watched?.keys() ?? [])])];
}

/**
 * Groups the outages in `log` by component. `partOf` resolves a name to a component and is called once per
 * name. `onGaps` is a sentence for the notes, which says how time without samples is treated.
 */
export function outagesByComponent<Part>(
  log: ParsedOutageLog,
  partOf: (name: string) => Part | undefined,
  onGaps = "That time is unobserved, and does not count as uptime.",
): GroupedComponentOutages<Part> {
  const parts = new Map(componentNamesInOutageLog(log).map((name) => [name, partOf(name)]));
  const byPart = new Map<Part, LoggedOutage[]>();
  const unknown = new Map<string, number>();
  for (const [name, part] of parts) {
    if (part === undefined) unknown.set(name, 0);
    else byPart.set(part, []);
  }
  for (const { part } of log.entries) if (unknown.has(part)) unknown.set(part, (unknown.get(part) ?? 0) + 1);
  const unknownNames = [...unknown].sort((a, b) => b[1] - a[1]).map(([name]) => name);
  if (log.watched !== undefined)
    return { ...monitoredOutages(log, log.watched, parts, onGaps), unknown: unknownNames };
  const medianLength = medianDuration(log.entries);
  let [merged, forgotten] = [0, 0];
  for (const entry of log.entries) {
    const outages = byPart.get(parts.get(entry.part) as Part);
    if (outages === undefined) continue;
    const last = outages.length - 1;
    if (
      outages[last]?.end === Infinity &&
      !log.isSampled &&
      entry.start > outages[last].start + medianLength
    ) {
      outages[last] = { ...outages[last], end: outages[last].start + medianLength, isEndGuessed: true };
      forgotten++;
    }
    if (last < 0 || (entry.start >= outages[last].end && entry.start > outages[last].start))
      outages.push(entry);
    else {
      const { isEndGuessed, ...earlier } = outages[last];
      // A recorded end takes precedence over an estimated one.
      if (isEndGuessed === entry.isEndGuessed)
        outages[last] = { ...outages[last], end: endOfBoth(earlier, entry, log.isSampled) };
      else if (isEndGuessed && entry.end < Infinity) outages[last] = { ...earlier, end: entry.end };
      merged++;
    }
  }
  // Join adjacent outages only after merging overlapping ones. An open ticket that starts when a closed
  // ticket ends must extend the closed outage. In the opposite order, the open ticket would be merged as a
  // duplicate.
  for (const [part, outages] of byPart) {
    const joined = withoutTouching(outages);
    merged += outages.length - joined.length;
    byPart.set(part, joined);
  }
  return { byPart, watched: undefined, unknown: unknownNames, notes: notesOn(merged, forgotten) };
}

/**
 * Merges two consecutive outages if the second starts exactly when the first ends, because the component was
 * never up between them.
 */
function withoutTouching(outages: readonly LoggedOutage[]): LoggedOutage[] {
  const joined: LoggedOutage[] = [];
  for (const outage of outages) {
    const last = joined.at(-1);
    if (last?.end === outage.start) joined[joined.length - 1] = { ...outage, ...last, end: outage.end };
    else joined.push(outage);
  }
  return joined;
}

/**
 * Returns the outages in a log that also records uptime. Several names may denote one component, which is
 * then up while any of them is up.
 */
function monitoredOutages<Part>(
  log: ParsedOutageLog,
  byName: ReadonlyMap<string, UpAndDownPeriods>,
  parts: ReadonlyMap<string, Part | undefined>,
  onGaps: string,
): Omit<GroupedComponentOutages<Part>, "unknown"> {
  const byPart = new Map<Part, OutageLogEntry[]>();
  const watched = new Map<Part, Period[]>();
  const components: UpAndDownPeriods[] = [];
  let joined = 0;
  for (const [part, names] of groupByKey([...parts.keys()], (name) => parts.get(name))) {
    if (part === undefined) continue;
    const states = combineMonitoredStates(
      names.flatMap((name) => byName.get(name) ?? []),
      log.resolution,
    );
    components.push(states);
    byPart.set(part, outagesFromDownPeriods(states, names[0], log.last));
    watched.set(part, failureObservablePeriods(states));
    if (names.length > 1) joined++;
  }
  const notes = missingSampleNotes(log, components, onGaps);
  if (joined > 0)
    notes.push(
      `${formatCountWithNoun(joined, "component has", "components have")} series under several names. A component counts as up while any of its series is up. To use one job only, query up{job="..."}.`,
    );
  return { byPart, watched, notes };
}

/**
 * Returns notes on what an estimate for `period` leaves out: time before or after the log's samples, and
 * outages that were already in progress when the samples began or resumed.
 */
export function unobservedTimeNotes<Part>(
  log: ParsedOutageLog,
  { byPart, watched }: GroupedComponentOutages<Part>,
  period: Period,
): string[] {
  if (watched === undefined) return [];
  const beyond = totalPeriodDuration(subtractPeriods([period], [{ from: log.first, until: log.last }]));
  const inProgress = [...watched].flatMap(([part, periods]) =>
    (byPart.get(part) ?? []).filter(
      ({ start }) => start >= period.from && start < period.until && periodAt(periods, start) === undefined,
    ),
  ).length;
  const notes = [];
  if (beyond >= log.resolution)
    notes.push(
      `The observation period extends ${formatDuration(beyond)} beyond the samples. That time is unobserved.`,
    );
  if (inProgress > 0)
    notes.push(
      `${formatCountWithNoun(inProgress, "outage was", "outages were")} already in progress when samples began or resumed. Without a known start, an outage counts as neither a failure nor a repair time.`,
    );
  return notes;
}

/**
 * Returns the end time of an outage that two overlapping log entries describe, normally the later end. If
 * only one entry has ended, a ticket log uses that end, whereas in a log of monitoring samples (`isSampled`)
 * the outage stays open.
 */
function endOfBoth(a: OutageLogEntry, b: OutageLogEntry, isSampled: boolean): number {
  const later = Math.max(a.end, b.end);
  return later < Infinity || isSampled ? later : Math.min(a.end, b.end);
}

/**
 * Returns the median duration of the outages that have ended, in seconds. If none has, it returns Infinity,
 * so that no end is estimated.
 */
function medianDuration(entries: readonly OutageLogEntry[]): number {
  const ended = Float64Array.from(entries, ({ start, end }) => end - start).filter(Number.isFinite);
  return ended.sort()[ended.length >> 1] ?? Infinity;
}

/**
 * Estimates the end of each open outage from the median duration of the outages that have ended. If none has
 * ended, the estimated duration is zero.
 */
export function withEstimatedOutageEnds(entries: readonly OutageLogEntry[]): OutageLogEntry[] {
  const median = medianDuration(entries);
  return entries.map((entry) =>
    entry.end < Infinity
      ? entry
      : { ...entry, end: entry.start + (median < Infinity ? median : 0), isEndGuessed: true },
  );
}

function notesOn(merged: number, forgotten: number): string[] {
  const notes = [];
  if (merged > 0)
    notes.push(
      `${formatCountWithNoun(merged, "outage")} overlapped or continued an earlier outage of the same component and ${merged === 1 ? "was" : "were"} merged with it.`,
    );
  if (forgotten > 0)
    notes.push(
      `${formatCountWithNoun(forgotten, "ticket was", "tickets were")} still open when the same component failed again. The log's median duration is assumed instead.`,
    );
  return notes;
}

/**
 * Returns a warning if the observation period ends in the future. `until` is its end, in seconds since the
 * Unix epoch.
 */
export function futurePeriodNotes(until: number): string[] {
  if (!(until > Date.now() / 1000)) return [];
  return [
    `The observation period ends in the future, at ${formatUtcTime(until)}. Time that has not passed counts as uptime, so specify an earlier --until.`,
  ];
}
