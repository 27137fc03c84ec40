/** Parses durations as logs write them, and recognizes the names of the columns that hold them. */
import { sumBy } from "../../statistics/sum.ts";
import { DAY, HOUR, parseNumberWithUnit, YEAR } from "../../text/units.ts";

const UNITS: readonly (readonly [unit: string, seconds: number, spellings: string])[] = [
  ["ms", 1e-3, "ms msec msecs millis millisecond milliseconds"],
  ["s", 1, "s sec secs second seconds"],
  ["min", 60, "min mins minute minutes"],
  ["h", HOUR, "h hr hrs hour hours"],
  ["d", DAY, "d day days"],
  ["w", 7 * DAY, "w wk wks week weeks"],
  ["month", YEAR / 12, "month months"],
  ["y", YEAR, "y yr yrs year years"],
];
const UNIT_NAMES = new Map(UNITS.flatMap(([unit, , all]) => all.split(" ").map((word) => [word, unit])));
const SECONDS = new Map(UNITS.map(([unit, seconds]) => [unit, seconds]));

/** Returns the length of a unit of time in seconds, or NaN if it is not one. */
export function secondsPerUnit(unit: string): number {
  const parsed = SECONDS.has(unit)
    ? { value: SECONDS.get(unit) as number }
    : parseNumberWithUnit(`1${unit}`, "duration");
  return "value" in parsed ? parsed.value : Number.NaN;
}

function wordsOf(name: string): string[] {
  const spaced = name
    .slice(0, 100)
    .replace(/^custom field \((.*)\)$/i, "$1")
    .replace(/^(u|inc)_|\B\(s\)(?=.)/, "")
    .replaceAll(/([a-z])([A-Z])/g, "$1 $2");
  return spaced.toLowerCase().match(/[a-z0-9]+/g) ?? [];
}

/** Returns the unit that a column name implies, such as `s` for `downtime_s` or `h` for `TTF (hours)`. */
export function timeUnitImpliedByColumn(name: string): string | undefined {
  if (/\bh+:mm\b/i.test(name)) return "h";
  if (/\bm+:ss\b/i.test(name)) return "min";
  const words = wordsOf(name);
  const units = words.filter(
    (word, i) => UNIT_NAMES.has(word) && (word.length > 1 || i === words.length - 1),
  );
  return units.length === 1 ? UNIT_NAMES.get(units[0]) : undefined;
}

/**
 * The kind of duration that a column's name suggests. A `length` is how long something lasted, and is read as
 * an outage if the row has a date. A `quantity`, such as "hours", could be either an outage duration or an
 * age.
 */
export type DurationColumnKind = "lifetime" | "repair" | "length" | "quantity";

const DOWN = "down|downtime|outage|offline|unavailable|unavailability|interruption|repair";
const ENDING = "repair|restore|restoration|recover|recovery|resolve|resolution|fix|mitigate";
const LIFETIME =
  /^(m?t[tb]f|life(time|span)?|survival(time)?|uptime|age|(operating|running|run|poweron)(time)?|(time)?to(failure|event))$|^(time)?(between|since)/;
const REPAIR = new RegExp(
  `(m?ttrs?|downtime|to(${ENDING})|(${DOWN}|${ENDING})(time|duration|length)|(incident|impact|fault|failure|problem)(duration|length)|^(time|duration|length)(${DOWN}))s?$|^repair$`,
);
const REPAIR_WITH_UNIT = new RegExp(`(${DOWN}|${ENDING}|impact|lost)$`);

/** Returns the kind of duration that a column name suggests, or undefined if it suggests none. */
export function durationKindImpliedByColumn(name: string): DurationColumnKind | undefined {
  const words = wordsOf(name);
  const rest = words
    .filter((word) => !UNIT_NAMES.has(word) && !/^(in|of|total|m|hh|mm|ss)$/.test(word))
    .join("");
  const unit = timeUnitImpliedByColumn(name);
  if (LIFETIME.test(rest) && (unit !== undefined || !/^(run|running)$/.test(rest))) return "lifetime";
  if (REPAIR.test(rest) || (unit !== undefined && REPAIR_WITH_UNIT.test(rest))) return "repair";
  if (/^((calendar|event|alert)?duration|dur|length|elapsed(time)?|lasted|howlong)$/.test(rest))
    return "length";
  if (rest !== "time" && (rest !== "" || unit === undefined)) return undefined;
  return unit === "min" || (unit === "s" && rest === "") ? "length" : "quantity";
}

