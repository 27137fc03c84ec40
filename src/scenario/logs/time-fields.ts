/** Reads a time from a row of a log, joining a date and a time of day that are in separate columns. */
import { normalizedColumnName, timeZoneInColumnName } from "./columns.ts";
import { timeUnitImpliedByColumn } from "./lengths.ts";
import { type OutageLogProblemCollector, WHOLE_FILE_POSITION } from "./problems.ts";
import { INSPECTED_COLUMNS_MAX, isEmptyCell, type OutageLogTable } from "./table.ts";
import type { TimeCell } from "./time-reader.ts";
import { parseLoggedTimestamp } from "./times.ts";
import type { TimeZone } from "./zones.ts";

const TIME_OF_DAY =
  /^\d\d?(:\d\d(:\d\d([.,]\d+)?)?( ?[ap]\.?m\.?)?| ?[ap]m)( ?(Z|[+-]\d[\d:]*)| [A-Z]{3,4})?$/i;
/**
 * Matches a date in a language other than English. Such a column is recognized as holding dates, so that its
 * values can be reported as invalid times.
 */
const FOREIGN_DATE = /^(\d\d?\.?[ /-]\p{L}{3,12}\.?[ /-]\d{2,4}\b|\d{4}[年년])/u;
const MIDNIGHT = /[T ]00?:00(:00(\.0+)?)?$/;

/** Returns whether `text` is a calendar date or a recent Unix time, as opposed to a number or a duration. */
export function isDate(text: string): boolean {
  if (text.length < 6) return false;
  const time = parseLoggedTimestamp(text, "us") ?? parseLoggedTimestamp(text, "european");
  if (time === undefined || time.kind === "passed") return false;
  return /^[\d.]+$/.test(text) && time.kind !== "day"
    ? time.seconds > 9e8 && time.seconds < 3e9
    : time.seconds > 4e7;
}

export function isTimeOfDay(text: string): boolean {
  return TIME_OF_DAY.test(text);
}

/** Returns the indices of the columns that hold dates. */
export function dateColumns(table: OutageLogTable): number[] {
  return [...table.names.keys()]
    .slice(0, INSPECTED_COLUMNS_MAX)
    .filter((column) => table.mostly(column, (text) => isDate(text) || FOREIGN_DATE.test(text)));
}

/**
 * Where a time is read from: a column of timestamps, or a column of dates together with the column `clock`
 * that holds the times of day.
 */
interface TimeSource {
  readonly column: number;
  readonly clock?: number;
  /**
   * True if an end time takes its date from the start column. An end that is earlier in the day than the
   * start then falls on the next day.
   */
  readonly isDateShared?: boolean;
  readonly zone: TimeZone | undefined;
  readonly unit?: string;
}

/** Reads one time, such as the start or the end of an outage, from each row of a log. */
export class RowTimestampReader {
  readonly #table: OutageLogTable;
  readonly #sources: readonly TimeSource[];
  readonly #start: RowTimestampReader | undefined;

  /**
   * For a reader of end times, pass the reader of start times as `start`. It supplies the date for an end
   * that has only a time of day.
   */
  constructor(
    table: OutageLogTable,
    columns: readonly number[],
    problems: OutageLogProblemCollector,
    start?: RowTimestampReader,
  ) {
    this.#table = table;
    this.#start = start;
    this.#sources = columns.map((column) => this.#sourceOf(column, problems));
  }

  /**
   * Returns the time from the first of this reader's columns that is not empty in `row`. Values that match
   * `isAbsent` count as empty.
   */
  of(row: number, isAbsent?: RegExp): TimeCell | undefined {
    let found: TimeCell | undefined;
    for (const source of this.#sources) {
      if (found !== undefined) break;
      const cell = this.#cell(row, source);
      if (!isEmptyCell(cell.text) && !isAbsent?.test(cell.text)) found = cell;
    }
    return found;
  }

  #cell(row: number, { column, clock, isDateShared, zone, unit }: TimeSource): TimeCell {
    const { text, offset } = this.#table.read(row, column);
    if (clock === undefined) return { text, offset, zone, unit };
    const time = this.#table.read(row, clock);
    if (!isTimeOfDay(time.text))
      return isEmptyCell(time.text) && !isDateShared ? { text, offset, zone } : { ...time, zone };
    const startColumn = this.#start === undefined ? undefined : this.#start.#sources[0]?.column;
    const borrows = isEmptyCell(text) && startColumn !== undefined;
    const date = (borrows ? this.#table.read(row, startColumn).text : text).replace(MIDNIGHT, "");
    const clockText = time.text.replace(/^(\d+)(?= ?[ap])/i, "$1:00");
    return { text: `${date} ${clockText}`, offset, zone, isDateShared: isDateShared || borrows };
  }

  #sourceOf(column: number, problems: OutageLogProblemCollector): TimeSource {
    const table = this.#table;
    const zone = timeZoneInColumnName(table.names[column]);
    const stem = stemOf(table.names[column]);
    const columns = [...table.names.keys()].slice(0, INSPECTED_COLUMNS_MAX);
    const isDay = (text: string) => isDate(text) && !/\d:\d|^\d{9}/.test(text.replace(MIDNIGHT, ""));
    if (table.mostly(column, isTimeOfDay)) {
      const days = columns.filter((other) => table.mostly(other, isDay));
      const own = days.find((other) => stemOf(table.names[other]) === stem);
      const start = this.#start === undefined ? undefined : this.#start.#sources[0];
      const date = own ?? start?.column ?? (days.length === 1 ? days[0] : undefined);
      if (date === undefined || (own === undefined && start !== undefined && !days.includes(date)))
        throw problems.fatal(
          table.length > 0 ? table.peek(0, column) : WHOLE_FILE_POSITION,
          "this column has times of day, but no column has their dates; put the date and the time in one column",
        );
      const isDateShared = start?.column === date;
      return {
        column: date,
        clock: column,
        isDateShared,
        zone: zone ?? timeZoneInColumnName(table.names[date]),
      };
    }
    const isClock = (other: number) =>
      /time|hour|clock/i.test(table.names[other]) &&
      [stem, ...(this.#start === undefined ? [""] : [])].includes(stemOf(table.names[other])) &&
      table.mostly(other, isTimeOfDay);
    const clock = table.mostly(column, isDay) ? columns.find(isClock) : undefined;
    if (clock === undefined) return { column, zone, unit: timeUnitImpliedByColumn(table.names[column]) };
    return { column, clock, zone: zone ?? timeZoneInColumnName(table.names[clock]) };
  }
}

/** Returns a column name without the words for date and time, such as `start` for "Start Date". */
function stemOf(name: string): string {
  return normalizedColumnName(name).replaceAll(/date|time|day|hour|of|(at|on)$/g, "");
}
