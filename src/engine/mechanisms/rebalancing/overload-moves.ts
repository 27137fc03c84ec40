/**
 * The `overload` rebalancing strategy, modeled on OpenStack Watcher's workload_balance and similar to Nutanix
 * ADS. The strategy acts only when a host's CPU load reaches the threshold `above`. The most loaded such host
 * then sheds the instance that brings its demand closest to the mean demand without going below the mean. The
 * target is the least loaded host that stays below `above` with that instance. Finding a move takes one pass
 * over the instances of the overloaded hosts.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";

/** The tolerance within which CPU demands or loads count as equal. */
const TOLERANCE = 1e-9;

export class OverloadMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
  }

  find(): boolean {
    const { loads, policy } = this.balance;
    const { load, cores, count } = loads;
    const above = policy.above - TOLERANCE;
    // By Samuelson's inequality (1968), no load is more than sqrt(count) standard deviations above the mean.
    if (loads.mean + loads.standardDeviation * Math.sqrt(count) < above) return false;
    const order = loads.order();
    for (let rank = count - 1; rank >= 0 && load[order[rank]] >= above; rank--) {
      const from = order[rank];
      if (this.findFrom(from, load[from] * cores[from] - loads.meanDemand, above)) return true;
    }
    return false;
  }

  /**
   * Selects an instance to move off the overloaded host at position `from`, or returns false if none
   * qualifies. An instance qualifies if it is movable, has a target host, and demands at most `excess` cores.
   * The one with the largest CPU demand wins. `excess` is the host's demand minus the mean demand.
   */
  private findFrom(from: number, excess: number, above: number): boolean {
    const { state, hosts } = this.balance;
    // Starting at 0 excludes instances without demand, because moving them would not relieve the host.
    let largest = 0;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const demand = this.balance.demandOf(instance);
      if (demand <= largest || demand > excess + TOLERANCE || !this.balance.isMovable(instance)) continue;
      const to = this.targetFor(instance, demand, above);
      if (to === NONE) continue;
      largest = demand;
      this.instance = instance;
      this.host = hosts[to];
    }
    return largest > 0;
  }

  /**
   * Returns the least loaded host that may take `instance` and whose CPU load would then stay below the
   * threshold `above`. The result is an index among the cluster's hosts, or -1 if there is none.
   */
  private targetFor(instance: number, demand: number, above: number): number {
    const { loads } = this.balance;
    for (const to of this.balance.targetsFor(instance, above)) {
      if (loads.load[to] + demand / loads.mostCores >= above) break;
      if (loads.load[to] + demand / loads.cores[to] < above && this.balance.mayTake(instance, to)) return to;
    }
    return NONE;
  }
}
