import type { RowOf, TableDefinition } from "./table.ts";

/**
 * Normalizes a computed row so that it equals the same row read back from a file: each non-finite number
 * becomes its column's marker for null (`ColumnDefinition.missing`).
 */
export function normalizeRow<T extends TableDefinition>(table: T, cells: RowOf<T>): RowOf<T> {
  const values = cells as Readonly<Record<string, RowOf<TableDefinition>[string]>>;
  const entries = table.columns.map(({ name, missing = Number.NaN }) => {
    const value = values[name];
    return [name, typeof value === "number" && !Number.isFinite(value) ? missing : value];
  });
  return Object.fromEntries(entries) as RowOf<T>;
}
