/** A log of outages as operating times between failures, and repair times. */

import type { Host } from "../../model/hosts.ts";
import { formatCount } from "../../text/format/format.ts";
import { formatMoment } from "../../text/format/moment.ts";
import { hostSpellings } from "../../text/host-names.ts";
import { counted, type Log, type Period } from "../../text/logs/log.ts";
import { namesIn, type Outage, outagesByPart } from "../../text/logs/outages.ts";
import { partFinder } from "../../text/logs/part-names.ts";
import { someQuoted } from "../../text/logs/problems.ts";
import { UsageError } from "../../usage-error.ts";
import type { Reading } from "./observed.ts";

/** What was observed, as far as a person says it; times in s since 1970. */
export interface Fleet {
  /** When all parts were put into operation, and the end of observation. */
  readonly from?: number;
  readonly until?: number;
  /** How many parts there were, those included that never failed. */
  readonly population?: number;
  /** Those of a scenario: nothing else counts. */
  readonly hosts?: readonly Pick<Host, "name" | "cluster">[];
}

interface Times {
  readonly ended: number[];
  readonly censored: number[];
}

/** UsageError for what does not fit together. */
export function readOutages(log: Log, fleet: Fleet): Reading {
  if (fleet.population !== undefined && fleet.from === undefined && log.watched === undefined)
    throw new UsageError("--population requires --from, the time at which the components entered service");
  const { byPart, watched, unknown, notes } = outagesByPart(log, partOf(log, fleet));
  if (byPart.size === 0)
    throw new UsageError(
      `none of the names in the log matches a host in the scenario: ${someQuoted(unknown)}; check --part, or omit --scenario`,
    );
  const from = fleet.from ?? (watched === undefined ? -Infinity : log.first);
  const until = fleet.until ?? log.last;
  const uptimes: Times = { ended: [], censored: [] };
  const repairs: Times = { ended: [], censored: [] };
  let [count, outside, failed] = [0, 0, 0];
  for (const [part, outages] of byPart) {
    const own = watched?.get(part) ?? { from, until };
    const period = { from: Math.max(from, own.from), until: Math.min(until, own.until) };
    const history = outages.filter(({ start }) => start >= period.from && start <= period.until);
    addHistory(history, period, uptimes, repairs);
    count += history.length;
    outside += outages.length - history.length;
    failed += Math.min(1, history.length);
  }
  const population = fleet.population ?? populationOf(byPart, fleet, log);
  if (population < byPart.size)
    throw new UsageError(`--population ${population} is less than the ${byPart.size} components in the log`);
  for (let i = byPart.size; i < population && from < until; i++) uptimes.censored.push(until - from);
  return {
    summary: `${counted(count, "outage")} on ${population > failed ? `${formatCount(failed)} of ` : ""}${counted(population, "component")}, observed until ${formatMoment(until)}`,
    columns: log.columns.filter(({ role }) => role !== "cause"),
    notes: [
      ...log.notes,
      ...namesNotes(log, byPart.size, unknown),
      ...notes,
      ...(outside > 0 ? [`Ignored ${counted(outside, "outage")} outside the observation period.`] : []),
      ...(from === -Infinity ? [UNKNOWN_AGE] : []),
      ...log.assumed,
    ],
    observed: [
      {
        key: "lifetime",
        title: "operating time until failure",
        ...uptimes,
        unit: "h",
        words: { ended: ["failure", "failures"], censored: "still running" },
      },
      {
        key: "repair",
        title: "time to repair",
        ...repairs,
        unit: "h",
        words: { ended: ["repair", "repairs"], censored: "still in repair" },
      },
    ],
  };
}

const UNKNOWN_AGE =
  "The time to each component's first failure is excluded because its start is unknown. Use --from to specify when the components entered service. To count components that never failed, also add --population or --scenario.";

/** A host of the scenario by its number; without one, the spelling that stands for all of a host. */
function partOf(log: Log, { hosts }: Fleet): (name: string) => string | number | undefined {
  if (hosts !== undefined) return partFinder(hosts.map(({ name }) => name));
  const spellings = hostSpellings(namesIn(log));
  return (name) => spellings.get(name);
}

/** A log of tickets is taken to be of all hosts of the clusters that it names. */
function populationOf(
  byPart: ReadonlyMap<string | number, unknown>,
  { hosts, from }: Fleet,
  log: Log,
): number {
  if (hosts === undefined || from === undefined || log.watched !== undefined) return byPart.size;
  const clusters = new Set([...byPart.keys()].map((host) => hosts[Number(host)].cluster));
  return hosts.filter(({ cluster }) => clusters.has(cluster)).length;
}

/**
 * The times of one part. Its first operating time counts when it is known to have begun with the period; else nobody knows
 * how old the part was, and its times count from its first repair. What is not over at the period's end is censored there.
 */
function addHistory(
  history: readonly Outage[],
  { from, until }: Period,
  uptimes: Times,
  repairs: Times,
): void {
  let upSince = from;
  for (const { start, end, isEndGuessed } of history) {
    if (upSince > -Infinity) uptimes.ended.push(start - upSince);
    upSince = end;
    if (isEndGuessed) continue;
    if (end <= until) repairs.ended.push(end - start);
    else repairs.censored.push(until - start);
  }
  if (upSince > -Infinity && upSince < until) uptimes.censored.push(until - upSince);
}

function namesNotes(log: Log, parts: number, unknown: readonly string[]): string[] {
  if (!log.columns.some(({ role }) => role === "part"))
    return [
      "No component column was found, so all outages are attributed to one component. Use --part to specify the column.",
    ];
  const names = namesIn(log).length - unknown.length;
  return [
    ...(names > parts
      ? [`The ${counted(names, "name")} in the log refer to ${counted(parts, "component")}.`]
      : []),
    ...(unknown.length > 0
      ? [`Ignored names that match no host in the scenario: ${someQuoted(unknown)}.`]
      : []),
  ];
}
