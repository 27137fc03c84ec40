/** The script: what is made to happen at given times, or outages that were recorded and happen again. */
import { DATE_ORDERS } from "../../logs/times.ts";
import { ZONE_EXAMPLES, zoneCalled } from "../../logs/zones.ts";
import { type IsoTime, parseIsoTime } from "../../text/iso-time.ts";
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
  at: required(duration, "when it happens"),
  fail: optional(
    names,
    "what fails: domains, hosts (prod/esx-03), groups of hosts, clusters, instances, services",
  ),
  maintain: optional(
    names,
    "hosts, groups of hosts or clusters that are emptied and taken out of service, once",
  ),
  for: optional(
    positiveDuration,
    "how long it stays failed, whatever is restarted; unless given to the end, but an instance only crashes",
  ),
  effect: optional(
    effect,
    "what happens to the hosts that the failure reaches; by default down, which for a domain is its ordinary failure",
  ),
});

export type ScriptLine = ValueOf<typeof line>;

/** Times without a zone are in that of the record; `36h` counts from its beginning. */
function parseMoment(written: unknown): IsoTime {
  const date = parseIsoTime(String(written));
  const passed = parseUnit(String(written), "duration");
  if (date !== undefined) return date;
  if ("value" in passed) return { seconds: passed.value, hasZone: true };
  throw new Wrong(`${shown(written)} is no time: 2026-03-01T12:00:00Z, or 36h from the beginning`);
}

const moment = value("a date, or a date and time: 2026-03-01", { type: "string" }, parseMoment);

const zone = value(ZONE_EXAMPLES, { type: "string" }, (written) => {
  if (zoneCalled(String(written)) !== undefined) return String(written);
  throw new Wrong(`${shown(written)} is no time zone: ${ZONE_EXAMPLES}`);
});

const record = map({
  file: required(
    text,
    "log of outages of hosts and domains: tickets as CSV, a range of Prometheus, incidents.json",
  ),
  part: optional(text, "its column, or label, of what was down; found by its name unless given"),
  start: optional(text, "its column of when each began; found by its name unless given"),
  end: optional(text, "its column of when each ended; found by its name unless given"),
  zone: optional(zone, "of its times that say none; UTC unless given"),
  dates: optional(
    word(...DATE_ORDERS),
    "whether 03/01 is in March (us) or January, where no other date tells",
  ),
  names: optional(named(text), "what the file calls otherwise: {esx07.example.com: prod/esx-07}"),
  others: optional(
    word("skipped"),
    "what becomes of names that are no host or domain; an error unless given",
  ),
  from: optional(moment, "when the record begins; with the first outage unless given"),
  until: optional(moment, "when it ends; with the last outage unless given"),
  shuffled: optional(
    positiveDuration,
    "each history is put together anew, from blocks of the record of this length",
  ),
});

export type OutageRecord = ValueOf<typeof record>;

export type Script = { readonly lines: readonly ScriptLine[]; readonly record?: OutageRecord };

const lines = list(line);

export const script: Type<Script> = {
  words: "lines such as [{at: 30d, fail: rack-2, for: 4h}], or a log of outages",
  schema: { anyOf: [{ type: "array", items: line.schema }, { type: "string" }, record.schema] },
  read: (given) => {
    if (typeof given.value === "string")
      return { lines: [], record: given.as({ file: given.value }).read(record) };
    if (isMap(given.value) && given.value.file !== undefined)
      return { lines: [], record: given.read(record) };
    if (!Array.isArray(given.value)) throw new Wrong(`write ${script.words}`);
    return { lines: given.value.length === 0 ? [] : lines.read(given) };
  },
};
