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
 * One choice costs three searches in the index of what hosts have free, or, under should rules, a pass over the candidates.
 */
import { NONE } from "../../../kernel/none.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import type { CapacityIndex, Weigh } from "../../state/capacity-index.ts";
import type { Context } from "../context.ts";

/** Parts of a core that free CPU is counted in, so that rounding in sums decides no tie. */
const PER_CORE = 1e6;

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
    this.rules[i] = 0;
  }

  /** Position of the host that an instance without should rules goes to, or -1. */
  bestIn(
    index: CapacityIndex,
    { reservedCpu, reservedMemory }: InstanceGroup,
    accepts: (position: number) => boolean,
  ): number {
    const best = (weigh: Weigh) => index.best(reservedCpu, reservedMemory, accepts, weigh);
    const largest = best((_, memory) => countedMemory(memory));
    if (largest === NONE) return NONE;
    const mostMemory = countedMemory(index.memoryAt(largest));
    const mostCpu = countedCpu(index.cpuAt(best(countedCpu)));
    return best(
      (cpu, memory) => scaled(countedMemory(memory), 0, mostMemory) + scaled(countedCpu(cpu), 0, mostCpu),
    );
  }

  /** The candidate an instance goes to under its rules, or -1 if there is none. */
  best(instance: number): number {
    if (this.count <= 1) return this.count === 0 ? NONE : this.hosts[0];
    this.weighRules(instance);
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

  private weighRules(instance: number): void {
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must, allowed } = model.rules[items[position]];
      if (must) continue;
      for (let i = 0; i < this.count; i++) {
        const host = this.hosts[i];
        this.rules[i] += kind === "pin" ? allowed[host] : -state.rules.othersAt(position, host);
      }
    }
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
