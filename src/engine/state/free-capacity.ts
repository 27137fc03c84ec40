/**
 * Speeds up the search for a host with free capacity. A capacity index is a search tree over a set of hosts.
 * Each cluster has one over all its hosts, but searching it is slow if placement rules reject nearly every
 * host. Large clusters therefore also have smaller indexes. For example, a rule that spreads instances over
 * racks gets one index per rack, so only the allowed racks are searched. A host affinity rule that allows few
 * hosts gets one index over those hosts.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import type { QueueSet } from "../../kernel/queue-set.ts";
import type { Model } from "../../model/model.ts";
import type { PlacementRule } from "../../model/rules.ts";
import { type CapacityIndex, CapacityIndexRegistry } from "./capacity-index.ts";
import { clusterHostsOfRule, LINEAR_SCAN_HOSTS_MAX, type PlacementRuleTracker } from "./rules.ts";

/**
 * Search trees that each find a host with enough free CPU and memory. No host is in more than one of them.
 */
export type DisjointCapacityIndexes = readonly CapacityIndex[];

/**
 * A predicate that selects which placement rules must be satisfied when searching for a host for an instance.
 */
export type PlacementRuleFilter = (rule: PlacementRule) => boolean;

/**
 * The threshold for searching only the hosts or failure domains that a placement rule allows, as a fraction
 * of the cluster's host count. For example, in a cluster of 800 hosts, up to 100 allowed racks are searched
 * one by one. With more, a search of the whole cluster quickly finds a valid host.
 */
const MAX_PLACE_SHARE = 1 / 8;

export class FreeCapacityIndexes {
  readonly indexes: CapacityIndexRegistry;
  /**
   * For each cluster, the capacity index over all its hosts. The index is wrapped in a one-element list to
   * match the type of the indexes that placement rules split by failure domain.
   */
  readonly whole: readonly DisjointCapacityIndexes[];
  private readonly model: Model;
  private readonly rules: PlacementRuleTracker;
  /**
   * For each placement rule, extra capacity indexes that speed up the search for a host, or undefined if the
   * rule has none. A host affinity rule that allows at most half the hosts has one index over those hosts. In
   * a large cluster, a rule that spreads instances over domains such as racks can have one index per rack,
   * plus a last one for the hosts in no rack.
   */
  private readonly ofRule: readonly (DisjointCapacityIndexes | undefined)[];
  /** Scratch space for `withOthers`, which runs for most placements. */
  private readonly collected: CapacityIndex[] = [];
  private readonly collect = (index: CapacityIndex): boolean => {
    this.collected.push(index);
    return false;
  };

  constructor(model: Model, arrays: StateArrays, rules: PlacementRuleTracker) {
    this.model = model;
    this.rules = rules;
    this.indexes = new CapacityIndexRegistry(arrays, model.hosts.length);
    const indexOf = (hosts: readonly number[]) => this.indexes.of(hosts);
    this.whole = model.clusters.map(({ hosts }) => [indexOf(hosts)]);
    // Thousands of placement rules may group the hosts in the same way, such as by rack. They share one set
    // of indexes for finding hosts with free capacity.
    const known = new Map<Int32Array | Uint8Array, DisjointCapacityIndexes | undefined>();
    this.ofRule = model.rules.map((rule, number) => {
      const hosts = clusterHostsOfRule(model, rule);
      const isPin = rule.kind === "pin";
      if (isPin ? hosts.length <= LINEAR_SCAN_HOSTS_MAX : rules.byCount[number] === undefined)
        return undefined;
      const key = isPin ? rule.allowed : rule.placeOfHost;
      if (!known.has(key))
        known.set(key, (isPin ? narrowPinHosts(rule, hosts) : hostsByPlace(rule, hosts))?.map(indexOf));
      return known.get(key);
    });
  }

