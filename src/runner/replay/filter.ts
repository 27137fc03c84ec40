/** Filters the events of a replayed replication by incident, component and time. */

import { type TimelineColumns, timelineDictionaries } from "../../engine/timeline/names.ts";
import type { Model } from "../../model/model.ts";
import { isFailedEvacuation } from "./failed-evacuations.ts";
import { type MaintenanceDelay, maintenanceDelayEventFilter } from "./maintenance-delays.ts";
import type { EventFilter } from "./replay.ts";

/**
 * The tolerance when filtering events by a time range, in seconds. Times are displayed to a tenth of a
 * second, so an event whose displayed time equals the start or end of the range is included.
 */
const HALF_A_TENTH = 0.05;

export interface EventCriteria {
  /**
   * The incidents whose events are kept. If undefined, all events pass, including those without an incident.
   */
  readonly incidents?: ReadonlySet<number>;
  /**
   * Blocked drains and waiting rollouts. Their events are kept even if they belong to none of `incidents`.
   */
  readonly delays?: readonly MaintenanceDelay[];
  /**
   * Failed evacuations during these outages are kept regardless of their incident, because a failed
   * evacuation can prolong an outage.
   */
  readonly outages?: readonly { readonly start: number; readonly duration: number }[];
  /** If specified, only events that mention one of these components are kept. */
  readonly parts?: readonly string[];
  /** The start of the time range, in seconds. Both `from` and `to` are inclusive. */
  readonly from: number;
  readonly to: number;
}

export function eventFilter(
  model: Model,
  { incidents, delays = [], outages = [], parts, from, to }: EventCriteria,
): EventFilter {
  const dictionaries = timelineDictionaries(model);
  const named = new Set(parts);
  const flags = (names: readonly string[]) => Uint8Array.from(names, (name) => (named.has(name) ? 1 : 0));
  const isPart = flags(dictionaries.parts);
  const isHost = flags(dictionaries.hosts);
  const names = ({ part, at, target }: TimelineColumns, row: number) =>
    isPart[part[row]] === 1 || isPart[at[row]] === 1 || isHost[target[row]] === 1;
  const isOfDelay = maintenanceDelayEventFilter(delays);
  const mayProlong = ({ event, time_s }: TimelineColumns, row: number): boolean =>
    isFailedEvacuation(event[row]) &&
    outages.some(({ start, duration }) => start <= time_s[row] && time_s[row] < start + duration);
  return (columns, row) => {
    const time = columns.time_s[row];
    if (time < from - HALF_A_TENTH || time > to + HALF_A_TENTH) return false;
    const isOfIncident = incidents === undefined || incidents.has(columns.incident[row]);
    if (!isOfIncident && !isOfDelay(columns, row) && !mayProlong(columns, row)) return false;
    return parts === undefined || names(columns, row);
  };
}

/**
 * Returns the full names of the components that `name` refers to: one component, with or without its cluster
 * prefix, or all components in a cluster or group. Without such a match, returns the components whose names
 * start with `name`, if any.
 */
export function componentNamesMatching(model: Model, name: string): string[] {
  const fullNames = [...new Set(timelineDictionaries(model).parts)];
  const isMeant = (full: string): boolean =>
    [full, componentNameWithoutCluster(full)].some(
      (form) => form === name || (form.startsWith(`${name}-`) && /^\d+$/.test(form.slice(name.length + 1))),
    ) || full.startsWith(`${name}/`);
  const meant = fullNames.filter(isMeant);
  if (meant.length > 0) return meant;
  return fullNames.filter(
    (full) => full.startsWith(name) || componentNameWithoutCluster(full).startsWith(name),
  );
}

/** Removes the `cluster/` prefix from a component's name, if it has one. */
export function componentNameWithoutCluster(name: string): string {
  return name.slice(name.indexOf("/") + 1);
}
