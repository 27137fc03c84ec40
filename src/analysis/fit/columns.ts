/**
 * Identifies the columns of a table of durations, from command-line options or else from common column names.
 */

import type { LogColumn as Named } from "../../text/logs/log.ts";

export type DurationColumnRole = "column" | "censored" | "count";

/** The column names specified on the command line with `--column`, `--censored` and `--count`. */
export type SpecifiedColumns = Partial<Record<DurationColumnRole, string>>;

export interface DurationColumn extends Named {
  readonly index: number;
}

/**
 * Common column names for each role that a column can have, the most likely first. Headers are compared in
 * lowercase, with everything but letters and digits replaced by `_`.
 */
const USUAL_NAMES: Readonly<Record<DurationColumnRole, readonly string[]>> = {
  column:
    words(`ttf tbf time_to_failure time_between_failures lifetime life time_to_event survival uptime operating_time
    ttr time_to_repair time_to_restore time_to_recover time_to_recovery repair_time repair restore_time recovery_time
    downtime outage_duration duration time elapsed hours minutes seconds days`),
  censored: words(
    "censored right_censored is_censored suspended suspension suspensions running still_running",
  ),
  count: words("count quantity qty weight frequency freq number_of"),
};

/** Matches the names of columns that hold repair times rather than lifetimes. */
const REPAIRS =
  /^(ttr|time_to_(repair|restore|recover|recovery)|repair(_time)?|restore_time|recovery_time|downtime|outage_duration)$/;

const UNIT_NAMES: Readonly<Record<string, string>> = {
  ms: "ms",
  s: "s",
  sec: "s",
  secs: "s",
  second: "s",
  seconds: "s",
  min: "min",
  mins: "min",
  minute: "min",
  minutes: "min",
  h: "h",
  hr: "h",
  hrs: "h",
  hour: "h",
  hours: "h",
  d: "d",
  day: "d",
  days: "d",
  week: "w",
  weeks: "w",
  y: "y",
  year: "y",
  years: "y",
};

/**
 * Finds the input column that serves the purpose `role`, such as holding the durations. It uses the name that
 * the user specified or, without one, tries common names. Returns undefined if there is no such column.
 */
export function columnOf(
  names: readonly string[],
  role: DurationColumnRole,
  specified: SpecifiedColumns,
): DurationColumn | undefined {
  const specifiedName = specified[role];
  if (specifiedName !== undefined) {
    const index = names.indexOf(specifiedName);
    return index < 0 ? undefined : { role, name: specifiedName, index, isGuessed: false };
  }
  const taken = new Set(Object.values(specified));
  const normalized = names.map((name) => (role === "column" ? withoutUnit(name).name : normalize(name)));
  for (const usual of USUAL_NAMES[role]) {
    const index = normalized.findIndex((name, i) => name === usual && !taken.has(names[i]));
    if (index >= 0) return { role, name: names[index], index, isGuessed: true };
  }
  return undefined;
}

/**
 * Returns the unit that a column name implies, such as `s` for `downtime_s`, or `h` for `hours` and `TTF
 * (h)`.
 */
export function unitOfName(name: string): string | undefined {
  const normalized = normalize(name);
  return (
    withoutUnit(name).unit ?? (Object.hasOwn(UNIT_NAMES, normalized) ? UNIT_NAMES[normalized] : undefined)
  );
}

export function isRepairColumn(name: string): boolean {
  return REPAIRS.test(withoutUnit(name).name);
}

/** Returns whether `name` suggests an event indicator, which is the inverse of a censoring flag. */
export function isEventColumn(name: string): boolean {
  return /^(event|observed|status|failed|failure|dead|is_failure|uncensored)$/.test(normalize(name));
}

function withoutUnit(name: string): { name: string; unit: string | undefined } {
  const normalized = normalize(name);
  const at = normalized.lastIndexOf("_");
  const last = normalized.slice(at + 1);
  return at > 0 && Object.hasOwn(UNIT_NAMES, last)
    ? { name: normalized.slice(0, at), unit: UNIT_NAMES[last] }
    : { name: normalized, unit: undefined };
}

function normalize(name: string): string {
  return name
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "_")
    .replaceAll(/^_|_$/g, "");
}

function words(text: string): string[] {
  return text.split(/\s+/);
}
