/**
 * The `drs` rebalancing strategy, modeled on VMware DRS. It migrates instances while the load imbalance
 * exceeds the threshold. The source is the most loaded host that has a migration worth its cost. The target
 * is the least loaded host that may take the instance.
 *
 * Moving a demand of d cores at a cost of c cores pays only if the two hosts' loads differ by more than d/2
 * (1/Cs + 1/Ct) + c/d, where Cs and Ct are the cores of the source and target (see `gainOf`). Evaluated for
 * the largest host and the fastest migration, this minimum difference rules out most hosts without a search.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Balance, MoveFinder } from "./balance.ts";
import { gainOf, toleratedDeviation } from "./imbalance.ts";
import { ROUNDING } from "./loads.ts";

export class DrsMoves implements MoveFinder {
  private readonly balance: Balance;
  /**
   * A lower bound on the cost of any migration in the cluster, in cores. It is the CPU time of the fastest
   * possible migration, divided by the time for which a move is assumed to be beneficial (the policy's
   * `stability`).
   */
  private readonly minCost: number;
  /**
   * A lower bound on the load difference between two hosts that any migration in the cluster needs in order
   * to be worth its cost.
   */
  private readonly minGap: number;
  /**
   * The number of hosts that this rebalancing run can skip, starting from the most loaded, because no
   * migration away from them is worth its cost.
   */
  private exhausted = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: Balance) {
    this.balance = balance;
    const { uses, policy, cluster, loads } = balance;
    const cost = uses.migrations.leastSeconds(cluster) * policy.migrationCpu;
    this.minCost = cost > 0 ? cost / policy.stability : 0;
    this.minGap = 2 * Math.sqrt(this.minCost / loads.mostCores);
  }

  begin(): void {
    this.exhausted = 0;
  }

  tolerated(): number {
    return toleratedDeviation(this.balance.policy.threshold, this.balance.loads.count);
  }

  /**
   * Finds the next worthwhile migration, starting from the most loaded host. A host that offers no such
   * migration is skipped for the rest of this rebalancing run. Migrations only bring loads closer together,
   * so that host stays among the most loaded and will not offer one later.
   */
  find(): boolean {
    const { loads, minGap } = this.balance;
    const { load, count } = loads;
    if (count < 2 || loads.standardDeviation <= this.tolerated()) return false;
    const order = loads.order();
    const lowest = load[order[0]];
    const enough = Math.max(loads.mean + ROUNDING, lowest + this.minGap);
    for (let rank = count - 1 - this.exhausted; rank > 0 && load[order[rank]] > enough; rank--) {
      const from = order[rank];
      if (load[from] - lowest <= minGap[from] || !this.findFrom(from, order)) continue;
      this.exhausted = count - 1 - rank;
      return true;
    }
    return false;
  }

  /**
   * Considers moving each instance on the host with index `from` in the cluster to the least loaded host that
   * can take it, and selects the move that evens out the host loads most. Returns false if no move is
   * worthwhile.
   */
  private findFrom(from: number, order: Int32Array): boolean {
    const balance = this.balance;
    const { state, loads, hosts, minGap } = balance;
    const perCore = (1 / loads.cores[from] + 1 / loads.mostCores) / 2;
    const widest = loads.load[from] - loads.load[order[0]];
    let least = Infinity;
    let best = 0;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const demand = balance.demandOf(instance);
      if (demand === 0) continue;
      const gap = demand * perCore + this.minCost / demand;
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
    minGap[from] = least;
    return best < 0;
  }

  /**
   * Finds the least loaded host that may take `instance` and whose load is below `limit`. Returns its
   * position in the cluster's host list, or -1 if there is none.
   */
  private targetFor(instance: number, limit: number): number {
    const { load } = this.balance.loads;
    const order = this.balance.targetsFor(instance, limit);
    for (let rank = 0; rank < order.length && load[order[rank]] < limit; rank++) {
      if (this.balance.mayTake(instance, order[rank])) return order[rank];
    }
    return NONE;
  }

  /**
   * Returns whether the gain of a move, sustained for the policy's `stability` time, exceeds the CPU that the
   * migration consumes.
   */
  private isWorthIt(instance: number, from: number, to: number): boolean {
    const { loads, hosts, policy, uses } = this.balance;
    const { load, cores } = loads;
    const gain = gainOf(this.balance.demandOf(instance), load[from], cores[from], load[to], cores[to]);
    return (
      gain * policy.stability > uses.migrations.expectedSeconds(instance, hosts[to]) * policy.migrationCpu
    );
  }
}
