/**
 * Reads untrusted files, with a limit on their size. A scenario can name only files in or below its own
 * folder or a folder that the user allows.
 */

import { constants, fstatSync, readSync, realpathSync, statSync } from "node:fs";
import { dirname, isAbsolute, relative, resolve, sep } from "node:path";
import { isatty } from "node:tty";
import { openFile } from "../../storage/closing.ts";

/** Signals that a file cannot be read. The message gives the reason and never includes the file's content. */
export class UnreadableFileError extends Error {
  /** The system's error code, such as ENOENT, if there is one. */
  readonly code: string | undefined;

  constructor(message: string, code?: string) {
    super(message);
    this.code = code;
  }
}

export const MB = 1_000_000;

const ERROR_MESSAGES: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  ENOTDIR: "there is no such file",
  EACCES: "permission to read the file was denied",
  ELOOP: "the path contains a symbolic link loop",
};

/**
 * Matches the paths of streams that a shell provides, such as /dev/stdin or the result of `<(make-site)` or
 * `>(gzip)`.
 */
export const SHELL_STREAM_PATH = /^\/dev\/(null|stdin|stdout|stderr|fd\/\d+)$|^\/proc\/self\/fd\/\d+$/;

/**
 * Reads a file or pipe that the user named. Throws an UnreadableFileError if that fails or it exceeds
 * `maxBytes`.
 */
export function readUserFile(file: string, maxBytes: number): Buffer {
  return orUnreadable(() => bytesAt(file, maxBytes, true));
}

/**
 * Reads standard input to its end. Throws an UnreadableFileError if standard input is a terminal or holds
 * more than `maxBytes`.
 */
export function readStandardInput(maxBytes: number): Buffer {
  if (isatty(0))
    throw new UnreadableFileError("standard input is a terminal; pipe the export into the command");
  return orUnreadable(() => bytesIn(0, maxBytes));
}

/**
 * Reads the file `name` that the scenario file `scenario` refers to. Throws an UnreadableFileError unless it
 * is a regular file of at most `maxBytes` whose real path is in or below the scenario's folder or an allowed
 * folder.
 */
export function readReferencedFile(name: string, scenario: string, maxBytes: number): Buffer {
  if (SHELL_STREAM_PATH.test(scenario))
    throw new UnreadableFileError("a scenario that is read from a pipe cannot refer to other files");
  return orUnreadable(() => {
    const folder = resolve(dirname(scenario));
    // Check the path before resolving links, so that error messages do not reveal which files exist
    // elsewhere.
    const path = resolve(folder, name);
    requireAllowedPath(folder, path);
    const real = realpathSync(path);
    requireAllowedPath(realpathSync(folder), real);
    return bytesAt(real, maxBytes, false);
  });
}

/**
 * The extra folders from which scenarios may read files, as set by `--allow-folder`. Each is listed both as
 * an absolute path and with its symbolic links resolved.
 */
let allowedFolders: readonly string[] = [];

/**
 * Sets the folders, besides a scenario's own, from which scenarios may read files. Replaces any earlier list.
 */
export function setAllowedFolders(folders: readonly string[]): void {
  allowedFolders = folders.flatMap((folder) => [resolve(folder), realpathSync(folder)]);
}

export function isInFolder(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return relativePath.split(sep)[0] !== ".." && !isAbsolute(relativePath);
}

/** Throws an UnreadableFileError unless `path` is in the scenario's `folder` or in an allowed one. */
export function requireAllowedPath(folder: string, path: string): void {
  if ([folder, ...allowedFolders].some((each) => isInFolder(each, path))) return;
  throw new UnreadableFileError(
    "it is outside the scenario's folder; copy it into that folder, or add --allow-folder DIR",
  );
}

const filesRead = new Set<string>();

/** Returns the absolute paths of the input files that have been read, which no output may replace. */
export function inputFilesRead(): string[] {
  return [...filesRead];
}

/** Starts a new list of input files, for the next command. */
export function forgetInputFiles(): void {
  filesRead.clear();
}

function bytesAt(file: string, maxBytes: number, mayBePipe: boolean): Buffer {
  filesRead.add(resolve(file));
  // Check the file type first, because merely opening a device can have side effects.
  const stats = statSync(file);
  if (stats.isDirectory()) throw new UnreadableFileError("this is a folder, not a file", "EISDIR");
  if (!stats.isFile() && !(mayBePipe && (stats.isFIFO() || SHELL_STREAM_PATH.test(file))))
    throw new UnreadableFileError(`this is a ${stats.isFIFO() ? "pipe" : "device"}, not a file`);
  // Without O_NONBLOCK, opening a pipe that has no writer would block forever.
  using opened = openFile(file, constants.O_RDONLY | constants.O_NONBLOCK);
  return bytesIn(opened.descriptor, maxBytes);
}

const CHUNK = 65_536;
/** How long to wait for a pipe to get a writer, in milliseconds. */
const WRITER_TIMEOUT_MS = 2000;
const POLL_INTERVAL_MS = 2;

function bytesIn(descriptor: number, maxBytes: number): Buffer {
  const stats = fstatSync(descriptor);
  const chunks: Buffer[] = [];
  const chunk = Buffer.allocUnsafe(CHUNK);
  const deadline = stats.isFIFO() ? performance.now() + WRITER_TIMEOUT_MS : 0;
  for (let size = 0; Math.max(size, stats.size) <= maxBytes;) {
    const count = readNow(descriptor, chunk);
    if (count === undefined && stats.isFile()) throw new UnreadableFileError("this is a device, not a file");
    if (count === 0 && (size > 0 || performance.now() > deadline)) return Buffer.concat(chunks);
    if (count) chunks.push(Buffer.from(chunk.subarray(0, count)));
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_INTERVAL_MS);
    size += count ?? 0;
  }
  throw new UnreadableFileError(`the file is too large; the maximum is ${maxBytes / MB} MB`);
}

/**
 * Reads without blocking. Returns the number of bytes read, 0 at the end, or undefined if no data is
 * available yet.
 */
function readNow(descriptor: number, into: Buffer): number | undefined {
  try {
    return readSync(descriptor, into);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EAGAIN") return undefined;
    throw error;
  }
}

function orUnreadable(read: () => Buffer): Buffer {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnreadableFileError || !(error instanceof Error && "code" in error)) throw error;
    throw new UnreadableFileError(
      ERROR_MESSAGES[String(error.code)] ?? `the file cannot be read (${error.code})`,
      String(error.code),
    );
  }
}
