/** The columns that scripts written for release 0.1.0 expect in current result tables. */

import { COMPONENT_COLUMN } from "../../tables/schemas/columns.ts";
import type { ColumnDefinition, TableDefinition } from "../../tables/table.ts";
import { CUT_SETS_TABLE, REPLICATIONS_TABLE } from "../../tables/tables.ts";

export const DEPRECATED_COMPONENT_COLUMN = {
  ...COMPONENT_COLUMN,
  name: "component",
  description: "Deprecated copy of `part`, under the name that it had in 0.1.0.",
} as const satisfies ColumnDefinition;

/**
 * Returns the deprecated columns to append to a stored table. A table with a `part` column gets a copy of it
 * named `component`, which was its name in version 0.1.0.
 */
export function deprecatedColumns({
  columns,
}: TableDefinition): { readonly column: ColumnDefinition; readonly copyOf: number }[] {
  const copyOf = columns.findIndex(({ name }) => name === COMPONENT_COLUMN.name);
  return copyOf < 0
    ? []
    : [{ column: { ...DEPRECATED_COMPONENT_COLUMN, nullable: columns[copyOf].nullable }, copyOf }];
}

/** Copies the field `part` to `component`, its name in release 0.1.0, in a row that is printed as JSON. */
export function withDeprecatedComponentField<Row extends { readonly part: string }>(
  row: Row,
): Row & { readonly component: string } {
  return { ...row, component: row.part };
}

/**
 * Returns `table` with its column `outages` stored as integers, as in release 0.1.0. Only the tables of
 * replications and cut sets change. The counts are exact only for plain Monte Carlo runs.
 */
export function withWholeOutageCounts<T extends TableDefinition>(table: T): T {
  if (table.name !== REPLICATIONS_TABLE.name && table.name !== CUT_SETS_TABLE.name) return table;
  const columns = table.columns.map((column) =>
    column.name === "outages" ? { ...column, storedAs: "uint32" } : column,
  );
  return { ...table, columns };
}
