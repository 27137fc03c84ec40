/** Opens a stored table of any format as a table of the current format. The file itself is never changed. */

import {
  ACTIVITY_COLUMNS_OF_FORMAT_18,
  MAINTENANCE_DELAY_COLUMNS,
  REBALANCING_EVICTIONS_COLUMN,
  STUN_TIME_COLUMN,
} from "../../tables/schemas/activity.ts";
import { VARIANT_COLUMN } from "../../tables/schemas/columns.ts";
import { DIFFERENCES_TABLE, RANKING_HOLDS_CHANCE_COLUMN } from "../../tables/schemas/differences.ts";
import { MIGRATION_IMPACT_COLUMNS } from "../../tables/schemas/migrations.ts";
import {
  DISPLACED_BY_COLUMN,
  PLANNED_TIME_COLUMNS,
  PREVIOUS_OUTAGE_COLUMN,
} from "../../tables/schemas/outages.ts";
import { DEGRADED_TIME_COLUMN } from "../../tables/schemas/replications.ts";
import type { ColumnDefinition } from "../../tables/table.ts";
import {
  ACTIVITY_TABLE,
  LIVE_MIGRATIONS_TABLE,
  OUTAGES_TABLE,
  REPLICATIONS_TABLE,
  SLO_VERDICTS_TABLE,
} from "../../tables/tables.ts";
import { ArrowFileReader } from "../arrow-table-file.ts";
import { PROVENANCE_SCHEMA, requireSupportedProvenance, STORED_FORMAT } from "../provenance.ts";
import { damagedFileError } from "../results-error.ts";
import {
  type TableBatchReader,
  withConstantColumn,
  withCopiedColumn,
  withMetadata,
} from "../table-source.ts";
import { withDowntimePerYear } from "../yearly-downtime-column.ts";
import { tableFromFormat1 } from "./format-1-tables.ts";

/**
 * The observed time of the run that a table belongs to. Upgrading some tables from older formats needs this
 * time.
 */
export interface RunObservedTime {
  /** The observed time of all replications together, in seconds. */
  readonly observed: number;
}

/** Converts a table to the next stored format. `table` is its name, such as "outages". */
type Migration = (
  source: TableBatchReader,
  table: string,
  run: RunObservedTime | undefined,
) => TableBatchReader;

/**
 * The functions that upgrade a table by one stored format version, keyed by the version that they read. They
 * only append columns, so every stored value stays visible.
 */
const MIGRATIONS: Readonly<Record<number, Migration>> = {
  1: tableFromFormat1,
  2: (source, table, run) =>
    table === OUTAGES_TABLE.name && run !== undefined ? withDowntimePerYear(source, run.observed) : source,
  3: (source, table) =>
    table === ACTIVITY_TABLE.name
      ? MAINTENANCE_DELAY_COLUMNS.reduce((view, column) => withConstantColumn(view, column), source)
      : source,
  4: (source, table) => {
    if (table === ACTIVITY_TABLE.name) return withConstantColumn(source, STUN_TIME_COLUMN);
    if (table === OUTAGES_TABLE.name)
      return [...PLANNED_TIME_COLUMNS, DISPLACED_BY_COLUMN].reduce(
        (view, column) => withConstantColumn(view, column),
        source,
      );
    return table === REPLICATIONS_TABLE.name ? withConstantColumn(source, DEGRADED_TIME_COLUMN) : source;
  },
  5: (source) => source,
  // Format 7 only adds advice.arrow.
  6: (source) => source,
  // Format 8 only adds optional fields to the JSON files.
  7: (source) => source,
  // Format 9 only adds sizes.arrow.
  8: (source) => source,
  9: (source, table) =>
    table === DIFFERENCES_TABLE.name ? withConstantColumn(source, RANKING_HOLDS_CHANCE_COLUMN) : source,
  // Format 11 only adds materials.arrow and optional fields.
  10: (source) => source,
  // Format 12 only adds unforced.arrow and optional fields.
  11: (source) => source,
  12: (source, table) => {
    if (table === SLO_VERDICTS_TABLE.name) return withCopiedColumn(source, VARIANT_COLUMN, "scenario");
    return table === ACTIVITY_TABLE.name ? withConstantColumn(source, REBALANCING_EVICTIONS_COLUMN) : source;
  },
  13: (source, table) =>
    table === OUTAGES_TABLE.name ? withConstantColumn(source, PREVIOUS_OUTAGE_COLUMN) : source,
  // Format 15 only extends the plan of importance sampling.
  14: (source) => source,
  // Format 16 only adds observations.arrow, and columns and fields to the results of a sweep.
  15: (source) => source,
  // Format 17 only adds samples.arrow, quorums.arrow, a column of sweep.arrow and optional fields.
  16: (source) => source,
  17: (source, table) => {
    const added: Readonly<Record<string, readonly ColumnDefinition[]>> = {
      [ACTIVITY_TABLE.name]: ACTIVITY_COLUMNS_OF_FORMAT_18,
      [LIVE_MIGRATIONS_TABLE.name]: MIGRATION_IMPACT_COLUMNS,
    };
    const columns = Object.hasOwn(added, table) ? added[table] : [];
    return columns.reduce((view, column) => withConstantColumn(view, column), source);
  },
  // Format 19 only adds rollouts.arrow, and omits `component`, a copy of `part`. Older tables keep that.
  18: (source) => source,
};

/**
 * Opens the table at `path` in the current format. If `run` is omitted, an older table does not get the
 * columns that depend on the run's observed time. Rejects with a ResultsError if the file is missing, damaged
 * or of a newer format.
 */
export async function openTable(path: string, run?: RunObservedTime): Promise<TableBatchReader> {
  const file = await ArrowFileReader.open(path);
  try {
    const table = file.schema.metadata.get("table") ?? "";
    const stored = formatOf(file);
    let source: TableBatchReader = file;
    for (let format = stored; format < STORED_FORMAT; format++)
      source = MIGRATIONS[format](source, table, run);
    return stored === STORED_FORMAT ? source : withMetadata(source, { migrated_from_format: String(stored) });
  } catch (error) {
    await file[Symbol.asyncDispose]();
    throw error;
  }
}

function formatOf({ path, schema: { metadata } }: TableBatchReader): number {
  const format = metadata.has("format") ? Number(metadata.get("format")) : undefined;
  const stored = PROVENANCE_SCHEMA.safeParse({ quorate: metadata.get("version") ?? "", format });
  if (!stored.success) throw damagedFileError(path, "its metadata has no valid format number");
  return requireSupportedProvenance(stored.data, path).format;
}
