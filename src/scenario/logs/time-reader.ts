/**
 * Parses the timestamps of one log, and uses all of them to resolve ambiguous ones. For example, 03/01 is in
 * March if the log also contains 03/25.
 */
import { DAY } from "../../text/units.ts";
import { secondsPerUnit } from "./lengths.ts";
import type { OutageLogCell, OutageLogProblemCollector } from "./problems.ts";
import { INSPECTED_COLUMNS_MAX, type OutageLogTable, type OutageLogTableOptions } from "./table.ts";
import {
  type DateOrder,
  EPOCH_SECONDS_MAX,
  impliedDateOrder,
  type OutageLogTimestamp,
  parseLoggedTimestamp,
  parseSpreadsheetTime,
} from "./times.ts";
import { type TimeZone, UTC, zonedTimeToEpoch } from "./zones.ts";

export interface TimeCell extends OutageLogCell {
  /** The time zone that the name of the cell's column specifies. */
  readonly zone?: TimeZone;
  /** The unit that the name of the cell's column specifies for plain numbers. */
  readonly unit?: string;
  /** True if the cell is an end time that takes its date from the outage's start. */
  readonly isDateShared?: boolean;
}

/** Matches a number that is too small to be a recent Unix time, and so counts from the start of the log. */
const SMALL_NUMBER = /^\d{1,7}([.,]\d+)?$/;

export class OutageLogTimeReader {
  /**
   * `last` is the latest time read so far, in seconds since the Unix epoch. `resolution` is the granularity
   * of those times in seconds: a day, a minute or a second.
   */
  last = -Infinity;
  resolution = DAY;
  readonly #zone: TimeZone | undefined;
  readonly #problems: OutageLogProblemCollector;
  readonly #order: DateOrder;
  readonly #isSpreadsheet: boolean;
  readonly #unit: string | undefined;
  readonly #isCounted: boolean;
  #usesOffsets: boolean | undefined;
  #isZoneAssumed = false;

