/** Names the rule that prevents a worst placement. */

import type { Model } from "../../../model/model.ts";
import type { WorstPlacements } from "./worst-placements.ts";

/** A rule as a scenario writes it, such as `apart: rack`, and the group of instances that needs it. */
export interface PlacementRemedy {
  readonly rule: string;
  readonly instances: string;
}

/** Returns undefined for a common cause, whose victims are no place that a rule could name. */
export function remedyFor(model: Model, worst: WorstPlacements): PlacementRemedy | undefined {
  const { failure, instances, isCrossed, places } = worst;
  const process = model.processes[failure.source];
  if (process === undefined) return undefined;
  const { name, cluster, workload } = model.groups[model.instances[instances[0]].group];
  const isBeneath = process.owner === "host" && model.hosts[process.subject].cluster !== cluster;
  const ofHost = isBeneath ? "hypervisor" : "host";
  const level = process.owner === "domain" ? levelOf(model, process.subject) : ofHost;
  if (isCrossed && workload === undefined)
    return { rule: `spread: {over: ${level}, pinned: true}`, instances: name };
  const rule = places >= instances.length ? `apart: ${level}` : `spread: {over: ${level}, strict: true}`;
  return { rule, instances: name };
}

/** Returns the kind of a domain, or that of its location if each has one of them, as racks have switches. */
function levelOf({ domains }: Model, domain: number): string {
  const { level, isPlace, requirements } = domains[domain];
  const location = isPlace ? undefined : requirements.find(({ isIn }) => isIn)?.domains[0];
  if (location === undefined) return level;
  const countOf = (kind: string): number => domains.filter((each) => each.level === kind).length;
  return countOf(level) === countOf(domains[location].level) ? domains[location].level : level;
}
