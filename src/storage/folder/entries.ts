/**
 * Provides file system helpers for untrusted folders. Entries are inspected without following symbolic links,
 * and only regular files are read.
 */

import { existsSync, lstatSync, mkdirSync, readFileSync, readSync, rmdirSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { openFile } from "../closing.ts";
import {
  damagedFileError,
  describeFileError,
  ResultsError,
  systemErrorCode,
  withFileErrorContext,
} from "../results-error.ts";

/** The maximum size of a file that is read into a single string, in bytes. */
const TEXT_MAX = 1 << 27;

/** Returns the status of `path` without following a symbolic link, or undefined if there is no such entry. */
function entryAt(path: string) {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}

/** Returns whether there is an entry at `path`, counting a broken symbolic link as one. */
export function entryExists(path: string): boolean {
  return entryAt(path) !== undefined;
}

/** Returns whether `path` is a folder. A symbolic link to a folder does not count. */
export function isFolder(path: string): boolean {
  return entryAt(path)?.isDirectory() ?? false;
}

/** Returns whether `path` is a regular file. A symbolic link to a file does not count. */
export function isRegularFile(path: string): boolean {
  return entryAt(path)?.isFile() ?? false;
}

/**
 * Returns the size of a regular file in bytes. Throws a ResultsError if `path` is missing, or is a link,
 * pipe, device or folder.
 */
export function sizeOfFile(path: string): number {
  const entry = withFileErrorContext(path, "read", () => lstatSync(path));
  if (!entry.isFile())
    throw damagedFileError(
      path,
      entry.isSymbolicLink() ? "it is a symbolic link" : "it is not a regular file",
    );
  return entry.size;
}

/** Reads a regular file as UTF-8. Throws a ResultsError if it is missing, too large or not a regular file. */
export function textOfFile(path: string): string {
  if (sizeOfFile(path) > TEXT_MAX) throw damagedFileError(path, "it is too large");
  return withFileErrorContext(path, "read", () => readFileSync(path, "utf8"));
}

/** The number of bytes that `edgeOfFile` reads. */
const EDGE_BYTES = 1 << 18;

/** Reads the start or the end of a regular file as UTF-8. Throws a ResultsError if it cannot be read. */
export function edgeOfFile(path: string, edge: "start" | "end"): string {
  const size = sizeOfFile(path);
  const bytes = Buffer.alloc(Math.min(size, EDGE_BYTES));
  return withFileErrorContext(path, "read", () => {
    using opened = openFile(path, "r");
    readSync(opened.descriptor, bytes, { position: edge === "start" ? 0 : size - bytes.length });
    return bytes.toString();
  });
}

/**
 * Creates `folder` and its missing parents, and returns the created folders, outermost first. Throws a
 * ResultsError on failure.
 */
export function makeFolders(folder: string): string[] {
  const created: string[] = [];
  // Folders are created one at a time, because Node's recursive mkdir hangs in some places, such as under
  // /proc.
  const make = (path: string) => {
    if (existsSync(path) && statSync(path).isDirectory()) return;
    make(dirname(path));
    try {
      mkdirSync(path);
      created.push(path);
    } catch (error) {
      // Another process may have just created the folder.
      if (!isFolder(path)) throw error;
    }
  };
  try {
    make(resolve(folder));
    return created;
  } catch (error) {
    removeEmptyFolders(...created.toReversed());
    const message = `${folder} cannot be used as the output folder: ${creationFailureReason(folder, error)}`;
    throw new ResultsError(message, { cause: error });
  }
}

export function removeEmptyFolders(...folders: readonly string[]): void {
  for (const folder of folders) {
    try {
      rmdirSync(folder);
    } catch {
      // The folder is not empty or cannot be removed, so it stays.
    }
  }
}

function creationFailureReason(folder: string, error: unknown): string {
  const file = blockingFile(folder);
  if (file === folder) return "a file with that name already exists";
  if (file !== undefined) return `${file} is a file, not a folder`;
  if (systemErrorCode(error) === "EEXIST") return "it is a broken symbolic link";
  return systemErrorCode(error) === "ENOENT"
    ? "it cannot be created in this location"
    : describeFileError(error);
}

/**
 * Returns the file that prevents `path` from being a folder, or undefined if there is none. For example, a
 * file named `out` blocks both `out` and `out/run`.
 */
function blockingFile(path: string): string | undefined {
  if (existsSync(path)) return statSync(path).isDirectory() ? undefined : path;
  return path === dirname(path) ? undefined : blockingFile(dirname(path));
}
