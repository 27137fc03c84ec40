import type { RowOf, Table } from "./table.ts";

/** A computed row as it is when it is read back: what is no finite number becomes what its column has for null. */
export function rowOf<T extends Table>(table: T, cells: RowOf<T>): RowOf<T> {
  const given = cells as Readonly<Record<string, RowOf<Table>[string]>>;
  const entries = table.columns.map(({ name, missing = Number.NaN }) => {
    const value = given[name];
    return [name, typeof value === "number" && !Number.isFinite(value) ? missing : value];
  });
  return Object.fromEntries(entries) as RowOf<T>;
}
