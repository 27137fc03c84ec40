/** Converts an outage log to operating times between failures and repair times. */

import type { Host } from "../../model/hosts.ts";
import type { ParsedOutageLog, Period } from "../../scenario/logs/log.ts";
import { periodsWithSamples } from "../../scenario/logs/monitoring.ts";
import {
  componentNamesInOutageLog,
  futurePeriodNotes,
  type LoggedOutage,
  outagesByComponent,
  unobservedTimeNotes,
} from "../../scenario/logs/outages.ts";
import { componentIndexFinder } from "../../scenario/logs/part-names.ts";
import { clipPeriods } from "../../scenario/logs/periods.ts";
import { quoteFirstNames } from "../../scenario/logs/problems.ts";
import { formatCount, formatCountWithNoun } from "../../text/format/format.ts";
import { formatUtcTime } from "../../text/format/moment.ts";
import { canonicalHostNames } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import type { FitInput } from "./observed.ts";

/**
 * The user's description of the observed components and period. Times are in seconds since the Unix epoch.
 */
export interface ObservedFleet {
  /** The time at which all components entered service. */
  readonly from?: number;
  /** The end of the observation period. */
  readonly until?: number;
  /** The number of components, including those that never failed. */
  readonly population?: number;
  /** The hosts of a scenario. If specified, log entries for anything else are ignored. */
  readonly hosts?: readonly Pick<Host, "name" | "cluster">[];
}

interface DurationSample {
  readonly ended: number[];
  readonly censored: number[];
}

/**
 * Extracts lifetimes and repair times from `log`. Throws a UsageError if `fleet` is inconsistent with the
 * log.
 */
