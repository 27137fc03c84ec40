/**
 * Whether placement rules are kept, and where they allow an instance, by counts of their instances at each place: no answer takes
 * a look at others. What does not run, nor is being started, is nowhere. Rules go by their numbers in the model.
 *
 * The skew of a place is what it has more than the place with the least, of those that have a host at all, up or not (Kubernetes:
 * nodes that are down are still nodes; topologySpreadConstraints, nodeTaintsPolicy Ignore).
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import { Tallies } from "./tallies.ts";

/** For a pin all hosts that it forbids are one place, and the others none. */
const FORBIDDEN = 0;

export class Rules {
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
  private readonly at: Int32Array;
  private readonly to: Int32Array;

  constructor({ rules, instances }: Model, arrays: StateArrays) {
    const rulesOf: number[][] = instances.map(() => []);
    rules.forEach((rule, index) => {
      for (const instance of rule.instances) rulesOf[instance].push(index);
    });
    this.of = flatten(rulesOf);
    this.rules = rules;
    this.placeOfHost = rules.map(({ kind, placeOfHost, allowed }) =>
      kind === "pin" ? Int32Array.from(allowed, (is) => (is === 1 ? NONE : FORBIDDEN)) : placeOfHost,
    );
    const sizes = rules.map((rule) => ({
      places: rule.kind === "pin" ? 1 : rule.places,
      // One that arrives is counted twice for a moment.
      things: rule.instances.length + 1,
    }));
    this.now = new Tallies(arrays, sizes);
    this.soon = new Tallies(arrays, sizes);
    this.taken = new Tallies(arrays, sizes);
    this.at = arrays.int32(this.of.items.length).fill(NONE);
    this.to = arrays.int32(this.of.items.length).fill(NONE);
  }

  /** A host is there from now on, and so is its place. */
  hostJoined(host: number): void {
    this.placeOfHost.forEach((places, rule) => {
      if (places[host] === NONE) return;
      for (const tallies of [this.now, this.soon, this.taken]) tallies.open(rule, places[host]);
    });
  }

  /** An instance counts at a host from now on, and is on its way to another; -1: none. */
  instanceIsAt(instance: number, host: number, target: number): void {
    const { start, items } = this.of;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      const rule = items[i];
      const at = host === NONE ? NONE : this.placeOfHost[rule][host];
      const to = host === NONE || target === NONE ? at : this.placeOfHost[rule][target];
      this.now.move(rule, this.at[i], at);
      this.soon.move(rule, this.to[i], to);
      this.taken.move(rule, this.at[i], at);
      this.taken.move(rule, this.to[i] === this.at[i] ? NONE : this.to[i], to === at ? NONE : to);
      this.at[i] = at;
      this.to[i] = to;
    }
  }

  isKept(rule: number): boolean {
    return this.now.most[rule] <= this.mostAllowed(rule, this.now.fewest[rule]);
  }

  /** Whether a rule is kept when all migrations are over. */
  willBeKept(rule: number): boolean {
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
    const at = this.at[position];
    const to = this.to[position];
    let fewest = this.taken.fewest[rule];
    if (at !== NONE) fewest = Math.min(fewest, this.taken.at(rule, at) - 1);
    if (to !== NONE) fewest = Math.min(fewest, this.taken.at(rule, to) - 1);
    return this.othersAt(position, host) < this.mostAllowed(rule, fewest);
  }

  /** Of the rule at a position of `of`: how many other instances are at the place of a host, or on their way there. */
  othersAt(position: number, host: number): number {
    const rule = this.of.items[position];
    const place = this.placeOfHost[rule][host];
    if (place === NONE) return 0;
    return this.taken.at(rule, place) - (place === this.at[position] || place === this.to[position] ? 1 : 0);
  }

  /** No place has more instances of a rule, with those on their way there. */
  mostAtOnePlace(rule: number): number {
    return this.taken.most[rule];
  }

  /** At one place, if that with the fewest has so many. */
  private mostAllowed(rule: number, fewest: number): number {
    const { kind, maxSkew } = this.rules[rule];
    if (maxSkew !== undefined) return fewest + maxSkew;
    return kind === "pin" ? 0 : 1;
  }
}
