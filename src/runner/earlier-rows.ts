/** A finished run becomes parts again, so that a larger one need not simulate its replications a second time. */

import { rowsOf } from "../metrics/accumulators/columns.ts";
import { dictionaries } from "../metrics/accumulators/possible-rows.ts";
import { storedRows } from "../metrics/accumulators/stored-rows.ts";
import type { ColumnBatch } from "../tables/table.ts";
import { ACTIVITY, CHAINS, OUTAGES, PARTS } from "../tables/tables.ts";
import type { Parts } from "./checkpoints/parts.ts";
import { designOf } from "./run-tables.ts";
import type { StoredRun } from "./stored-run.ts";

/** `number` is its place among the designs. Rejects with a ResultsError for damaged tables. */
export async function keepEarlierRows(
  parts: Parts,
  run: StoredRun,
  number: number,
  { migrations, signal }: { readonly migrations: boolean; readonly signal?: AbortSignal },
): Promise<void> {
  const design = { ...designOf(run.model, number, migrations), plan: run.plan };
  const kept = parts.of(design);
  const isShared = sharedNames(dictionaries(run.model).parts);
  for await (const { from, to, batches } of storedRows(run, design.tables, dictionaries(run.model))) {
    if (signal?.aborted) break;
    const isThere = [from, to - 1].every((replication) => kept.firstFrom(replication) === replication);
    // A table does not tell which of two parts with one name has failed: that is simulated again.
    if (isThere || failedParts(batches).some((parts) => parts.some((part) => isShared[part]))) continue;
    const events = rowsOf(batches, ACTIVITY).columns.events.reduce((sum, own) => sum + own, 0);
    kept.keep({ from, to, batches, events, findings: [], busy: 0 });
  }
  parts.flush();
}

/** By code. */
function sharedNames(names: readonly string[]): boolean[] {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return names.map((name) => counts.get(name) !== 1);
}

/** The codes that estimates go by. */
function failedParts(batches: readonly ColumnBatch[]): Int32Array[] {
  const { part, step } = rowsOf(batches, CHAINS).columns;
  const roots = part.filter((_, row) => step[row] === 0);
  return [roots, rowsOf(batches, OUTAGES).columns.part, rowsOf(batches, PARTS).columns.part];
}
