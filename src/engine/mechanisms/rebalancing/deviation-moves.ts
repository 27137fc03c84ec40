/**
 * Strategy `deviation`, as OpenStack Watcher's workload_stabilization: while the standard deviation of the hosts' CPU
 * loads exceeds the policy's, the move of one instance to another host that lowers the deviation most is made,
 * until none lowers it. What a move costs is not weighed. (Watcher tries one random host per instance by default, and
 * all by `host_choice` fullsearch, which is what is modelled.)
 *
 * A move costs some arithmetic for each instance of the hosts that are loaded enough to have the best one.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Balance, Moves } from "./balance.ts";
import { ABSENT, ROUNDING } from "./loads.ts";

/** A deviation is larger than the policy's by more than this, or not larger. */
const EDGE = 1e-9;

export class DeviationMoves implements Moves {
  private readonly balance: Balance;
  private best = 0;
  instance = NONE;
  host = NONE;

  constructor(balance: Balance) {
    this.balance = balance;
  }

  find(): boolean {
    const { loads, policy, state, hosts } = this.balance;
    if (!(loads.standardDeviation > policy.deviation + EDGE)) return false;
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

  /** No move does more than bring both hosts to the mean. */
  private mayBeBetter(from: number, lowest: number): boolean {
    const { load, mean, count } = this.balance.loads;
    const above = Math.max(0, load[from] - mean);
    const below = mean - load[lowest];
    return ((above * above + below * below) * count) / (count - 1) > -this.best;
  }

  /** Takes note of a move that lowers the deviation more than what was found so far. */
  private tryMove(instance: number, from: number, lowest: number): void {
    const { loads, hosts } = this.balance;
    const demand = this.balance.demandOf(instance);
    if (loads.leastChangeOfSpread(from, lowest, demand) >= this.best - ROUNDING) return;
    if (!this.balance.isMovable(instance)) return;
    for (const to of this.balance.targetsFor(instance, ABSENT)) {
      if (loads.load[to] === ABSENT || loads.leastChangeOfSpread(from, to, demand) >= this.best - ROUNDING)
        return;
      const change = loads.changeOfSpread(from, to, demand);
      if (to === from || change >= this.best - ROUNDING || !this.balance.mayTake(instance, to)) continue;
      this.best = change;
      this.instance = instance;
      this.host = hosts[to];
    }
  }
}
