/** Recorded outages with the failure processes they set off, one for each part that occurs in them. */

import type { Trace } from "../../model/traces.ts";
import { namesIn, outagesByPart } from "../../text/logs/outages.ts";
import { partFinder, renaming } from "../../text/logs/part-names.ts";
import { someQuoted } from "../../text/logs/problems.ts";
import { DAY } from "../../text/units.ts";
import type { OutageRecord } from "../load/outage-record.ts";
import type { Compilation } from "./compilation.ts";

const FILE = ["script", "file"];

/** Characters of a cluster's name and a host's together. */
const NAME_MAX = 500;

/** What was recorded as down must be complete. */
export function compileOutages(compilation: Compilation, record: OutageRecord | undefined): Trace[] {
  if (record === undefined) return [];
  const { name, given, log, from, until } = record;
  const { byPart, unknown } = outagesByPart(log, placeFinder(compilation, record));
  if (unknown.length > 0 && given.others === undefined) {
    const these = unknown.length === 1 ? "1 name in the log does" : `${unknown.length} names in the log do`;
    const remedy = "specify names: {NAME: prod/esx-01}, or ignore them with others: skipped";
    compilation.report(FILE, `${these} not match a single host or domain: ${someQuoted(unknown)}; ${remedy}`);
    return [];
  }
  const outages = [...byPart]
    .flatMap(([place, own]) => own.map((outage) => ({ ...outage, place })))
    .filter(({ start }) => start >= from && start < until)
    .sort((a, b) => a.start - b.start || a.place - b.place);
  if (outages.length === 0)
    compilation.report(FILE, 'the log has no outage of a host or domain between "from" and "until"');
  else checkLength(compilation, until - from, given.shuffled);
  const cause = compilation.cause(`trace ${name}`);
  const processes = new Map<number, number>();
  for (const place of new Set(outages.map(({ place }) => place))) {
    const hosts = compilation.hosts.length;
    const [owner, subject] =
      place < hosts ? (["host", place] as const) : (["domain", place - hosts] as const);
    const called = `${compilation.nameOf(owner, subject)} trace ${name}`;
    processes.set(place, compilation.addProcess(FILE, { name: called, owner, subject, cause }));
  }
  return [
    {
      name,
      cause,
      length: until - from,
      block: given.shuffled ?? Infinity,
      starts: Float64Array.from(outages, ({ start }) => start - from),
      durations: Float64Array.from(outages, ({ start, end }) => (end === Infinity ? until : end) - start),
      processes: Int32Array.from(outages, ({ place }) => processes.get(place) as number),
    },
  ];
}

/** What finds a name of the log among all hosts, then all domains. Reports `names` that are wrong. */
function placeFinder(compilation: Compilation, { given, log }: OutageRecord) {
  const { hosts, domains, names } = compilation;
  const find = partFinder([...hosts, ...domains].map(({ name }) => name));
  const placeOf = (name: string) => {
    // A group of one host stands for that.
    const group = names.indicesOf(name, ["host"]);
    return find(name) ?? (group.length === 1 ? group[0] : undefined);
  };
  const told = given.names ?? {};
  const keyOf = renaming(Object.fromEntries(Object.keys(told).map((key) => [key, key])));
  const used = new Set(namesIn(log).map(keyOf));
  for (const [key, meant] of Object.entries(told)) {
    const path = ["script", "names", key];
    if (!used.has(key))
      compilation.report(path, `this name does not occur in ${JSON.stringify(given.file)}`, true);
    else if (
      placeOf(meant) === undefined &&
      names.find({ name: meant, path }, ["host", "domain"], "host or domain")
    )
      compilation.report(
        path,
        `${JSON.stringify(meant)} refers to several components; name a single host or domain`,
      );
  }
  const renamed = renaming(told);
  return (name: string) => (name.length > NAME_MAX ? undefined : placeOf(renamed(name)));
}

function checkLength(compilation: Compilation, length: number, block = Infinity): void {
  const days = (time: number) => `${Number((time / DAY).toPrecision(4))} days`;
  const isWhole = block === Number.POSITIVE_INFINITY;
  const least = isWhole ? compilation.scenario.horizon : block;
  if (length < least)
    compilation.report(
      ["script"],
      `the log covers ${days(length)}, but ${isWhole ? "the horizon" : "a block"} is ${days(least)}; shorten it, specify the end of the observation period with "until", or resample the log with {shuffled: 7d}`,
      true,
    );
}
