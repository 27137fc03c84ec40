/**
 * Whether placement rules are kept, and where they allow an instance, by counts of their instances at each place: no answer takes
 * a look at others. What does not run, nor is being started, is nowhere. Rules go by their numbers in the model.
 *
 * The skew of a place is what it has more than the place with the least, of those that have a host at all, up or not (Kubernetes:
 * nodes that are down are still nodes; topologySpreadConstraints, nodeTaintsPolicy Ignore).
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { Bits } from "../../kernel/bits.ts";
import { NONE } from "../../kernel/none.ts";
import { Queues } from "../../kernel/queues.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import { Tallies } from "./tallies.ts";

/** For a pin all hosts that it forbids are one place, and the others none. */
const FORBIDDEN = 0;

/** A look at all hosts of a cluster with so many costs less than keeping account of where rules allow what. */
export const FEW_HOSTS = 64;

export class Rules {
  /** Those that will not be kept when all migrations are over. */
  readonly broken: Bits;
  /**
   * By rule: its places by how many of its instances are there or on their way. Only of rules that can forbid most places, in clusters with more
   * than a few hosts.
   */
  readonly byCount: readonly (Queues | undefined)[];
  /** The rules of each instance. */
  readonly of: Lists;
  private readonly rules: readonly Rule[];
  /** By rule, then host. */
  private readonly placeOfHost: readonly Int32Array[];
  /** By rule, with what is being migrated counted at its source, at its target, and at both. */
  private readonly now: Tallies;
  private readonly soon: Tallies;
  private readonly taken: Tallies;
  /** By position in `of`: the place at which the instance is counted now, and that at which it is soon. */
  readonly at: Int32Array;
  readonly to: Int32Array;
  /** By the places of hosts: which are there yet, and the rules to which that matters. */
  private readonly awaiting = new Map<
    Int32Array,
    { readonly isThere: Uint8Array; readonly rules: number[] }
  >();

  constructor(model: Model, arrays: StateArrays) {
    const { rules, instances } = model;
    const rulesOf: number[][] = instances.map(() => []);
    rules.forEach((rule, index) => {
      for (const instance of rule.instances) rulesOf[instance].push(index);
    });
    this.of = flatten(rulesOf);
    this.rules = rules;
    this.placeOfHost = placesOf(rules);
    const sizes = (times: number) =>
      rules.map(({ kind, places, instances: own }) => ({
        places: kind === "pin" ? 1 : places,
        things: times * own.length + 1,
        hasFewest: kind === "spread",
      }));
    this.now = new Tallies(arrays, sizes(1));
    this.soon = new Tallies(arrays, sizes(1));
    this.taken = new Tallies(arrays, sizes(2));
    this.broken = new Bits(rules.length, (length) => arrays.int32(length));
    this.byCount = rules.map((rule) => {
      const isCrowded =
        rule.kind === "spread" || (rule.kind === "separate" && 2 * rule.instances.length > rule.places);
      if (!isCrowded || hostsOf(model, rule).length <= FEW_HOSTS) return undefined;
      return new Queues(arrays, rule.instances.length + 2, rule.places);
    });
    rules.forEach(({ kind, placeOfHost, places }, rule) => {
      if (kind !== "spread" && this.byCount[rule] === undefined) return;
      const alike = this.awaiting.get(placeOfHost) ?? { isThere: arrays.uint8(places), rules: [] };
      alike.rules.push(rule);
      this.awaiting.set(placeOfHost, alike);
    });
    this.at = arrays.int32(this.of.items.length).fill(NONE);
    this.to = arrays.int32(this.of.items.length).fill(NONE);
  }

  /** A host is there from now on, and so is its place. */
  hostJoined(host: number): void {
    for (const [placeOfHost, { isThere, rules }] of this.awaiting) {
      const place = placeOfHost[host];
      if (place === NONE || isThere[place] === 1) continue;
      isThere[place] = 1;
      for (const rule of rules) {
        for (const tallies of [this.now, this.soon, this.taken]) tallies.open(rule);
        this.recounted(rule, place);
        this.broken.set(rule, !this.willBeKept(rule));
      }
    }
  }

