/**
 * The `relative-deviation` rebalancing strategy, modeled on `load_balance` in Manager.pm of pve-ha-manager
 * 5.2. A host's load is the sum of its used fractions of CPU and memory, and the imbalance is the standard
 * deviation of the loads divided by their mean. While the imbalance exceeds the policy's limit, the strategy
 * makes the move that lowers it most, provided that the move lowers it by at least the fraction `margin`.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";

/** The tolerance within which imbalances count as equal. */
const TOLERANCE = 1e-9;

export class RelativeDeviationMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  /** Whether all hosts have the same size, so that the least loaded eligible host is the best target. */
  private readonly isUniform: boolean;
  /** The imbalance that a move must beat to become the best move found so far. */
  private best = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
    const { hosts, loads, state } = balance;
    this.isUniform =
      loads.fewestCores === loads.mostCores &&
      hosts.every((host) => state.model.hosts[host].memory === state.model.hosts[hosts[0]].memory);
  }

  find(): boolean {
    const { loads, policy, state, hosts } = this.balance;
    const imbalance = loads.standardDeviation / loads.mean;
    if (!(imbalance > policy.deviation + TOLERANCE)) return false;
    this.best = Math.min(imbalance * (1 - policy.margin) + TOLERANCE, imbalance - TOLERANCE);
    this.instance = NONE;
    const order = loads.order();
    for (let rank = loads.count - 1; rank >= 0; rank--) {
      const from = order[rank];
      for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
        if (this.balance.isMovable(instance)) this.tryMove(instance, from, order);
      }
    }
    return this.instance !== NONE;
  }

  /**
   * Finds the best target for `instance`, which is on the host at position `from`. Records that migration if
   * it beats the best move found so far.
   */
  private tryMove(instance: number, from: number, order: Int32Array): void {
    const { balance } = this;
    const { loads } = balance;
    const down = balance.usageAt(instance, from);
    for (let rank = 0; rank < loads.count; rank++) {
      const to = order[rank];
      if (to === from) continue;
      const imbalance = loads.relativeDeviationAfter(from, to, down, balance.usageAt(instance, to));
      if (imbalance >= this.best && this.isUniform) return;
      if (imbalance >= this.best || !balance.mayTake(instance, to)) continue;
      this.best = imbalance - TOLERANCE;
      this.instance = instance;
      this.host = balance.hosts[to];
    }
  }
}
