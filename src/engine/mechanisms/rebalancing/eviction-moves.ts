/** What the strategies of the descheduler share: the choice of the instance to evict from a host. */
import { NONE } from "../../../kernel/none.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";

export abstract class EvictionMoveFinder implements RebalancingMoveFinder {
  protected readonly balance: ClusterLoadView;
  /**
   * The positions of the overutilized hosts from which this run has yet to evict instances, in ascending
   * order of load.
   */
  protected readonly sources: Int32Array;
  protected sourceCount = 0;
  /** The host from which instances are currently being evicted, or -1. */
  protected source = NONE;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
    this.sources = new Int32Array(balance.hosts.length);
  }

  abstract find(): boolean;

  /** Returns the host that the scheduler chooses for the migration of `instance` off `source`, or -1. */
  protected abstract scheduledHost(instance: number): number;

  /** Selects the lowest-priority instance that can be evicted from `source`, or returns false. */
  protected selectInstance(): boolean {
    const { state, uses } = this.balance;
    let lowest = NONE;
    for (let instance = state.firstOn[this.source]; instance !== NONE; instance = state.nextOn[instance]) {
      const { priority } = state.groupOf(instance);
      if (priority <= lowest || !uses.evictions.isPossible(instance)) continue;
      const isRestarted = uses.evictions.isRestarted(instance);
      const host = isRestarted ? NONE : this.scheduledHost(instance);
      if (host === NONE && !isRestarted) continue;
      lowest = priority;
      this.instance = instance;
      this.host = host;
    }
    return lowest !== NONE;
  }
}
