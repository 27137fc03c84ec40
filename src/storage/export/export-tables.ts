import { dirname, join } from "node:path";
import { AtomicFileWriter } from "../atomic-file.ts";
import { resultReplacementGuard } from "../folder/checksums.ts";
import { entryExists, isFolder, makeFolders, removeEmptyFolders } from "../folder/entries.ts";
import { openTable } from "../migrations/tables.ts";
import { ExportChecksums } from "../ownership/exports.ts";
import {
  type OverwritePolicy,
  type OwnFileTest,
  removeIfOwn,
  requireReplaceable,
} from "../ownership/rule.ts";
import { damagedFileError, ResultsError } from "../results-error.ts";
import type { TableBatchReader } from "../table-source.ts";
import { openCombinedTable } from "./combined-table.ts";
import { CsvExportWriter } from "./csv.ts";
import type { ExportFormat } from "./formats.ts";
import { JsonExportWriter } from "./json.ts";
import { ParquetExportWriter } from "./parquet.ts";
import type { TableExportWriter } from "./table-export.ts";
import type { ResultTableFile } from "./tables-of-run.ts";

const EXPORTS: Readonly<
  Record<ExportFormat, new (table: TableBatchReader, file: AtomicFileWriter) => TableExportWriter>
> = {
  csv: CsvExportWriter,
  parquet: ParquetExportWriter,
  json: JsonExportWriter,
};

export interface ExportedTable {
  readonly path: string;
  readonly rows: number;
  readonly bytes: number;
}

export interface ExportOptions {
  readonly format: ExportFormat;
  /** The output folder, which is created if necessary. */
  readonly folder: string;
  readonly overwrite?: OverwritePolicy;
  /** Aborts the export, which then rejects with the signal's reason and leaves no files behind. */
  readonly signal?: AbortSignal;
  /** Called after each record batch with the current table and the number of its rows written so far. */
  readonly onProgress?: (table: ResultTableFile, rows: number) => void;
}

/**
 * Exports tables as `FOLDER/[VARIANT/]NAME.FORMAT`, replacing earlier exports and holding one record batch in
 * memory at a time. The files get their final names only when all are complete, and a failure leaves nothing
 * behind. Rejects with a ResultsError if a table is damaged or a file cannot be written.
 */
export async function exportTables(
  tables: readonly ResultTableFile[],
  { format, folder, overwrite = {}, signal, onProgress }: ExportOptions,
): Promise<ExportedTable[]> {
  const pathOf = ({ variant, name }: ResultTableFile): string => join(folder, variant, `${name}.${format}`);
  const lists = new Map<string, ExportChecksums>();
  const listOf = (path: string): ExportChecksums =>
    lists.getOrInsertComputed(dirname(path), (parent) => new ExportChecksums(parent, format));
  const isOwn = (path: string): boolean => listOf(path).isOwn(path);
  const checkPaths = (isReplaceable: OwnFileTest): void => {
    for (const table of tables) {
      if (table.variant !== "") checkFolderIsNotLink(join(folder, table.variant));
      listOf(pathOf(table)).requireReplaceable(overwrite);
      requireReplaceable(pathOf(table), isReplaceable, overwrite);
    }
  };
  // A file without a stored checksum can only be judged once its replacement is written.
  checkPaths(() => true);
  const checks = tables
    .flatMap((table) => table.parts ?? table)
    .map(({ path }) => resultReplacementGuard(dirname(path)));
  const createdFolders: string[] = [];
  const files: AtomicFileWriter[] = [];
  const exported: ExportedTable[] = [];
  try {
    for (const table of tables) {
      createdFolders.push(...makeFolders(join(folder, table.variant)));
      const file = new AtomicFileWriter(pathOf(table));
      files.push(file);
      const rows = await exportTable(table, file, { format, folder, signal, onProgress });
      listOf(file.path).add(file);
      exported.push({ path: file.path, rows, bytes: file.bytes });
    }
    // The lists come first, so that an interruption leaves no new table without its checksum.
    for (const list of lists.values()) {
      files.unshift(list.startReplacement());
      files[0].finish();
    }
    for (const check of checks) check();
    checkPaths(isOwn);
    // All old files are removed first, so that files from two exports are never mixed.
    for (const { path } of exported) removeIfOwn(path, () => true);
    for (const file of files) file.rename();
    return exported;
  } catch (error) {
    for (const file of files) file.abort();
    removeEmptyFolders(...createdFolders.toReversed());
    throw error;
  }
}

/**
 * Throws a ResultsError if `folder` is a symbolic link or a file. This guards paths that the user did not
 * choose, since a results folder from someone else may contain links.
 */
export function checkFolderIsNotLink(folder: string): void {
  if (entryExists(folder) && !isFolder(folder))
    throw new ResultsError(
      `${folder} must be a folder, but is a symbolic link or a file; specify another folder with --out`,
    );
}

async function exportTable(
  table: ResultTableFile,
  file: AtomicFileWriter,
  { format, signal, onProgress }: ExportOptions,
): Promise<number> {
  await using source = await (table.parts
    ? openCombinedTable(table.parts)
    : openTable(table.path, table.run));
  let rows = 0;
  const target = new EXPORTS[format](source, file);
  for await (const batch of source.batches()) {
    signal?.throwIfAborted();
    await target.write(batch);
    rows += batch.numRows;
    onProgress?.(table, rows);
  }
  if (rows !== (table.rows ?? rows))
    throw damagedFileError(table.path, `it has ${rows} rows, but the run recorded ${table.rows}`);
  await target.end();
  return rows;
}
