/**
 * Converts a finished run back into checkpoints, so that extending it does not simulate its replications
 * again.
 */

import { nameDictionariesOf } from "../metrics/accumulators/row-validation.ts";
import { readStoredRowBatches } from "../metrics/accumulators/stored-rows.ts";
import { sum } from "../statistics/sum.ts";
import { taskRowsForTable } from "../tables/batch-rows.ts";
import type { ColumnBatch } from "../tables/table.ts";
import {
  ACTIVITY_TABLE,
  CAUSAL_CHAINS_TABLE,
  DATA_LOSSES_TABLE,
  FAILED_COMPONENTS_TABLE,
  OUTAGES_TABLE,
  QUORUM_EVENTS_TABLE,
} from "../tables/tables.ts";
import type { CheckpointStore } from "./checkpoints/checkpoint-store.ts";
import type { RunnerOptions } from "./options.ts";
import { resultStorageSpecFor } from "./run-tables.ts";
import type { StoredRun } from "./stored/stored-run.ts";

/**
 * Copies the replications of a stored run into `checkpoints`, so that they need not be simulated again.
 * `designIndex` is the position of the run's scenario among those simulated together. Rejects with a
 * ResultsError if a table is damaged.
 */
export async function checkpointStoredRun(
  checkpoints: CheckpointStore,
  run: StoredRun,
  designIndex: number,
  { seed, migrations, signal }: Pick<RunnerOptions, "seed" | "migrations" | "signal">,
): Promise<void> {
  const design = {
    ...resultStorageSpecFor(run.model, migrations),
    number: designIndex,
    seed,
    plan: run.plan,
  };
  const saved = checkpoints.of(design);
  const isAmbiguous = duplicateFlags(nameDictionariesOf(run.model).parts);
  for await (const { from, to, batches } of readStoredRowBatches(
    run,
    design.tables,
    nameDictionariesOf(run.model),
  )) {
    if (signal?.aborted) break;
    const isSaved = [from, to - 1].every((replication) => saved.firstFrom(replication) === replication);
    // Result tables identify components by name, so a recorded failure is ambiguous if two components share
    // that name. Replications with such a failure are simulated again instead of being reused.
    if (isSaved || failedParts(batches).some((parts) => parts.some((part) => isAmbiguous[part]))) continue;
    const events = sum(taskRowsForTable(batches, ACTIVITY_TABLE).columns.events);
    saved.save({ from, to, batches, events, pilotStatistics: [], busy: 0 });
  }
  checkpoints.flush();
}

/** Returns, for each entry of `names`, whether the name occurs more than once. */
function duplicateFlags(names: readonly string[]): boolean[] {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return names.map((name) => counts.get(name) !== 1);
}

/**
 * Returns the failed components named in stored results, as arrays of indexes into a list of component names.
 * The first array holds the component that started each causal chain of failures. The others are the
 * members of quorums, and the `part` (component) columns of the tables that have one.
 */
function failedParts(batches: readonly ColumnBatch[]): Int32Array[] {
  const { part, step } = taskRowsForTable(batches, CAUSAL_CHAINS_TABLE).columns;
  const roots = part.filter((_, row) => step[row] === 0);
  const tables = [OUTAGES_TABLE, FAILED_COMPONENTS_TABLE, DATA_LOSSES_TABLE, QUORUM_EVENTS_TABLE].filter(
    ({ name }) => batches.some(({ table }) => table === name),
  );
  const members = batches.some(({ table }) => table === QUORUM_EVENTS_TABLE.name)
    ? [taskRowsForTable(batches, QUORUM_EVENTS_TABLE).columns.member]
    : [];
  return [roots, ...members, ...tables.map((table) => taskRowsForTable(batches, table).columns.part)];
}
