/** The script: what is made to happen at given times, or outages that were recorded and happen again. */

import { type IsoTime, parseIsoTime } from "../../text/iso-time.ts";
import { DATE_ORDERS } from "../../text/logs/times.ts";
import { ZONE_EXAMPLES, zoneCalled } from "../../text/logs/zones.ts";
import { parseUnit } from "../../text/units.ts";
import { isMap } from "../paths.ts";
import { effect } from "./effects.ts";
import { Wrong } from "./given.ts";
import { duration, positiveDuration } from "./quantities.ts";
import { names } from "./reference.ts";
import {
  list,
  map,
  named,
  optional,
  required,
  shown,
  type Type,
  text,
  type ValueOf,
  value,
  word,
} from "./type.ts";

/** A line of the script. */
export const line = map({
  at: required(duration, "time since the start of the simulation"),
  fail: optional(names, "domains, hosts, host groups, clusters, instances or services that fail"),
  maintain: optional(names, "hosts, host groups or clusters to drain for one-time maintenance"),
  for: optional(
    positiveDuration,
    "duration of the fault, regardless of restarts; by default permanent, except that an instance only crashes",
  ),
  effect: optional(
    effect,
    "effect on the affected hosts; by default `down`, which for a domain means its usual failure",
  ),
});

export type ScriptLine = ValueOf<typeof line>;

/** Times without a zone are in that of the record; `36h` counts from its beginning. */
function parseMoment(written: unknown): IsoTime {
  const date = parseIsoTime(String(written));
  const passed = parseUnit(String(written), "duration");
  if (date !== undefined) return date;
  if ("value" in passed) return { seconds: passed.value, hasZone: true };
  throw new Wrong(
    `${shown(written)} is not a valid time; use a timestamp (2026-03-01T12:00:00Z) or an offset from the start (36h)`,
  );
}

const moment = value("a date, or a date and time: 2026-03-01", { type: "string" }, parseMoment);

const zone = value(ZONE_EXAMPLES, { type: "string" }, (written) => {
  if (zoneCalled(String(written)) !== undefined) return String(written);
  throw new Wrong(`${shown(written)} is not a time zone; use a value such as ${ZONE_EXAMPLES}`);
});

const record = map({
  file: required(
    text,
    "outage log of hosts and domains: tickets as CSV, a Prometheus range query, or a status page's incidents.json",
  ),
  part: optional(
    text,
    "column or label that names the failed component; by default detected from the header",
  ),
  start: optional(text, "column with the start time; by default detected from the header"),
  end: optional(text, "column with the end time; by default detected from the header"),
  zone: optional(zone, "time zone of timestamps that have none; by default UTC"),
  dates: optional(
    word(...DATE_ORDERS),
    "order of ambiguous dates: 03/01 is in March (`us`) or January (`european`)",
  ),
  names: optional(named(text), "maps names in the log to hosts or domains: `names: {esx07: prod/esx-07}`"),
  others: optional(
    word("skipped"),
    "`skipped` ignores names that match no host or domain; by default they are an error",
  ),
  from: optional(moment, "start of the observation period; by default the first outage"),
  until: optional(moment, "end of the observation period; by default the last outage"),
  shuffled: optional(
    positiveDuration,
    "block length for resampling the log in each replication (block bootstrap)",
  ),
});

export type OutageRecord = ValueOf<typeof record>;

export type Script = { readonly lines: readonly ScriptLine[]; readonly record?: OutageRecord };

const lines = list(line);

export const script: Type<Script> = {
  words: "a list of events such as [{at: 30d, fail: rack-2, for: 4h}], or the name of an outage log",
  schema: { anyOf: [{ type: "array", items: line.schema }, { type: "string" }, record.schema] },
  read: (given) => {
    if (typeof given.value === "string")
      return { lines: [], record: given.as({ file: given.value }).read(record) };
    if (isMap(given.value) && given.value.file !== undefined)
      return { lines: [], record: given.read(record) };
    if (!Array.isArray(given.value)) throw new Wrong(`this is not a valid script; write ${script.words}`);
    return { lines: given.value.length === 0 ? [] : lines.read(given) };
  },
};
