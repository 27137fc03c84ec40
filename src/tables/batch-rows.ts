/** Reads the rows of one table from the column batches of a simulation. */
import {
  type ColumnArray,
  type ColumnBatch,
  type ColumnsOf,
  slicedBatch,
  type TableDefinition,
} from "./table.ts";

/** The rows of a table that a worker task returned, as typed arrays keyed by column name. */
export interface TableRows<T extends TableDefinition> {
  readonly rows: number;
  readonly columns: ColumnsOf<T>;
}

/** Returns the batch for `table` among the batches of a worker task. Throws if there is none. */
export function columnBatchForTable(batches: readonly ColumnBatch[], table: TableDefinition): ColumnBatch {
  const batch = batches.find((candidate) => candidate.table === table.name);
  if (batch === undefined) throw new Error(`the simulation returned no rows for table ${table.name}`);
  return batch;
}

/** Returns the rows for `table` among the batches of a worker task, with the columns keyed by name. */
export function taskRowsForTable<T extends TableDefinition>(
  batches: readonly ColumnBatch[],
  table: T,
): TableRows<T> {
  const { rows, columns } = columnBatchForTable(batches, table);
  const pairs = table.columns.map(({ name }, index) => [name, columns[index]]);
  return { rows, columns: Object.fromEntries(pairs) as ColumnsOf<T> };
}

/**
 * Yields the range of rows, from `first` to `end` (exclusive), that belongs to each of `replications`. The
 * rows must be in the same order as `replications`.
 */
export function* rowRangesByReplication(
  replications: Iterable<number>,
  { rows, columns }: { readonly rows: number; readonly columns: { readonly replication: Uint32Array } },
): Generator<{ readonly first: number; readonly end: number }> {
  let end = 0;
  for (const replication of replications) {
    const first = end;
    while (end < rows && columns.replication[end] === replication) end++;
    yield { first, end };
  }
}

export function replicationColumn({ columns }: ColumnBatch, table: TableDefinition): Uint32Array {
  return columns[table.columns.findIndex(({ name }) => name === "replication")] as ColumnArray<"uint32">;
}

/** Returns a view of the rows that belong to replications `from` to `to` (exclusive). */
export function rowsOfReplicationRange(
  batch: ColumnBatch,
  table: TableDefinition,
  from: number,
  to: number,
): ColumnBatch {
  const replications = replicationColumn(batch, table);
  const rowsBefore = (replication: number) => {
    let [low, high] = [0, batch.rows];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (replications[middle] < replication) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  return slicedBatch(batch, rowsBefore(from), rowsBefore(to));
}
