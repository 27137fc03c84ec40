/**
 * Resolves time zone names with the `Intl` database. A wall time is a local clock reading, expressed in
 * seconds since that clock showed the start of 1970.
 */
import type { IsoTime } from "../../text/iso-time.ts";
import { DAY, HOUR } from "../../text/units.ts";

/** A time zone: a function from seconds since the Unix epoch to the zone's offset from UTC, in seconds. */
export type TimeZone = (moment: number) => number;

export const UTC: TimeZone = () => 0;

/**
 * The known zone abbreviations. Each row has the standard name, the daylight saving name, the standard offset
 * in hours and a matching IANA zone. CST means US Central Time, and IST means India.
 */
const ABBREVIATIONS: readonly (readonly [string, string, number, string])[] = [
  ["GMT", "BST", 0, "Europe/London"],
  ["WET", "WEST", 0, "Europe/Lisbon"],
  ["CET", "CEST", 1, "Europe/Berlin"],
  ["MEZ", "MESZ", 1, "Europe/Berlin"],
  ["EET", "EEST", 2, "Europe/Athens"],
  ["MSK", "", 3, "Europe/Moscow"],
  ["IST", "", 5.5, "Asia/Kolkata"],
  ["SGT", "", 8, "Asia/Singapore"],
  ["HKT", "", 8, "Asia/Hong_Kong"],
  ["JST", "", 9, "Asia/Tokyo"],
  ["KST", "", 9, "Asia/Seoul"],
  ["AEST", "AEDT", 10, "Australia/Sydney"],
  ["NZST", "NZDT", 12, "Pacific/Auckland"],
  ["EST", "EDT", -5, "America/New_York"],
  ["CST", "CDT", -6, "America/Chicago"],
  ["MST", "MDT", -7, "America/Denver"],
  ["PST", "PDT", -8, "America/Los_Angeles"],
];

export const TIME_ZONE_EXAMPLES = "Europe/Berlin, CET, UTC or +01:00";

/**
 * Returns the time zone that `name` specifies for an entire log, or undefined if it is unknown. An
 * abbreviation such as `CET` stands for the region's local time, including daylight saving time, and not for
 * a fixed offset.
 */
export function timeZoneNamed(name: string): TimeZone | undefined {
  const word = name.toUpperCase();
  const place = ABBREVIATIONS.find(([winter, summer]) => word === winter || word === (summer || winter));
  return offsetZone(word) ?? ianaZone(place?.[3] ?? name);
}

/**
 * Returns the time zone for `name` when it is written after a single timestamp. Abbreviations are fixed
 * offsets here: `CET` is UTC+1, and `CEST` is UTC+2.
 */
export function timeZoneOfTimestampSuffix(name: string): TimeZone | undefined {
  const word = name.toUpperCase();
  for (const [winter, summer, hours] of ABBREVIATIONS) {
    if (word === winter) return () => hours * HOUR;
    if (word === summer) return () => (hours + 1) * HOUR;
  }
  return offsetZone(word) ?? ianaZone(name);
}

/**
 * Converts a time to seconds since the Unix epoch. `zone` applies unless the time specifies its own zone.
 * When daylight saving time ends, an hour repeats. A time in that hour is read as its first occurrence,
 * unless that occurrence is before `notBefore`.
 */
export function zonedTimeToEpoch(
  { seconds, hasZone }: IsoTime,
  zone: TimeZone,
  notBefore = -Infinity,
): number {
  if (hasZone) return seconds;
  const [before, after] = [seconds - zone(seconds - DAY), seconds - zone(seconds + DAY)];
  if (before === after || after + zone(after) !== seconds) return before;
  return before + zone(before) === seconds && before >= notBefore ? before : after;
}

function offsetZone(word: string): TimeZone | undefined {
  if (word === "Z" || word === "UTC" || word === "GMT") return UTC;
  const [, sign, hours, minutes = "0"] = /^(?:UTC|GMT)? ?([+-])([01]?\d)(?::?([0-5]\d))?$/.exec(word) ?? [];
  const ahead = (sign === "-" ? -1 : 1) * (Number(hours) * HOUR + Number(minutes) * 60);
  return sign === undefined ? undefined : () => ahead;
}

/**
 * A cache of IANA zones, keyed by lowercase name. Creating one takes as long as parsing a thousand
 * timestamps.
 */
const IANA_ZONES = new Map<string, TimeZone>();

function ianaZone(name: string): TimeZone | undefined {
  // Accept only Area/City names, because `Intl` misreads abbreviations: it takes BST for Bangladesh.
  if (!/^[a-z]+\/[\w/+-]+$/i.test(name)) return undefined;
  try {
    const zone = IANA_ZONES.get(name.toLowerCase()) ?? zoneOf(name);
    IANA_ZONES.set(name.toLowerCase(), zone);
    return zone;
  } catch {
    return undefined;
  }
}

function zoneOf(timeZone: string): TimeZone {
  const format = new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  const exactly: TimeZone = (moment) => offsetZone(format.format(moment * 1000).split(" ")[1])?.(moment) ?? 0;
  const days = new Map<number, number>();
  const onDay = (day: number) => days.get(day) ?? (days.set(day, exactly(day * DAY)).get(day) as number);
  return (moment) => {
    const day = Math.floor(moment / DAY);
    return onDay(day) === onDay(day + 1) ? onDay(day) : exactly(moment);
  };
}