  /**
   * Narrows the search for a host for `instance`, using the enforced placement rule that allows the fewest
   * hosts. Returns capacity indexes over those hosts, or undefined if the whole cluster must be searched. A
   * rule is ignored if it allows too large a share of the cluster to speed up the search. An anti-affinity or
   * spread rule is also ignored if it allows more than `most` hosts or failure domains.
   */
  confining(
    instance: number,
    isEnforced: PlacementRuleFilter,
    most = Infinity,
  ): DisjointCapacityIndexes | undefined {
    const { start, items } = this.rules.ofInstance;
    let fewest: DisjointCapacityIndexes | undefined;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const rule = items[position];
      const place = this.rules.pinnedPlace(position);
      if (place !== NONE && this.ofRule[rule] !== undefined) return [this.ofRule[rule][place]];
      if (this.ofRule[rule] === undefined || !isEnforced(this.model.rules[rule])) continue;
      const isPin = this.rules.byCount[rule] === undefined;
      const candidates = isPin
        ? this.ofRule[rule]
        : this.withOthers(position, 0, this.rules.limitFor(position), most);
      if (
        candidates !== undefined &&
        (fewest === undefined || indexedHostCount(candidates) < indexedHostCount(fewest))
      )
        fewest = candidates;
    }
    return fewest;
  }

  /**
   * Narrows the search for a host under a placement rule. Returns one capacity index for each place (host or
   * failure domain) that holds at least `least` and fewer than `limit` of the rule's instances. The instance
   * being placed is not counted. `position` is an index into `rules.ofInstance.items`, and identifies both
   * that instance and the rule. Returns undefined if the number of such places would exceed min(`most`,
   * `MAX_PLACE_SHARE` * hosts in the cluster). `rules.byCount` must be defined for the rule.
   */
  withOthers(
    position: number,
    least: number,
    limit: number,
    most = Infinity,
  ): DisjointCapacityIndexes | undefined {
    const rule = this.rules.ofInstance.items[position];
    const many = MAX_PLACE_SHARE * clusterHostsOfRule(this.model, this.model.rules[rule]).length;
    if (this.rules.placesBetween(rule, least, limit) > Math.min(most, many)) return undefined;
    this.collected.length = 0;
    this.isAnyWithOthers(position, least, limit, this.collect);
    return this.collected.slice();
  }

  /**
   * Returns whether some failure domain (or host) can take an instance under a placement rule. The domain
   * must meet three conditions:
   * - It holds n of the rule's other instances, where `least` <= n < `limit`.
   * - One of its hosts accepts new instances.
   * - `test` returns true for the search tree of its hosts' free capacity.
   *
   * Each instance has one entry in `rules.ofInstance.items` for each of its rules. `position` is the index of
   * the entry to check.
   */
  isAnyWithOthers(
    position: number,
    least: number,
    limit: number,
    test: (index: CapacityIndex) => boolean,
  ): boolean {
    const { rules } = this;
    const rule = rules.ofInstance.items[position];
    const indexes = this.ofRule[rule] as DisjointCapacityIndexes;
    const { owners: counts, first, next } = rules.byCount[rule] as QueueSet;
    const at = rules.at[position];
    const to = rules.to[position];
    const end = Math.min(limit, rules.mostAtOnePlace(rule) + 1);
    for (let count = counts.next(least, end); count !== NONE; count = counts.next(count + 1, end)) {
      for (let place = first[count]; place !== NONE; place = next[place]) {
        if (place !== at && place !== to && this.passes(indexes[place], position, least, limit, test))
          return true;
      }
    }
    // The loop above looks up failure domains by how many instances they hold. That count includes this
    // instance in its current domain (`at`) and its migration target (`to`), so the loop skipped both. Check
    // whether either can take the instance. Last, try the hosts that are in none of the rule's domains.
    return (
      (at !== NONE && this.passes(indexes[at], position, least, limit, test)) ||
      (to !== at && to !== NONE && this.passes(indexes[to], position, least, limit, test)) ||
      this.passes(indexes[indexes.length - 1], position, least, limit, test)
    );
  }

  /** Returns whether the place with the hosts of `index` meets the conditions of `isAnyWithOthers`. */
  private passes(
    index: CapacityIndex,
    position: number,
    least: number,
    limit: number,
    test: (index: CapacityIndex) => boolean,
  ): boolean {
    const others = index.isEmpty ? NONE : this.rules.othersAt(position, index.hosts[0]);
    return others >= least && others < limit && test(index);
  }
}

/** Returns the total number of hosts in `indexes`. */
export function indexedHostCount(indexes: DisjointCapacityIndexes): number {
  return indexes.reduce((sum, { hosts }) => sum + hosts.length, 0);
}

function hostsByPlace({ places, placeOfHost }: PlacementRule, hosts: readonly number[]): number[][] {
  const lists = Array.from({ length: places + 1 }, (): number[] => []);
  for (const host of hosts) lists[placeOfHost[host] === NONE ? places : placeOfHost[host]].push(host);
  return lists;
}

/**
 * Returns the hosts that a host affinity rule allows, so that the search for a free host can skip the rest.
 * The result is a list with one group of hosts. Returns undefined if the rule allows more than half of
 * `hosts`, because a separate search would then save little.
 */
function narrowPinHosts({ allowed }: PlacementRule, hosts: readonly number[]): number[][] | undefined {
  const allowedHosts = hosts.filter((host) => allowed[host] === 1);
  return 2 * allowedHosts.length <= hosts.length ? [allowedHosts] : undefined;
}
