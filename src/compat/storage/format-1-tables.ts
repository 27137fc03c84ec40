/** The migration of tables from format 1 (quorate 0.1.0) to format 2. */

import { type OpenTableReader, withConstantColumn, withCopiedColumn } from "../../storage/table-source.ts";
import { BRANCH_COLUMN, COMPONENT_COLUMN, WEIGHT_COLUMN } from "../../tables/schemas/columns.ts";
import type { ColumnDefinition, TableDefinition } from "../../tables/table.ts";
import { DIFFERENCES, INCIDENTS, OUTAGES, PARTS } from "../../tables/tables.ts";
import { DEPRECATED_COMPONENT_COLUMN } from "./old-columns.ts";

/**
 * Adds the columns of format 2 to a table of format 1:
 * - `part` is a copy of the column `component`.
 * - The importance-sampling weight is 1 and there is no branch, because 0.1.0 had only plain Monte Carlo.
 * - Values that 0.1.0 did not record are null.
 */
export function tableFromFormat1(source: OpenTableReader, table: string): OpenTableReader {
  const hasComponent = source.columns.some(({ name }) => name === DEPRECATED_COMPONENT_COLUMN.name);
  const renamed = hasComponent
    ? withCopiedColumn(source, COMPONENT_COLUMN, DEPRECATED_COMPONENT_COLUMN.name)
    : source;
  switch (table) {
    case OUTAGES.name:
    case INCIDENTS.name:
      return withConstantColumn(withConstantColumn(renamed, BRANCH_COLUMN), WEIGHT_COLUMN, 1);
    case PARTS.name:
      return withConstantColumn(renamed, notRecorded(PARTS, "direct_s"));
    case DIFFERENCES.name:
      return withConstantColumn(renamed, notRecorded(DIFFERENCES, "chance_better"));
    default:
      return renamed;
  }
}

function notRecorded({ columns }: TableDefinition, name: string): ColumnDefinition {
  const [column] = columns.filter((candidate) => candidate.name === name);
  return { ...column, nullable: true };
}
