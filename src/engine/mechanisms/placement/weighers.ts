/**
 * Placement by weighers, as Nova does it (nova/weights.py, nova/scheduler/weights/{ram,cpu,affinity}.py): each weigher
 * gives every candidate a number, the numbers are scaled to 0..1 over the candidates and summed (all multipliers are 1 by
 * default, nova/conf/scheduler.py); the highest sum wins, of equals the first (`host_subset_size` 1, no shuffle).
 *
 * - Free memory and free vCPUs are scaled from 0 to the largest (both weighers set `minval` 0). Free vCPUs are
 *   cores x overcommitment - vCPUs; counted in claimed cores the factor is the same for all hosts and cancels out.
 * - Should rules are scaled from the smallest to the largest: the number of other members where the host is, taken
 *   negative when the rule separates; 1 where a pin wants the instance. Nova allows one such rule per instance; several
 *   are added up.
 *
 * Only hosts are weighed that might win, or that set a scale: those with the most memory and the most CPU, and of all that the rules weigh alike
 * the one with the most room. Each is a search in the indexes of what hosts have free. All hosts are weighed under a spread in a small cluster,
 * and under several should rules at once.
 */
import { NONE } from "../../../kernel/none.ts";
import {
  type Accepts,
  type CapacityIndex,
  fitsInto,
  HostSearch,
  OUT,
  type Weigh,
} from "../../state/capacity-index.ts";
import type { Indexes } from "../../state/room.ts";
import { hostsOf } from "../../state/rules.ts";
import type { Context } from "../context.ts";

/** Parts of a core that free CPU is counted in, so that rounding in sums decides no tie. */
const PER_CORE = 1e6;
const ROUNDING = 1e-12;

export class Weighers {
  private readonly context: Context;
  private readonly search = new HostSearch();
  // The choice under way: for whom, among which hosts, and the most that any of them has free.
  private instance = NONE;
  private indexes: Indexes = [];
  private accepts: Accepts = () => true;
  private mostMemory = 0;
  private mostCpu = 0;
  private readonly kept: number[] = [];
  private readonly byRoom: Weigh = (cpu, memory) =>
    scaled(countedMemory(memory), 0, this.mostMemory) + scaled(countedCpu(cpu), 0, this.mostCpu);
  private readonly isAlone: Accepts = (host) => this.byRules(host) === 0 && this.accepts(host);

  constructor(context: Context) {
    this.context = context;
  }

  /** The host that an instance goes to, of those in the indexes that have room and that `accepts`; or -1. */
  best(instance: number, indexes: Indexes, accepts: Accepts): number {
    const { rules } = this.context.state;
    this.instance = instance;
    this.indexes = indexes;
    this.accepts = accepts;
    const worst = this.mostOthers();
    const position = worst === 0 ? NONE : this.onlyShould();
    const isListed = position !== NONE && rules.byCount[rules.of.items[position]] !== undefined;
    if (worst === Infinity && !isListed) return this.heaviestOfAll();
    const largest = this.find(byMemory);
    if (largest === NONE) return NONE;
    this.mostMemory = countedMemory(this.freeMemory(largest));
    this.mostCpu = countedCpu(this.freeCpu(this.find(countedCpu)));
    if (worst === 0) return this.find(this.byRoom);
    if (isListed) return this.heaviest(this.bestByOthers(position));
    const alone = this.find(this.byRoom, this.isAlone);
    // Any other gets 2 for its room at most, and 1 / worst less by the rules at least.
    if (alone !== NONE && this.roomOf(alone) > 2 - 1 / worst + ROUNDING) return alone;
    const shared = position === NONE ? undefined : this.hostsWithOthers(position);
    if (shared === undefined) return this.heaviestOfAll();
    return this.heaviest([alone, ...shared].filter((host) => host !== NONE && this.isCandidate(host)));
  }

  private find(weigh: Weigh, accepts = this.accepts, indexes = this.indexes, least = OUT): number {
    const { reservedCpu, reservedMemory } = this.context.state.groupOf(this.instance);
    return this.search.best(indexes, reservedCpu, reservedMemory, accepts, weigh, least);
  }

  /** Position in `rules.of` of the instance's should rule; -1 unless it has exactly one. */
  private onlyShould(): number {
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    let only = NONE;
    for (let position = start[this.instance]; position < start[this.instance + 1]; position++) {
      if (model.rules[items[position]].must) continue;
      if (only !== NONE) return NONE;
      only = position;
    }
    return only;
  }

