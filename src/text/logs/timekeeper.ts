/** Reads the times of one log. What one of them leaves open, all together may tell: 03/01 is in March beside 03/25. */
import { DAY } from "../units.ts";
import type { LogOptions } from "./log.ts";
import type { Cell, Problems } from "./problems.ts";
import { type DateOrder, type LogTime, orderOf, parseSpreadsheetTime, parseTime } from "./times.ts";
import { momentOf, UTC, type Zone } from "./zones.ts";

export interface TimeCell extends Cell {
  /** That of its column. */
  readonly zone?: Zone;
}

export class Timekeeper {
  /** The latest time read, s; and what all are whole multiples of: a day, a minute or a second. */
  last = -Infinity;
  resolution = DAY;
  readonly #zone: Zone | undefined;
  readonly #problems: Problems;
  readonly #order: DateOrder;
  readonly #isSpreadsheet: boolean;
  #isPassed: boolean | undefined;
  #isZoneAssumed = false;

  /** Throws LogError if the cells do not tell the order of day and month, and nobody did. */
  constructor(cells: readonly Cell[], { zone, dates }: LogOptions, problems: Problems) {
    this.#zone = zone;
    this.#problems = problems;
    this.#order = dates ?? orderAmong(cells, problems);
    this.#isSpreadsheet = cells.every(({ text }) => parseSpreadsheetTime(text) !== undefined);
  }

  /** Seconds since 1970; NaN after a problem. An end is given its start. */
  read(cell: TimeCell, start = -Infinity): number {
    const time = this.#isSpreadsheet ? parseSpreadsheetTime(cell.text) : parseTime(cell.text, this.#order);
    this.#isPassed ??= time && time.kind === "passed";
    if (time === undefined || this.#isPassed !== (time.kind === "passed")) {
      this.#problems.add(cell, `${this.#problems.called(cell)} ${this.#whyNot(cell, time)}`);
      return Number.NaN;
    }
    const zone = cell.zone ?? this.#zone;
    const seconds = momentOf(time, zone ?? UTC, start);
    this.#isZoneAssumed ||= !time.hasZone && zone === undefined;
    this.last = Math.max(this.last, seconds);
    if (time.kind !== "day") this.resolution = Math.min(this.resolution, seconds % 60 === 0 ? 60 : 1);
    return seconds;
  }

  /** Of what was read, in sentences. */
  assumed(): string[] {
    const other = this.#problems.option("zone", "Europe/Berlin");
    return [
      ...(this.#isSpreadsheet ? ["Times are read as spreadsheet serial dates (days since 1900)."] : []),
      ...(this.#isZoneAssumed
        ? [`Times without a time zone are read as UTC. To change this, specify a zone, such as ${other}.`]
        : []),
    ];
  }

  #whyNot({ text }: Cell, time: LogTime | undefined): string {
    if (time !== undefined)
      return "differs in kind from the first time in the log; use either dates or offsets such as 36h throughout";
    if (parseTime(text, this.#order === "us" ? "european" : "us") === undefined)
      return "is not a valid time; use a format such as 2026-03-01 14:15, with an optional time zone";
    return `is not a valid date in the ${this.#order === "us" ? "month" : "day"}-first order used for this log; use one date order throughout`;
  }
}

function orderAmong(cells: readonly Cell[], problems: Problems): DateOrder {
  let open: Cell | undefined;
  for (const cell of cells) {
    const order = orderOf(cell.text);
    if (order === "either") open ??= cell;
    else if (order !== undefined) return order;
  }
  if (open === undefined) return "us";
  const [us, european] = [problems.option("dates", "us"), problems.option("dates", "european")];
  throw problems.fatal(
    open,
    `${problems.called(open)} is ambiguous, and no other date shows whether the month or the day comes first; specify ${us} or ${european}`,
  );
}
