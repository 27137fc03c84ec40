/**
 * Strategy `drs`: while hosts are loaded too unevenly for the threshold, instances go from the most loaded host that
 * has a move worth what it costs to the least loaded host that may take them.
 *
 * By `gainOf` a move of d cores that costs c cores pays only if the loads differ by more than d/2 (1/Cs + 1/Ct) + c/d. With the
 * largest host and the quickest migration in it, that gap tells without a search that most hosts have nothing worth moving.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Balance, Moves } from "./balance.ts";
import { gainOf, toleratedDeviation } from "./imbalance.ts";
import { ROUNDING } from "./loads.ts";

export class DrsMoves implements Moves {
  private readonly balance: Balance;
  /** Of any move in the cluster: cost, in cores for the policy's time, and gap. */
  private readonly leastCost: number;
  private readonly leastGap: number;
  /** So many of the most loaded hosts have nothing worth moving in this look. */
  private exhausted = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: Balance) {
    this.balance = balance;
    const { uses, policy, cluster, loads } = balance;
    const cost = uses.migrations.leastSeconds(cluster) * policy.migrationCpu;
    this.leastCost = cost > 0 ? cost / policy.stability : 0;
    this.leastGap = 2 * Math.sqrt(this.leastCost / loads.mostCores);
  }

  begin(): void {
    this.exhausted = 0;
  }

  tolerated(): number {
    return toleratedDeviation(this.balance.policy.threshold, this.balance.loads.count);
  }

  /** Hosts without a move stay so for the rest of the look, and ahead of all others: moves only bring the loads closer together. */
  find(): boolean {
    const { loads, leastGap } = this.balance;
    const { load, count } = loads;
    if (count < 2 || loads.standardDeviation <= this.tolerated()) return false;
    const order = loads.order();
    const lowest = load[order[0]];
    const enough = Math.max(loads.mean + ROUNDING, lowest + this.leastGap);
    for (let rank = count - 1 - this.exhausted; rank > 0 && load[order[rank]] > enough; rank--) {
      const from = order[rank];
      if (load[from] - lowest <= leastGap[from] || !this.findFrom(from, order)) continue;
      this.exhausted = count - 1 - rank;
      return true;
    }
    return false;
  }

  /** Of the instances on a host, the one whose move to the least loaded host for it evens out the loads most. */
  private findFrom(from: number, order: Int32Array): boolean {
    const balance = this.balance;
    const { state, loads, hosts, leastGap } = balance;
    const perCore = (1 / loads.cores[from] + 1 / loads.mostCores) / 2;
    const widest = loads.load[from] - loads.load[order[0]];
    let least = Infinity;
    let best = 0;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const demand = balance.demandOf(instance);
      if (demand === 0) continue;
      const gap = demand * perCore + this.leastCost / demand;
      if (gap < least) least = gap;
      if (gap >= widest || loads.leastChangeOfSpread(from, order[0], demand) >= best - ROUNDING) continue;
      const to = balance.isMovable(instance) ? this.targetFor(instance, loads.load[from] - gap) : NONE;
      if (to === NONE) continue;
      const change = loads.changeOfSpread(from, to, demand);
      if (change >= best - ROUNDING || !this.isWorthIt(instance, from, to)) continue;
      best = change;
      this.instance = instance;
      this.host = hosts[to];
    }
    leastGap[from] = least;
    return best < 0;
  }

  /** Position of the least loaded host below `limit` that may take an instance, or -1. */
  private targetFor(instance: number, limit: number): number {
    const { load } = this.balance.loads;
    const order = this.balance.targetsFor(instance, limit);
    for (let rank = 0; rank < order.length && load[order[rank]] < limit; rank++) {
      if (this.balance.mayTake(instance, order[rank])) return order[rank];
    }
    return NONE;
  }

  /** Whether the gain, if loads stay as they are for the policy's time, exceeds the CPU spent on migrating. */
  private isWorthIt(instance: number, from: number, to: number): boolean {
    const { loads, hosts, policy, uses } = this.balance;
    const { load, cores } = loads;
    const gain = gainOf(this.balance.demandOf(instance), load[from], cores[from], load[to], cores[to]);
    return (
      gain * policy.stability > uses.migrations.expectedSeconds(instance, hosts[to]) * policy.migrationCpu
    );
  }
}
