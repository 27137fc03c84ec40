/**
 * Recognizes the files of `quorate export` by their stored checksums, and removes outdated ones. Each folder
 * with exported tables has a hidden checksum list for each format, which `sha256sum --check` can read.
 */

import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { AtomicFileWriter, finalNameOfTemporary } from "../atomic-file.ts";
import { EXPORT_FORMATS, type ExportFormat } from "../export/formats.ts";
import { checksumOf } from "../folder/checksums.ts";
import { edgeOfFile, entryExists, isFolder, isRegularFile, removeEmptyFolders } from "../folder/entries.ts";
import { RUN_MANIFEST_FILE, TABLE_FILE_NAMES } from "../run-folder.ts";
import { type OverwritePolicy, removeIfOwn, requireReplaceable } from "./rule.ts";

const LINE = /^([0-9a-f]{64}) {2}([\w.-]+)\r?$/;

/** The checksums of the tables that quorate has exported to one folder in one format. */
export class ExportChecksums {
  readonly #folder: string;
  readonly #path: string;
  readonly #stored: ReadonlyMap<string, string>;
  readonly #added = new Map<string, string>();

  constructor(folder: string, format: ExportFormat) {
    this.#folder = folder;
    this.#path = join(folder, checksumListName(format));
    this.#stored = readChecksumList(this.#path) ?? new Map();
  }

  /** Records the checksum of a finished file that will replace the one at its path. */
  add(file: AtomicFileWriter): void {
    this.#added.set(basename(file.path), checksumOf(file.temporaryPath));
  }

  /**
   * Returns whether `path` is an unchanged export. That includes a file with the same bytes as its
   * replacement, such as the export of a release that stored no checksums.
   */
  readonly isOwn = (path: string): boolean => {
    const known = [this.#stored.get(basename(path)), this.#added.get(basename(path))];
    return known.some((checksum) => checksum !== undefined) && known.includes(checksumOf(path));
  };

  /** Throws a ResultsError if a foreign file has the name of the list. */
  requireReplaceable(policy: OverwritePolicy): void {
    requireReplaceable(this.#path, isChecksumList, policy);
  }

  /** Starts the file that replaces the list. The caller finishes and renames it. */
  startReplacement(): AtomicFileWriter {
    const kept = [...this.#stored].filter(([name]) => entryExists(join(this.#folder, name)));
    const checksums = new Map([...kept, ...this.#added]);
    const names = [...checksums.keys()].sort();
    const file = new AtomicFileWriter(this.#path);
    file.write(names.map((name) => `${checksums.get(name)}  ${name}\n`).join(""));
    return file;
  }
}

function checksumListName(format: ExportFormat): string {
  return `.quorate-${format}.sha256`;
}

/** Returns the checksums by file name, or undefined if `path` is not a checksum list. */
function readChecksumList(path: string): Map<string, string> | undefined {
  if (!isRegularFile(path)) return undefined;
  const checksums = new Map<string, string>();
  for (const line of edgeOfFile(path, "start").trimEnd().split("\n")) {
    const [, checksum, name] = LINE.exec(line) ?? [];
    if (name === undefined) return undefined;
    checksums.set(name, checksum);
  }
  return checksums;
}

function isChecksumList(path: string): boolean {
  return readChecksumList(path) !== undefined;
}

/**
 * Removes the exported tables from the default export folders of the result in `folder`. `hasRun` selects the
 * subfolders that hold the tables of its nested runs.
 */
export function removeExports(
  folder: string,
  hasRun: (name: string) => boolean,
  policy: OverwritePolicy,
): void {
  for (const format of EXPORT_FORMATS) {
    const exported = join(folder, format);
    // A variant or scenario can have the name of a format.
    if (!isFolder(exported) || entryExists(join(exported, RUN_MANIFEST_FILE))) continue;
    removeExportedTables(exported, format, policy);
    for (const name of readdirSync(exported).filter(hasRun)) {
      const nested = join(exported, name);
      if (!isFolder(nested)) continue;
      removeExportedTables(nested, format, policy);
      removeEmptyFolders(nested);
    }
  }
}

function removeExportedTables(folder: string, format: ExportFormat, policy: OverwritePolicy): void {
  const list = checksumListName(format);
  const tables = TABLE_FILE_NAMES.map((file) => file.replace(/arrow$/, format));
  const { isOwn } = new ExportChecksums(folder, format);
  for (const entry of readdirSync(folder)) {
    const name = finalNameOfTemporary(entry);
    if (tables.includes(entry)) removeIfOwn(join(folder, entry), isOwn, policy);
    else if (name !== entry && [list, ...tables].includes(name))
      removeIfOwn(join(folder, entry), () => true, policy);
  }
  removeIfOwn(join(folder, list), isChecksumList, policy);
}
