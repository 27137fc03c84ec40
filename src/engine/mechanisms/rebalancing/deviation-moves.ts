/**
 * The `deviation` rebalancing strategy, modeled on OpenStack Watcher's workload_stabilization. While the
 * standard deviation of host CPU loads exceeds the policy's limit, the strategy makes the move that lowers
 * the deviation most, until no move does. Migration costs are ignored. All target hosts are considered, as
 * with Watcher's `host_choice` fullsearch, whereas Watcher by default tries one random host per instance.
 *
 * For speed, source hosts are searched from the most loaded down. The search stops when no remaining host
 * could beat the best move so far.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";
import { EXCLUDED_HOST_LOAD, LOAD_TOLERANCE } from "./loads.ts";

/** The margin by which the standard deviation must exceed the policy's limit, to absorb rounding errors. */
const TOLERANCE = 1e-9;

export class DeviationMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  private best = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
  }

  find(): boolean {
    const { loads, policy, state, hosts } = this.balance;
    if (!(loads.standardDeviation > policy.deviation + TOLERANCE)) return false;
    const order = loads.order();
    this.best = 0;
    for (let rank = loads.count - 1; rank >= 0 && this.mayBeBetter(order[rank], order[0]); rank--) {
      const from = order[rank];
      for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
        this.tryMove(instance, from, order[0]);
      }
    }
    return this.best < 0;
  }

  /**
   * Returns whether migrating an instance off the host `from` could even out the load more than the best
   * migration found so far. It assumes the ideal case, in which both `from` and the least loaded host,
   * `lowest`, end up at the mean load. Both are indexes among the cluster's hosts.
   */
  private mayBeBetter(from: number, lowest: number): boolean {
    const { load, mean, count } = this.balance.loads;
    const above = Math.max(0, load[from] - mean);
    const below = mean - load[lowest];
    return ((above * above + below * below) * count) / (count - 1) > -this.best;
  }

  /**
   * Finds the target host for `instance` that most lowers the standard deviation of the hosts' loads, and
   * records that migration if it beats the best one found so far.
   */
  private tryMove(instance: number, from: number, lowest: number): void {
    const { loads, hosts } = this.balance;
    const demand = this.balance.demandOf(instance);
    if (loads.leastChangeOfSpread(from, lowest, demand) >= this.best - LOAD_TOLERANCE) return;
    if (!this.balance.isMovable(instance)) return;
    for (const to of this.balance.targetsFor(instance, EXCLUDED_HOST_LOAD)) {
      if (
        loads.load[to] === EXCLUDED_HOST_LOAD ||
        loads.leastChangeOfSpread(from, to, demand) >= this.best - LOAD_TOLERANCE
      )
        return;
      const change = loads.changeOfSpread(from, to, demand);
      if (to === from || change >= this.best - LOAD_TOLERANCE || !this.balance.mayTake(instance, to))
        continue;
      this.best = change;
      this.instance = instance;
      this.host = hosts[to];
    }
  }
}
