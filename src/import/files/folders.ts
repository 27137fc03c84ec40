/** Expands the folders among the import's arguments to the files in them. */
import { type Dirent, readdirSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { RUN_MANIFEST_FILE } from "../../storage/run-folder.ts";
import { UsageError } from "../../usage-error.ts";

export interface InputPath {
  readonly path: string;
  /** The path relative to the folder in which the file was found. It is absent if the user named the file. */
  readonly inFolder?: string;
  /** True if the entry is not worth opening, such as a log, a device or a link to a folder. */
  readonly isSkipped?: boolean;
}

/** The maximum number of files and subfolders in the folders of one import. */
const ENTRIES_MAX = 50_000;

/** Matches the names of files that may be exports: those with one of these extensions, or with none. */
const MAY_BE_EXPORT = /\.(json|jsonl|ndjson|ya?ml|csv|tsv|txt|out|xls[xm]?)$|^[^.]+$/i;
/** Matches what version control, file managers and spreadsheet programs leave in a folder. */
const HOUSEKEEPING =
  /^(\.git\w*|\.svn|\.hg|\.DS_Store|__MACOSX|Thumbs\.db|desktop\.ini)$|^(\._|~\$|\.~lock\.)/;

/**
 * Returns the named files and all files below the named folders, sorted by path. Links to folders are not
 * followed, and quorate's results folders are omitted. Throws a UsageError if there are too many files.
 */
export function inputPaths(named: readonly string[], entriesMax = ENTRIES_MAX): InputPath[] {
  const folders = named.filter((path) => statOf(path)?.isDirectory());
  const isFolder = new Set(folders);
  const paths = new Map<string, InputPath>();
  let count = 0;
  for (const root of folders.toSorted()) {
    const waiting = [root];
    for (let folder = waiting.pop(); folder !== undefined; folder = waiting.pop()) {
      const entries = entriesOf(folder);
      if (entries === undefined && folder === root)
        throw new UsageError(`${root}: the folder cannot be read; check its permissions`);
      if (entries === undefined)
        paths.set(folder, { path: folder, inFolder: relative(root, folder), isSkipped: true });
      if (entries === undefined || isResults(entries)) continue;
      count += entries.length;
      if (count > entriesMax)
        throw new UsageError(
          `${root}: the folder has more than ${entriesMax.toLocaleString("en-US")} files; name the subfolders or files that hold the inventory`,
        );
      for (const entry of entries.filter(({ name }) => !HOUSEKEEPING.test(name))) {
        const path = join(folder, entry.name);
        if (entry.isDirectory()) waiting.push(path);
        else {
          const isSkipped = !MAY_BE_EXPORT.test(entry.name) || !statOf(path)?.isFile();
          paths.set(path, { path, inFolder: relative(root, path), isSkipped });
        }
      }
    }
  }
  for (const path of named) if (!isFolder.has(path)) paths.set(join(path), { path });
  return [...paths.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
}

function isResults(entries: readonly Dirent[]): boolean {
  return (
    entries.some(({ name }) => name === RUN_MANIFEST_FILE) &&
    entries.some(({ name }) => name.endsWith(".arrow"))
  );
}

function entriesOf(folder: string): Dirent[] | undefined {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return undefined;
  }
}

/**
 * Returns the file status of `path`, or undefined if it cannot be examined. For a file that the user named,
 * the reason is reported later, when the file is read.
 */
function statOf(path: string): ReturnType<typeof statSync> {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
