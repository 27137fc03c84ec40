/** What is in a folder that anybody may have made: links are never followed, and only files are read. */
import { existsSync, lstatSync, mkdirSync, readFileSync, rmdirSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { codeOf, damaged, onDisk, ResultsError, reasonOf } from "../results-error.ts";

/** Bytes of a file that is read as one text. */
const TEXT_MAX = 1 << 27;

/** Of the entry itself; undefined where there is none. */
function entryAt(path: string) {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}

export function isThere(path: string): boolean {
  return entryAt(path) !== undefined;
}

/** And no link to one. */
export function isFolder(path: string): boolean {
  return entryAt(path)?.isDirectory() ?? false;
}

/** Its size in bytes. ResultsError for what is missing, or a link, pipe, device or folder. */
export function sizeOfFile(path: string): number {
  const entry = onDisk(path, "read", () => lstatSync(path));
  if (!entry.isFile())
    throw damaged(path, entry.isSymbolicLink() ? "it is a symbolic link" : "it is not a regular file");
  return entry.size;
}

/** Throws as `sizeOfFile` does, and for what is too large. */
export function textOfFile(path: string): string {
  if (sizeOfFile(path) > TEXT_MAX) throw damaged(path, "it is too large");
  return onDisk(path, "read", () => readFileSync(path, "utf8"));
}

/** Makes a folder and those it is in; returns those that were not there, outermost first. ResultsError if it cannot. */
export function makeFolders(folder: string): string[] {
  const made: string[] = [];
  // One by one: Node's own way of doing so never ends in some places, below /proc say.
  const make = (path: string) => {
    if (existsSync(path) && statSync(path).isDirectory()) return;
    make(dirname(path));
    try {
      mkdirSync(path);
      made.push(path);
    } catch (error) {
      // Another process may have been quicker.
      if (!isFolder(path)) throw error;
    }
  };
  try {
    make(resolve(folder));
    return made;
  } catch (error) {
    removeIfEmpty(...made.toReversed());
    const message = `${folder} cannot be used as the output folder: ${whyNot(folder, error)}`;
    throw new ResultsError(message, { cause: error });
  }
}

export function removeIfEmpty(...folders: readonly string[]): void {
  for (const folder of folders) {
    try {
      rmdirSync(folder);
    } catch {
      // It is not.
    }
  }
}

function whyNot(folder: string, error: unknown): string {
  const file = fileOnTheWay(folder);
  if (file === folder) return "a file with that name already exists";
  if (file !== undefined) return `${file} is a file, not a folder`;
  if (codeOf(error) === "EEXIST") return "it is a broken symbolic link";
  return codeOf(error) === "ENOENT" ? "it cannot be created in this location" : reasonOf(error);
}

/** The path itself, or what it leads through, if that is a file. */
function fileOnTheWay(path: string): string | undefined {
  if (existsSync(path)) return statSync(path).isDirectory() ? undefined : path;
  return path === dirname(path) ? undefined : fileOnTheWay(dirname(path));
}
