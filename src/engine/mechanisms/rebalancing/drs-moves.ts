/**
 * The `drs` rebalancing strategy, modeled on DRS in vSphere 7 and later. It looks for a better host for the
 * instances of each host whose load exceeds the threshold's limit. The source is the most loaded such host
 * that has a migration worth its cost, and it makes the one that evens out the loads most.
 * Overloaded hosts come first (drs-contention.ts).
 *
 * A host's load is its CPU demand divided by its cores. Suppose that an instance uses d cores, and that the
 * source and target have Cs and Ct cores. The move pays only if its gain (`contentionGainOfMove`) exceeds its
 * cost c, which requires: source load - target load > (d / 2) (1/Cs + 1/Ct) + c/d The right side is smallest
 * for the largest hosts and the cheapest migration. A host whose load exceeds the lowest load by less than
 * that is skipped as a source.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";
import { DrsContentionMoveFinder } from "./drs-contention.ts";
import { contentionGainOfMove, costFactorOf, loadLimitOf } from "./drs-formulas.ts";
import { LOAD_TOLERANCE } from "./loads.ts";

export class DrsMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  private readonly contention: DrsContentionMoveFinder;
  readonly loadLimit: number;
  /**
   * The gain in cores that each second of a migration requires. A migration's CPU time is averaged over the
   * period for which the move is assumed to help (the policy's `stability`). For example, 30 core-seconds
   * over 300 seconds is 0.1 cores.
   */
  private readonly costPerSecond: number;
  /** The cost of the cheapest possible migration in the cluster, in cores. */
  private readonly minCost: number;
  /** If the loads of two hosts differ by less than this, no migration between them is worth its cost. */
  private readonly minGap: number;
  /**
   * The number of hosts that this rebalancing run can skip, starting from the most loaded, because no
   * migration away from them is worth its cost.
   */
  private exhausted = 0;
  /** The change in the spread of loads that a move must beat to become the best move found so far. */
  private best = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
    this.contention = new DrsContentionMoveFinder(balance);
    const { uses, policy, cluster, loads } = balance;
    this.loadLimit = loadLimitOf(policy.threshold);
    this.costPerSecond =
      policy.migrationCpu > 0 ? (costFactorOf(policy.threshold) * policy.migrationCpu) / policy.stability : 0;
    this.minCost = uses.migrations.leastSeconds(cluster) * this.costPerSecond;
    this.minGap = 2 * Math.sqrt(this.minCost / loads.mostCores);
  }

  begin(): void {
    this.exhausted = 0;
    this.contention.begin();
  }

  wouldOverload(instance: number, host: number): boolean {
    const { state } = this.balance;
    return this.contention.isHarmful(
      instance,
      state.positionOf(state.hostOf[instance]),
      state.positionOf(host),
    );
  }

  /**
   * Finds the next worthwhile migration, starting from the most loaded host. A host that offers none is
   * skipped for the rest of this rebalancing run. Later migrations only even out the loads, so they are not
   * expected to give a skipped host a better target.
   */
  find(): boolean {
    const { loads, minGap } = this.balance;
    const { load, count } = loads;
    if (count < 2 || this.loadLimit === Infinity) return false;
    if (this.contention.find()) {
      this.instance = this.contention.instance;
      this.host = this.contention.host;
      return true;
    }
    if (!loads.isAnyAbove(this.loadLimit)) return false;
    const order = loads.order();
    const lowest = load[order[0]];
    const enough = Math.max(this.loadLimit, lowest + this.minGap);
    for (let rank = count - 1 - this.exhausted; rank > 0 && load[order[rank]] > enough; rank--) {
      const from = order[rank];
      if (load[from] - lowest <= minGap[from] || !this.findFrom(from, order[0])) continue;
      this.exhausted = count - 1 - rank;
      return true;
    }
    return false;
  }

  /**
   * Selects the worthwhile move off the host at position `from` that evens out the host loads most. Returns
   * false if there is none.
   */
  private findFrom(from: number, lowest: number): boolean {
    const balance = this.balance;
    const { state, loads, hosts, minGap } = balance;
    const perCore = (1 / loads.cores[from] + 1 / loads.mostCores) / 2;
    const widest = loads.load[from] - loads.load[lowest];
    let least = Infinity;
    this.best = 0;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const demand = balance.demandOf(instance);
      if (demand === 0) continue;
      const gap = demand * perCore + this.minCost / demand;
      if (gap < least) least = gap;
      if (gap >= widest || loads.leastChangeOfSpread(from, lowest, demand) >= this.best - LOAD_TOLERANCE)
        continue;
      if (balance.isMovable(instance)) this.tryMove(instance, demand, from, loads.load[from] - gap);
    }
    minGap[from] = least;
    return this.best < 0;
  }

  /**
   * Records the best move of `instance` to a host whose load is below `limit`, if it beats the best move so
   * far. The cheaper checks come first.
   */
  private tryMove(instance: number, demand: number, from: number, limit: number): void {
    const { balance } = this;
    const { loads } = balance;
    const order = balance.targetsFor(instance, limit);
    for (let rank = 0; rank < order.length && loads.load[order[rank]] < limit; rank++) {
      const to = order[rank];
      const change = loads.changeOfSpread(from, to, demand);
      if (change >= this.best - LOAD_TOLERANCE) {
        if (loads.leastChangeOfSpread(from, to, demand) >= this.best - LOAD_TOLERANCE) return;
        continue;
      }
      if (!this.isWorthIt(instance, demand, from, to)) continue;
      if (this.contention.isHarmful(instance, from, to) || !balance.mayTake(instance, to)) continue;
      this.best = change;
      this.instance = instance;
      this.host = balance.hosts[to];
    }
  }

  /** Returns whether a move lowers CPU contention by more than its cost. */
  private isWorthIt(instance: number, demand: number, from: number, to: number): boolean {
    const { loads, hosts, uses } = this.balance;
    const { load, cores } = loads;
    const gain = contentionGainOfMove(demand, load[from], cores[from], load[to], cores[to]);
    return (
      gain > this.minCost && gain > uses.migrations.expectedSeconds(instance, hosts[to]) * this.costPerSecond
    );
  }
}
