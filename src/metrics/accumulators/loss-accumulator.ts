/**
 * Accumulates one service's data losses: the totals of each replication, and a limited number of individual
 * losses.
 */
import type { ColumnsOf } from "../../tables/table.ts";
import type { DATA_LOSSES_TABLE } from "../../tables/tables.ts";
import { CategoryTotalsAccumulator } from "./breakdown.ts";
import { ExceedanceAccumulator } from "./exceedances.ts";
import { NumberList } from "./number-list.ts";

/**
 * The limit on individually stored losses, which take 24 bytes each. Once it is reached, the losses of later
 * replications are not stored.
 */
const LOSSES_MAX = 200_000;

/**
 * The weighted number of data losses and the weighted seconds of writes lost, by replication and category.
 */
class LossBreakdown {
  readonly counts = new CategoryTotalsAccumulator();
  readonly seconds = new CategoryTotalsAccumulator();

  add(code: number, seconds: number, weight: number, replication: number): void {
    this.counts.add(code, weight, replication);
    this.seconds.add(code, weight * seconds, replication);
  }
}

export class DataLossAccumulator {
  /** The weighted number of losses, per replication. */
  readonly counts = new NumberList();
  /** The weighted seconds of writes lost, per replication. */
  readonly seconds = new NumberList();
  /** Tracks how often any data was lost, as exceedances of an RPO of zero. */
  readonly any: ExceedanceAccumulator;
  readonly byRecovery = new LossBreakdown();
  readonly byCause = new LossBreakdown();
  /** The size of each stored loss, in seconds. `weights` and `replicationIndexes` have the same order. */
  readonly sizes = new NumberList();
  readonly weights = new NumberList();
  readonly replicationIndexes = new NumberList();
  /** The number of replications whose losses are stored, including those without a loss. */
  storedReplications = 0;
  /** The size of the largest data loss, in seconds of writes. */
  largest = 0;
  readonly #lossesMax: number;

  constructor(warmUp: number, horizon: number, lossesMax = LOSSES_MAX) {
    this.any = new ExceedanceAccumulator({ kind: "rpo", limit: 0 }, warmUp, horizon);
    this.#lossesMax = lossesMax;
  }

  addReplication(): void {
    this.counts.push(0);
    this.seconds.push(0);
    this.any.addReplication();
    if (this.sizes.length < this.#lossesMax) this.storedReplications++;
  }

  /** Adds one row of losses.arrow to the latest replication. */
  add(columns: ColumnsOf<typeof DATA_LOSSES_TABLE>, row: number): void {
    const [seconds, weight] = [columns.lost_s[row], columns.weight[row]];
    const replication = this.counts.length - 1;
    this.counts.addToLast(weight);
    this.seconds.addToLast(weight * seconds);
    this.any.add(columns.time_s[row], seconds, weight, columns.branch[row]);
    this.byRecovery.add(columns.recovery[row], seconds, weight, replication);
    this.byCause.add(columns.cause[row], seconds, weight, replication);
    this.largest = Math.max(this.largest, seconds);
    if (replication >= this.storedReplications) return;
    this.sizes.push(seconds);
    this.weights.push(weight);
    this.replicationIndexes.push(replication);
  }
}
