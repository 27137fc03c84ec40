/**
 * Measures how often and for how long each quorum lacks its majority. Like an outage, a loss counts with the
 * weight of the path on which it ends. The election that follows is not part of it.
 */
import { TableRowCollector } from "../../tables/column-log.ts";
import { QUORUMS_TABLE } from "../../tables/tables.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";

/** The value of `lostAt` for a quorum that has its majority. */
const HAS_MAJORITY = -Infinity;

export class MajorityLossObserver extends Listener {
  readonly rows = new TableRowCollector(QUORUMS_TABLE);
  private readonly context: MechanismContext;
  /** The time at which each quorum lost its majority. */
  private readonly lostAt: Float64Array;
  /** The weighted totals of the replication, which outlast its branches. */
  private readonly losses: Float64Array;
  private readonly seconds: Float64Array;

  constructor(context: MechanismContext) {
    super();
    const { model, engine } = context;
    this.context = context;
    this.lostAt = engine.arrays.float64(model.quorums.length).fill(HAS_MAJORITY);
    this.losses = engine.counts.float64(model.quorums.length);
    this.seconds = engine.counts.float64(model.quorums.length);
  }

  override majorityChanged(quorum: number, hasMajority: boolean): void {
    if (hasMajority) this.close(quorum);
    else if (this.lostAt[quorum] === HAS_MAJORITY) this.lostAt[quorum] = this.context.engine.queue.now;
  }

  /** Ends the losses that last until the horizon. */
  cutOff(): void {
    for (const quorum of this.lostAt.keys()) this.close(quorum);
  }

  end(): void {
    for (const [quorum, losses] of this.losses.entries()) {
      if (losses === 0) continue;
      const row = this.rows.add();
      const { columns } = this.rows;
      columns.quorum[row] = quorum;
      columns.losses[row] = losses;
      columns.lost_s[row] = this.seconds[quorum];
    }
  }

  private close(quorum: number): void {
    if (this.lostAt[quorum] === HAS_MAJORITY) return;
    const { model, engine, parts, path } = this.context;
    const duration = engine.queue.now - Math.max(this.lostAt[quorum], model.warmUp);
    this.lostAt[quorum] = HAS_MAJORITY;
    if (duration <= 0) return;
    const weight = path.weightIn(path.homeOf(parts.firstQuorum + quorum));
    this.losses[quorum] += weight;
    this.seconds[quorum] += weight * duration;
  }
}
