/**
 * Where to look for a host. Each cluster has an index of what its hosts have free. A search there takes long when rules forbid nearly all
 * that it comes upon, so large clusters have more: one for each place of a rule that can forbid most places, one for the hosts of a narrow pin.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import type { Queues } from "../../kernel/queues.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import { type CapacityIndex, CapacityIndexes } from "./capacity-index.ts";
import { FEW_HOSTS, hostsOf, type Rules } from "./rules.ts";

/** Indexes that have no host in common. */
export type Indexes = readonly CapacityIndex[];

/** Which rules a search has to keep. */
export type Kept = (rule: Rule) => boolean;

/** With a place to look at for more than this part of the hosts, a search of all hosts soon comes upon one of them. */
const MANY = 1 / 8;

export class Room {
  readonly indexes: CapacityIndexes;
  /** By cluster: all its hosts. */
  readonly whole: readonly Indexes[];
  private readonly model: Model;
  private readonly rules: Rules;
  /** By rule: of a pin its hosts; of one whose places are listed each place, and last the hosts at none. */
  private readonly ofRule: readonly (Indexes | undefined)[];

  constructor(model: Model, arrays: StateArrays, rules: Rules) {
    this.model = model;
    this.rules = rules;
    this.indexes = new CapacityIndexes(arrays, model.hosts.length);
    const indexOf = (hosts: readonly number[]) => this.indexes.of(hosts);
    this.whole = model.clusters.map(({ hosts }) => [indexOf(hosts)]);
    // Thousands of rules may be over the same places.
    const known = new Map<Int32Array | Uint8Array, Indexes | undefined>();
    this.ofRule = model.rules.map((rule, number) => {
      const hosts = hostsOf(model, rule);
      const isPin = rule.kind === "pin";
      if (isPin ? hosts.length <= FEW_HOSTS : rules.byCount[number] === undefined) return undefined;
      const key = isPin ? rule.allowed : rule.placeOfHost;
      if (!known.has(key))
        known.set(key, (isPin ? narrowly(rule, hosts) : hostsByPlace(rule, hosts))?.map(indexOf));
      return known.get(key);
    });
  }

  /** Some hosts, among which are all that the rules allow an instance; undefined where they allow more than `most` places, or many. */
  confining(instance: number, isKept: Kept, most = Infinity): Indexes | undefined {
    const { start, items } = this.rules.of;
    let fewest: Indexes | undefined;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const rule = items[position];
      if (this.ofRule[rule] === undefined || !isKept(this.model.rules[rule])) continue;
      const isPin = this.rules.byCount[rule] === undefined;
      const own = isPin
        ? this.ofRule[rule]
        : this.withOthers(position, 0, this.rules.limitFor(position), most);
      if (own !== undefined && (fewest === undefined || hostsIn(own) < hostsIn(fewest))) fewest = own;
    }
    return fewest;
  }

  /**
   * Of the rule at a position of `rules.of`, whose places are listed: those with `least` other instances or more, and fewer than `limit`.
   * Undefined where they are more than `most`, or many.
   */
  withOthers(position: number, least: number, limit: number, most = Infinity): Indexes | undefined {
    const rule = this.rules.of.items[position];
    const many = MANY * hostsOf(this.model, this.model.rules[rule]).length;
    if (this.rules.placesBetween(rule, least, limit) > Math.min(most, many)) return undefined;
    const found: CapacityIndex[] = [];
    this.isAnyWithOthers(position, least, limit, (index) => {
      found.push(index);
      return false;
    });
    return found;
  }

  /** Shows the same, however many, to `test` until that says yes. Places without an open host are left out. */
  isAnyWithOthers(
    position: number,
    least: number,
    limit: number,
    test: (index: CapacityIndex) => boolean,
  ): boolean {
    const { rules } = this;
    const rule = rules.of.items[position];
    const indexes = this.ofRule[rule] as Indexes;
    const { owners: counts, first, next } = rules.byCount[rule] as Queues;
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
    // Where the instance itself counts there is one other less.
    return (
      (at !== NONE && passes(at)) || (to !== at && to !== NONE && passes(to)) || passes(indexes.length - 1)
    );
  }
}

export function hostsIn(indexes: Indexes): number {
  return indexes.reduce((sum, { hosts }) => sum + hosts.length, 0);
}

function hostsByPlace({ places, placeOfHost }: Rule, hosts: readonly number[]): number[][] {
  const lists = Array.from({ length: places + 1 }, (): number[] => []);
  for (const host of hosts) lists[placeOfHost[host] === NONE ? places : placeOfHost[host]].push(host);
  return lists;
}

/** The hosts that a pin allows, as one list; undefined if they are most. */
function narrowly({ allowed }: Rule, hosts: readonly number[]): number[][] | undefined {
  const own = hosts.filter((host) => allowed[host] === 1);
  return 2 * own.length <= hosts.length ? [own] : undefined;
}
