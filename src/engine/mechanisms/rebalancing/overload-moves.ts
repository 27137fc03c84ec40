/**
 * Strategy `overload`, as OpenStack Watcher's workload_balance and in kind Nutanix ADS: nothing happens until a host's
 * CPU load reaches `above`. Then the most loaded such host gives the instance that brings it closest to the mean
 * demand of all hosts without going below it, to the least loaded host that stays below `above` with it.
 *
 * A move costs a pass over the instances of overloaded hosts.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Balance, Moves } from "./balance.ts";

/** Cores or loads that differ by less are equal. */
const EDGE = 1e-9;

export class OverloadMoves implements Moves {
  private readonly balance: Balance;
  instance = NONE;
  host = NONE;

  constructor(balance: Balance) {
    this.balance = balance;
  }

  find(): boolean {
    const { loads, policy } = this.balance;
    const { load, cores, count } = loads;
    const above = policy.above - EDGE;
    // No value is further from the mean than so many deviations (Samuelson 1968).
    if (loads.mean + loads.standardDeviation * Math.sqrt(count) < above) return false;
    const order = loads.order();
    for (let rank = count - 1; rank >= 0 && load[order[rank]] >= above; rank--) {
      const from = order[rank];
      if (this.findFrom(from, load[from] * cores[from] - loads.meanDemand, above)) return true;
    }
    return false;
  }

  /** Sets the move of what fits best into the `excess` of a host over the mean, cores. */
  private findFrom(from: number, excess: number, above: number): boolean {
    const { state, hosts } = this.balance;
    // What asks for nothing would relieve nobody.
    let largest = 0;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const demand = this.balance.demandOf(instance);
      if (demand <= largest || demand > excess + EDGE || !this.balance.isMovable(instance)) continue;
      const to = this.targetFor(instance, demand, above);
      if (to === NONE) continue;
      largest = demand;
      this.instance = instance;
      this.host = hosts[to];
    }
    return largest > 0;
  }

  /** Position of the least loaded host that may take the instance and stays below `above` with it, or -1. */
  private targetFor(instance: number, demand: number, above: number): number {
    const { loads } = this.balance;
    for (const to of this.balance.targetsFor(instance, above)) {
      if (loads.load[to] + demand / loads.mostCores >= above) break;
      if (loads.load[to] + demand / loads.cores[to] < above && this.balance.mayTake(instance, to)) return to;
    }
    return NONE;
  }
}
