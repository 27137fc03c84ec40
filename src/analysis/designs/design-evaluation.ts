import type { ReplicationBatch } from "../../../workers/task.ts";
import {
  relativeEventCost,
  replicationOverheadInEvents,
} from "../../engine/rare-events/branching/branch-plan.ts";
import { withSettledPlacements } from "../../engine/settling/settling.ts";
import type { RunAccumulator } from "../../metrics/accumulators/run-accumulator.ts";
import { guessedDowntimeOf } from "../../metrics/estimates/guessed-downtime.ts";
import type { GuessedDowntime } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import { Evaluation } from "../../runner/evaluation/evaluation.ts";
import { runAccumulatorFor } from "../../runner/evaluation/run-result.ts";
import type { SamplingSetup } from "../../runner/method.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { sum, sumBy } from "../../statistics/sum.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { DATA_LOSSES_TABLE } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { TargetServices } from "./targets.ts";

/**
 * The computing cost of starting a replication and collecting its rows, as an equivalent number of simulation
 * events.
 */
const REPLICATION_EVENTS = 300;

/**
 * The simulated replications of one design with one seed. A search adds replications until the results are
 * precise enough for a decision.
 */
export class DesignEvaluation extends Evaluation<RunAccumulator> {
  readonly model: Model;
  /** Receives the rows of all replications, in order. */
  onBatch: ((batches: readonly ColumnBatch[]) => void) | undefined;
  /**
   * The seconds of writes that all services lost in each replication. The array is sparse: a replication
   * without data loss has no entry.
   */
  readonly #lost: number[] = [];

  constructor(model: Model, sampling: SamplingSetup, seed: string) {
    super(sampling, runAccumulatorFor(model, sampling, seed), seed);
    this.model = model;
  }

  /**
   * The mean computing cost of a replication so far, expressed as the equivalent number of events in a small
   * model.
   */
  get workPerReplication(): number {
    const events =
      this.accumulator.events / this.replications +
      replicationOverheadInEvents(this.sampling.prepared?.model ?? withSettledPlacements(this.model));
    return REPLICATION_EVENTS + relativeEventCost(this.model) * events;
  }

  /**
   * Returns the weighted sum of the services' downtime per year in each of the first `count` replications.
   */
  downtimes(
    { services, weights }: Pick<TargetServices, "services" | "weights">,
    count = this.replications,
    measure: "downtimeShares" | "degradedShares" = "downtimeShares",
  ): Float64Array {
    const sums = new Float64Array(count);
    for (const [i, service] of services.entries()) {
      const shares = this.accumulator.services[service][measure].values();
      for (let j = 0; j < Math.min(count, shares.length); j++) sums[j] += weights[i] * shares[j] * YEAR;
    }
    return sums;
  }

  /** Returns the mean downtime per year of one service in the first `count` replications. */
  downtimeOf(service: number, count = this.replications): number {
    return momentsOf(this.downtimes({ services: [service], weights: [1] }, count)).mean;
  }

  /** Returns the weighted downtime from the failures of assumed components, and the key of the main one. */
  guessedDowntime({
    services,
    weights,
  }: Pick<TargetServices, "services" | "weights">): GuessedDowntime | undefined {
    const found = services
      .flatMap((service, i) => {
        const guessed = guessedDowntimeOf(this.accumulator, service);
        return guessed ? { setting: guessed.setting, seconds: weights[i] * guessed.downtime_s_per_year } : [];
      })
      .sort((a, b) => b.seconds - a.seconds);
    if (found.length === 0) return undefined;
    return { setting: found[0].setting, downtime_s_per_year: sumBy(found, ({ seconds }) => seconds) };
  }

  /** Returns the seconds of writes lost per year in each of the first `count` replications. */
  dataLosses(count = this.replications): Float64Array {
    const perYear = YEAR / (this.model.horizon - this.model.warmUp);
    return Float64Array.from({ length: count }, (_, i) => perYear * (this.#lost[i] ?? 0));
  }

  /** Returns the weighted downtime of the first `count` replications by root cause, in seconds. */
  causes(
    { services, weights }: Pick<TargetServices, "services" | "weights">,
    count = this.replications,
  ): Map<string, number> {
    const sums = new Map<string, number>();
    for (const [i, service] of services.entries()) {
      const attributed = this.accumulator.attributed[service];
      for (const code of attributed.byCause.codes) {
        const cause = this.accumulator.model.causes[code];
        const seconds = sum(attributed.of(attributed.byCause, code).subarray(0, count));
        if (cause !== undefined) sums.set(cause, (sums.get(cause) ?? 0) + weights[i] * seconds);
      }
    }
    return sums;
  }

  protected override add(batch: ReplicationBatch): void {
    super.add(batch);
    const { batches } = batch;
    this.onBatch?.(batches);
    if (!batches.some(({ table }) => table === DATA_LOSSES_TABLE.name)) return;
    const {
      rows,
      columns: { replication, weight, lost_s },
    } = taskRowsForTable(batches, DATA_LOSSES_TABLE);
    for (let row = 0; row < rows; row++)
      this.#lost[replication[row]] = (this.#lost[replication[row]] ?? 0) + weight[row] * lost_s[row];
  }
}
