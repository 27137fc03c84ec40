import {
  type ColumnArray,
  type ColumnBatch,
  type ColumnsOf,
  slicedBatch,
  type Table,
} from "../../tables/table.ts";

/** Rows of a table as a task gave them, column by column. */
export interface Rows<T extends Table> {
  readonly rows: number;
  readonly columns: ColumnsOf<T>;
}

/** The batch of a table among the batches of a task, which has to be there. */
export function batchOf(batches: readonly ColumnBatch[], table: Table): ColumnBatch {
  const batch = batches.find((one) => one.table === table.name);
  if (batch === undefined) throw new Error(`the simulation returned no rows for table ${table.name}`);
  return batch;
}

/** The same with its columns by name. */
export function rowsOf<T extends Table>(batches: readonly ColumnBatch[], table: T): Rows<T> {
  const { rows, columns } = batchOf(batches, table);
  const pairs = table.columns.map(({ name }, index) => [name, columns[index]]);
  return { rows, columns: Object.fromEntries(pairs) as ColumnsOf<T> };
}

/** Of one replication after another the rows of a table that are about it: from `first` up to, not including, `end`. */
export function* rowsByReplication(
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

export function replicationColumn({ columns }: ColumnBatch, table: Table): Uint32Array {
  return columns[table.columns.findIndex(({ name }) => name === "replication")] as ColumnArray<"uint32">;
}

/** The rows that are about replications `from` to `to` (exclusive): views. */
export function rowsBetween(batch: ColumnBatch, table: Table, from: number, to: number): ColumnBatch {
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