/** A duration in seconds, or the reason why a text is not one. */
export type ParsedDuration = number | "no unit" | "ambiguous comma" | "invalid";

const NUMBER = /^(\d+([.,]\d*)?|\.\d+)(e[+-]?\d+)?$/i;
const CLOCK = /^(?:(\d+)(?: ?d(?:ays?)?,? ?|[.:](?=\d+:\d+:)))?(\d+):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?$/i;
const ISO = /^P(?:([\d.]+)W)?(?:([\d.]+)D)?(?:T(?:([\d.]+)H)?(?:([\d.]+)M)?(?:([\d.]+)S)?)?$/;
const TERM = /(\d+(?:[.,]\d+)?) ?([a-z]+)\.?(?:,? and |,? ?)/giy;

/**
 * Parses a duration such as `65`, `1h 5m`, `1 hour, 5 mins`, `01:05:00`, `2 days 01:05:00` or `PT1H5M`.
 * `unit` is the unit of a plain number, and of the first number in `01:05`, which may be hours or minutes.
 */
export function parseOutageLogDuration(written: string, unit: string | undefined): ParsedDuration {
  if (written.length > 80) return "invalid";
  // ServiceNow stores a duration as a timestamp in 1970, so the duration is the time since the start of that
  // year.
  const text = written
    .replaceAll(/\s+/g, " ")
    .replace(/^1970-01-(\d\d) (.*?)Z?$/, (_, day: string, clock: string) => `${Number(day) - 1}d ${clock}`);
  if (/(?<![\d.])[1-9]\d{0,2},\d{3}(?!\d)/.test(text)) return "ambiguous comma";
  const seconds = secondsIn(text, unit);
  return typeof seconds === "number" && !Number.isFinite(seconds) ? "invalid" : seconds;
}

function secondsIn(text: string, unit: string | undefined): ParsedDuration {
  if (NUMBER.test(text))
    return unit === undefined ? "no unit" : Number(text.replace(",", ".")) * secondsPerUnit(unit);
  const [isClock, days, first, second, third] = CLOCK.exec(text) ?? [];
  if (isClock !== undefined) {
    const step = third !== undefined || days !== undefined ? HOUR : secondsPerUnit(unit ?? "?");
    if (step !== HOUR && step !== 60) return "no unit";
    return Number(days ?? 0) * DAY + Number(first) * step + (Number(second) * step) / 60 + Number(third ?? 0);
  }
  const iso = /\d/.test(text) ? ISO.exec(text) : null;
  if (iso !== null)
    return [7 * DAY, DAY, HOUR, 60, 1].reduce((sum, step, i) => sum + step * Number(iso[i + 1] ?? 0), 0);
  const terms = [...text.matchAll(TERM)];
  if (terms.length === 0 || terms.map(([term]) => term).join("") !== text) return "invalid";
  return sumBy(terms, ([, number, word]) => Number(number.replace(",", ".")) * stepOf(word, text));
}

/**
 * Returns the length of the unit `word` in seconds, or NaN if it is unknown or ambiguous. The whole duration
 * `text` decides whether "M" means minutes or months.
 */
function stepOf(word: string, text: string): number {
  if (word === "m" || (word === "M" && /\d ?[DHS]\b/.test(text))) return 60;
  // Zabbix writes a month of 30 days as M, as in `1M 2d 3h`.
  if (word === "M") return /\d[ydh]\b/.test(text) ? 30 * DAY : Number.NaN;
  return SECONDS.get(UNIT_NAMES.get(word.toLowerCase()) ?? "") ?? Number.NaN;
}
