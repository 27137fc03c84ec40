/** Most incidents only say that the rebalancer moved something, or that planned work went well. People ask about those that led to anything. */

import { batchOf, rowsOf } from "../metrics/accumulators/columns.ts";
import type { Model } from "../model/model.ts";
import { engineCause } from "../model/parts.ts";
import type { ColumnBatch } from "../tables/table.ts";
import { CHAINS, INCIDENTS, VIOLATIONS } from "../tables/tables.ts";

const ROUTINE = ["rebalancing", "maintenance", "rollout"] as const;

/** The incidents of some replications, of routine only those that took something down or that another table names. */
export function incidentsWithoutRoutine(batches: readonly ColumnBatch[], model: Model): ColumnBatch {
  const routine = ROUTINE.map((cause) => engineCause(model, cause));
  const named = new Map<number, Set<number>>();
  for (const { rows, columns } of [rowsOf(batches, CHAINS), rowsOf(batches, VIOLATIONS)]) {
    const { cause, replication, incident } = columns;
    for (let row = 0; row < rows; row++) {
      if (!routine.includes(cause[row])) continue;
      named.set(replication[row], (named.get(replication[row]) ?? new Set<number>()).add(incident[row]));
    }
  }
  const all = batchOf(batches, INCIDENTS);
  const { cause, recovery_s, replication, incident } = rowsOf(batches, INCIDENTS).columns;
  const kept: number[] = [];
  for (let row = 0; row < all.rows; row++) {
    const isRoutine = routine.includes(cause[row]) && recovery_s[row] === 0;
    if (!isRoutine || named.get(replication[row])?.has(incident[row])) kept.push(row);
  }
  if (kept.length === all.rows) return all;
  const columns = all.columns.map((column) => column.slice(0, kept.length).map((_, i) => column[kept[i]]));
  return { ...all, rows: kept.length, columns };
}
