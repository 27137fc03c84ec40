/** Writes the tables that every study has. They can be joined on the column `variant`. */
import { join } from "node:path";
import type { ServiceRootCauseRow } from "../../metrics/estimates/causes.ts";
import type { MetricRow } from "../../metrics/estimates/metric-rows.ts";
import { writeRows } from "../../storage/write-rows.ts";
import { CAUSES_TABLE, METRICS_TABLE } from "../../tables/tables.ts";
import { type DesignsTable, omittedInputsWarning } from "./designs-table.ts";

export interface StudyRows {
  readonly designs: DesignsTable;
  /** Absent for a batch, which writes its own metrics table with an extra column for the scenario. */
  readonly metrics?: Iterable<MetricRow>;
  readonly causes: Iterable<ServiceRootCauseRow>;
}

/**
 * Writes the designs, metrics and causes tables to `folder`. Returns the row count of each table by file
 * name.
 */
export async function writeStudyTables(
  folder: string,
  { designs: { table, rows, omitted }, metrics, causes }: StudyRows,
  metadata: Readonly<Record<string, string>>,
): Promise<Record<string, number>> {
  const noted = omitted === 0 ? metadata : { ...metadata, note: omittedInputsWarning(omitted).message };
  const counts: Record<string, number> = {};
  counts[table.file] = (await writeRows(join(folder, table.file), table, rows, noted)).rows;
  if (metrics !== undefined)
    counts[METRICS_TABLE.file] = (
      await writeRows(join(folder, METRICS_TABLE.file), METRICS_TABLE, metrics, metadata)
    ).rows;
  counts[CAUSES_TABLE.file] = (
    await writeRows(join(folder, CAUSES_TABLE.file), CAUSES_TABLE, causes, metadata)
  ).rows;
  return counts;
}
