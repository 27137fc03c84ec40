/**
 * Pools the pilot statistics of services that differ only by their sector, such as the APIs of 80 identical
 * clusters. Each service gets few branches in a pilot, so a plan tuned for the worst one would be fitted to
 * noise.
 */
import type { Model } from "../../model/model.ts";
import { ComponentNumbering } from "../../model/parts.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { STATISTICS_PER_SERVICE } from "../observers/availability.ts";
import { branchStreamsOf } from "./branch-streams.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import { sectorsOf } from "./sectors.ts";
import { forcibleFailureClasses, maskNumbersInName } from "./source-classes.ts";

/**
 * Returns the groups of similar services. The names of a group's services differ only in their numbers. Each
 * service is in a different sector, and these sectors have equal rates for the failures that affect only one
 * sector.
 */
export function similarServiceGroups(model: Model): number[][] {
  const { names, ofPart } = sectorsOf(model);
  const { firstService } = new ComponentNumbering(model);
  const homeOf = (service: number): number => ofPart[firstService + service][0];
  const classes = forcibleFailureClasses(model);
  const rates = names.map(() => "");
  for (const { clock, sourceClass, rate } of branchStreamsOf(model, classes)) {
    const { isShared, odds } = classes[sourceClass];
    if (!isShared && odds === undefined) rates[clock] += `${sourceClass} ${rate.toPrecision(2)}, `;
  }
  const kindOf = (service: number): string =>
    rates[homeOf(service)] + maskNumbersInName(model.services[service].name);
  return groupByKey([...model.services.keys()], kindOf)
    .map(([, group]) => group)
    .filter((group) => group.length > 1 && new Set(group.map(homeOf)).size === group.length);
}

/** Returns `pilot` with the statistics of each service in one of `groups` replaced by the group's mean. */
export function withServiceGroupMeans(
  groups: readonly number[][],

  pilot: PilotStatistics,
): PilotStatistics {
  const { services } = pilot;
  const totals = pilot.totals.slice();
  const squares = [...pilot.squares];
  for (let block = 0; block < STATISTICS_PER_SERVICE; block++) {
    for (const group of groups) {
      const statistics = group.map((service) => block * services + service);
      const meanOf = (of: (statistic: number) => number): number =>
        statistics.reduce((sum, statistic) => sum + of(statistic), 0) / group.length;
      const total = meanOf((statistic) => pilot.totals[statistic]);
      const square = pilot.branches.map((_, cell) => meanOf((statistic) => pilot.squares[statistic][cell]));
      for (const statistic of statistics) [totals[statistic], squares[statistic]] = [total, square];
    }
  }
  return { ...pilot, totals, squares };
}

/**
 * Returns a copy of `pilot` in which every service outside `focus` has the statistics of the first service in
 * `focus`, so that only the services in `focus` shape the plan.
 */
export function pilotFocusedOn(focus: readonly number[], pilot: PilotStatistics): PilotStatistics {
  const { services, totals, squares } = pilot;
  const standIn = (statistic: number): number => {
    const service = statistic % services;
    return statistic >= STATISTICS_PER_SERVICE * services || focus.includes(service)
      ? statistic
      : statistic - service + focus[0];
  };
  return {
    ...pilot,
    totals: totals.map((_, i) => totals[standIn(i)]),
    squares: squares.map((_, i) => squares[standIn(i)]),
  };
}
