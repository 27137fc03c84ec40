/**
 * Tracks whether placement rules are satisfied and where they allow an instance. It counts each rule's
 * instances per place (a host or failure domain), so no query has to scan other instances. Only running and
 * starting instances count. Rules are identified by their index in the model.
 *
 * The skew of a place is its count minus the lowest count among places that have any host, whether up or
 * down. This matches Kubernetes topologySpreadConstraints with nodeTaintsPolicy Ignore, where failed nodes
 * still count.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { BitSet } from "../../kernel/bit-set.ts";
import { NONE } from "../../kernel/none.ts";
import { QueueSet } from "../../kernel/queue-set.ts";
import { type PackedLists, packLists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { PlacementRule } from "../../model/rules.ts";
import { PlacementTallies } from "./tallies.ts";

/**
 * The index of the only counter that a host affinity rule has. It counts the instances that are on hosts
 * which the rule forbids.
 */
const FORBIDDEN = 0;

/** The cluster size up to which scanning all hosts is cheaper than maintaining extra search indexes. */
export const LINEAR_SCAN_HOSTS_MAX = 64;

export class PlacementRuleTracker {
  /** The placement rules that will be violated once all pending migrations have finished. */
  readonly broken: BitSet;
  /**
   * For each placement rule, the hosts or failure domains grouped by how many of the rule's instances they
   * contain, including those migrating in. This speeds up the search for a host. It exists only for rules
   * that can exclude most hosts, in clusters with more than `LINEAR_SCAN_HOSTS_MAX` hosts.
   */
  readonly byCount: readonly (QueueSet | undefined)[];
  /**
   * The placement rules of each instance, with all the lists stored end to end in `ofInstance.items`. A
   * `position` argument in this class is an index into that array, so it identifies one rule of one instance.
   */
  readonly ofInstance: PackedLists;
  private readonly rules: readonly PlacementRule[];
  /**
   * For each rule, the place of each host (the host itself or its failure domain, such as its rack), or -1.
   */
  private readonly placeOfHost: readonly Int32Array[];
  /**
   * Each rule's instance counts per place (host or failure domain), with migrating instances counted at their
   * source.
   */
  private readonly atSource: PlacementTallies;
  /**
   * For each placement rule, how many of its instances are on each host, or in each failure domain if the
   * rule is about domains. A migrating instance counts at its migration target.
   */
  private readonly atTarget: PlacementTallies;
  /**
   * Each rule's instance counts per place (host or failure domain), with migrating instances counted at both
   * source and target.
   */
  private readonly atBoth: PlacementTallies;
  /**
   * The host or failure domain that an instance currently occupies for the purposes of a placement rule, or
   * -1 for none. There is one entry for each (instance, rule) pair in `ofInstance`.
   */
  readonly at: Int32Array;
  /**
   * The host or failure domain in which a placement rule will count an instance once any pending migration
   * has finished. There is one entry per (instance, rule) pair in `ofInstance`.
   */
  readonly to: Int32Array;
  /**
   * Tracks the failure domains in which a host has joined, because hosts can join a cluster late and topology
   * spread ignores domains without a host. There is one entry per way of grouping hosts, such as by rack:
   * - The key is the array that gives each host's rack.
   * - `isThere` is 1 for each rack in which a host has joined.
   * - `rules` lists the placement rules to update when a rack gets its first host.
   */
  private readonly awaiting = new Map<
    Int32Array,
    { readonly isThere: Uint8Array; readonly rules: number[] }
  >();

  /** For each (instance, rule) pair, the place to which it is pinned, or -1. Empty if no rule pins. */
  private readonly pinned: Int32Array;
  private readonly instanceAt: Int32Array;
  private readonly isBeingDrained: (instance: number) => boolean;

  constructor(model: Model, arrays: StateArrays, isBeingDrained: (instance: number) => boolean) {
    const { rules, instances } = model;
    const rulesOf: number[][] = instances.map(() => []);
    rules.forEach((rule, index) => {
      for (const instance of rule.instances) rulesOf[instance].push(index);
    });
    this.ofInstance = packLists(rulesOf);
    this.instanceAt = Int32Array.from(rulesOf.flatMap((own, instance) => own.map(() => instance)));
    this.isBeingDrained = isBeingDrained;
    this.pinned = arrays
      .int32(rules.some(({ isPinned }) => isPinned) ? this.instanceAt.length : 0)
      .fill(NONE);
    this.rules = rules;
    this.placeOfHost = placesOf(rules);
    const sizes = (times: number) =>
      rules.map(({ kind, places, instances: members }) => ({
        places: kind === "pin" ? 1 : places,
        things: times * members.length + 1,
        hasFewest: kind === "spread",
      }));
    this.atSource = new PlacementTallies(arrays, sizes(1));
    this.atTarget = new PlacementTallies(arrays, sizes(1));
    this.atBoth = new PlacementTallies(arrays, sizes(2));
    this.broken = new BitSet(rules.length, (length) => arrays.int32(length));
    this.byCount = rules.map((rule) => {
      const isCrowded =
        rule.kind === "spread" || (rule.kind === "separate" && 2 * rule.instances.length > rule.places);
      if (!isCrowded || clusterHostsOfRule(model, rule).length <= LINEAR_SCAN_HOSTS_MAX) return undefined;
      return new QueueSet(arrays, rule.instances.length + 2, rule.places);
    });
    rules.forEach(({ kind, placeOfHost, places, countsSource }, rule) => {
      if (kind !== "spread" && countsSource === undefined && this.byCount[rule] === undefined) return;
      const entry = this.awaiting.get(placeOfHost) ?? { isThere: arrays.uint8(places), rules: [] };
      entry.rules.push(rule);
      this.awaiting.set(placeOfHost, entry);
    });
    this.at = arrays.int32(this.ofInstance.items.length).fill(NONE);
    this.to = arrays.int32(this.ofInstance.items.length).fill(NONE);
  }

