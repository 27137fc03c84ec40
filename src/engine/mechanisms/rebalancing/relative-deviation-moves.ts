/**
 * The `relative-deviation` rebalancing strategy, modeled on `load_balance` in Manager.pm of pve-ha-manager
 * 5.2.8. A host's load is the sum of its used fractions of CPU and memory. The imbalance is the standard
 * deviation of the loads divided by their mean and by sqrt(hosts - 1), so it lies between 0 and 1. While it
 * exceeds the policy's limit, the strategy makes the move that lowers it most, provided that the move lowers
 * it by at least the fraction `margin`. The running members of an affinity group move as one bundle.
 */
import { NONE } from "../../../kernel/none.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";

/** The tolerance within which imbalances count as equal. */
const TOLERANCE = 1e-9;

export class RelativeDeviationMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  /** The whole memory of the host at each position, in bytes. */
  private readonly memory: readonly number[];
  /** Whether all hosts have the same size, so that the least loaded eligible host is the best target. */
  private readonly isUniform: boolean;
  /** The relative deviation that a move must beat to become the best move found so far. */
  private best = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
    const { hosts, loads, state } = balance;
    this.memory = Array.from(hosts, (host) => state.model.hosts[host].size.memory);
    this.isUniform = loads.fewestCores === loads.mostCores && new Set(this.memory).size === 1;
  }

  find(): boolean {
    const { loads, policy, state, hosts } = this.balance;
    const deviation = loads.standardDeviation / loads.mean;
    if (!(deviation / Math.sqrt(loads.count - 1) > policy.deviation + TOLERANCE)) return false;
    this.best = Math.min(deviation * (1 - policy.margin) + TOLERANCE, deviation - TOLERANCE);
    this.instance = NONE;
    const order = loads.order();
    for (let rank = loads.count - 1; rank >= 0; rank--) {
      const from = order[rank];
      for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance])
        this.tryBundleOf(instance, from, order);
    }
    return this.instance !== NONE;
  }

  /** Tries to move `instance`, or its affinity group if it is the first running member. */
  private tryBundleOf(instance: number, from: number, order: Int32Array): void {
    const { state, meter, hosts } = this.balance;
    if (!this.isManaged(instance)) return;
    const bundle = state.affinity
      ?.membersOf(instance)
      ?.filter((member) => state.phase[member] === INSTANCE_RUNNING);
    if (bundle === undefined)
      this.tryMove(instance, meter.cpuOf(instance), meter.memoryOf(instance), from, order);
    else if (
      bundle[0] === instance &&
      bundle.every((member) => state.hostOf[member] === hosts[from] && this.isManaged(member))
    ) {
      const cores = sumBy(bundle, (member) => meter.cpuOf(member));
      const bytes = sumBy(bundle, (member) => meter.memoryOf(member));
      this.tryMove(instance, cores, bytes, from, order);
    }
  }

  /** The balancer moves only HA resources, which a guest with its own `recovery` is not. */
  private isManaged(instance: number): boolean {
    return this.balance.canMigrate(instance) && this.balance.state.groupOf(instance).recovery === undefined;
  }

  /**
   * Finds the best target for `instance`, which takes `cores` and `bytes` from the host at position `from`.
   * Records that migration if it beats the best move found so far.
   */
  private tryMove(instance: number, cores: number, bytes: number, from: number, order: Int32Array): void {
    const { balance, memory } = this;
    const { loads } = balance;
    const down = cores / loads.cores[from] + bytes / memory[from];
    for (let rank = 0; rank < loads.count; rank++) {
      const to = order[rank];
      if (to === from) continue;
      const up = cores / loads.cores[to] + bytes / memory[to];
      const deviation = loads.relativeDeviationAfter(from, to, down, up);
      if (deviation >= this.best && this.isUniform) return;
      if (deviation >= this.best || !balance.mayTake(instance, to)) continue;
      this.best = deviation - TOLERANCE;
      this.instance = instance;
      this.host = balance.hosts[to];
    }
  }
}
