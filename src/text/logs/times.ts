/** Points in time as logs write them. */
import { type IsoTime, parseIsoTime } from "../iso-time.ts";
import { DAY, parseUnit, YEAR } from "../units.ts";
import { momentOf, zoneAfterTime } from "./zones.ts";

/** What 03/01/2026 is: the first of March, or the third of January. */
export const DATE_ORDERS = ["us", "european"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

export interface LogTime extends IsoTime {
  /** A date alone; one with a time of day, or a count of seconds; a time from the log's beginning. */
  readonly kind: "day" | "moment" | "passed";
}

/** No time has more characters, and none is later than 2200, s. */
const LENGTH_MAX = 80;
export const TIME_MAX = 230 * YEAR;

const MONTHS = "january february march april may june july august september october november december".split(
  " ",
);
const WEEKDAY = /^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /i;
const CLOCK = /(?:T|,? (?:at )?)(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?(?: ?([ap])\.?m\b\.?)?/i;
const YEAR_FIRST = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$|^(\d{4})(\d\d)(\d\d)$/;
const YEAR_LAST = /^(\d\d?)([-/.]) ?(\d\d?)\2 ?(\d{4}|\d\d)\b/;
const DAY_AND_MONTH = /^(\d\d?)(?:st|nd|rd|th|\.)?[-/ ]([a-z]{3,})[.,]?[-/ ](\d{4}|\d\d)$/i;
const MONTH_AND_DAY = /^([a-z]{3,})\.?[-/ ](\d\d?)(?:st|nd|rd|th)?,?[-/ ](\d{4}|\d\d)$/i;

/**
 * Reads `2026-03-01T14:15:00Z`, `3/1/26 2:15 PM EST`, `01/Mar/26 2:15 PM`, `Sun, 1 March 2026 14:15 +0100`, seconds to nanoseconds
 * since 1970, and `36h` from the beginning. Undefined for anything else.
 */
export function parseTime(written: string, order: DateOrder): LogTime | undefined {
  if (written.length > LENGTH_MAX) return undefined;
  const text = written.replaceAll(/\s+/g, " ").replace(WEEKDAY, "");
  const time = dateAndTime(text, order) ?? sinceEpoch(text) ?? passed(text);
  return time !== undefined && time.seconds >= 0 && time.seconds < TIME_MAX ? time : undefined;
}

/** The order that a date must be in, or "either" if that decides what it means. With dots the day comes first. */
export function orderOf(text: string): DateOrder | "either" | undefined {
  const [, first, separator, second] = YEAR_LAST.exec(text.slice(0, LENGTH_MAX).replace(WEEKDAY, "")) ?? [];
  const [one, other] = [Number(first), Number(second)];
  if (first === undefined || one === other || (one > 12 && other > 12)) return undefined;
  if (other > 12) return "us";
  return one > 12 || separator === "." ? "european" : "either";
}

/** Days from 30 December 1899, which spreadsheets count from, to 1970. */
const SPREADSHEET_EPOCH = 25_569;

/** What a spreadsheet saves of a date between 1982 and 2119 that has lost its format: `46082.59375`. */
export function parseSpreadsheetTime(text: string): LogTime | undefined {
  if (!/^[3-7]\d{4}([.,]\d+)?$/.test(text)) return undefined;
  const seconds = Math.round((Number(text.replace(",", ".")) - SPREADSHEET_EPOCH) * DAY);
  return { seconds, hasZone: false, kind: seconds % DAY === 0 ? "day" : "moment" };
}

function dateAndTime(text: string, order: DateOrder): LogTime | undefined {
  const clock = CLOCK.exec(text);
  if (clock === null) {
    const day = parseIsoTime(isoDate(text, order));
    return day && { ...day, kind: "day" };
  }
  const [all, hours, minutes, seconds = "00", half] = clock;
  // `date` and Java write the year last: Mar 1 14:15:00 CET 2026.
  const [, zoneName, year = ""] = /^(.*?)( \d{4})?$/.exec(text.slice(clock.index + all.length)) as string[];
  if (half !== undefined && Number(hours) > 12) return undefined;
  const hour = half === undefined ? hours : (Number(hours) % 12) + (half.toLowerCase() === "p" ? 12 : 0);
  const date = isoDate(text.slice(0, clock.index) + year, order);
  const wall = parseIsoTime(`${date}T${twoDigits(hour)}:${minutes}:${seconds}`);
  if (wall === undefined || zoneName === "") return wall && { ...wall, kind: "moment" };
  // Of `+0100 CET` and `+01:00[Europe/Berlin]` the first says all.
  const zone = zoneAfterTime(/(?:UTC|GMT) ?[+-][\d:]+|[^ ()[\]]+/.exec(zoneName)?.[0] ?? "?");
  return zone && { seconds: momentOf(wall, zone), hasZone: true, kind: "moment" };
}

/** `2026-03-01`; no date if the text is none. */
function isoDate(text: string, order: DateOrder): string {
  const [year = "", month = "", day = ""] = yearMonthDay(text, order);
  const century = year.length !== 2 ? "" : Number(year) < 70 ? "20" : "19";
  const number = MONTHS.findIndex((name) => name.startsWith(month.toLowerCase())) + 1;
  return `${century}${year}-${twoDigits(number || month)}-${twoDigits(day)}`;
}

function yearMonthDay(text: string, order: DateOrder): readonly string[] {
  const yearFirst = YEAR_FIRST.exec(text);
  if (yearFirst !== null) return yearFirst.slice(1).filter((part) => part !== undefined);
  const [all, one, , other, year] = YEAR_LAST.exec(text) ?? [];
  if (all === text) return order === "us" ? [year, one, other] : [year, other, one];
  const named = MONTH_AND_DAY.exec(text);
  return named === null
    ? (DAY_AND_MONTH.exec(text)?.slice(1).reverse() ?? [])
    : [named[3], named[1], named[2]];
}

function twoDigits(number: string | number): string {
  return String(number).padStart(2, "0");
}

/** Numbers from here on are of a unit a thousand times smaller: 1973 in that, the year 5138 in this. */
const SECONDS_BELOW = 1e11;

function sinceEpoch(text: string): LogTime | undefined {
  if (!/^\d{1,19}([.,]\d+)?$/.test(text)) return undefined;
  let seconds = Number(text.replace(",", "."));
  while (seconds >= SECONDS_BELOW) seconds /= 1000;
  return { seconds, hasZone: true, kind: "moment" };
}

function passed(text: string): LogTime | undefined {
  const parsed = parseUnit(text, "duration");
  return /^\d/.test(text) && "value" in parsed
    ? { seconds: parsed.value, hasZone: true, kind: "passed" }
    : undefined;
}
