/**
 * Turns the entries of a log into the outages of each component. Overlapping tickets are merged, and a ticket
 * that was left open by mistake gets an estimated end.
 */

import { pluralize } from "../format/format.ts";
import { type Log, type LogEntry, type Period, spanning } from "./log.ts";

export interface Outage extends LogEntry {
  /**
   * True if the end is estimated from the log's median outage duration, because the ticket was still open
   * when the component failed again.
   */
  readonly isEndGuessed?: true;
}

export interface Outages<Part> {
  /**
   * The outages of each component, sorted by start and not overlapping. The list is empty for a monitored
   * component that never failed.
   */
  readonly byPart: ReadonlyMap<Part, readonly Outage[]>;
  readonly watched: ReadonlyMap<Part, Period> | undefined;
  /** The names in the log that match no component, the most frequent first. */
  readonly unknown: readonly string[];
  readonly notes: readonly string[];
}

/** Returns the distinct component names in a log. */
export function namesIn({ entries, watched }: Log): string[] {
  return [...new Set([...entries.map(({ part }) => part), ...(watched?.keys() ?? [])])];
}

/**
 * Groups the outages in `log` by component. `partOf` resolves a name to a component and is called once per
 * name.
 */
export function outagesByPart<Part>(log: Log, partOf: (name: string) => Part | undefined): Outages<Part> {
  const parts = new Map(namesIn(log).map((name) => [name, partOf(name)]));
  const byPart = new Map<Part, Outage[]>();
  const watched = new Map<Part, Period>();
  const unknown = new Map<string, number>();
  for (const [name, part] of parts) {
    const period = log.watched?.get(name);
    if (part === undefined) unknown.set(name, 0);
    else byPart.set(part, []);
    if (part !== undefined && period !== undefined) watched.set(part, spanning(period, watched.get(part)));
  }
  const medianLength = medianDuration(log.entries);
  let [merged, forgotten] = [0, 0];
  for (const entry of log.entries) {
    const outages = byPart.get(parts.get(entry.part) as Part);
    if (outages === undefined) {
      unknown.set(entry.part, (unknown.get(entry.part) ?? 0) + 1);
      continue;
    }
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
      outages[last] = { ...outages[last], end: endOfBoth(outages[last], entry, log.isSampled) };
      merged++;
    }
  }
  return {
    byPart,
    watched: log.watched && watched,
    unknown: [...unknown].sort((a, b) => b[1] - a[1]).map(([name]) => name),
    notes: notesOn(merged, forgotten),
  };
}

/**
 * Returns the end time of an outage that two overlapping log entries describe, normally the later end. If
 * only one entry has ended, a ticket log uses that end, whereas in a log of monitoring samples (`isSampled`)
 * the outage stays open.
 */
function endOfBoth(a: LogEntry, b: LogEntry, isSampled: boolean): number {
  const later = Math.max(a.end, b.end);
  return later < Infinity || isSampled ? later : Math.min(a.end, b.end);
}

/** Returns the median duration of the outages that have ended, in seconds. */
function medianDuration(entries: readonly LogEntry[]): number {
  const ended = Float64Array.from(entries, ({ start, end }) => end - start).filter(Number.isFinite);
  return ended.sort()[ended.length >> 1] ?? 0;
}

function notesOn(merged: number, forgotten: number): string[] {
  const notes = [];
  if (merged > 0)
    notes.push(
      `${pluralize(merged, "outage")} overlapped an earlier outage of the same component and ${merged === 1 ? "was" : "were"} merged with it.`,
    );
  if (forgotten > 0)
    notes.push(
      `${pluralize(forgotten, "ticket was", "tickets were")} still open when the same component failed again. The log's median duration is assumed instead.`,
    );
  return notes;
}
