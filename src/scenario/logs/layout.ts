/**
 * Detects the layout of a log: which columns give the start, end and duration, or whether rows are events.
 */
import {
  columnIndicesNamed,
  detectColumnsByRole,
  normalizedColumnName,
  type OutageLogColumnRole,
} from "./columns.ts";
import { findStartOrEndColumn } from "./events.ts";
import {
  type DurationColumnKind,
  durationKindImpliedByColumn,
  parseOutageLogDuration,
  timeUnitImpliedByColumn,
} from "./lengths.ts";
import { type OutageLogProblemCollector, quoteForTerminal, WHOLE_FILE_POSITION } from "./problems.ts";
import { INSPECTED_COLUMNS_MAX, type OutageLogTable, type OutageLogTableOptions } from "./table.ts";
import { dateColumns, isDate, isTimeOfDay } from "./time-fields.ts";

/** The columns of a log by role. In a log of events, `start` holds the time of each event. */
export type OutageLogLayout = Readonly<
  Record<"start" | "end" | "duration" | "event" | "part" | "service" | "cause", readonly number[]>
>;

/**
 * Returns predicates that test whether a line of a CSV log is its header, ordered from strictest to loosest.
 */
export function headerLinePredicates(
  options: OutageLogTableOptions,
): ((names: readonly string[]) => boolean)[] {
  const has = (names: readonly string[], role: OutageLogColumnRole, name?: string) =>
    (name === undefined ? detectColumnsByRole(names, role) : columnIndicesNamed(names, name)).length > 0;
  const rolesIn = (names: readonly string[]) =>
    names.filter((name) => name !== "").length < 2 || names.some(isDate)
      ? 0
      : [
          has(names, "start", options.start) || has(names, "time"),
          has(names, "end", options.end),
          has(names, "part", options.part),
          has(names, "status"),
          names.some((name) => name === options.duration || durationKindImpliedByColumn(name) !== undefined),
        ].filter(Boolean).length;
  return [
    (names) => has(names, "start", options.start) && has(names, "end", options.end) && !names.some(isDate),
    (names) => rolesIn(names) > 1,
    (names) => rolesIn(names) > 0,
  ];
}

/**
 * Returns the layout of `table`. Throws an OutageLogError if a column is missing or its meaning is ambiguous.
 */
export function detectOutageLogLayout(
  table: OutageLogTable,
  options: OutageLogTableOptions,
  problems: OutageLogProblemCollector,
): OutageLogLayout {
  const { names } = table;
  const [start, end, duration, part, cause] = (["start", "end", "duration", "part", "cause"] as const).map(
    (role) => {
      const name = options[role];
      if (name === undefined) return role === "duration" ? [] : detectColumnsByRole(names, role);
      const columns = columnIndicesNamed(names, name);
      if (columns.length === 0) throw problems.noColumn(name, names);
      return columns;
    },
  );
  if (options.start !== undefined && options.end !== undefined && options.duration !== undefined)
    throw problems.fatal(WHOLE_FILE_POSITION, "specify only two of the start, end and duration columns");
  const service =
    options.withServices && options.part === undefined ? detectColumnsByRole(names, "service") : [];
  const named = { start, end, duration, event: [], part, service, cause: options.withoutCauses ? [] : cause };
  return { ...named, ...timeColumns(table, named, options, problems) };
}

/** Matches the names of columns with the date on which a component's life began. */
const IN_SERVICE = /install|deploy|commission|purchas|manufactur|inservice|built|birth|warranty/;

