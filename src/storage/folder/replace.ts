/**
 * Replaces one result with another. The old files are removed before the new ones arrive, so that the two are
 * never mixed. run.json is removed first and added last, so that a partial result never appears complete.
 */
import { readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { finalNameOfTemporary, syncFolder } from "../atomic-file.ts";
import { EXPORT_FORMATS } from "../export/formats.ts";
import { ResultsError } from "../results-error.ts";
import { CHECKSUMS_FILE, RESULT_FILE_NAMES, RUN_MANIFEST_FILE } from "../run-folder.ts";
import { readResultChecksums, variantFoldersAmong } from "./checksums.ts";
import { entryExists, isFolder, makeFolders, removeEmptyFolders } from "./entries.ts";

/** Moves the result in `staged` into `folder`. Files that quorate never writes are left alone. */
export function replaceResult(staged: string, folder: string): void {
  remove(folder, variantFoldersAmong(new Set([...checksummedFiles(folder), ...checksummedFiles(staged)])));
  moveIn(staged, folder);
}

/**
 * Returns the files listed in a folder's SHA256SUMS, even if the result is partial. Returns an empty list if
 * SHA256SUMS cannot be read.
 */
export function checksummedFiles(folder: string): string[] {
  try {
    return [...readResultChecksums(folder).keys()];
  } catch (error) {
    if (error instanceof ResultsError) return [];
    throw error;
  }
}

/**
 * Removes the result files in `folder` and in the subfolders `variants`, but keeps the top-level SHA256SUMS.
 * That file identifies the folder as written by quorate until the new result is in place.
 */
function remove(folder: string, variants: readonly string[]): void {
  rmSync(join(folder, RUN_MANIFEST_FILE), { force: true });
  syncFolder(folder);
  for (const path of variants.map((variant) => join(folder, variant)).filter(isFolder)) {
    remove(path, []);
    rmSync(join(path, CHECKSUMS_FILE), { force: true });
    removeEmptyFolders(path);
  }
  for (const format of EXPORT_FORMATS) {
    const exported = join(folder, format);
    // A subfolder named after an export format, such as `csv`, is kept if it contains run.json, because it
    // then holds a run and not exported tables.
    if (isFolder(exported) && !entryExists(join(exported, RUN_MANIFEST_FILE)))
      removeExports(exported, format);
  }
  for (const entry of readdirSync(folder))
    if (RESULT_FILE_NAMES.includes(finalNameOfTemporary(entry)) && entry !== CHECKSUMS_FILE)
      rmSync(join(folder, entry));
  syncFolder(folder);
}

function removeExports(folder: string, format: string, hasVariants = true): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && hasVariants) removeExports(path, format, false);
    if (entry.isFile() && finalNameOfTemporary(entry.name).endsWith(`.${format}`)) rmSync(path);
  }
}

function moveIn(staged: string, folder: string): void {
  const move = (name: string) => renameSync(join(staged, name), join(folder, name));
  const names = checksummedFiles(staged);
  move(CHECKSUMS_FILE);
  syncFolder(folder);
  for (const variant of variantFoldersAmong(names)) {
    makeFolders(join(folder, variant));
    moveIn(join(staged, variant), join(folder, variant));
  }
  for (const name of names) if (!name.includes("/") && name !== RUN_MANIFEST_FILE) move(name);
  syncFolder(folder);
  move(RUN_MANIFEST_FILE);
  syncFolder(folder);
}