  /**
   * Infers the time format from all `cells`. Throws an OutageLogError if neither `table` nor the `dates`
   * option determines whether the day or the month comes first. Small numbers without a unit are an error if
   * `requiresUnit` is set, and are otherwise seconds.
   */
  constructor(
    cells: readonly TimeCell[],
    table: OutageLogTable,
    { zone, dates, unit }: OutageLogTableOptions,
    problems: OutageLogProblemCollector,
    requiresUnit: boolean,
  ) {
    this.#zone = zone;
    this.#problems = problems;
    this.#order = dates ?? orderAmong(cells, table, problems);
    this.#isSpreadsheet = cells.every(
      (cell) => cell.unit === undefined && parseSpreadsheetTime(cell.text) !== undefined,
    );
    this.#isCounted = !this.#isSpreadsheet && cells.every(({ text }) => SMALL_NUMBER.test(text));
    this.#unit = unit;
    const bare =
      this.#isCounted && unit === undefined ? cells.find((cell) => cell.unit === undefined) : undefined;
    if (bare === undefined) return;
    const example = problems.option("unit", "d");
    if (requiresUnit)
      throw problems.fatal(
        bare,
        `${problems.describe(bare)} is neither a date nor a Unix time; if times count from the start of the log, specify their unit, such as ${example}`,
      );
    table.notes.push(
      `Times are plain numbers and are read as seconds. To change this, specify a unit, such as ${example}.`,
    );
  }

  /** True if the times are plain numbers that count from the start of the log. */
  get isCounted(): boolean {
    return this.#isCounted;
  }

  /** Updates `last` and `resolution` for an outage that lasted `duration` and ended at `end`. */
  include(end: number, duration: number): void {
    this.last = Math.max(this.last, end);
    if (duration % DAY !== 0) this.resolution = Math.min(this.resolution, duration % 60 === 0 ? 60 : 1);
  }

  /**
   * Returns the time in `cell` in seconds since the Unix epoch, or records a problem and returns NaN. For an
   * end time, pass the outage's `start` to resolve the hour that repeats when daylight saving time ends.
   * `later` is a number of seconds to add to the local time, for example to move an end to the next day.
   */
  read(cell: TimeCell, start = -Infinity, later = 0): number {
    const parsed = this.#parse(cell);
    const time = later === 0 ? parsed : parsed && { ...parsed, seconds: parsed.seconds + later };
    this.#usesOffsets ??= time && time.kind === "passed";
    if (time === undefined || this.#usesOffsets !== (time.kind === "passed")) {
      this.#problems.add(cell, `${this.#problems.describe(cell)} ${this.#describeProblem(cell, time)}`);
      return Number.NaN;
    }
    const zone = cell.zone ?? this.#zone;
    const seconds = zonedTimeToEpoch(time, zone ?? UTC, start);
    this.#isZoneAssumed ||= !time.hasZone && zone === undefined;
    this.last = Math.max(this.last, seconds);
    if (time.kind !== "day") this.resolution = Math.min(this.resolution, seconds % 60 === 0 ? 60 : 1);
    return seconds;
  }

  /** Returns sentences that describe the assumptions made about the times read so far. */
  assumed(): string[] {
    const other = this.#problems.option("zone", "Europe/Berlin");
    return [
      ...(this.#isSpreadsheet ? ["Times are read as spreadsheet serial dates (days since 1900)."] : []),
      ...(this.#isZoneAssumed
        ? [`Times without a time zone are read as UTC. To change this, specify a zone, such as ${other}.`]
        : []),
    ];
  }

  #parse({ text, unit }: TimeCell): OutageLogTimestamp | undefined {
    if (this.#isSpreadsheet) return parseSpreadsheetTime(text);
    if (!this.#isCounted) return parseLoggedTimestamp(text, this.#order);
    const seconds = Number(text.replace(",", ".")) * secondsPerUnit(this.#unit ?? unit ?? "s");
    return seconds < EPOCH_SECONDS_MAX ? { seconds, hasZone: true, kind: "passed" } : undefined;
  }

  #describeProblem({ text }: OutageLogCell, time: OutageLogTimestamp | undefined): string {
    if (time !== undefined)
      return "differs in kind from the first time in the log; use either dates or offsets such as 36h throughout";
    if (parseLoggedTimestamp(text, this.#order === "us" ? "european" : "us") === undefined)
      return "is not a valid time; use a format such as 2026-03-01 14:15, with an optional time zone";
    return `is not a valid date in the ${this.#order === "us" ? "month" : "day"}-first order used for this log; use one date order throughout`;
  }
}

function orderAmong(
  cells: readonly OutageLogCell[],
  table: OutageLogTable,
  problems: OutageLogProblemCollector,
): DateOrder {
  let ambiguous: OutageLogCell | undefined;
  for (const cell of cells) {
    const order = impliedDateOrder(cell.text);
    if (order === "either") ambiguous ??= cell;
    else if (order !== undefined) return order;
  }
  if (ambiguous === undefined) return "us";
  const order = orderElsewhere(table, ambiguous);
  if (order !== undefined) return order;
  const [us, european] = [problems.option("dates", "us"), problems.option("dates", "european")];
  throw problems.fatal(
    ambiguous,
    `${problems.describe(ambiguous)} is ambiguous, and no other date shows whether the month or the day comes first; specify ${us} or ${european}`,
  );
}

/**
 * Returns the day and month order of the first unambiguous date anywhere in the table that uses the same
 * separator as `ambiguous`.
 */
function orderElsewhere(table: OutageLogTable, ambiguous: OutageLogCell): DateOrder | undefined {
  const separatorOf = (text: string) => /[-/.]/.exec(text)?.[0];
  const separator = separatorOf(ambiguous.text);
  for (let column = 0; column < Math.min(table.names.length, INSPECTED_COLUMNS_MAX); column++)
    for (let row = 0; row < table.length; row++) {
      const { text } = table.peek(row, column);
      const order = impliedDateOrder(text);
      if (order === undefined || order === "either" || separatorOf(text) !== separator) continue;
      if (parseLoggedTimestamp(text, order) !== undefined) return order;
    }
  return undefined;
}
