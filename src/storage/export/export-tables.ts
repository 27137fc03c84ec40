import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { stillTheSame } from "../folder/checksums.ts";
import { isFolder, isThere, makeFolders, removeIfEmpty } from "../folder/entries.ts";
import { damaged, onDisk, ResultsError } from "../results-error.ts";
import { openTable } from "../table-migrations.ts";
import type { TableSource } from "../table-source.ts";
import { WholeFile } from "../whole-file.ts";
import { CsvExport } from "./csv.ts";
import type { ExportFormat } from "./formats.ts";
import { JsonExport } from "./json.ts";
import { ParquetExport } from "./parquet.ts";
import type { TableExport } from "./table-export.ts";
import type { RunTable } from "./tables-of-run.ts";

const EXPORTS: Readonly<Record<ExportFormat, new (table: TableSource, file: WholeFile) => TableExport>> = {
  csv: CsvExport,
  parquet: ParquetExport,
  json: JsonExport,
};

export interface ExportedTable {
  readonly path: string;
  readonly rows: number;
  readonly bytes: number;
}

export interface ExportOptions {
  readonly format: ExportFormat;
  /** Made if it is not there. */
  readonly folder: string;
  /** Aborting ends it with the signal's reason; nothing is left behind. */
  readonly signal?: AbortSignal;
  /** Told after each record batch: the table, and the rows of it that are written. */
  readonly onProgress?: (table: RunTable, rows: number) => void;
}

/**
 * Writes tables as `FOLDER/[VARIANT/]NAME.FORMAT`, replacing files of that name, in memory bounded by a record batch. The
 * files get their names when all of them are complete; otherwise nothing is left behind. Rejects with a ResultsError for
 * a damaged table and for what cannot be written.
 */
export async function exportTables(
  tables: readonly RunTable[],
  { format, folder, signal, onProgress }: ExportOptions,
): Promise<ExportedTable[]> {
  const checks = tables.map(({ path }) => stillTheSame(dirname(path)));
  const made: string[] = [];
  const files: WholeFile[] = [];
  const exported: ExportedTable[] = [];
  try {
    for (const table of tables) {
      const target = join(folder, table.variant);
      if (table.variant !== "") checkNoLink(target);
      made.push(...makeFolders(target));
      const file = new WholeFile(join(target, `${table.name}.${format}`));
      files.push(file);
      const rows = await exportTable(table, file, { format, folder, signal, onProgress });
      exported.push({ path: file.path, rows, bytes: file.bytes });
    }
    for (const check of checks) check();
    // So that those of an earlier export are never beside new ones.
    for (const { path } of files) onDisk(path, "written", () => rmSync(path, { force: true }));
    for (const file of files) file.rename();
    return exported;
  } catch (error) {
    for (const file of files) file.abort();
    removeIfEmpty(...made.toReversed());
    throw error;
  }
}

/** Of a folder that no person named: it may have come with the run. */
export function checkNoLink(folder: string): void {
  if (isThere(folder) && !isFolder(folder))
    throw new ResultsError(
      `${folder} must be a folder, but is a symbolic link or a file; specify another folder with --out`,
    );
}

async function exportTable(
  table: RunTable,
  file: WholeFile,
  { format, signal, onProgress }: ExportOptions,
): Promise<number> {
  const source = await openTable(table.path, table.run);
  let rows = 0;
  try {
    const target = new EXPORTS[format](source, file);
    for await (const batch of source.batches()) {
      signal?.throwIfAborted();
      await target.write(batch);
      rows += batch.numRows;
      onProgress?.(table, rows);
    }
    if (rows !== (table.rows ?? rows))
      throw damaged(table.path, `it has ${rows} rows, but the run recorded ${table.rows}`);
    await target.end();
  } finally {
    await source.close();
  }
  return rows;
}
