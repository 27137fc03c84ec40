/**
 * Strategy `low-utilization`, as LowNodeUtilization of the Kubernetes descheduler: what counts is not use but claims, a
 * host's load being its reserved share of CPU or of memory, whichever is larger. Only if there are hosts at or below
 * `below`, hosts above `above` give them instances, those of the lowest restart priority first, until they are not
 * above it any more; nobody is brought above it.
 *
 * A move costs a pass over the instances of the host it leaves.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Balance, Moves } from "./balance.ts";

/** Sums of the same reservations may differ by so much, as a share of a host. */
const ROUNDING = 1e-9;

export class LowUtilizationMoves implements Moves {
  private readonly balance: Balance;
  // The look under way. Idle are the hosts that were when it began: all that have taken something since, and none that has given.
  private readonly takers = new Set<number>();
  private readonly givers = new Set<number>();
  instance = NONE;
  host = NONE;

  constructor(balance: Balance) {
    this.balance = balance;
  }

  begin(): void {
    if (this.takers.size === 0) return;
    this.takers.clear();
    this.givers.clear();
  }

  find(): boolean {
    const { loads, policy } = this.balance;
    const { load } = loads;
    const order = loads.order();
    if (this.takers.size === 0 && !this.isIdle(order[0])) return false;
    // The most loaded first, and of equals the first.
    for (let end = loads.count; end > 0 && load[order[end - 1]] > policy.above + ROUNDING; ) {
      const first = loads.countBelow(load[order[end - 1]]);
      for (let rank = first; rank < end; rank++) if (this.findFrom(order[rank])) return true;
      end = first;
    }
    return false;
  }

  /** Moves the first of the instances of lowest priority that some idle host can take. */
  private findFrom(from: number): boolean {
    const { state, hosts } = this.balance;
    let lowest = NONE;
    let to = NONE;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const { priority } = state.groupOf(instance);
      if (priority <= lowest || !this.balance.isMovable(instance)) continue;
      const target = this.targetFor(instance);
      if (target === NONE) continue;
      lowest = priority;
      to = target;
      this.instance = instance;
    }
    if (to === NONE) return false;
    this.host = hosts[to];
    this.givers.add(from);
    this.takers.add(to);
    return true;
  }

  /** Position of the least loaded of the idle hosts that may take the instance, or -1. */
  private targetFor(instance: number): number {
    const { loads, policy } = this.balance;
    for (const to of this.balance.targetsFor(instance, policy.below + 2 * ROUNDING)) {
      if (!this.isIdle(to)) break;
      if (!this.givers.has(to) && this.mayTake(instance, to)) return to;
    }
    const takers = [...this.takers].sort((a, b) => loads.load[a] - loads.load[b] || a - b);
    return takers.find((to) => this.mayTake(instance, to)) ?? NONE;
  }

  private isIdle(position: number): boolean {
    const { loads, policy } = this.balance;
    return loads.load[position] <= policy.below + ROUNDING;
  }

  private mayTake(instance: number, to: number): boolean {
    const balance = this.balance;
    const { reservedCpu, reservedMemory } = balance.state.groupOf(instance);
    const load = balance.claimsWith(balance.hosts[to], reservedCpu, reservedMemory);
    return load <= balance.policy.above + ROUNDING && balance.mayTake(instance, to);
  }
}
