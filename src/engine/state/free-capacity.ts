/**
 * Chooses the capacity indexes that a placement search has to cover. Each cluster has one index over all its
 * hosts, but searching it is slow if placement rules reject nearly every host. Large clusters therefore have
 * more indexes: one per place (host or failure domain) of each rule that can forbid most places, and one over
 * the allowed hosts of each narrow pin (host affinity) rule.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import type { QueueSet } from "../../kernel/queue-set.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import { type CapacityIndex, CapacityIndexes } from "./capacity-index.ts";
import { FEW_HOSTS, hostsOf, type Rules } from "./rules.ts";

/** A list of capacity indexes over disjoint sets of hosts. */
export type DisjointIndexes = readonly CapacityIndex[];

/**
 * A predicate that selects which placement rules must be satisfied when searching for a host for an instance.
 */
export type RuleFilter = (rule: Rule) => boolean;

/**
 * A host search can use a separate capacity index for each place (host or failure domain) that a placement
 * rule allows. It does so only if the number of those places is at most this fraction of the cluster's host
 * count. With more places, a search of the whole cluster quickly finds a valid host.
 */
const MAX_PLACE_SHARE = 1 / 8;

export class FreeCapacity {
  readonly indexes: CapacityIndexes;
  /** For each cluster, a list with the single capacity index that covers all its hosts. */
  readonly whole: readonly DisjointIndexes[];
  private readonly model: Model;
  private readonly rules: Rules;
  /**
   * For each placement rule, any extra indexes for finding hosts with free capacity. A host affinity rule
   * that allows at most half the hosts has one index over those hosts. A rule tracked in `Rules.byCount` has
   * one index for each failure domain (or host) that it spreads over, and a last one for the hosts outside
   * all of those.
   */
  private readonly ofRule: readonly (DisjointIndexes | undefined)[];

  constructor(model: Model, arrays: StateArrays, rules: Rules) {
    this.model = model;
    this.rules = rules;
    this.indexes = new CapacityIndexes(arrays, model.hosts.length);
    const indexOf = (hosts: readonly number[]) => this.indexes.of(hosts);
    this.whole = model.clusters.map(({ hosts }) => [indexOf(hosts)]);
    // Thousands of rules may group the hosts in the same way, so the capacity indexes of each grouping are
    // cached.
    const known = new Map<Int32Array | Uint8Array, DisjointIndexes | undefined>();
    this.ofRule = model.rules.map((rule, number) => {
      const hosts = hostsOf(model, rule);
      const isPin = rule.kind === "pin";
      if (isPin ? hosts.length <= FEW_HOSTS : rules.byCount[number] === undefined) return undefined;
      const key = isPin ? rule.allowed : rule.placeOfHost;
      if (!known.has(key))
        known.set(key, (isPin ? narrowPinHosts(rule, hosts) : hostsByPlace(rule, hosts))?.map(indexOf));
      return known.get(key);
    });
  }

  /**
   * Returns capacity indexes that cover every host that the enforced rules allow for `instance`, using the
   * most restrictive rule. Returns undefined if no rule narrows the search to at most `most` places (hosts or
   * failure domains) and a small share of the cluster.
   */
  confining(instance: number, isEnforced: RuleFilter, most = Infinity): DisjointIndexes | undefined {
    const { start, items } = this.rules.ofInstance;
    let fewest: DisjointIndexes | undefined;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const rule = items[position];
      if (this.ofRule[rule] === undefined || !isEnforced(this.model.rules[rule])) continue;
      const isPin = this.rules.byCount[rule] === undefined;
      const candidates = isPin
        ? this.ofRule[rule]
        : this.withOthers(position, 0, this.rules.limitFor(position), most);
      if (candidates !== undefined && (fewest === undefined || hostsIn(candidates) < hostsIn(fewest)))
        fewest = candidates;
    }
    return fewest;
  }

  /**
   * Finds the hosts or failure domains that hold at least `least` and fewer than `limit` instances of a
   * placement rule, and returns the search index of free host capacity for each. `position` selects the rule
   * and the instance being placed in `rules.ofInstance`, and that instance is not counted. The rule must be
   * tracked in `rules.byCount`. Returns undefined if there are more than `most` matches, or if they are
   * numerous relative to the cluster's hosts.
   */
  withOthers(position: number, least: number, limit: number, most = Infinity): DisjointIndexes | undefined {
    const rule = this.rules.ofInstance.items[position];
    const many = MAX_PLACE_SHARE * hostsOf(this.model, this.model.rules[rule]).length;
    if (this.rules.placesBetween(rule, least, limit) > Math.min(most, many)) return undefined;
    const found: CapacityIndex[] = [];
    this.isAnyWithOthers(position, least, limit, (index) => {
      found.push(index);
      return false;
    });
    return found;
  }

  /**
   * Returns whether any failure domain (or host) that a placement rule spreads over passes two checks. It
   * must hold at least `least` and fewer than `limit` of the rule's instances, excluding the one being
   * placed, and `test` must return true for its index of free capacity. `position` identifies the instance
   * and the rule in `rules.ofInstance`. Domains in which no host accepts new instances are skipped.
   */
  isAnyWithOthers(
    position: number,
    least: number,
    limit: number,
    test: (index: CapacityIndex) => boolean,
  ): boolean {
    const { rules } = this;
    const rule = rules.ofInstance.items[position];
    const indexes = this.ofRule[rule] as DisjointIndexes;
    const { owners: counts, first, next } = rules.byCount[rule] as QueueSet;
    const passes = (place: number) => {
      const index = indexes[place];
      const others = index.isEmpty ? NONE : rules.othersAt(position, index.hosts[0]);
      return others >= least && others < limit && test(index);
    };
    const at = rules.at[position];
    const to = rules.to[position];
    const end = Math.min(limit, rules.mostAtOnePlace(rule) + 1);
    for (let count = counts.next(least, end); count !== NONE; count = counts.next(count + 1, end)) {
      for (let place = first[count]; place !== NONE; place = next[place]) {
        if (place !== at && place !== to && passes(place)) return true;
      }
    }
    // The instance's current place (host or failure domain) and the place that it is migrating to are tested
    // separately, because the instance counts of those two places include the instance itself.
    return (
      (at !== NONE && passes(at)) || (to !== at && to !== NONE && passes(to)) || passes(indexes.length - 1)
    );
  }
}

export function hostsIn(indexes: DisjointIndexes): number {
  return indexes.reduce((sum, { hosts }) => sum + hosts.length, 0);
}

function hostsByPlace({ places, placeOfHost }: Rule, hosts: readonly number[]): number[][] {
  const lists = Array.from({ length: places + 1 }, (): number[] => []);
  for (const host of hosts) lists[placeOfHost[host] === NONE ? places : placeOfHost[host]].push(host);
  return lists;
}

/**
 * Returns `[allowedHosts]`, where the single inner list holds those of `hosts` that a host affinity rule
 * allows. Returns undefined if the rule allows more than half of `hosts`.
 */
function narrowPinHosts({ allowed }: Rule, hosts: readonly number[]): number[][] | undefined {
  const allowedHosts = hosts.filter((host) => allowed[host] === 1);
  return 2 * allowedHosts.length <= hosts.length ? [allowedHosts] : undefined;
}
