/** Warns of a `prefer` that the hard rules or the memory of the preferred hosts make impossible. */
import type { Model } from "../model/model.ts";
import { isPreference, type PlacementRule } from "../model/rules.ts";
import type { Scenario } from "../scenario/index.ts";
import { sumBy } from "../statistics/sum.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { instanceGroupPaths } from "./placement.ts";
import type { ScenarioFinding } from "./warning.ts";

export function impossiblePreferenceWarnings(scenario: Scenario, model: Model): ScenarioFinding[] {
  const preferences = model.rules.filter(isPreference);
  if (preferences.length === 0) return [];
  const paths = instanceGroupPaths(scenario, model);
  const uses = model.rules
    .filter(({ must, kind }) => must && kind !== "pin")
    .flatMap((rule) => rule.instances.map((instance) => ({ instance, rule })));
  const usesOf = new Map(groupByKey(uses, ({ instance }) => instance));
  // Preferences for the same hosts share their mask.
  return groupByKey(preferences, ({ allowed }) => allowed).flatMap(([allowed, rules]): ScenarioFinding[] => {
    const hosts = [...allowed.keys()].filter((host) => allowed[host] === 1);
    const instances = rules.flatMap((rule) => rule.instances);
    const groupOf = (instance: number): number => model.instances[instance].group;
    const findingFor = (
      some: readonly number[],
      reason: "rule" | "memory",
      most: number,
    ): ScenarioFinding => {
      const groups = [...new Set(some.map(groupOf))];
      return {
        code: "impossible-preference",
        parts: groups.map((group) => model.groups[group].name),
        figures: { reason, instances: some.length, most },
        path: [...paths[groups[0]], "prefer"],
      };
    };
    const bound = instances.flatMap((instance) => usesOf.get(instance) ?? []);
    for (const [rule, members] of groupByKey(bound, ({ rule }) => rule)) {
      const most = mostAllowedOn(rule, hosts);
      if (members.length > most)
        return [
          findingFor(
            members.map(({ instance }) => instance),
            "rule",
            most,
          ),
        ];
    }
    const { name } = model.clusters[model.hosts[hosts[0]].cluster];
    const ratio = scenario.clusters[name].overcommit.memory;
    const sizes = instances.map((instance) => model.groups[groupOf(instance)].memory);
    const most = mostFitting(
      sizes,
      hosts.map((host) => ratio * model.hosts[host].memory),
    );
    return most < instances.length ? [findingFor(instances, "memory", most)] : [];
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