  /**
   * Records that `host` has joined its cluster, so that the host or its failure domain now counts toward the
   * skew of topology spread rules.
   */
  hostJoined(host: number): void {
    for (const [placeOfHost, { isThere, rules }] of this.awaiting) {
      const place = placeOfHost[host];
      if (place === NONE || isThere[place] === 1) continue;
      isThere[place] = 1;
      for (const rule of rules) {
        for (const tallies of [this.atSource, this.atTarget, this.atBoth]) tallies.open(rule);
        this.regroupPlace(rule, place);
        this.broken.set(rule, !this.willBeSatisfied(rule));
      }
    }
  }

  /**
   * Updates the counts of all rules of `instance`, which is now on `host` and migrating to `target`. Either
   * may be -1 for none.
   */
  instanceIsAt(instance: number, host: number, target: number): void {
    const { start, items } = this.ofInstance;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      const rule = items[i];
      const at = host === NONE ? NONE : this.placeOfHost[rule][host];
      const to = host === NONE || target === NONE ? at : this.placeOfHost[rule][target];
      if (at === this.at[i] && to === this.to[i]) continue;
      if (this.rules[rule].isPinned && this.pinned[i] === NONE) this.pinned[i] = at;
      this.atSource.move(rule, this.at[i], at);
      this.atTarget.move(rule, this.to[i], to);
      this.atBoth.move(rule, this.at[i], at);
      this.atBoth.move(rule, this.to[i] === this.at[i] ? NONE : this.to[i], to === at ? NONE : to);
      if (this.byCount[rule] !== undefined) {
        // Only the last call for a place would have an effect.
        if (this.at[i] !== this.to[i]) this.regroupPlace(rule, this.at[i]);
        this.regroupPlace(rule, this.to[i]);
        if (at !== to) this.regroupPlace(rule, at);
        this.regroupPlace(rule, to);
      }
      this.broken.set(rule, !this.willBeSatisfied(rule));
      this.at[i] = at;
      this.to[i] = to;
    }
  }

  /** Returns the only place that a pinned rule still allows an instance, or -1 if it is free to choose. */
  pinnedPlace(position: number): number {
    return this.pinned.length === 0 ? NONE : this.pinned[position];
  }

  /** Returns whether the scheduler counts an instance at its present place when it chooses the next one. */
  private countsSource(position: number): boolean {
    const { countsSource } = this.rules[this.ofInstance.items[position]];
    if (countsSource === undefined || this.at[position] === NONE) return false;
    return countsSource === "always" || !this.isBeingDrained(this.instanceAt[position]);
  }

  isSatisfied(rule: number): boolean {
    return this.atSource.most[rule] <= this.mostAllowed(rule, this.atSource.fewest[rule]);
  }

  /** Returns whether `rule` will be satisfied once all pending migrations have finished. */
  private willBeSatisfied(rule: number): boolean {
    return this.atTarget.most[rule] <= this.mostAllowed(rule, this.atTarget.fewest[rule]);
  }

  /**
   * Returns whether, after pending migrations, `host` will hold more instances than the placement rule `rule`
   * allows, so that one must move. If the rule is about failure domains, the host's whole domain is counted.
   * A rule that spreads instances evenly returns true only for the hosts or domains with the most instances.
   */
  willBeTooManyAt(rule: number, host: number): boolean {
    const place = this.placeOfHost[rule][host];
    if (place === NONE || this.rules[rule].isPinned) return false;
    const count = this.atTarget.at(rule, place);
    if (this.rules[rule].kind === "spread" && count < this.atTarget.most[rule]) return false;
    return count > this.mostAllowed(rule, this.atTarget.fewest[rule]);
  }

  /**
   * Returns whether a placement rule allows an instance on `host`, regardless of where the instance is now.
   * `position` identifies both the instance and the rule: it is an index into `ofInstance.items`, which lists
   * the rules of each instance in turn.
   */
  allows(position: number, host: number): boolean {
    const rule = this.ofInstance.items[position];
    if (this.pinnedPlace(position) !== NONE) return this.placeOfHost[rule][host] === this.pinned[position];
    if (this.placeOfHost[rule][host] === NONE) return this.rules[rule].kind !== "spread";
    return this.othersAt(position, host) < this.limitFor(position);
  }

  /**
   * Returns a placement rule's limit for one instance: the instance may use a host or failure domain only if
   * fewer than this many of the rule's other instances are there. For example, 1 means that it must be alone.
   * `position` identifies the instance and the rule, as an index into `ofInstance.items`.
   */
  limitFor(position: number): number {
    const rule = this.ofInstance.items[position];
    const at = this.at[position];
    const to = this.to[position];
    let fewest = this.atBoth.fewest[rule];
    if (this.countsSource(position)) return fewest + (this.rules[rule].maxSkew ?? 1);
    if (at !== NONE) fewest = Math.min(fewest, this.atBoth.at(rule, at) - 1);
    if (to !== NONE) fewest = Math.min(fewest, this.atBoth.at(rule, to) - 1);
    return this.mostAllowed(rule, fewest);
  }

  /**
   * Returns how many other instances of a placement rule are on `host` or migrating to it. If the rule is
   * about failure domains, the host's whole domain is counted. `position` is an index into
   * `ofInstance.items`, and identifies both the rule and the instance. It counts only if `countsSource`
   * applies.
   */
  othersAt(position: number, host: number): number {
    const rule = this.ofInstance.items[position];
    const place = this.placeOfHost[rule][host];
    if (place === NONE) return 0;
    const isOwn = place === this.at[position] ? !this.countsSource(position) : place === this.to[position];
    return this.atBoth.at(rule, place) - (isOwn ? 1 : 0);
  }

  /**
   * Counts a placement rule's other instances in each failure domain (or host), and returns the distinct
   * counts in ascending order. For example, racks that hold 0, 2, 2 and 3 other instances give [0, 2, 3]. The
   * result always includes 0, and may include other counts that no rack has.
   *
   * `position` is an index into `ofInstance.items`, and identifies both the rule and the instance that is not
   * counted. The rule must have an entry in `byCount`.
   */
  possibleOtherCounts(position: number): number[] {
    const rule = this.ofInstance.items[position];
    const counts = (this.byCount[rule] as QueueSet).owners.between(0, this.atBoth.most[rule] + 1);
    const withoutSelf = [this.at[position], this.to[position]].flatMap((place) =>
      place === NONE ? [] : this.atBoth.at(rule, place) - 1,
    );
    return [...new Set([0, ...withoutSelf, ...counts])].sort((a, b) => a - b);
  }

  /**
   * Counts the failure domains (or hosts) that hold at least `least` and fewer than `limit` instances of the
   * placement rule `rule`. Call this only for a rule whose domains are indexed by instance count in
   * `byCount`.
   */
  placesBetween(rule: number, least: number, limit: number): number {
    const places = this.byCount[rule] as QueueSet;
    const end = Math.min(limit, this.atBoth.most[rule] + 1);
    let sum = 0;
    for (
      let count = places.owners.next(least, end);
      count !== NONE;
      count = places.owners.next(count + 1, end)
    )
      sum += places.lengthAt(count);
    return sum;
  }

  /**
   * Returns the largest number of instances of `rule` at any one place (host or failure domain), including
   * incoming migrations.
   */
  mostAtOnePlace(rule: number): number {
    return this.atBoth.most[rule];
  }

  private regroupPlace(rule: number, place: number): void {
    const places = this.byCount[rule];
    if (places === undefined || place === NONE) return;
    places.remove(place);
    places.add(place, this.atBoth.at(rule, place));
  }

  /**
   * Returns the most instances that `rule` allows at one place (host or failure domain), given that the
   * emptiest place holds `fewest`.
   */
  private mostAllowed(rule: number, fewest: number): number {
    const { kind, maxSkew, mostPerPlace = 1 } = this.rules[rule];
    if (maxSkew !== undefined) return fewest + maxSkew;
    return kind === "pin" ? 0 : mostPerPlace;
  }
}

/** Returns all hosts of the cluster that `rule` applies to, or an empty list if the rule has no instances. */
export function clusterHostsOfRule(
  { clusters, groups, instances }: Model,
  rule: PlacementRule,
): readonly number[] {
  return rule.instances.length === 0
    ? []
    : clusters[groups[instances[rule.instances[0]].group].cluster].hosts;
}

function placesOf(rules: readonly PlacementRule[]): Int32Array[] {
  const ofPins = new Map<Uint8Array, Int32Array>();
  return rules.map(({ kind, placeOfHost, allowed }) => {
    if (kind !== "pin") return placeOfHost;
    const places = ofPins.get(allowed) ?? Int32Array.from(allowed, (is) => (is === 1 ? NONE : FORBIDDEN));
    ofPins.set(allowed, places);
    return places;
  });
}
