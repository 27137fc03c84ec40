/**
 * One result in the place of another. The old one goes before the new one comes, so that files of two are never side by side; and run.json
 * goes first and comes last, so that nobody takes some files for a whole.
 */
import { readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { EXPORT_FORMATS } from "../export/formats.ts";
import { ResultsError } from "../results-error.ts";
import { CHECKSUMS_FILE, RUN_FILE, RUN_FILES } from "../run-folder.ts";
import { finalName, syncFolder } from "../whole-file.ts";
import { checksumsIn, variantsAmong } from "./checksums.ts";
import { isFolder, isThere, makeFolders, removeIfEmpty } from "./entries.ts";

/** Moves the result in `staged` into `folder`. Files that quorate never writes are left alone. */
export function replaceResult(staged: string, folder: string): void {
  remove(folder, variantsAmong(new Set([...listedIn(folder), ...listedIn(staged)])));
  moveIn(staged, folder);
}

/** Files of the result in a folder, also of one that is only half there; none if it does not say. */
export function listedIn(folder: string): string[] {
  try {
    return [...checksumsIn(folder).keys()];
  } catch (error) {
    if (error instanceof ResultsError) return [];
    throw error;
  }
}

/** All but the checksums, which say that the folder is ours until new ones do. */
function remove(folder: string, variants: readonly string[]): void {
  rmSync(join(folder, RUN_FILE), { force: true });
  syncFolder(folder);
  for (const path of variants.map((variant) => join(folder, variant)).filter(isFolder)) {
    remove(path, []);
    rmSync(join(path, CHECKSUMS_FILE), { force: true });
    removeIfEmpty(path);
  }
  for (const format of EXPORT_FORMATS) {
    const exported = join(folder, format);
    // A folder of that name that holds a run is none of exports.
    if (isFolder(exported) && !isThere(join(exported, RUN_FILE))) removeExports(exported, format);
  }
  for (const entry of readdirSync(folder))
    if (RUN_FILES.includes(finalName(entry)) && entry !== CHECKSUMS_FILE) rmSync(join(folder, entry));
  syncFolder(folder);
}

function removeExports(folder: string, format: string, hasVariants = true): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && hasVariants) removeExports(path, format, false);
    if (entry.isFile() && finalName(entry.name).endsWith(`.${format}`)) rmSync(path);
  }
}

function moveIn(staged: string, folder: string): void {
  const move = (name: string) => renameSync(join(staged, name), join(folder, name));
  const names = listedIn(staged);
  move(CHECKSUMS_FILE);
  syncFolder(folder);
  for (const variant of variantsAmong(names)) {
    makeFolders(join(folder, variant));
    moveIn(join(staged, variant), join(folder, variant));
  }
  for (const name of names) if (!name.includes("/") && name !== RUN_FILE) move(name);
  syncFolder(folder);
  move(RUN_FILE);
  syncFolder(folder);
}
