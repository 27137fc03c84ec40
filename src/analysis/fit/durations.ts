/** Reads a CSV file with a column of durations and optional columns of censoring flags and counts. */

import { csvRows } from "../../scenario/logs/csv-rows.ts";
import {
  durationKindImpliedByColumn,
  parseOutageLogDuration,
  timeUnitImpliedByColumn,
} from "../../scenario/logs/lengths.ts";
import type { RowCondition } from "../../scenario/logs/log.ts";
import {
  type OutageLogCell,
  OutageLogProblemCollector,
  quoteForTerminal,
  WHOLE_FILE_POSITION,
} from "../../scenario/logs/problems.ts";
import { OutageLogTable } from "../../scenario/logs/table.ts";
import { isDate } from "../../scenario/logs/time-fields.ts";
import { rowsWhere } from "../../scenario/logs/where.ts";
import { AMBIGUOUS_POINT_ADVICE } from "../../text/ambiguous-point.ts";
import { formatCount } from "../../text/format/format.ts";
import { parseNumberWithUnit, YEAR } from "../../text/units.ts";
import { escapeAndTruncate } from "../../text/visible.ts";
import {
  type DurationColumn,
  findColumnForRole,
  isEventIndicatorColumn,
  isRepairColumn,
  marksFailures,
  type SpecifiedDurationColumns,
} from "./columns.ts";
import type { FitInput } from "./observed.ts";

/** The maximum number of durations in a file, which equals the limit for an `empirical` distribution. */
const FIT_OBSERVATIONS_MAX = 1_000_000;

/** The longest duration that is accepted, in seconds. A longer one indicates a wrong unit. */
const DURATION_MAX = 30_000 * YEAR;

const NUMBER = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

/** The maximum number of characters in a duration. */
const LENGTH_MAX = 40;

/**
 * Parses a CSV `text` of durations. Throws a LogError for invalid input, with `isNoLog` set if no duration
 * column is recognized. If `areRepairs` is true, the durations are read as repair times regardless of the
 * column's name.
 */
export function readDurations(
  text: string,
  specified: SpecifiedDurationColumns,
  specifiedUnit: string | undefined,
  areRepairs = false,
  where?: readonly RowCondition[],
): FitInput {
  const problems = new OutageLogProblemCollector(text, "command");
  const isHeader = (names: readonly string[]) => findColumnForRole(names, "column", specified) !== undefined;
  const table = new OutageLogTable(rowsWhere(csvRows(text, [isHeader], problems), where, problems));
  const { names } = table;
  const [column, censoring, counting] = (["column", "censored", "count"] as const).map((role) => {
    const found = findColumnForRole(names, role, specified, (index) => !table.mostly(index, isDate));
    const specifiedName = specified[role];
    if (found === undefined && specifiedName !== undefined) throw problems.noColumn(specifiedName, names);
    return found;
  });
  if (column === undefined) {
    const advice = "specify --start and --end for an outage log, or --column for durations";
    throw problems.fatal(WHOLE_FILE_POSITION, `no column name was recognized; ${advice}`, true);
  }
  if (table.length === 0)
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      where ? "no row is left; correct --where" : "the file has no rows below the header",
    );
  if (censoring !== undefined && marksFailures(censoring.name) && hasTrueFlags(table, censoring))
    throw problems.fatal(
      table.peek(0, censoring.index),
      `${quoteForTerminal(censoring.name)} seems to mark the failures, but --censored must mark the rows that have not failed; invert its values, and rename it to "censored"`,
    );
  const ambiguous = table.cellWithAmbiguousPoint([column.index]);
  if (ambiguous !== undefined)
    throw problems.fatal(ambiguous, `${quoteForTerminal(ambiguous.text)} ${AMBIGUOUS_POINT_ADVICE}`);
  const unit = specifiedUnit ?? timeUnitImpliedByColumn(column.name);
  const ended: number[] = [];
  const censored: number[] = [];
  const cellOf = (row: number, { index }: DurationColumn) => table.read(row, index);
  const isName = (text: string): boolean => /^\p{L}/u.test(text);
  const hasName = (row: number): boolean =>
    names.some((_, i) => i > 0 && isName(table.peek(row, i).text) && table.mostly(i, isName));
  for (let row = 0; row < table.length; row++) {
    if (!table.isData(row, column.index, hasName)) continue;
    const duration = durationIn(cellOf(row, column), unit, problems);
    const isCensored = censoring !== undefined && censoredIn(cellOf(row, censoring), problems);
    const count = counting === undefined ? 1 : countIn(cellOf(row, counting), problems);
    const target = isCensored ? censored : ended;
    if (ended.length + censored.length + count > FIT_OBSERVATIONS_MAX)
      throw problems.fatal(
        cellOf(row, column),
        `the file has more than ${formatCount(FIT_OBSERVATIONS_MAX)} durations; use a smaller sample`,
      );
    for (let i = 0; i < count; i++) target.push(duration);
  }
  problems.check();
  if (ended.length + censored.length === 0) throw problems.fatal(WHOLE_FILE_POSITION, "all counts are 0");
  const isRepair = areRepairs || isRepairColumn(column.name, names);
  const kind = durationKindImpliedByColumn(column.name);
  if (
    !isRepair &&
    column.isGuessed &&
    censoring === undefined &&
    (kind === "length" || kind === "quantity")
  ) {
    const name = quoteForTerminal(column.name);
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      `${name} may hold the durations of outages or lifetimes; read them as outages with --duration ${name}, or as lifetimes with --column ${name}`,
    );
  }
  table.notes.push(...notesOn(names, column, censoring, specifiedUnit, unit));
  const total = ended.length + censored.length;
  return {
    summary: `${formatCount(total)} duration${total === 1 ? "" : "s"}`,
    columns: [column, censoring, counting].flatMap((found) => found ?? []),
    notes: table.allNotes(),
    observed: [
      {
        key: isRepair ? "repair" : "lifetime",
        title: escapeAndTruncate(column.name, LENGTH_MAX),
        ended,
        censored,
        unit: unit ?? "s",
        words: isRepair
          ? { ended: ["repair", "repairs"], censored: "still in repair" }
          : { ended: ["failure", "failures"], censored: "still running" },
      },
    ],
  };
}

