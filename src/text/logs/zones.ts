/** Time zones by name, from the tables that JavaScript has. A "wall" time is what a clock shows, in s since it showed 1970. */
import type { IsoTime } from "../iso-time.ts";
import { DAY, HOUR } from "../units.ts";

/** Seconds that clocks are ahead of UTC at a moment, s since 1970. */
export type Zone = (moment: number) => number;

export const UTC: Zone = () => 0;

/** In winter, in summer, hours ahead in winter, and a place where that is so. CST is America's and IST India's. */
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

export const ZONE_EXAMPLES = "Europe/Berlin, CET, UTC or +01:00";

/** The zone that a whole log is in: `CET` has summer time then. Undefined for a name that is none. */
export function zoneCalled(name: string): Zone | undefined {
  const word = name.toUpperCase();
  const place = ABBREVIATIONS.find(([winter, summer]) => word === winter || word === (summer || winter));
  return offsetZone(word) ?? placeZone(place?.[3] ?? name);
}

/** The zone that is written after one time: `CET` is an hour ahead then, and `CEST` two. */
export function zoneAfterTime(name: string): Zone | undefined {
  const word = name.toUpperCase();
  for (const [winter, summer, hours] of ABBREVIATIONS) {
    if (word === winter) return () => hours * HOUR;
    if (word === summer) return () => (hours + 1) * HOUR;
  }
  return offsetZone(word) ?? placeZone(name);
}

/** Seconds since 1970. Of the hour that comes twice in autumn the first, unless that is before `notBefore`. */
export function momentOf({ seconds, hasZone }: IsoTime, zone: Zone, notBefore = -Infinity): number {
  if (hasZone) return seconds;
  const [before, after] = [seconds - zone(seconds - DAY), seconds - zone(seconds + DAY)];
  if (before === after || after + zone(after) !== seconds) return before;
  return before + zone(before) === seconds && before >= notBefore ? before : after;
}

function offsetZone(word: string): Zone | undefined {
  if (word === "Z" || word === "UTC" || word === "GMT") return UTC;
  const [, sign, hours, minutes = "0"] = /^(?:UTC|GMT)? ?([+-])([01]?\d)(?::?([0-5]\d))?$/.exec(word) ?? [];
  const ahead = (sign === "-" ? -1 : 1) * (Number(hours) * HOUR + Number(minutes) * 60);
  return sign === undefined ? undefined : () => ahead;
}

/** To make one takes as long as to read a thousand times. */
const PLACES = new Map<string, Zone>();

function placeZone(name: string): Zone | undefined {
  // Of other abbreviations JavaScript makes what nobody means: BST is Bangladesh.
  if (!/^[a-z]+\/[\w/+-]+$/i.test(name)) return undefined;
  try {
    const zone = PLACES.get(name.toLowerCase()) ?? zoneOf(name);
    PLACES.set(name.toLowerCase(), zone);
    return zone;
  } catch {
    return undefined;
  }
}

function zoneOf(timeZone: string): Zone {
  const format = new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  const exactly: Zone = (moment) => offsetZone(format.format(moment * 1000).split(" ")[1])?.(moment) ?? 0;
  const days = new Map<number, number>();
  const onDay = (day: number) => days.get(day) ?? (days.set(day, exactly(day * DAY)).get(day) as number);
  return (moment) => {
    const day = Math.floor(moment / DAY);
    return onDay(day) === onDay(day + 1) ? onDay(day) : exactly(moment);
  };
}
