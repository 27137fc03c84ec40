/** Selects the outages, incidents and events of a replication that `quorate replay` shows. */
import { timelineDictionaries } from "../../engine/timeline/names.ts";
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import {
  componentNamesMatching,
  componentNameWithoutCluster,
  eventFilter,
} from "../../runner/replay/filter.ts";
import {
  type ReplayedEvent,
  type ReplayedIncident,
  type ReplayedOutage,
  type ReplayOverview,
  replayEvents,
} from "../../runner/replay/replay.ts";
import { type SamplePath, samplePathEndTime } from "../../runner/replay/sample-path.ts";
import { formatSimTimeToTenthSecond } from "../../text/format/day-time.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { mostSimilarName, spellingSuggestionText } from "../../text/nearest.ts";
import { UsageError } from "../../usage-error.ts";

/** The filters specified on the command line of `quorate replay`. Times are in seconds. */
export interface ReplayQuery {
  readonly service?: string;
  readonly incident?: number;
  readonly part?: string;
  readonly from?: number;
  readonly to?: number;
  readonly all: boolean;
}

/** The selected events of one incident, or those that belong to no incident. */
export interface IncidentEvents {
  readonly incident: ReplayedIncident | undefined;
  readonly events: readonly ReplayedEvent[];
}

export interface ReplaySelection {
  /**
   * The user's event filters. When replaying a branch (a copy of the simulation with an extra failure
   * injected), they default to the branch's time span unless the user gave a time or incident.
   */
  readonly query: ReplayQuery;
  readonly samplePath: SamplePath;
  readonly overview: ReplayOverview;
  /** The outages that match the query. Empty if the query names a component. */
  readonly outages: readonly ReplayedOutage[];
  /** The selected events in chronological order. */
  readonly events: readonly ReplayedEvent[];
  /** The selected events grouped by incident, ordered by the start of the incident. */
  readonly byIncident: readonly IncidentEvents[];
  /**
   * The number of incidents that caused a matching outage but were left out because of the limit on incidents
   * shown.
   */
  readonly omittedIncidents: number;
  /**
   * The number of blocked drains and waiting rollouts that were left out because of the limit on incidents
   * shown.
   */
  readonly omittedDelays: number;
  /**
   * The simulated time, in seconds, at which the collection of events stopped because it reached
   * `REPLAY_EVENTS_MAX`. It is undefined if no events were cut off.
   */
  readonly cutAt: number | undefined;
}

export interface IncidentDisplayLimits {
  /**
   * The maximum number of incidents that a replay shows by default. The incidents that caused the longest
   * outages are chosen first.
   */
  readonly incidents: number;
  /**
   * For each selected incident, the maximum number of other incidents to add because they contributed to its
   * outages.
   */
  readonly contributing: number;
}

/** The maximum number of events to collect. Half a million events take about 100 MB. */
export const REPLAY_EVENTS_MAX = 500_000;
export const TEXT_INCIDENT_LIMITS: IncidentDisplayLimits = { incidents: 5, contributing: 4 };
export const JSON_INCIDENT_LIMITS: IncidentDisplayLimits = { incidents: Infinity, contributing: Infinity };

/**
 * The resolution of the times in a query, in seconds. Event collection continues this far past its end time,
 * to allow for rounding.
 */
const TIME_RESOLUTION = 0.1;

/**
 * Returns the outages, incidents and events that match the filters of `quorate replay`, simulating the
 * replication again to collect the events. Throws a UsageError if the filters are invalid.
 */
export function selectForReplay(
  model: Model,
  samplePath: SamplePath,
  overview: ReplayOverview,
  requested: ReplayQuery,
  limits: IncidentDisplayLimits,
): ReplaySelection {
  const query = withinBranch(requested, samplePath);
  const end = samplePathEndTime(model, samplePath);
  const { from = 0, to = end } = query;
  const parts = query.part === undefined ? undefined : matchingParts(model, query.part);
  checkIncident(overview, query);
  if (from > end)
    throw new UsageError(
      `the timeline ends at ${formatSimTimeToTenthSecond(end)}; specify an earlier time with --from`,
    );
  const outages = matchingOutages(model, overview, query);
  const { incidents: matching, omittedIncidents = 0 } = matchingIncidents(outages, query, limits);
  const isDefault = matching !== undefined && query.incident === undefined && query.service === undefined;
  const drains = scriptedDrains(model, overview)
    .filter(({ start }) => from <= start && start <= to)
    .slice(0, limits.incidents);
  const incidents = isDefault ? new Set([...matching, ...drains.map(({ incident }) => incident)]) : matching;
  const inPeriod = isDefault ? overview.delays.filter((delay) => delay.from <= to && delay.to >= from) : [];
  const delays = inPeriod.slice(0, limits.incidents);
  const omittedDelays = inPeriod.length - delays.length;
  const shown = outages.filter(({ incident }) => incidents?.has(incident ?? NONE));
  // An outage that is in progress at time 0 is explained by the events of the warm-up.
  const since = query.from ?? (incidents === undefined ? 0 : -Infinity);
  const filter = eventFilter(model, { incidents, delays, outages: shown, parts, from: since, to });
  const lastDelay = delays.reduce((last, delay) => Math.max(last, delay.to), 0);
  const until =
    incidents === undefined ? to : Math.min(to, Math.max(lastDelay, lastEventTime(incidents, overview)));
  const { events, cutAt } = replayEvents(
    model,
    samplePath,
    filter,
    until + TIME_RESOLUTION,
    REPLAY_EVENTS_MAX,
  );
  const byIncident = groupByIncident(events, overview);
  return { query, samplePath, overview, outages, events, byIncident, omittedIncidents, omittedDelays, cutAt };
}

