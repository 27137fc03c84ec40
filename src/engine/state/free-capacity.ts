/**
 * Speeds up the search for a host with free capacity by choosing which search indexes to use. Each cluster
 * has one index over all its hosts, but searching it is slow if placement rules reject nearly every host.
 * Large clusters therefore have more indexes. A rule that can forbid most hosts or failure domains gets one
 * index for each of them. A host affinity rule that allows few hosts gets one index over those hosts.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import type { QueueSet } from "../../kernel/queue-set.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import { type CapacityIndex, CapacityIndexes } from "./capacity-index.ts";
import { FEW_HOSTS, hostsOf, type Rules } from "./rules.ts";

/**
 * Search trees that each find a host with enough free CPU and memory. No host is in more than one of them.
 */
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
  /**
   * For each cluster, the search structure that finds a host with free capacity among all the cluster's
   * hosts. It is wrapped in a one-element list to have the same type as the structures that placement rules
   * split by failure domain.
   */
  readonly whole: readonly DisjointIndexes[];
  private readonly model: Model;
  private readonly rules: Rules;
  /**
   * For each placement rule, any extra search indexes for finding hosts with free capacity. A host affinity
   * rule that allows at most half the hosts has one index over those hosts. In a large cluster, a spreading
   * rule that can forbid most locations has one index per failure domain (or host) that it spreads over, and
   * a last one for all other hosts.
   */
  private readonly ofRule: readonly (DisjointIndexes | undefined)[];

  constructor(model: Model, arrays: StateArrays, rules: Rules) {
    this.model = model;
    this.rules = rules;
    this.indexes = new CapacityIndexes(arrays, model.hosts.length);
    const indexOf = (hosts: readonly number[]) => this.indexes.of(hosts);
    this.whole = model.clusters.map(({ hosts }) => [indexOf(hosts)]);
    // Thousands of placement rules may group the hosts in the same way, such as by rack. They share one set
    // of indexes for finding hosts with free capacity.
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
   * Narrows the search for a host for `instance`. Returns search trees over the hosts allowed by its most
   * restrictive enforced placement rule. Returns undefined if no rule leaves only a small share of the
   * cluster, in at most `most` hosts or failure domains.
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
   * Narrows the search for a host under a placement rule, such as anti-affinity. Finds the hosts or failure
   * domains that hold at least `least` and fewer than `limit` of the rule's instances, not counting the one
   * being placed. Returns a search tree of free host capacity for each. `position` identifies the rule and
   * that instance, as an index into `rules.ofInstance`. The rule must be tracked in `rules.byCount`. Returns
   * undefined if the matches exceed `most` or a fixed fraction of the cluster's host count.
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
   * Searches the failure domains (or hosts) over which a placement rule spreads its instances, and returns
   * whether one suits the instance being placed. A domain suits it if all of these hold:
   * - It has at least `least` and fewer than `limit` of the rule's other instances.
   * - One of its hosts accepts new instances.
   * - `test` returns true for the search tree of its hosts' free capacity.
   * `position` is the entry in `rules.ofInstance` that pairs the instance with the rule.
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
    // Test the instance's current host or failure domain, and the one it is migrating to, separately. Their
    // instance counts include the instance itself.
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
 * Returns those of `hosts` that a host affinity rule allows, wrapped in a one-element array. Returns
 * undefined if the rule allows more than half of them, and so narrows the choice too little.
 */
function narrowPinHosts({ allowed }: Rule, hosts: readonly number[]): number[][] | undefined {
  const allowedHosts = hosts.filter((host) => allowed[host] === 1);
  return 2 * allowedHosts.length <= hosts.length ? [allowedHosts] : undefined;
}