  /** Where the instances of the rule at a position are, or -1; undefined unless each host is a place of its own. */
  private hostsWithOthers(position: number): number[] | undefined {
    const { model, state } = this.context;
    const rule = model.rules[state.rules.of.items[position]];
    if (rule.places !== hostsOf(model, rule).length) return undefined;
    return rule.instances.flatMap((one) => [state.hostOf[one], state.targetOf[one]]);
  }

  /** Under one rule, at a position of `rules.of`: a host with the most others at its place, and for each number of others the best if that may win. */
  private bestByOthers(position: number): number[] {
    const { rules, room } = this.context.state;
    const numbers = rules.othersSomewhere(position);
    const hosts: number[] = [];
    const takesAny = (index: CapacityIndex) => {
      hosts[0] = this.find(byMemory, this.accepts, [index]);
      return hosts[0] !== NONE;
    };
    const most =
      numbers.findLast((others) => room.isAnyWithOthers(position, others, others + 1, takesAny)) ?? 0;
    for (const others of numbers.filter((one) => one <= most)) {
      const isAlike = (host: number) => rules.othersAt(position, host) === others && this.accepts(host);
      const first = hosts.at(1);
      const least =
        first === undefined
          ? OUT
          : this.roomOf(first) + scaled(others, rules.othersAt(position, first), most) - ROUNDING;
      const host = this.find(this.byRoom, isAlike, room.withOthers(position, others, others + 1), least);
      if (host !== NONE) hosts.push(host);
    }
    return hosts;
  }

  private isCandidate(host: number): boolean {
    const { state } = this.context;
    const { reservedCpu, reservedMemory } = state.groupOf(this.instance);
    const hasRoom =
      fitsInto(this.freeCpu(host), reservedCpu) && fitsInto(this.freeMemory(host), reservedMemory);
    return hasRoom && state.isOpen(host) && this.accepts(host);
  }

  private heaviestOfAll(): number {
    const hosts: number[] = [];
    this.mostMemory = 0;
    this.mostCpu = 0;
    for (const index of this.indexes) {
      for (let position = 0; position < index.hosts.length; position++) {
        const host = index.hosts[position];
        if (!this.isCandidate(host)) continue;
        hosts.push(host);
        this.mostMemory = Math.max(this.mostMemory, countedMemory(this.freeMemory(host)));
        this.mostCpu = Math.max(this.mostCpu, countedCpu(this.freeCpu(host)));
      }
    }
    return this.heaviest(hosts);
  }

  /** Of candidates among which are one that the rules weigh most, and one that they weigh least. */
  private heaviest(hosts: readonly number[]): number {
    const { kept } = this;
    let leastKept = Infinity;
    let mostKept = -Infinity;
    for (let i = 0; i < hosts.length; i++) {
      kept[i] = this.byRules(hosts[i]);
      leastKept = Math.min(leastKept, kept[i]);
      mostKept = Math.max(mostKept, kept[i]);
    }
    let best = NONE;
    let highest = -Infinity;
    for (let i = 0; i < hosts.length; i++) {
      const sum = this.roomOf(hosts[i]) + scaled(kept[i], leastKept, mostKept);
      if (sum < highest || (sum === highest && hosts[i] > best)) continue;
      best = hosts[i];
      highest = sum;
    }
    return best;
  }

  private roomOf(host: number): number {
    return this.byRoom(this.freeCpu(host), this.freeMemory(host));
  }

  private freeCpu(host: number): number {
    return this.context.model.hosts[host].cores - this.context.state.reservedCpu[host];
  }

  private freeMemory(host: number): number {
    return this.context.model.hosts[host].memory - this.context.state.reservedMemory[host];
  }

  /** What the should rules give a host, before it is scaled. */
  private byRules(host: number): number {
    const { instance } = this;
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must, allowed } = model.rules[items[position]];
      if (!must) sum += kind === "pin" ? allowed[host] : -state.rules.othersAt(position, host);
    }
    return sum;
  }

  /** Of should rules that separate: with so many others the instance shares a place at most. Infinity if it is under any other. */
  private mostOthers(): number {
    const { instance } = this;
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must } = model.rules[items[position]];
      if (!must) sum += kind === "separate" ? state.rules.mostAtOnePlace(items[position]) : Infinity;
    }
    return sum;
  }
}

const byMemory: Weigh = (_, memory) => countedMemory(memory);

function countedMemory(free: number): number {
  return Math.max(0, Math.round(free));
}

function countedCpu(free: number): number {
  return Math.max(0, Math.round(free * PER_CORE));
}

/** 0 when the range is empty: then the weigher makes no difference. */
function scaled(value: number, from: number, to: number): number {
  return to === from ? 0 : (value - from) / (to - from);
}