function withinBranch(query: ReplayQuery, { branch }: SamplePath): ReplayQuery {
  const { from, to, incident } = query;
  if (branch === undefined || from !== undefined || to !== undefined || incident !== undefined) return query;
  return { ...query, from: branch.branchPoints[0].time, to: branch.end };
}

function lastEventTime(numbers: ReadonlySet<number>, { incidents }: ReplayOverview): number {
  let end = 0;
  for (const number of numbers) end = Math.max(end, incidents[number]?.end ?? Infinity);
  return end;
}

function matchingParts(model: Model, name: string): string[] {
  const parts = componentNamesMatching(model, name);
  if (parts.length > 0) return parts;
  const { parts: fullNames } = timelineDictionaries(model);
  const groups = [...new Set(fullNames.map((part) => part.replace(/-\d+$/, "")))];
  const near = mostSimilarName(name, [...fullNames, ...fullNames.map(componentNameWithoutCluster)]);
  const hint =
    near === undefined ? spellingSuggestionText(name, groups) : `did you mean ${JSON.stringify(near)}?`;
  throw new UsageError(`there is no component ${JSON.stringify(name)}; ${hint}`);
}

function checkIncident({ incidents }: ReplayOverview, { incident }: ReplayQuery): void {
  if (incident === undefined || incident < incidents.length) return;
  const hint =
    incidents.length === 0 ? "it has no incidents" : `specify a number from 0 to ${incidents.length - 1}`;
  throw new UsageError(`there is no incident ${incident} in this replication; ${hint}`);
}

export function checkServiceExists(model: Model, service: string): void {
  const names = model.services.map(({ name }) => name);
  if (names.includes(service)) return;
  throw new UsageError(
    `there is no service ${JSON.stringify(service)}; ${spellingSuggestionText(service, names)}`,
  );
}

function matchingOutages(model: Model, { outages }: ReplayOverview, query: ReplayQuery): ReplayedOutage[] {
  const { service, incident, part, from = 0, to = model.horizon } = query;
  if (service !== undefined) checkServiceExists(model, service);
  if (part !== undefined) return [];
  return outages.filter(
    (outage) =>
      (service === undefined || outage.service === service) &&
      (incident === undefined || outage.incident === incident) &&
      (incident !== undefined || (outage.start <= to && outage.start + outage.duration >= from)),
  );
}

/**
 * Selects the incidents that match the query. The result's `incidents` holds their numbers, or is undefined
 * if every incident matches. The number `NONE` stands for events that belong to no incident.
 */
function matchingIncidents(
  outages: readonly ReplayedOutage[],
  { incident, part, service, all }: ReplayQuery,
  limits: IncidentDisplayLimits,
): { readonly incidents?: ReadonlySet<number>; readonly omittedIncidents?: number } {
  if (incident !== undefined) return { incidents: new Set([incident]) };
  if (service === undefined && (part !== undefined || all)) return {};
  const longestFirst = groupByKey(
    outages.toSorted((a, b) => b.duration - a.duration),
    (outage) => outage.incident ?? NONE,
  );
  const selected = all ? longestFirst : longestFirst.slice(0, limits.incidents);
  const numbers = selected.flatMap(([number, caused]) => [
    number,
    ...[...new Set(caused.flatMap(({ contributing }) => contributing))].slice(0, limits.contributing),
  ]);
  return { incidents: new Set(numbers), omittedIncidents: longestFirst.length - selected.length };
}

function groupByIncident(
  selected: readonly ReplayedEvent[],
  { incidents }: ReplayOverview,
): IncidentEvents[] {
  const startOf = ({ incident, events }: IncidentEvents): number => incident?.start ?? events[0].time;
  return groupByKey(selected, ({ incident }) => incident)
    .map(([number, events]) => ({ incident: number === undefined ? undefined : incidents[number], events }))
    .sort((a, b) => startOf(a) - startOf(b));
}

/** Returns the incidents of scripted drains, whose outcome matters even if no service goes down. */
function scriptedDrains({ script, causes }: Model, { incidents }: ReplayOverview): ReplayedIncident[] {
  const drains = new Set(
    script.flatMap(({ action, cause }) => (action?.kind === "drain" ? causes[cause] : [])),
  );
  return incidents.filter(({ cause }) => drains.has(cause));
}
