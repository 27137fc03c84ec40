/** Warns of a `prefer` that the hard rules or the capacity of the preferred hosts make impossible. */
import type { Model } from "../model/model.ts";
import { isPreference, type PlacementRule } from "../model/rules.ts";
import type { Scenario } from "../scenario/index.ts";
import { sumBy } from "../statistics/sum.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { instanceGroupPaths } from "./placement.ts";
import type { ScenarioFinding } from "./warning.ts";

/** Reservations are quotients, so those that fill a host exactly can add up to slightly more. */
const ROUNDING_MARGIN = 1 + 1e-9;

/** Instances of which at most `most` can be on the hosts that they prefer. */
interface Conflict {
  readonly reason: "rule" | "memory" | "cpu";
  readonly instances: readonly number[];
  readonly most: number;
}

export function impossiblePreferenceWarnings(scenario: Scenario, model: Model): ScenarioFinding[] {
  const preferences = model.rules.filter(isPreference);
  if (preferences.length === 0) return [];
  const paths = instanceGroupPaths(scenario, model);
  const uses = model.rules
    .filter(({ must, kind }) => must && kind !== "pin")
    .flatMap((rule) => rule.instances.map((instance) => ({ instance, rule })));
  const usesOf = new Map(groupByKey(uses, ({ instance }) => instance));
  // Preferences for the same hosts share their mask.
  const conflicts = groupByKey(preferences, ({ allowed }) => allowed).flatMap(([allowed, rules]) => {
    const hosts = [...allowed.keys()].filter((host) => allowed[host] === 1);
    const instances = rules.flatMap((rule) => rule.instances);
    const bound = instances.flatMap((instance) => usesOf.get(instance) ?? []);
    const byRules = groupByKey(bound, ({ rule }) => rule).map(
      ([rule, members]): Conflict => ({
        reason: "rule",
        instances: members.map(({ instance }) => instance),
        most: mostAllowedOn(rule, hosts),
      }),
    );
    return [...byRules, ...capacityLimits(scenario, model, instances, hosts)];
  });
  const named = new Set<number>();
  return [...conflicts, ...affinityLimits(model, preferences)].flatMap(({ reason, instances, most }) => {
    const groups = [...new Set(instances.map((instance) => model.instances[instance].group))];
    if (instances.length <= most || groups.every((group) => named.has(group))) return [];
    for (const group of groups) named.add(group);
    return {
      code: "impossible-preference",
      parts: groups.map((group) => model.groups[group].name),
      figures: { reason, instances: instances.length, most },
      path: [...paths[groups[0]], "prefer"],
    };
  });
}

function capacityLimits(
  scenario: Scenario,
  model: Model,
  instances: number[],
  indexes: number[],
): Conflict[] {
  const hosts = indexes.map((host) => model.hosts[host]);
  const groups = instances.map((instance) => model.groups[model.instances[instance].group]);
  const ratio = scenario.clusters[model.clusters[hosts[0].cluster].name].overcommit.memory;
  const byMemory = mostFitting(
    groups.map(({ memory }) => memory),
    hosts.map(({ memory }) => ratio * memory),
  );
  const byReservation = mostFitting(
    groups.map(({ reservedMemory }) => reservedMemory),
    hosts.map(({ memory }) => memory * ROUNDING_MARGIN),
  );
  const byCpu = mostFitting(
    groups.map(({ reservedCpu }) => reservedCpu),
    hosts.map(({ cores }) => cores * ROUNDING_MARGIN),
  );
  return [
    { reason: "memory", instances, most: Math.min(byMemory, byReservation) },
    { reason: "cpu", instances, most: byCpu },
  ];
}

/** Instances that must run together satisfy only the preferences that name one host. */
function affinityLimits({ affinityGroups = [], hosts }: Model, preferences: PlacementRule[]): Conflict[] {
  const allowedFor = new Map(
    preferences.flatMap(({ instances, allowed }) =>
      instances.map((instance) => [instance, allowed] as const),
    ),
  );
  return affinityGroups.map((group) => {
    const instances = group.instances.filter((instance) => allowedFor.has(instance));
    const satisfied = hosts.map((_, host) => sumBy(instances, (each) => allowedFor.get(each)![host]));
    return { reason: "rule", instances, most: satisfied.reduce((a, b) => Math.max(a, b), 0) };
  });
}

/** Returns how many instances of a hard anti-affinity or spread `rule` can be on `hosts`. */
function mostAllowedOn(rule: PlacementRule, hosts: readonly number[]): number {
  const { kind, placeOfHost, places, instances, mostPerPlace = 1, maxSkew = 1 } = rule;
  const own = new Set(hosts.map((host) => placeOfHost[host]));
  if (own.has(-1)) return Infinity;
  if (kind === "separate") return own.size * mostPerPlace;
  const leastElsewhere = Math.max(0, Math.ceil((instances.length - own.size * maxSkew) / places));
  return instances.length - (places - own.size) * leastElsewhere;
}

/** Returns an upper bound on how many instances of these `sizes` fit into the `capacities` of their hosts. */
function mostFitting(sizes: readonly number[], capacities: readonly number[]): number {
  const ascending = sizes.toSorted((a, b) => a - b);
  const largest = capacities.reduce((most, capacity) => Math.max(most, capacity), 0);
  let free = sumBy(capacities, (capacity) => capacity);
  const fitting = ascending.filter((size) => {
    free -= size;
    return free >= 0 && size <= largest;
  });
  return Math.min(
    fitting.length,
    sumBy(capacities, (capacity) => Math.floor(capacity / ascending[0])),
  );
}
