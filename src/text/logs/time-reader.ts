/**
 * Parses the timestamps of one log, and uses all of them to resolve ambiguous ones. For example, 03/01 is in
 * March if the log also contains 03/25.
 */
import { DAY } from "../units.ts";
import type { LogOptions } from "./log.ts";
import type { LogCell, LogProblems } from "./problems.ts";
import { type DateOrder, type LogTime, orderOf, parseSpreadsheetTime, parseTime } from "./times.ts";
import { momentOf, UTC, type Zone } from "./zones.ts";

export interface TimeCell extends LogCell {
  /** The time zone that the name of the cell's column specifies. */
  readonly zone?: Zone;
}

export class LogTimeReader {
  /**
   * `last` is the latest time read so far, in seconds since the Unix epoch. `resolution` is the granularity
   * of those times in seconds: a day, a minute or a second.
   */
  last = -Infinity;
  resolution = DAY;
  readonly #zone: Zone | undefined;
  readonly #problems: LogProblems;
  readonly #order: DateOrder;
  readonly #isSpreadsheet: boolean;
  #usesOffsets: boolean | undefined;
  #isZoneAssumed = false;

  /**
   * Infers the time format from all `cells`. Throws a LogError if neither the cells nor the `dates` option
   * determine whether the day or the month comes first.
   */
  constructor(cells: readonly LogCell[], { zone, dates }: LogOptions, problems: LogProblems) {
    this.#zone = zone;
    this.#problems = problems;
    this.#order = dates ?? orderAmong(cells, problems);
    this.#isSpreadsheet = cells.every(({ text }) => parseSpreadsheetTime(text) !== undefined);
  }

  /**
   * Returns the time in `cell` in seconds since the Unix epoch, or records a problem and returns NaN. For an
   * end time, pass the outage's `start` to resolve the hour that repeats when daylight saving time ends.
   */
  read(cell: TimeCell, start = -Infinity): number {
    const time = this.#isSpreadsheet ? parseSpreadsheetTime(cell.text) : parseTime(cell.text, this.#order);
    this.#usesOffsets ??= time && time.kind === "passed";
    if (time === undefined || this.#usesOffsets !== (time.kind === "passed")) {
      this.#problems.add(cell, `${this.#problems.describe(cell)} ${this.#describeProblem(cell, time)}`);
      return Number.NaN;
    }
    const zone = cell.zone ?? this.#zone;
    const seconds = momentOf(time, zone ?? UTC, start);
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

  #describeProblem({ text }: LogCell, time: LogTime | undefined): string {
    if (time !== undefined)
      return "differs in kind from the first time in the log; use either dates or offsets such as 36h throughout";
    if (parseTime(text, this.#order === "us" ? "european" : "us") === undefined)
      return "is not a valid time; use a format such as 2026-03-01 14:15, with an optional time zone";
    return `is not a valid date in the ${this.#order === "us" ? "month" : "day"}-first order used for this log; use one date order throughout`;
  }
}

function orderAmong(cells: readonly LogCell[], problems: LogProblems): DateOrder {
  let ambiguous: LogCell | undefined;
  for (const cell of cells) {
    const order = orderOf(cell.text);
    if (order === "either") ambiguous ??= cell;
    else if (order !== undefined) return order;
  }
  if (ambiguous === undefined) return "us";
  const [us, european] = [problems.option("dates", "us"), problems.option("dates", "european")];
  throw problems.fatal(
    ambiguous,
    `${problems.describe(ambiguous)} is ambiguous, and no other date shows whether the month or the day comes first; specify ${us} or ${european}`,
  );
}
