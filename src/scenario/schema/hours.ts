/**
 * The schema of weekly time windows, such as `Mon..Fri 22:00..04:00`. The days are those on which the window
 * opens. Days without times mean whole days, and times without days mean every day.
 */
import { WEEK, type WeeklySchedule } from "../../model/hours.ts";
import { DAY, HOUR } from "../../text/units.ts";
import { InvalidValueError } from "./config-node.ts";
import { describeValue, list, type SchemaType, value } from "./type.ts";

const DAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
const EXAMPLES = ["Mon..Fri 08:00..18:00", "Sat..Sun", "22:00..04:00"];
const WRITTEN = /^(?:([a-z]+)(?:\.\.([a-z]+))?)? ?(?:(\d\d?:\d\d)\.\.(\d\d?:\d\d))?$/i;

const spans = list(
  value(`hours of the week: ${EXAMPLES.join(", ")}`, { type: "string", examples: EXAMPLES }, parseSpans),
);

/**
 * The schema type of one or more weekly time windows. It returns them sorted and merged, in seconds since
 * Monday 00:00.
 */
export const weeklyHoursType: SchemaType<WeeklySchedule> = {
  ...spans,
  read: (node) => merged(spans.read(node)?.flat() ?? []),
};

function parseSpans(written: unknown): WeeklySchedule {
  const text = String(written)
    .trim()
    .replace(/\s+/g, " ")
    .replace(/ ?(\.\.|-|–) ?/g, "..");
  const [match, first, last = first, from = "00:00", to = "24:00"] = WRITTEN.exec(text) ?? [];
  if (!match)
    throw new InvalidValueError(
      `${describeValue(written)} is not a weekly time window; write ${EXAMPLES[0]}, or a list: [Mon 22:00..04:00, Sat]`,
    );
  const [begin, end] = [timeOfDay(from), timeOfDay(to)];
  if (begin === end || begin === DAY)
    throw new InvalidValueError(`${from}..${to} is not a valid time window; a whole day is 00:00..24:00`);
  const [firstDay, lastDay] = first === undefined ? [0, 6] : [dayOf(first), dayOf(last)];
  const days = Array.from(
    { length: ((lastDay - firstDay + 7) % 7) + 1 },
    (_, i) => ((firstDay + i) % 7) * DAY,
  );
  return days.flatMap((day): WeeklySchedule => {
    const until = day + end + (end < begin ? DAY : 0);
    const span = [day + begin, Math.min(WEEK, until)] as const;
    return until > WEEK ? [span, [0, until - WEEK]] : [span];
  });
}

function dayOf(word: string): number {
  const day = DAYS.findIndex((name) => word.length >= 2 && name.startsWith(word.toLowerCase()));
  if (day < 0)
    throw new InvalidValueError(
      `${describeValue(word)} is not a day of the week; write Mon, Tue, Wed, Thu, Fri, Sat, Sun, or a range such as Mon..Fri`,
    );
  return day;
}

function timeOfDay(text: string): number {
  const [hour, minute] = text.split(":").map(Number);
  const seconds = hour * HOUR + minute * 60;
  if (minute > 59 || seconds > DAY)
    throw new InvalidValueError(`${text} is not a time of day; use 00:00 to 24:00`);
  return seconds;
}

function merged(windows: WeeklySchedule): WeeklySchedule {
  const joined: [number, number][] = [];
  for (const [begin, end] of windows.toSorted((a, b) => a[0] - b[0])) {
    const last = joined.at(-1);
    if (last !== undefined && begin <= last[1]) last[1] = Math.max(last[1], end);
    else joined.push([begin, end]);
  }
  return joined;
}
