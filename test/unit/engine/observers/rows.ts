import type { TableRowCollector } from "../../../../src/tables/column-log.ts";
import type { TableDefinition } from "../../../../src/tables/table.ts";

type Row<T extends TableDefinition> = Record<T["columns"][number]["name"], number>;

/** Returns the rows of `log` as objects keyed by column name. */
export function rowsOf<T extends TableDefinition>(log: TableRowCollector<T>): Row<T>[] {
  return Array.from({ length: log.length }, (_, row) =>
    Object.fromEntries(log.table.columns.map(({ name }, column) => [name, log.view(column)[row]])),
  ) as Row<T>[];
}
