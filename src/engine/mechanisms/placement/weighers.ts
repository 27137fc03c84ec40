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
 * One choice costs three searches in the index of what hosts have free. It takes a pass over the candidates under a should rule with more
 * instances than places, and where a host with another of the rule's instances might win for its room.
 */
import { NONE } from "../../../kernel/none.ts";
import type { CapacityIndex, Weigh } from "../../state/capacity-index.ts";
import type { Context } from "../context.ts";

/** Parts of a core that free CPU is counted in, so that rounding in sums decides no tie. */
const PER_CORE = 1e6;
const ROUNDING = 1e-12;

export class Weighers {
  private readonly context: Context;
  // The choice under way: candidates in order, and what each weigher gives them.
  private count = 0;
  private readonly hosts: Int32Array;
  private readonly memory: Float64Array;
  private readonly cpu: Float64Array;
  private readonly rules: Float64Array;

  constructor(context: Context) {
    this.context = context;
    const { clusters } = context.model;
    const most = clusters.reduce((largest, { hosts }) => Math.max(largest, hosts.length), 0);
    this.hosts = new Int32Array(most);
    this.memory = new Float64Array(most);
    this.cpu = new Float64Array(most);
    this.rules = new Float64Array(most);
  }

  /** Begins a choice among no hosts. */
  begin(): void {
    this.count = 0;
  }

  /** One more candidate. */
  add(host: number): void {
    const { model, state } = this.context;
    const { cores, memory } = model.hosts[host];
    const i = this.count++;
    this.hosts[i] = host;
    this.memory[i] = countedMemory(memory - state.reservedMemory[host]);
    this.cpu[i] = countedCpu(cores - state.reservedCpu[host]);
  }

  /**
   * Position of the host that an instance goes to, of those that the index has and `accepts`; -1 if there is none, or if it takes
   * a look at all of them to tell.
   */
  bestIn(index: CapacityIndex, instance: number, accepts: (position: number) => boolean): number {
    const { model, state } = this.context;
    const { reservedCpu, reservedMemory, cluster } = state.groupOf(instance);
    const worst = this.mostOthers(instance);
    if (worst === Infinity) return NONE;
    const best = (weigh: Weigh, among = accepts) => index.best(reservedCpu, reservedMemory, among, weigh);
    const largest = best((_, memory) => countedMemory(memory));
    if (largest === NONE) return NONE;
    const mostMemory = countedMemory(index.memoryAt(largest));
    const mostCpu = countedCpu(index.cpuAt(best(countedCpu)));
    const byRoom: Weigh = (cpu, memory) =>
      scaled(countedMemory(memory), 0, mostMemory) + scaled(countedCpu(cpu), 0, mostCpu);
    if (worst === 0) return best(byRoom);
    const { hosts } = model.clusters[cluster];
    const alone = best(
      byRoom,
      (position) => this.byRules(instance, hosts[position]) === 0 && accepts(position),
    );
    if (alone === NONE) return NONE;
    // Any other gets 2 for its room at most, and 1 / worst less by the rules at least.
    return byRoom(index.cpuAt(alone), index.memoryAt(alone)) > 2 - 1 / worst + ROUNDING ? alone : NONE;
  }

  /** The candidate an instance goes to under its rules, or -1 if there is none. */
  best(instance: number): number {
    if (this.count <= 1) return this.count === 0 ? NONE : this.hosts[0];
    for (let i = 0; i < this.count; i++) this.rules[i] = this.byRules(instance, this.hosts[i]);
    const mostMemory = this.largest(this.memory);
    const mostCpu = this.largest(this.cpu);
    const mostKept = this.largest(this.rules);
    const leastKept = this.smallest(this.rules);
    let best = NONE;
    let highest = Number.NEGATIVE_INFINITY;
    for (let i = 0; i < this.count; i++) {
      const sum =
        scaled(this.memory[i], 0, mostMemory) +
        scaled(this.cpu[i], 0, mostCpu) +
        scaled(this.rules[i], leastKept, mostKept);
      if (sum <= highest) continue;
      best = this.hosts[i];
      highest = sum;
    }
    return best;
  }

  /** What the should rules of an instance give a host, before it is scaled. */
  private byRules(instance: number, host: number): number {
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must, allowed } = model.rules[items[position]];
      if (!must) sum += kind === "pin" ? allowed[host] : -state.rules.othersAt(position, host);
    }
    return sum;
  }

  /** Of should rules that separate: with so many others an instance shares a place at most. Infinity if it is under any other. */
  private mostOthers(instance: number): number {
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must } = model.rules[items[position]];
      if (!must) sum += kind === "separate" ? state.rules.mostAtOnePlace(items[position]) : Infinity;
    }
    return sum;
  }

  private largest(values: Float64Array): number {
    let largest = values[0];
    for (let i = 1; i < this.count; i++) largest = Math.max(largest, values[i]);
    return largest;
  }

  private smallest(values: Float64Array): number {
    let smallest = values[0];
    for (let i = 1; i < this.count; i++) smallest = Math.min(smallest, values[i]);
    return smallest;
  }
}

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
