/** The columns that scripts written for 0.1.0 expect in the tables that are written today. */

import { PART } from "../../tables/schemas/columns.ts";
import type { Column, Table } from "../../tables/table.ts";
import { CUT_SETS, REPLICATIONS } from "../../tables/tables.ts";

export const COMPONENT = {
  ...PART,
  name: "component",
  description: "Deprecated copy of `part`, under the name that it had in 0.1.0.",
} as const satisfies Column;

/** The columns that are appended to the file of a table as copies of others: `component` wherever there is a `part`. */
export function deprecatedColumns({
  columns,
}: Table): { readonly column: Column; readonly copyOf: number }[] {
  const copyOf = columns.findIndex(({ name }) => name === PART.name);
  return copyOf < 0 ? [] : [{ column: { ...COMPONENT, nullable: columns[copyOf].nullable }, copyOf }];
}

/** Adds the field `component` to a row that is printed as JSON. */
export function withComponent<Row extends { readonly part: string }>(
  row: Row,
): Row & { readonly component: string } {
  return { ...row, component: row.part };
}

/** Stores counts of outages as whole numbers, as 0.1.0 did. That is exact only for plain Monte Carlo runs. */
export function withWholeOutageCounts<T extends Table>(table: T): T {
  if (table.name !== REPLICATIONS.name && table.name !== CUT_SETS.name) return table;
  const columns = table.columns.map((column) =>
    column.name === "outages" ? { ...column, storedAs: "uint32" } : column,
  );
  return { ...table, columns };
}