  /** An instance counts at a host from now on, and is on its way to another; -1: none. */
  instanceIsAt(instance: number, host: number, target: number): void {
    const { start, items } = this.of;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      const rule = items[i];
      const at = host === NONE ? NONE : this.placeOfHost[rule][host];
      const to = host === NONE || target === NONE ? at : this.placeOfHost[rule][target];
      if (at === this.at[i] && to === this.to[i]) continue;
      this.now.move(rule, this.at[i], at);
      this.soon.move(rule, this.to[i], to);
      this.taken.move(rule, this.at[i], at);
      this.taken.move(rule, this.to[i] === this.at[i] ? NONE : this.to[i], to === at ? NONE : to);
      if (this.byCount[rule] !== undefined) {
        for (const place of [this.at[i], this.to[i], at, to]) this.recounted(rule, place);
      }
      this.broken.set(rule, !this.willBeKept(rule));
      this.at[i] = at;
      this.to[i] = to;
    }
  }

  isKept(rule: number): boolean {
    return this.now.most[rule] <= this.mostAllowed(rule, this.now.fewest[rule]);
  }

  /** Whether a rule is kept when all migrations are over. */
  private willBeKept(rule: number): boolean {
    return this.soon.most[rule] <= this.mostAllowed(rule, this.soon.fewest[rule]);
  }

  /** Whether too many will be at the place of a host then, of a spread nowhere more: one of them has to go. */
  willBeTooManyAt(rule: number, host: number): boolean {
    const place = this.placeOfHost[rule][host];
    if (place === NONE) return false;
    const count = this.soon.at(rule, place);
    if (this.rules[rule].kind === "spread" && count < this.soon.most[rule]) return false;
    return count > this.mostAllowed(rule, this.soon.fewest[rule]);
  }

  /** Whether the rule at a position of `of` allows its instance on a host, wherever that is now. */
  allows(position: number, host: number): boolean {
    const rule = this.of.items[position];
    if (this.placeOfHost[rule][host] === NONE) return this.rules[rule].kind !== "spread";
    return this.othersAt(position, host) < this.limitFor(position);
  }

  /** The rule at a position of `of` allows its instance where fewer others are than this. */
  limitFor(position: number): number {
    const rule = this.of.items[position];
    const at = this.at[position];
    const to = this.to[position];
    let fewest = this.taken.fewest[rule];
    if (at !== NONE) fewest = Math.min(fewest, this.taken.at(rule, at) - 1);
    if (to !== NONE) fewest = Math.min(fewest, this.taken.at(rule, to) - 1);
    return this.mostAllowed(rule, fewest);
  }

  /** Of the rule at a position of `of`: how many other instances are at the place of a host, or on their way there. */
  othersAt(position: number, host: number): number {
    const rule = this.of.items[position];
    const place = this.placeOfHost[rule][host];
    if (place === NONE) return 0;
    return this.taken.at(rule, place) - (place === this.at[position] || place === this.to[position] ? 1 : 0);
  }

  /** All that `othersAt` can say of a position, and perhaps more, ascending; its rule's places must be listed. */
  othersSomewhere(position: number): number[] {
    const rule = this.of.items[position];
    const counts = (this.byCount[rule] as Queues).owners.between(0, this.taken.most[rule] + 1);
    const own = [this.at[position], this.to[position]].flatMap((place) =>
      place === NONE ? [] : this.taken.at(rule, place) - 1,
    );
    return [...new Set([0, ...own, ...counts])].sort((a, b) => a - b);
  }

  /** How many places of such a rule have `least` of its instances or more, and fewer than `limit`. */
  placesBetween(rule: number, least: number, limit: number): number {
    const places = this.byCount[rule] as Queues;
    const end = Math.min(limit, this.taken.most[rule] + 1);
    let sum = 0;
    for (
      let count = places.owners.next(least, end);
      count !== NONE;
      count = places.owners.next(count + 1, end)
    )
      sum += places.lengthAt(count);
    return sum;
  }

  /** No place has more instances of a rule, with those on their way there. */
  mostAtOnePlace(rule: number): number {
    return this.taken.most[rule];
  }

  private recounted(rule: number, place: number): void {
    const places = this.byCount[rule];
    if (places === undefined || place === NONE) return;
    places.remove(place);
    places.add(place, this.taken.at(rule, place));
  }

  /** At one place, if that with the fewest has so many. */
  private mostAllowed(rule: number, fewest: number): number {
    const { kind, maxSkew } = this.rules[rule];
    if (maxSkew !== undefined) return fewest + maxSkew;
    return kind === "pin" ? 0 : 1;
  }
}

/** Those of the cluster in which a rule holds. */
export function hostsOf({ clusters, groups, instances }: Model, rule: Rule): readonly number[] {
  return rule.instances.length === 0
    ? []
    : clusters[groups[instances[rule.instances[0]].group].cluster].hosts;
}

function placesOf(rules: readonly Rule[]): Int32Array[] {
  const ofPins = new Map<Uint8Array, Int32Array>();
  return rules.map(({ kind, placeOfHost, allowed }) => {
    if (kind !== "pin") return placeOfHost;
    const places = ofPins.get(allowed) ?? Int32Array.from(allowed, (is) => (is === 1 ? NONE : FORBIDDEN));
    ofPins.set(allowed, places);
    return places;
  });
}
