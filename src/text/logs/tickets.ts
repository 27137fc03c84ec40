/** Reads a log that has one row per incident, as exported by ticket systems, PagerDuty and status pages. */

import { pluralize } from "../format/format.ts";
import { type LogColumnRole, namedColumns, usualColumns, zoneOfColumn } from "./columns.ts";
import type { Log, LogColumn, LogEntry, LogOptions } from "./log.ts";
import { FILE_START, type LogCell, type LogProblems } from "./problems.ts";
import { LogTimeReader, type TimeCell } from "./time-reader.ts";

/** A table of tickets: the rows of a CSV file or the records of a JSON list. */
export interface TicketRows {
  readonly names: readonly string[];
  readonly length: number;
  cell(row: number, column: number): LogCell;
  /** Sentences about the records that were skipped while building the table. */
  readonly notes?: readonly string[];
}

type TicketColumns = Readonly<Record<LogColumnRole, readonly number[]>>;

interface Ticket {
  readonly parts: readonly string[];
  readonly start: TimeCell;
  readonly end: TimeCell | undefined;
  readonly cause: string;
}

/** Matches the placeholders that programs and people write for an empty cell. */
const EMPTY_CELL = /^(|-+|–|—|\?|null|nil|none|n\/?a|#n\/a|nan|nat|unknown|\(empty\))$/i;
const NO_END = /^(open|ongoing|unresolved|0|000[01]-.*|1970-01-01([T ]00:00.*)?|9999-.*)$/i;
const NO_INCIDENT = /^(cancell?ed|rejected|declined|duplicate)$/i;
const OVER = /^(closed|resolved|done|completed?|fixed)$/i;

/** The reasons for skipping a row, phrased to follow a count such as "3 rows". */
const SKIPPED = {
  part: "with no host or other component",
  time: "with no start or end time",
  cancelled: "with a canceled, rejected or duplicate status",
  closed: "with a closed status but no end time",
};

/** Returns true if `names` includes a start column and an end column, which every ticket log needs. */
export function isHeaderOfLog(names: readonly string[], options: LogOptions): boolean {
  return columnsFor(names, "start", options.start).length * columnsFor(names, "end", options.end).length > 0;
}

/**
 * Converts a table of tickets to an outage log. Throws a LogError if columns are missing or values are
 * invalid.
 */
export function readTickets(rows: TicketRows, options: LogOptions, problems: LogProblems): Log {
  const columns = columnsOf(rows.names, options, problems);
  const { tickets, skipped } = ticketsIn(rows, columns, problems);
  const notes = [...(rows.notes ?? []), ...skipped];
  const cells = tickets.flatMap(({ start, end }) => (end === undefined ? [start] : [start, end]));
  const times = new LogTimeReader(cells, options, problems);
  const entries = tickets.flatMap(({ parts, cause, ...ticket }): LogEntry[] => {
    const start = times.read(ticket.start);
    const end = ticket.end === undefined ? Infinity : times.read(ticket.end, start);
    if (end < start) problems.add(ticket.end as LogCell, "the end time is before the start time");
    return parts.map((part) => ({ part, start, end, cause }));
  });
  problems.check();
  if (entries.length === 0)
    throw problems.fatal(FILE_START, ["the log contains no outages", ...notes].join(". "));
  const open = tickets.filter(({ end }) => end === undefined).length;
  if (open > 0)
    notes.push(
      `${pluralize(open, "outage has no end time and is", "outages have no end time and are")} treated as ongoing.`,
    );
  entries.sort((a, b) => a.start - b.start);
  return {
    entries,
    columns: (["start", "end", "part", "cause"] as const).flatMap((role): LogColumn[] =>
      columns[role].slice(0, 1).map((i) => ({ role, name: rows.names[i], isGuessed: !options[role] })),
    ),
    first: entries[0].start,
    last: times.last,
    resolution: times.resolution,
    isSampled: false,
    notes,
    assumed: times.assumed(),
  };
}

function columnsFor(
  names: readonly string[],
  role: LogColumnRole,
  requestedName: string | undefined,
): number[] {
  return requestedName === undefined ? usualColumns(names, role) : namedColumns(names, requestedName);
}

function columnsOf(names: readonly string[], options: LogOptions, problems: LogProblems): TicketColumns {
  const [start, end, part, cause] = (["start", "end", "part", "cause"] as const).map((role) => {
    const requestedName = options[role];
    const columns = columnsFor(names, role, requestedName);
    if (requestedName !== undefined && columns.length === 0) throw problems.noColumn(requestedName, names);
    if (columns.length === 0 && (role === "start" || role === "end")) {
      const usual = role === "start" ? '"start", "Created", "opened_at"' : '"end", "Resolved", "closed_at"';
      const message = `no ${role} time column was found (such as ${usual}); specify it with ${problems.option(role, "NAME")}`;
      throw problems.fatal(FILE_START, message, true);
    }
    return columns;
  });
  const service = options.withServices && options.part === undefined ? usualColumns(names, "service") : [];
  return { start, end, part, cause, service, status: usualColumns(names, "status") };
}

function ticketsIn(
  rows: TicketRows,
  columns: TicketColumns,
  problems: LogProblems,
): { tickets: Ticket[]; skipped: string[] } {
  const zones = new Map([...columns.start, ...columns.end].map((i) => [i, zoneOfColumn(rows.names[i])]));
  const tickets: Ticket[] = [];
  const skipped = new Map<string, number>();
  const skip = (why: string) => skipped.set(why, (skipped.get(why) ?? 0) + 1);
  for (let row = 0; row < rows.length; row++) {
    const filled = (role: LogColumnRole): TimeCell[] =>
      columns[role]
        .map((column) => ({ ...rows.cell(row, column), zone: zones.get(column) }))
        .filter(({ text }) => !EMPTY_CELL.test(text));
    const [start] = filled("start");
    // Skip repeated header lines, which concatenated exports contain.
    if (start?.text.replace("\uFEFF", "") === rows.names[columns.start[0]]) continue;
    const end = filled("end").find(({ text }) => !NO_END.test(text));
    const status = filled("status")[0]?.text ?? "";
    const named = [filled("part"), filled("service")].map(partsIn).find(({ length }) => length > 0);
    const parts = columns.part.length === 0 ? [""] : named;
    if (parts === undefined) skip(SKIPPED.part);
    else if (NO_INCIDENT.test(status)) skip(SKIPPED.cancelled);
    else if (start === undefined && end === undefined) skip(SKIPPED.time);
    else if (start === undefined) problems.add(rows.cell(row, columns.start[0]), "the start time is missing");
    else if (end === undefined && OVER.test(status)) skip(SKIPPED.closed);
    else tickets.push({ parts, start, end, cause: filled("cause")[0]?.text ?? "" });
  }
  const counts = [...skipped].map(([why, count]) => `${pluralize(count, "row")} ${why}`);
  return { tickets, skipped: counts.length === 0 ? [] : [`Skipped ${counts.join("; ")}.`] };
}

/** Returns the distinct component names in `cells`. One cell can list several, as in `esx01, esx02`. */
function partsIn(cells: readonly LogCell[]): string[] {
  const names = cells.flatMap(({ text }) => text.split(/[,;|\n]/)).map((name) => name.trim());
  return [...new Set(names)].filter((name) => name !== "");
}
