import { entryIn } from "../kernel/entry-in.ts";
import { TableRowCollector } from "../tables/column-log.ts";
import type { ColumnArray, TableDefinition } from "../tables/table.ts";

/**
 * A value in a row: text in `name` columns, a boolean in `bool` columns, and otherwise a number. Nullable
 * columns also accept null and non-finite numbers.
 */
export type CellValue = number | string | boolean | null;

/**
 * Writes a small table, such as metrics, from row objects. Dictionaries are built from the names in order of
 * appearance. For large tables, use `TableRowCollector` and `TableWriter`. Throws if a row lacks a column or
 * has a value of the wrong type.
 */
export async function writeRows<T extends TableDefinition>(
  path: string,
  table: T,
  rows: Iterable<Readonly<Record<T["columns"][number]["name"], CellValue>>>,
  metadata: Readonly<Record<string, string>>,
): Promise<{ rows: number }> {
  const log = new TableRowCollector<TableDefinition>(table);
  const codes = new Map<string, Map<string, number>>();
  for (const column of table.columns) {
    if (column.dictionary !== undefined) codes.set(column.dictionary, new Map());
  }
  for (const cells of rows) {
    const row = log.add();
    for (const column of table.columns) {
      const array: ColumnArray = log.columns[column.name];
      const value = (cells as Readonly<Record<string, CellValue>>)[column.name];
      const isUnknown = typeof value === "number" && !Number.isFinite(value) && !column.mayBeInfinite;
      const isMissing = value === null || isUnknown;
      if (isMissing && column.nullable) continue;
      array[row] = encode(table, column.name, column.type, value, codes.get(column.dictionary ?? ""));
    }
  }
  const dictionaries = Object.fromEntries([...codes].map(([key, names]) => [key, [...names.keys()]]));
  const { TableWriter } = await import("./table-writer.ts");
  const writer = new TableWriter(path, table, dictionaries, metadata);
  writer.append(log.take());
  return writer.close();
}

function encode(
  table: TableDefinition,
  column: string,
  type: TableDefinition["columns"][number]["type"],
  value: CellValue | undefined,
  codes: Map<string, number> | undefined,
): number {
  if (type === "name" && typeof value === "string" && codes !== undefined) {
    return entryIn(codes, value, () => codes.size);
  }
  if (type === "bool" && typeof value === "boolean") return value ? 1 : 0;
  if (type !== "name" && type !== "bool" && typeof value === "number") return value;
  throw new TypeError(`${table.name}.${column} is ${type}, the row has ${JSON.stringify(value)}`);
}
