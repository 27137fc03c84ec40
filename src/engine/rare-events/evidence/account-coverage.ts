/**
 * Decides which services an account covers. A covered service can go down only through the events of its
 * entries, so their total bounds its downtime even if a run has seen none.
 */
import type { Model } from "../../../model/model.ts";
import { mayOverloadHost } from "../../../model/overload.ts";
import { ComponentNumbering } from "../../../model/parts.ts";
import { queueOf } from "../../../model/repair-work.ts";
import { servicesHarmedBy, servicesReachedFrom } from "../../../model/structure/graph/reach.ts";
import { type PlacedGroup, placedGroupsOf } from "./placed-groups.ts";

/** Returns the covered services of a run that uses importance sampling, and probed for lasting effects. */
export function servicesCoveredByAccount(model: Model): number[] {
  const { services, processes, script, traces, changes } = model;
  // The entries assume the medians of the parameters, and leave out dated events and the loss of data.
  if (model.unknowns !== undefined || script.length + traces.length > 0) return [];
  const parts = new ComponentNumbering(model);
  // The entries assume that an ordinary repair begins at once.
  const waiting = model.crews.flatMap(({ size }, crew) => {
    const queue = queueOf(model, crew);
    return queue.length > size ? queue : [];
  });
  const overloaded = model.clusters.filter((_, cluster) => mayOverloadHost(model, cluster));
  const { groups, sourcesTakingDown } = placedGroupsOf(model);
  const uncovered = new Set([
    ...changes.flatMap((change) => servicesHarmedBy(model, change)),
    ...servicesReachedFrom(model, [
      ...waiting.map((process) => parts.ownerOf(processes[process])),
      ...overloaded.flatMap(({ hosts }) => hosts.map((index) => parts.of({ kind: "host", index }))),
    ]),
    // A single point of failure that can be forced has no entry.
    ...groups.filter(isBrokenByOneFailure).flatMap((group) => group.services),
    ...[...services.keys()].filter((service) => sourcesTakingDown(parts.firstService + service).length > 0),
  ]);
  return [...services.keys()].filter((service) => !uncovered.has(service) && !services[service].hasData);
}

function isBrokenByOneFailure({ victims, requirement }: PlacedGroup): boolean {
  return [...victims.values()].some(({ length }) => length > requirement.tolerance);
}