export function fitInputFromOutageLog(log: ParsedOutageLog, fleet: ObservedFleet): FitInput {
  if (fleet.population !== undefined && fleet.from === undefined && log.watched === undefined)
    throw new UsageError("--population requires --from, the time at which the components entered service");
  const found = outagesByComponent(log, partOf(log, fleet));
  const { byPart, watched, unknown, notes } = found;
  if (componentNamesInOutageLog(log).length === 0 && (fleet.population ?? fleet.hosts) === undefined)
    throw new UsageError(
      "the log has no outages, so it does not show what it covers; specify --population or --scenario",
    );
  if (byPart.size === 0 && unknown.length > 0)
    throw new UsageError(
      `none of the names in the log matches a host in the scenario: ${quoteFirstNames(unknown)}; check --part, or omit --scenario`,
    );
  const from = fleet.from ?? (watched === undefined ? -Infinity : log.first);
  const until = fleet.until ?? log.last;
  const uptimes: DurationSample = { ended: [], censored: [] };
  const repairs: DurationSample = { ended: [], censored: [] };
  let [count, outside, failed] = [0, 0, 0];
  for (const [part, outages] of byPart) {
    const monitored = watched?.get(part);
    const inPeriod = outages.filter(({ start }) => start >= from && start <= until);
    const counted = monitored
      ? addMonitoredTimes(outages, monitored, { from, until }, uptimes, repairs)
      : addComponentTimes(inPeriod, { from, until }, uptimes, repairs);
    count += counted;
    outside += outages.length - inPeriod.length;
    failed += Math.min(1, counted);
  }
  const population = fleet.population ?? populationOf(byPart, fleet, log);
  if (population < byPart.size)
    throw new UsageError(`--population ${population} is less than the ${byPart.size} components in the log`);
  const covered = log.watched ? periodsWithSamples(log.watched.values()) : [{ from, until }];
  const unlisted = clipPeriods(covered, { from, until });
  if ((population - byPart.size) * unlisted.length > UNLISTED_TIMES_MAX)
    throw new UsageError(
      `--population ${population} is too large for a log with ${formatCountWithNoun(unlisted.length - 1, "gap")}; omit it, or shorten the period with --from and --until`,
    );
  for (let i = byPart.size; i < population; i++)
    for (const period of unlisted) uptimes.censored.push(period.until - period.from);
  return {
    summary: `${formatCountWithNoun(count, "outage")} on ${population > failed ? `${formatCount(failed)} of ` : ""}${formatCountWithNoun(population, "component")}, observed until ${formatUtcTime(until)}`,
    columns: log.columns.filter(({ role }) => role !== "cause"),
    notes: [
      ...futurePeriodNotes(until),
      ...log.notes,
      ...namesNotes(log, byPart.size, unknown),
      ...notes,
      ...unobservedTimeNotes(log, found, { from, until }),
      ...(outside > 0
        ? [`Ignored ${formatCountWithNoun(outside, "outage")} outside the observation period.`]
        : []),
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

/**
 * The maximum number of censored operating times that `--population` may add. For each component that the log
 * does not list, the option adds one operating time per period of continuous monitoring.
 */
const UNLISTED_TIMES_MAX = 1_000_000;

const UNKNOWN_AGE =
  "The time to each component's first failure is excluded because its start is unknown. Use --from to specify when the components entered service. To count components that never failed, also add --population or --scenario.";

/**
 * Returns a function that maps a name in the outage log to a component ID, so that different spellings count
 * as one component. The ID is the host index if a scenario is given, and otherwise the canonical spelling.
 */
function partOf(
  log: ParsedOutageLog,
  { hosts }: ObservedFleet,
): (name: string) => string | number | undefined {
  if (hosts !== undefined) return componentIndexFinder(hosts.map(({ name }) => name));
  const spellings = canonicalHostNames(componentNamesInOutageLog(log));
  return (name) => spellings.get(name);
}

/**
 * Returns the number of components that the outage log covers, for when the user does not specify it. This is
 * normally the number of components in the log. If a scenario and a start time are given, a ticket log is
 * instead assumed to cover every host of the clusters that it mentions, including hosts that never failed.
 */
function populationOf(
  byPart: ReadonlyMap<string | number, unknown>,
  { hosts, from }: ObservedFleet,
  log: ParsedOutageLog,
): number {
  if (hosts === undefined || from === undefined || log.watched !== undefined) return byPart.size;
  const clusters = new Set([...byPart.keys()].map((host) => hosts[Number(host)].cluster));
  return hosts.filter(({ cluster }) => clusters.size === 0 || clusters.has(cluster)).length;
}

/**
 * Adds the operating and repair times of one component. The time to its first failure counts only if the
 * start of the period is known; otherwise its age is unknown, and counting begins at its first repair.
 * Anything still in progress at the end of the period is censored. Returns the number of outages.
 */
function addComponentTimes(
  outages: readonly LoggedOutage[],
  { from, until }: Period,
  uptimes: DurationSample,
  repairs: DurationSample,
): number {
  let upSince = from;
  for (const { start, end, isEndGuessed } of outages) {
    if (upSince > -Infinity) uptimes.ended.push(start - upSince);
    upSince = end;
    if (isEndGuessed) continue;
    if (end <= until) repairs.ended.push(end - start);
    else repairs.censored.push(until - start);
  }
  if (upSince > -Infinity && upSince < until) uptimes.censored.push(until - upSince);
  return outages.length;
}

/**
 * Adds the operating and repair times of a component within `bounds`, given the periods in which it was
 * `monitored`. A gap in monitoring censors the operating or repair time in progress. After the gap, the
 * component counts as new once it is seen to be up. Returns the number of outages whose start was observed.
 */
function addMonitoredTimes(
  outages: readonly LoggedOutage[],
  monitored: readonly Period[],
  bounds: Period,
  uptimes: DurationSample,
  repairs: DurationSample,
): number {
  let [next, count] = [0, 0];
  for (const period of monitored) {
    const until = Math.min(period.until, bounds.until);
    let from = Math.max(period.from, bounds.from);
    for (; outages[next]?.start < from; next++) from = Math.max(from, outages[next].end);
    const inPeriod: LoggedOutage[] = [];
    for (; outages[next]?.start < until; next++)
      inPeriod.push(outages[next].end < period.until ? outages[next] : { ...outages[next], end: Infinity });
    count += addComponentTimes(inPeriod, { from, until }, uptimes, repairs);
  }
  return count;
}

function namesNotes(log: ParsedOutageLog, parts: number, unknown: readonly string[]): string[] {
  if (parts === 0) return [];
  if (!log.columns.some(({ role }) => role === "part"))
    return [
      "No component column was found, so all outages are attributed to one component. Use --part to specify the column.",
    ];
  const names = componentNamesInOutageLog(log).length - unknown.length;
  return [
    ...(names > parts
      ? [
          `The ${formatCountWithNoun(names, "name")} in the log refer to ${formatCountWithNoun(parts, "component")}.`,
        ]
      : []),
    ...(unknown.length > 0
      ? [`Ignored names that match no host in the scenario: ${quoteFirstNames(unknown)}.`]
      : []),
  ];
}
