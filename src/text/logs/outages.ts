/** From the entries of a log to the outages of each part: two tickets of one outage are one, and one that was forgotten ends. */
import { counted, type Entry, type Log, type Period, spanning } from "./log.ts";

export interface Outage extends Entry {
  /** Its ticket was never closed though the part failed again: it is taken to have lasted as long as is usual in the log. */
  readonly isEndGuessed?: true;
}

export interface Outages<Part> {
  /** In the order of their starts, none overlapping; none of a part that was only watched. */
  readonly byPart: ReadonlyMap<Part, readonly Outage[]>;
  readonly watched: ReadonlyMap<Part, Period> | undefined;
  /** Names that are no part, the most frequent first. */
  readonly unknown: readonly string[];
  readonly notes: readonly string[];
}

/** All names in a log, once each. */
export function namesIn({ entries, watched }: Log): string[] {
  return [...new Set([...entries.map(({ part }) => part), ...(watched?.keys() ?? [])])];
}

/** `partOf` says which part a name is; it is asked once for each. */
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
  const usual = usualDuration(log.entries);
  let [merged, forgotten] = [0, 0];
  for (const entry of log.entries) {
    const own = byPart.get(parts.get(entry.part) as Part);
    if (own === undefined) {
      unknown.set(entry.part, (unknown.get(entry.part) ?? 0) + 1);
      continue;
    }
    const last = own.length - 1;
    if (own[last]?.end === Infinity && !log.isSampled && entry.start > own[last].start + usual) {
      own[last] = { ...own[last], end: own[last].start + usual, isEndGuessed: true };
      forgotten++;
    }
    if (last < 0 || (entry.start >= own[last].end && entry.start > own[last].start)) own.push(entry);
    else {
      own[last] = { ...own[last], end: endOfBoth(own[last], entry, log.isSampled) };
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

/** Of two tickets of one outage the one that was closed tells its end. */
function endOfBoth(one: Entry, other: Entry, isSampled: boolean): number {
  const later = Math.max(one.end, other.end);
  return later < Infinity || isSampled ? later : Math.min(one.end, other.end);
}

/** The median of those that ended, s. */
function usualDuration(entries: readonly Entry[]): number {
  const ended = Float64Array.from(entries, ({ start, end }) => end - start).filter(Number.isFinite);
  return ended.sort()[ended.length >> 1] ?? 0;
}

function notesOn(merged: number, forgotten: number): string[] {
  const notes = [];
  if (merged > 0)
    notes.push(
      `${counted(merged, "outage")} overlapped an earlier outage of the same component and ${merged === 1 ? "was" : "were"} merged with it.`,
    );
  if (forgotten > 0)
    notes.push(
      `${counted(forgotten, "ticket was", "tickets were")} still open when the same component failed again. The log's median duration is assumed instead.`,
    );
  return notes;
}
