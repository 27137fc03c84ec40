/** Finds the replication in which a service had the most downtime. */

import { readStoredRowBatches, type StoredRunSource } from "../../metrics/accumulators/stored-rows.ts";
import type { Model } from "../../model/model.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import type { ColumnsOf } from "../../tables/table.ts";
import { REPLICATIONS_TABLE } from "../../tables/tables.ts";
import { type Progress, secondsSince } from "../pool/progress.ts";
import { deliverReplicationsInOrder } from "../pool/replicate.ts";
import { ReplicationPool } from "../pool/replication-pool.ts";

export interface WorstReplication {
  /**
   * The number of the replication in which the service had the most downtime, or undefined if it was never
   * down.
   */
  readonly replication: number | undefined;
  /**
   * The downtime of the service in its worst replication, in seconds. It is 0 if the service was never down.
   */
  readonly downtime: number;
  /** The number of replications that were searched. */
  readonly of: number;
}

/**
 * Finds the worst replication for `service` in a run's replication table. Ties go to the earliest
 * replication. Rejects with a ResultsError if the table cannot be read.
 */
export async function worstStoredReplication(
  run: StoredRunSource,
  service: string,
): Promise<WorstReplication> {
  const search = new Search(run.model.services.findIndex(({ name }) => name === service));
  for await (const { batches } of readStoredRowBatches(run, [REPLICATIONS_TABLE])) {
    const { columns, rows } = taskRowsForTable(batches, REPLICATIONS_TABLE);
    search.add(columns, rows);
  }
  return search.worst;
}

/** Finds the worst replication for `service` by simulating `count` replications, without writing tables. */
export async function worstSimulatedReplication(
  model: Model,
  seed: string,
  count: number,
  service: string,
  workers: number,
  onProgress: (progress: Progress) => void,
): Promise<WorstReplication> {
  const search = new Search(model.services.findIndex(({ name }) => name === service));
  const started = performance.now();
  await using pool = new ReplicationPool({ workers }, 1);
  await deliverReplicationsInOrder(pool.runner(model), { seed, first: 0, count }, ({ batches }) => {
    const { columns, rows } = taskRowsForTable(batches, REPLICATIONS_TABLE);
    search.add(columns, rows);
    const elapsed = secondsSince(started);
    onProgress({ phase: "run", done: search.worst.of, of: count, elapsed });
  });
  return search.worst;
}

/** Tracks the replication with the most downtime. Rows must be added in replication order. */
class Search {
  readonly #service: number;
  worst: WorstReplication = { replication: undefined, downtime: 0, of: 0 };

  /** `service` is the index of the service, as stored in the `service` column of the replication table. */
  constructor(service: number) {
    this.#service = service;
  }

  add(columns: ColumnsOf<typeof REPLICATIONS_TABLE>, rows: number): void {
    for (let row = 0; row < rows; row++) {
      if (columns.service[row] !== this.#service) continue;
      const downtime = columns.downtime_s[row];
      const { worst } = this;
      this.worst =
        downtime > worst.downtime
          ? { replication: columns.replication[row], downtime, of: worst.of + 1 }
          : { ...worst, of: worst.of + 1 };
    }
  }
}
