/**
 * Manages the files at the top level of a batch folder. The folder may also contain the user's files, so only
 * the batch's own files are ever replaced.
 */
import { readdirSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { BATCH_METRICS_TABLE, CAUSES_TABLE, DESIGNS_TABLE, SLO_VERDICTS_TABLE } from "../../tables/tables.ts";
import { syncFolder } from "../atomic-file.ts";
import { EXPORT_FORMATS } from "../export/formats.ts";
import { withFileErrorContext } from "../results-error.ts";
import {
  CHECKSUMS_FILE,
  REPORT_FILE,
  REQUEST_FILE,
  RUN_MANIFEST_FILE,
  TABLE_FILE_NAMES,
} from "../run-folder.ts";
import { entryExists, isFolder, removeEmptyFolders, textOfFile } from "./entries.ts";
import { commandOfStoredResult, folderOccupiedMessage } from "./stored-command.ts";

const COMBINED_TABLES = [
  BATCH_METRICS_TABLE.file,
  SLO_VERDICTS_TABLE.file,
  DESIGNS_TABLE.file,
  CAUSES_TABLE.file,
];

/**
 * The files of a batch, in the order in which they are moved into place. run.json comes last, because its
 * presence marks the batch as complete.
 */
const BATCH_FILES = [CHECKSUMS_FILE, REQUEST_FILE, ...COMBINED_TABLES, RUN_MANIFEST_FILE];

/** Returns the reason why a batch must not be written to `folder`, or undefined if it may be. */
export function whyFolderCannotHoldBatch(folder: string): string | undefined {
  const command = commandOfStoredResult(folder);
  if (command !== undefined && command !== "batch") return folderOccupiedMessage(folder, command);
  const foreign = (command === "batch" ? unlistedTables(folder) : [...BATCH_FILES, REPORT_FILE])
    .map((name) => join(folder, name))
    .find((path) => entryExists(path) && !isGeneratedReport(path));
  return (
    foreign && `${foreign} would be overwritten by the batch; move it, or choose another folder with --out`
  );
}

/**
 * Returns the names of the batch tables that are missing from the SHA256SUMS of the finished batch in
 * `folder`. They are missing if an earlier release of quorate, which did not write those tables, produced the
 * batch. An existing file with such a name does not belong to the batch and must not be overwritten.
 */
function unlistedTables(folder: string): string[] {
  if (![RUN_MANIFEST_FILE, CHECKSUMS_FILE].every((file) => entryExists(join(folder, file)))) return [];
  const listed = textOfFile(join(folder, CHECKSUMS_FILE));
  if (!listed.includes(SLO_VERDICTS_TABLE.file)) return [];
  return [DESIGNS_TABLE.file, CAUSES_TABLE.file].filter((file) => !listed.includes(file));
}

/**
 * Returns whether `path` is an HTML report that quorate generated. Such a report can exist without a batch,
 * because `quorate report` also writes one to a folder of separate runs.
 */
function isGeneratedReport(path: string): boolean {
  return (
    basename(path) === REPORT_FILE && textOfFile(path).includes('<meta name="generator" content="quorate')
  );
}

/**
 * Moves the batch files in `staged` into `folder`, after deleting the previous batch's files, report and
 * exported tables.
 */
export function replaceBatchFiles(staged: string, folder: string): void {
  if (entryExists(join(folder, RUN_MANIFEST_FILE))) removeExports(folder);
  for (const name of [REPORT_FILE, ...BATCH_FILES].toReversed()) rmSync(join(folder, name), { force: true });
  syncFolder(folder);
  for (const name of BATCH_FILES) {
    if (name === RUN_MANIFEST_FILE) syncFolder(folder);
    renameSync(join(staged, name), join(folder, name));
  }
  syncFolder(folder);
}

/** Deletes the tables that `quorate export` wrote to its default folders. */
function removeExports(folder: string): void {
  for (const format of EXPORT_FORMATS) {
    const exported = join(folder, format);
    if (!isFolder(exported) || commandOfStoredResult(exported) !== undefined) continue;
    const remove = (from: string, tables: readonly string[]): void => {
      for (const table of tables) rmSync(join(from, table.replace(/arrow$/, format)), { force: true });
    };
    remove(exported, TABLE_FILE_NAMES);
    for (const name of readdirSync(exported)) {
      const path = join(exported, name);
      if (!isFolder(path) || commandOfStoredResult(join(folder, name)) !== "run") continue;
      remove(path, TABLE_FILE_NAMES);
      removeEmptyFolders(path);
    }
  }
}

/** Returns the sorted names of the subfolders of `folder` that hold a finished or unfinished single run. */
export function singleRunSubfolders(folder: string): string[] {
  return withFileErrorContext(folder, "read", () => readdirSync(folder))
    .filter((name) => isFolder(join(folder, name)) && commandOfStoredResult(join(folder, name)) === "run")
    .sort();
}
