import { type ColumnArray, NULL_FLAG, type RowOf, type TableDefinition } from "../tables/table.ts";
import { readTable } from "./read-table.ts";
import { damagedFileError } from "./results-error.ts";

/**
 * Reads a small table as row objects, the inverse of `writeRows`. Use `readTable` for large tables. Rejects
 * with a ResultsError if the file is missing or damaged, or has an invalid dictionary code. `only` selects
 * rows by a column of names.
 */
export async function readRows<T extends TableDefinition>(
  path: string,
  table: T,
  only?: readonly [column: string, isWanted: (name: string) => boolean],
): Promise<RowOf<T>[]> {
  const { rows, columns, names } = await readTable<TableDefinition>(path, table);
  const isKept = (row: number): boolean =>
    only === undefined || only[1](names[only[0]][(columns[only[0]] as ColumnArray)[row]] ?? "");
  return [...Array(rows).keys().filter(isKept)].map((row) => {
    const cells = table.columns.map(({ name, type, nullable, missing = Number.NaN }) => {
      const value = (columns[name] as ColumnArray)[row];
      if (type === "name" && names[name]?.[value] === undefined && !(nullable && value === -1))
        throw damagedFileError(path, `column "${name}" has an invalid value`);
      if (type === "name") return [name, names[name][value] ?? null];
      if (type === "bool") return [name, value === NULL_FLAG ? null : value === 1];
      const isMissing = Number.isNaN(value) || (type === "int32" && nullable === true && value === -1);
      return [name, isMissing ? missing : value];
    });
    return Object.fromEntries(cells) as RowOf<T>;
  });
}
