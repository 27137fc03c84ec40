/** The migration of tables from format 1 (quorate 0.1.0) to format 2. */

import { BRANCH_COLUMN, COMPONENT_COLUMN, WEIGHT_COLUMN } from "../../tables/schemas/columns.ts";
import type { ColumnDefinition, TableDefinition } from "../../tables/table.ts";
import {
  DIFFERENCES_TABLE,
  FAILED_COMPONENTS_TABLE,
  INCIDENTS_TABLE,
  OUTAGES_TABLE,
} from "../../tables/tables.ts";
import { type TableBatchReader, withConstantColumn, withCopiedColumn } from "../table-source.ts";

/** The name of the column `part` in format 1. Formats 2 to 18 have both columns. */
const FORMER_PART_COLUMN = "component";

/**
 * Adds the columns of format 2 to a table of format 1:
 * - `part` is a copy of the column `component`.
 * - The importance-sampling weight is 1 and there is no branch, because 0.1.0 had only plain Monte Carlo.
 * - Values that 0.1.0 did not record are null.
 */
export function tableFromFormat1(source: TableBatchReader, table: string): TableBatchReader {
  const hasComponent = source.columns.some(({ name }) => name === FORMER_PART_COLUMN);
  const renamed = hasComponent ? withCopiedColumn(source, COMPONENT_COLUMN, FORMER_PART_COLUMN) : source;
  switch (table) {
    case OUTAGES_TABLE.name:
    case INCIDENTS_TABLE.name:
      return withConstantColumn(withConstantColumn(renamed, BRANCH_COLUMN), WEIGHT_COLUMN, 1);
    case FAILED_COMPONENTS_TABLE.name:
      return withConstantColumn(renamed, notRecorded(FAILED_COMPONENTS_TABLE, "direct_s"));
    case DIFFERENCES_TABLE.name:
      return withConstantColumn(renamed, notRecorded(DIFFERENCES_TABLE, "chance_better"));
    default:
      return renamed;
  }
}

function notRecorded({ columns }: TableDefinition, name: string): ColumnDefinition {
  const [column] = columns.filter((candidate) => candidate.name === name);
  return { ...column, nullable: true };
}