function timeColumns(
  table: OutageLogTable,
  named: OutageLogLayout,
  options: OutageLogTableOptions,
  problems: OutageLogProblemCollector,
): Partial<OutageLogLayout> {
  const { names } = table;
  const isDuration = (column: number) =>
    durationKindImpliedByColumn(names[column]) !== undefined && holdsLengths(table, column);
  const holdsDates = (column: number) => table.mostly(column, isDate);
  // A column with a name such as "Recovery time" or "Down (min)" may hold durations instead of timestamps.
  let start = named.start.filter((i) => options.start !== undefined || !isDuration(i));
  let end = named.end.filter(
    (i) =>
      options.end !== undefined ||
      !isDuration(i) ||
      (start.length > 0 && (!start.some(holdsDates) || table.mostly(i, isTimeOfDay))),
  );
  if (named.duration.length === 0 && start.length > 0 && end.length > 0) return { start, end };

  const dates = dateColumns(table);
  const plain = names.map(normalizedColumnName);
  if (start.length === 0 && options.end === undefined) start = dates.filter((i) => plain[i] === "downtime");
  if (end.length === 0) end = dates.filter((i) => plain[i] === "uptime");
  const others = dates.filter((i) => !end.includes(i) && !IN_SERVICE.test(plain[i]));
  const times = detectColumnsByRole(names, "time");
  if (start.length === 0 && (options.end === undefined || options.duration === undefined))
    start = times.filter((i) => others.includes(i) || /date|when/.test(plain[i])).slice(0, 1);
  if (named.duration.length === 0 && start.length > 0 && end.length > 0) return { start, end };

  const ofKind = (kind: DurationColumnKind) =>
    [...names.keys()]
      .slice(0, INSPECTED_COLUMNS_MAX)
      .filter((i) => durationKindImpliedByColumn(names[i]) === kind && isDuration(i));
  const isClockOfDate = (i: number) => plain[i] === "time" && table.mostly(i, isTimeOfDay);
  const length = [...named.duration, ...ofKind("repair"), ...ofKind("length"), ...ofKind("quantity")].find(
    (i) => named.duration.includes(i) || !isClockOfDate(i),
  );
  const isUnusual = start.length === 0 && end.length === 0 && others.length === 1;
  const time = start[0] ?? (isUnusual ? others[0] : times[0]);
  if (time !== undefined && end.length === 0 && named.duration.length === 0) {
    const event = findStartOrEndColumn(table, time, named.part[0], length !== undefined && length !== time);
    if (event !== undefined) return { start: [time], end, event: [event] };
  }

  const kind = length === undefined ? undefined : durationKindImpliedByColumn(names[length]);
  const isSpecified = named.duration.length > 0 || options.start !== undefined || options.end !== undefined;
  const isCensored = plain.some((name) => /censored|^suspen|^(still)?running$/.test(name));
  const isTableOfDurations =
    !isSpecified &&
    (ofKind("lifetime").length > 0 ||
      (isCensored && kind !== "length") ||
      ((kind === "quantity" || (kind !== "repair" && start.length === 0)) &&
        dates.some((i) => IN_SERVICE.test(plain[i]))));
  const hasTimes = start.length + others.length > 0 || end.some(holdsDates);
  if (length === undefined || isTableOfDurations || !hasTimes) {
    const role = start.length === 0 ? "start" : "end";
    const usual = role === "start" ? '"start", "Created", "opened_at"' : '"end", "Resolved", "closed_at"';
    const or = role === "end" ? `, or a column of durations with ${problems.option("duration", "NAME")}` : "";
    const mayBeEvents = role === "end" && dates.length === 1 && !isTableOfDurations;
    const events = mayBeEvents ? '; if each row is an event, add a column with "down" and "up"' : "";
    const message = `no ${role} time column was found (such as ${usual}); specify it with ${problems.option(role, "NAME")}${or}${events}`;
    throw problems.fatal(WHOLE_FILE_POSITION, message, isTableOfDurations || dates.length === 0);
  }

  const isAge = kind === "quantity" && !start.some((i) => /start|beg[ai]n|down|outage/.test(plain[i]));
  if (!isSpecified && (isCensored || isAge)) {
    const column = problems.describe({ text: names[length] }, "the column of durations");
    const lifetimes = options.namedBy === "command" ? ", or fit them as lifetimes with --column NAME" : "";
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      `${column} may hold the durations of outages or lifetimes; read them as outages with ${problems.option("duration", "NAME")}${lifetimes}`,
    );
  }
  const duration = [length];
  if (start.length > 0 && options.end === undefined) return { start, end: [], duration };
  if (end.length > 0) return { start: [], end, duration };
  if (!isUnusual)
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      `several columns have dates; specify the start of each outage with ${problems.option("start", "NAME")}`,
    );
  table.notes.push(
    `${quoteForTerminal(names[time])} is read as the start of each outage. If it is the end, use ${problems.option("end", "NAME")}.`,
  );
  return { start: [time], end, duration };
}

/** Returns whether a column holds durations. An empty column counts only if its name includes a unit. */
function holdsLengths(table: OutageLogTable, column: number): boolean {
  if (table.sample(column).length === 0) return timeUnitImpliedByColumn(table.names[column]) !== undefined;
  return table.mostly(
    column,
    (text) => !isDate(text) && (/^-?\d/.test(text) || parseOutageLogDuration(text, "h") !== "invalid"),
  );
}
