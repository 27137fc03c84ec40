/**
 * The `low-utilization` rebalancing strategy, modeled on the Kubernetes descheduler's LowNodeUtilization. A
 * host's load is the larger of its reserved fractions of CPU and memory, not its actual use. A host with a
 * load over the threshold `above` sheds instances, lowest restart priority first, to hosts at or under the
 * threshold `below`, until its load is no longer over `above`. No move pushes a host over `above`. Finding a
 * move takes one pass over the instances of the source host.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Balance, MoveFinder } from "./balance.ts";

/** The tolerance for rounding errors in sums of reservations, as a share of a host's capacity. */
const ROUNDING = 1e-9;

export class LowUtilizationMoves implements MoveFinder {
  private readonly balance: Balance;
  // Only hosts that were underutilized when the current rebalancing run began may receive instances.
  // `receivers` holds the hosts that have received one in this run; they may receive more even though their
  // load has risen. `donors` holds the hosts that have given one up; they may not receive any even though
  // their load has fallen.
  private readonly receivers = new Set<number>();
  private readonly donors = new Set<number>();
  instance = NONE;
  host = NONE;

  constructor(balance: Balance) {
    this.balance = balance;
  }

  begin(): void {
    if (this.receivers.size === 0) return;
    this.receivers.clear();
    this.donors.clear();
  }

  find(): boolean {
    const { loads, policy } = this.balance;
    const { load } = loads;
    const order = loads.order();
    if (this.receivers.size === 0 && !this.isUnderutilized(order[0])) return false;
    // Visit the hosts in descending order of load. Hosts with equal loads are visited in their order in the
    // cluster.
    for (let end = loads.count; end > 0 && load[order[end - 1]] > policy.above + ROUNDING; ) {
      const first = loads.countBelow(load[order[end - 1]]);
      for (let rank = first; rank < end; rank++) if (this.findFrom(order[rank])) return true;
      end = first;
    }
    return false;
  }

  /**
   * Selects the lowest-priority instance that can move from the host `hosts[from]` to an underutilized host.
   * Returns false if there is none.
   */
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
    this.donors.add(from);
    this.receivers.add(to);
    return true;
  }

  /**
   * Returns the least loaded underutilized host that may take `instance`, as an index into the cluster's host
   * list, or -1.
   */
  private targetFor(instance: number): number {
    const { loads, policy } = this.balance;
    for (const to of this.balance.targetsFor(instance, policy.below + 2 * ROUNDING)) {
      if (!this.isUnderutilized(to)) break;
      if (!this.donors.has(to) && this.mayTake(instance, to)) return to;
    }
    const receivers = [...this.receivers].sort((a, b) => loads.load[a] - loads.load[b] || a - b);
    return receivers.find((to) => this.mayTake(instance, to)) ?? NONE;
  }

  private isUnderutilized(position: number): boolean {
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
