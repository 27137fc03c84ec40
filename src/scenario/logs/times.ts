/** Parses the timestamp formats that occur in outage logs. */
import { type IsoTime, parseIsoTime } from "../../text/iso-time.ts";
import { DAY, parseNumberWithUnit, YEAR } from "../../text/units.ts";
import { timeZoneOfTimestampSuffix, zonedTimeToEpoch } from "./zones.ts";

/** The two ways to read a date such as 03/01/2026: as March 1 (us) or as January 3 (european). */
export const DATE_ORDERS = ["us", "european"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

export interface OutageLogTimestamp extends IsoTime {
  /**
   * The form of the time: a date alone (`day`), a date with a time of day or a Unix timestamp (`moment`), or
   * an offset from the start of the log (`passed`).
   */
  readonly kind: "day" | "moment" | "passed";
}

/** The maximum length of a timestamp, in characters. */
const LENGTH_MAX = 80;
/** The latest accepted time, in seconds since 1970 (about the year 2200). */
export const EPOCH_SECONDS_MAX = 230 * YEAR;

const MONTHS = "january february march april may june july august september october november december".split(
  " ",
);
/** Matches the most common form of a time, which needs no rewriting. */
const PLAIN_ISO = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?Z?$/;
const WEEKDAY = /^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /i;
const CLOCK = /(?:T|,? (?:at )?)(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?(?: ?([ap])\.?m\b\.?)?/i;
const YEAR_FIRST = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$|^(\d{4})(\d\d)(\d\d)$/;
const YEAR_LAST = /^(\d\d?)([-/.]) ?(\d\d?)\2 ?(\d{4}|\d\d)\b/;
const DAY_AND_MONTH = /^(\d\d?)(?:st|nd|rd|th|\.)?[-/ ]([a-z]{3,})[.,]?[-/ ](\d{4}|\d\d)$/i;
const MONTH_AND_DAY = /^([a-z]{3,})\.?[-/ ](\d\d?)(?:st|nd|rd|th)?,?[-/ ](\d{4}|\d\d)$/i;

/**
 * Parses a time such as `2026-03-01T14:15:00Z`, `3/1/26 2:15 PM EST`, `01/Mar/26 2:15 PM` or `Sun, 1 March
 * 2026 14:15 +0100`, a Unix timestamp in seconds to nanoseconds, or an offset such as `36h`. Returns
 * undefined for anything else.
 */
export function parseLoggedTimestamp(written: string, order: DateOrder): OutageLogTimestamp | undefined {
  if (written.length > LENGTH_MAX) return undefined;
  const time = PLAIN_ISO.test(written) ? isoMoment(written) : anyTime(written, order);
  return time !== undefined && time.seconds >= 0 && time.seconds < EPOCH_SECONDS_MAX ? time : undefined;
}

function isoMoment(text: string): OutageLogTimestamp | undefined {
  const time = parseIsoTime(text);
  return time && { seconds: time.seconds, hasZone: time.hasZone, kind: "moment" };
}

function anyTime(written: string, order: DateOrder): OutageLogTimestamp | undefined {
  const text = written.replaceAll(/\s+/g, " ").replace(WEEKDAY, "");
  return dateAndTime(text, order) ?? sinceEpoch(text) ?? elapsedTime(text);
}

/**
 * Returns the day and month order that a date implies, "either" if the date is ambiguous, or undefined if the
 * order does not matter. In a date with dots, the day comes first unless that is impossible.
 */
export function impliedDateOrder(text: string): DateOrder | "either" | undefined {
  const [, first, separator, second] = YEAR_LAST.exec(text.slice(0, LENGTH_MAX).replace(WEEKDAY, "")) ?? [];
  const [firstNumber, secondNumber] = [Number(first), Number(second)];
  if (first === undefined || firstNumber === secondNumber || (firstNumber > 12 && secondNumber > 12))
    return undefined;
  if (secondNumber > 12) return "us";
  return firstNumber > 12 || separator === "." ? "european" : "either";
}

/** The number of days from December 30, 1899, the epoch of spreadsheets, to the Unix epoch. */
const SPREADSHEET_EPOCH = 25_569;

/**
 * Parses a spreadsheet serial date between 1982 and 2119, such as `46082.59375`. Spreadsheets export dates in
 * this form when a cell has lost its date format.
 */
export function parseSpreadsheetTime(text: string): OutageLogTimestamp | undefined {
  if (!/^[3-7]\d{4}([.,]\d+)?$/.test(text)) return undefined;
  const seconds = Math.round((Number(text.replace(",", ".")) - SPREADSHEET_EPOCH) * DAY);
  return { seconds, hasZone: false, kind: seconds % DAY === 0 ? "day" : "moment" };
}

function dateAndTime(text: string, order: DateOrder): OutageLogTimestamp | undefined {
  const clock = CLOCK.exec(text);
  if (clock === null) {
    const day = parseIsoTime(isoDate(text, order));
    return day && { ...day, kind: "day" };
  }
  const [matched, hours, minutes, seconds = "00", half] = clock;
  // Split what follows the clock time into a zone and a year. The Unix `date` command and Java write the year
  // last: Mar 1 14:15:00 CET 2026.
  const [, zoneName, year = ""] = /^(.*?)( \d{4})?$/.exec(
    text.slice(clock.index + matched.length),
  ) as string[];
  if (half !== undefined && Number(hours) > 12) return undefined;
  const hour = half === undefined ? hours : (Number(hours) % 12) + (half.toLowerCase() === "p" ? 12 : 0);
  const date = isoDate(text.slice(0, clock.index) + year, order);
  const wall = parseIsoTime(`${date}T${twoDigits(hour)}:${minutes}:${seconds}`);
  if (wall === undefined || zoneName === "")
    return wall && { seconds: wall.seconds, hasZone: false, kind: "moment" };
  // If there are two zones, as in `+0100 CET` or `+01:00[Europe/Berlin]`, the first one is sufficient.
  const zone = timeZoneOfTimestampSuffix(/(?:UTC|GMT) ?[+-][\d:]+|[^ ()[\]]+/.exec(zoneName)?.[0] ?? "?");
  return zone && { seconds: zonedTimeToEpoch(wall, zone), hasZone: true, kind: "moment" };
}

/**
 * Rewrites a date in the form `2026-03-01`. If `text` is not a date, the result is not a valid date either.
 */
function isoDate(text: string, order: DateOrder): string {
  const [year = "", month = "", day = ""] = yearMonthDay(text, order);
  const century = year.length !== 2 ? "" : Number(year) < 70 ? "20" : "19";
  const number = Number(month) || MONTHS.findIndex((name) => name.startsWith(month.toLowerCase())) + 1;
  return `${century}${year}-${twoDigits(number || month)}-${twoDigits(day)}`;
}

function yearMonthDay(text: string, order: DateOrder): readonly string[] {
  const yearFirst = YEAR_FIRST.exec(text);
  if (yearFirst !== null) return yearFirst.slice(1).filter((part) => part !== undefined);
  const [matched, first, , second, year] = YEAR_LAST.exec(text) ?? [];
  if (matched === text) return order === "us" ? [year, first, second] : [year, second, first];
  const named = MONTH_AND_DAY.exec(text);
  return named === null
    ? (DAY_AND_MONTH.exec(text)?.slice(1).reverse() ?? [])
    : [named[3], named[1], named[2]];
}

function twoDigits(number: string | number): string {
  return String(number).padStart(2, "0");
}

/**
 * A Unix timestamp at or above this value is read in a unit 1,000 times smaller, such as milliseconds instead
 * of seconds. As seconds, this value is in the year 5138; as milliseconds, it is in 1973.
 */
const SECONDS_BELOW = 1e11;

function sinceEpoch(text: string): OutageLogTimestamp | undefined {
  if (!/^\d{1,19}([.,]\d+)?$/.test(text)) return undefined;
  let seconds = Number(text.replace(",", "."));
  while (seconds >= SECONDS_BELOW) seconds /= 1000;
  return { seconds, hasZone: true, kind: "moment" };
}

function elapsedTime(text: string): OutageLogTimestamp | undefined {
  const parsed = parseNumberWithUnit(text, "duration");
  return /^\d/.test(text) && "value" in parsed
    ? { seconds: parsed.value, hasZone: true, kind: "passed" }
    : undefined;
}
