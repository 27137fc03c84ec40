/** Which column of a table of durations holds what: as told, else by the names that such columns usually have. */

import type { Column as Named } from "../../text/logs/log.ts";

export type Role = "column" | "censored" | "count";

/** What the person said on the command line: `--column` and so on. */
export type GivenColumns = Partial<Record<Role, string>>;

export interface Column extends Named {
  readonly index: number;
}

/** Usual names, likely ones first; compared in lower case with anything but letters and digits as `_`. */
const USUAL_NAMES: Readonly<Record<Role, readonly string[]>> = {
  column:
    words(`ttf tbf time_to_failure time_between_failures lifetime life time_to_event survival uptime operating_time
    ttr time_to_repair time_to_restore time_to_recover time_to_recovery repair_time repair restore_time recovery_time
    downtime outage_duration duration time elapsed hours minutes seconds days`),
  censored: words(
    "censored right_censored is_censored suspended suspension suspensions running still_running",
  ),
  count: words("count quantity qty weight frequency freq number_of"),
};

/** Names of durations that are repairs rather than lifetimes. */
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

/** The column of a role, or undefined when none has the name that was told, or a usual one. */
export function columnOf(names: readonly string[], role: Role, given: GivenColumns): Column | undefined {
  const told = given[role];
  if (told !== undefined) {
    const index = names.indexOf(told);
    return index < 0 ? undefined : { role, name: told, index, isGuessed: false };
  }
  const taken = new Set(Object.values(given));
  const plain = names.map((name) => (role === "column" ? withoutUnit(name).name : normal(name)));
  for (const usual of USUAL_NAMES[role]) {
    const index = plain.findIndex((name, i) => name === usual && !taken.has(names[i]));
    if (index >= 0) return { role, name: names[index], index, isGuessed: true };
  }
  return undefined;
}

/** The unit that a column's name says: `s` of `downtime_s`, `h` of `hours` and `TTF (h)`. */
export function unitOfName(name: string): string | undefined {
  const plain = normal(name);
  return withoutUnit(name).unit ?? (Object.hasOwn(UNIT_NAMES, plain) ? UNIT_NAMES[plain] : undefined);
}

export function isRepairColumn(name: string): boolean {
  return REPAIRS.test(withoutUnit(name).name);
}

/** Names of columns that may tell what is censored, but the other way round. */
export function isEventColumn(name: string): boolean {
  return /^(event|observed|status|failed|failure|dead|is_failure|uncensored)$/.test(normal(name));
}

function withoutUnit(name: string): { name: string; unit: string | undefined } {
  const plain = normal(name);
  const at = plain.lastIndexOf("_");
  const last = plain.slice(at + 1);
  return at > 0 && Object.hasOwn(UNIT_NAMES, last)
    ? { name: plain.slice(0, at), unit: UNIT_NAMES[last] }
    : { name: plain, unit: undefined };
}

function normal(name: string): string {
  return name
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "_")
    .replaceAll(/^_|_$/g, "");
}

function words(text: string): string[] {
  return text.split(/\s+/);
}
