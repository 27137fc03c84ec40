/**
 * Finds the unlucky placements that are too rare for the search, such as a pair in one of 300 racks. It takes
 * each member of a small group to be on any host of its cluster with the same chance.
 */

import { NONE } from "../../../kernel/none.ts";
import type { PlacementRule } from "../../../model/rules.ts";
import { binomialChances } from "../../../statistics/hit-chances.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { settlingOf } from "../../settling/settling.ts";
import type { HostFailures } from "./host-failures.ts";
import { chanceOfAtLeast } from "./member-losses.ts";
import type { PlacedGroup, PlacedGroups } from "./placed-groups.ts";
import type { TimedSource } from "./timed-sources.ts";
import { COMMON_PLACEMENT_PROBABILITY, searchedPlacementCount } from "./unlucky-placements.ts";

/** The search is relied on for placements of which it expects at least this many. */
const SEARCH_HITS_MIN = 8;

/** The placements in which one failure of a class breaks a group. */
export interface RarePlacements {
  /** One source of that class. */
  readonly failure: TimedSource;
  readonly probability: number;
}

export class RarePlacementFinder {
  private readonly placed: PlacedGroups;
  private readonly failures: HostFailures;

  constructor(placed: PlacedGroups, failures: HostFailures) {
    this.placed = placed;
    this.failures = failures;
  }

  of({ requirement: { dependency, members, tolerance, isSmall } }: PlacedGroup): RarePlacements[] {
    const { model, parts, state } = this.placed.simulation.context;
    const instances = members.map((member) => member - parts.firstInstance);
    if (!isSmall || dependency.kind === "replicas" || instances.some((each) => !model.instances[each]))
      return [];
    const cluster = state.clusterOf(instances[0]);
    if (instances.some((each) => state.clusterOf(each) !== cluster)) return [];
    const { start, items } = state.rules.ofInstance;
    const rules = Array.from(
      items.subarray(start[instances[0]], start[instances[0] + 1]),
      (i) => model.rules[i],
    );
    const separating = rules.filter((rule) => instances.every((each) => rule.instances.includes(each)));
    const { length: all } = model.clusters[cluster].hosts;
    return this.failures.of(cluster).flatMap((alike) => {
      const allowed = alike.filter(
        ({ hosts }) => !separating.some((rule) => keepsApart(rule, hosts, tolerance)),
      );
      const probability = sumBy(allowed, ({ hosts }) =>
        chanceOfAtLeast(tolerance + 1, binomialChances(instances.length, hosts.length / all)),
      );
      // The search examines only initial placements, which say nothing about aged ones.
      const isSampled =
        settlingOf(model) > 0
          ? probability >= COMMON_PLACEMENT_PROBABILITY
          : probability * searchedPlacementCount(model) >= SEARCH_HITS_MIN;
      return probability === 0 || isSampled ? [] : { failure: allowed[0], probability };
    });
  }
}

/** Returns whether `rule` keeps more than `tolerance` of its instances from starting on `hosts`. */
function keepsApart(rule: PlacementRule, hosts: readonly number[], tolerance: number): boolean {
  const { kind, placeOfHost, mostPerPlace = 1 } = rule;
  if (kind === "pin") return false;
  const places = new Set(hosts.map((host) => placeOfHost[host]));
  return !places.has(NONE) && places.size * mostPerPlace <= tolerance;
}