function notesOn(
  names: readonly string[],
  column: DurationColumn,
  censoring: DurationColumn | undefined,
  specifiedUnit: string | undefined,
  unit: string | undefined,
): string[] {
  const notes: string[] = [];
  if (specifiedUnit === undefined && unit !== undefined) {
    notes.push(`The unit (${unit}) was inferred from the column name. Use --unit to override it.`);
  }
  const event = names.find((name) => name !== column.name && isEventIndicatorColumn(name));
  if (censoring === undefined && event !== undefined) {
    notes.push(
      `The column ${quoteForTerminal(event)} is ignored, so no duration is treated as right-censored. Use --censored to name a column that is true or 1 for censored rows.`,
    );
  }
  if (censoring !== undefined && isEventIndicatorColumn(censoring.name) && !marksFailures(censoring.name))
    notes.push(
      `Rows in which ${quoteForTerminal(censoring.name)} is true or 1 are read as not yet failed. If that value marks a failure, invert the column.`,
    );
  return notes;
}

/** Returns the duration in `cell` in seconds. If it is invalid, adds to `problems` and returns NaN. */
function durationIn(
  cell: OutageLogCell,
  unit: string | undefined,
  problems: OutageLogProblemCollector,
): number {
  const { text } = cell;
  const fail = (message: string) => {
    problems.add(cell, message);
    return Number.NaN;
  };
  if (text === "") return fail("the duration is missing");
  const noDuration = () =>
    fail(`${quoteForTerminal(text)} is not a duration; use a number and a unit, such as 90min, 3h or 2d`);
  if (text.length > LENGTH_MAX) return noDuration();
  if (/^\d{1,3}(,\d{3})+(\.\d+)?$/.test(text))
    return fail(`${text} has an ambiguous comma; use a decimal point and no thousands separator`);
  if (/^\d+,\d+$/.test(text)) return fail(`${text} has a decimal comma; write ${text.replace(",", ".")}`);
  const isNumber = NUMBER.test(text);
  if (isNumber && unit === undefined)
    return fail(`${text} has no unit; specify one with --unit, such as --unit h`);
  const parsed = parseNumberWithUnit(isNumber ? `${text}${unit}` : text, "duration");
  const seconds = "value" in parsed ? parsed.value : parseOutageLogDuration(text, unit);
  if (seconds === "no unit")
    return fail(`${quoteForTerminal(text)} may be h:mm or m:ss; specify --unit h or --unit min`);
  if (typeof seconds !== "number") return noDuration();
  if (seconds < 0) return fail(`${quoteForTerminal(text)} is negative; a duration must be 0 or more`);
  return seconds > DURATION_MAX
    ? fail(`${quoteForTerminal(text)} exceeds the maximum of 30,000 years; check the unit`)
    : seconds;
}

const TRUE = ["true", "t", "yes", "y", "1"];
const YES = [...TRUE, "censored", "running", "suspended", "s", "c"];
const NO = ["false", "f", "no", "n", "0", ""];

/** Words such as "running" say what they mean, whatever their column is called. */
function hasTrueFlags(table: OutageLogTable, { index }: DurationColumn): boolean {
  for (let row = 0; row < table.length; row++)
    if (TRUE.includes(table.peek(row, index).text.toLowerCase())) return true;
  return false;
}

function censoredIn(cell: OutageLogCell, problems: OutageLogProblemCollector): boolean {
  const word = cell.text.toLowerCase();
  if (!YES.includes(word) && !NO.includes(word)) {
    const advice = "use true, yes or 1 for censored rows, and false, no or 0 for the others";
    problems.add(cell, `${quoteForTerminal(cell.text)} is not a valid censoring flag; ${advice}`);
  }
  return YES.includes(word);
}

function countIn(cell: OutageLogCell, problems: OutageLogProblemCollector): number {
  const count = Number(cell.text);
  // 1.000 is a whole number as a decimal too, but probably means a thousand.
  if (
    !/^$|^[1-9]\d{0,2}\.\d{3}$/.test(cell.text) &&
    Number.isInteger(count) &&
    count >= 0 &&
    count <= FIT_OBSERVATIONS_MAX
  )
    return count;
  problems.add(
    cell,
    `${quoteForTerminal(cell.text)} is not a count; use a whole number from 0 to ${FIT_OBSERVATIONS_MAX}, without separators`,
  );
  return 0;
}
