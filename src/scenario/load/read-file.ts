/** Reads files that may be somebody else's: never without end, and never what lies elsewhere. */
import { closeSync, constants, fstatSync, openSync, readSync, realpathSync, statSync } from "node:fs";
import { dirname, isAbsolute, relative, resolve, sep } from "node:path";

/** Why a file is not read; says nothing of what is in it. */
export class Unreadable extends Error {
  /** The system's code for the reason, such as ENOENT, if it has one. */
  readonly code: string | undefined;

  constructor(message: string, code?: string) {
    super(message);
    this.code = code;
  }
}

export const MB = 1_000_000;

const WHY: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  ENOTDIR: "there is no such file",
  EACCES: "permission to read the file was denied",
  ELOOP: "the path contains a symbolic link loop",
};

/** What the shell hands over: /dev/stdin, <(make-site), >(gzip). */
export const STREAM = /^\/dev\/(null|stdin|stdout|stderr|fd\/\d+)$|^\/proc\/self\/fd\/\d+$/;

/** A file that a person gave, or a pipe, of at most so many bytes. Throws Unreadable. */
export function givenBytes(file: string, most: number): Buffer {
  return orUnreadable(() => bytesAt(file, most, true));
}

/** A regular file that `scenario` names, whose real path is in the scenario's folder or below. Throws Unreadable. */
export function namedBytes(name: string, scenario: string, most: number): Buffer {
  if (STREAM.test(scenario))
    throw new Unreadable("a scenario that is read from a pipe cannot refer to other files");
  return orUnreadable(() => {
    const folder = resolve(dirname(scenario));
    // First by its name, so that nobody learns what there is elsewhere.
    const real = realpathSync(below(folder, resolve(folder, name)));
    return bytesAt(below(realpathSync(folder), real), most, false);
  });
}

function below(folder: string, path: string): string {
  const way = relative(folder, path);
  if (way.split(sep)[0] !== ".." && !isAbsolute(way)) return path;
  throw new Unreadable("it is outside the scenario's folder; copy it into that folder");
}

function bytesAt(file: string, most: number, mayBePipe: boolean): Buffer {
  // Looked at before it is opened: to open a device can do something.
  const kind = statSync(file);
  if (kind.isDirectory()) throw new Unreadable("this is a folder, not a file", "EISDIR");
  if (!kind.isFile() && !(mayBePipe && (kind.isFIFO() || STREAM.test(file))))
    throw new Unreadable(`this is a ${kind.isFIFO() ? "pipe" : "device"}, not a file`);
  // Or a pipe that nobody writes to would be waited for for ever.
  const descriptor = openSync(file, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    return bytesIn(descriptor, most);
  } finally {
    closeSync(descriptor);
  }
}

const CHUNK = 65_536;
/** How long a pipe is given to find its writer, and between two looks at it, ms. */
const PATIENCE = 2000;
const PAUSE = 2;

function bytesIn(descriptor: number, most: number): Buffer {
  const kind = fstatSync(descriptor);
  const chunks: Buffer[] = [];
  const chunk = Buffer.allocUnsafe(CHUNK);
  const patientUntil = kind.isFIFO() ? performance.now() + PATIENCE : 0;
  for (let size = 0; Math.max(size, kind.size) <= most; ) {
    const count = readNow(descriptor, chunk);
    if (count === undefined && kind.isFile()) throw new Unreadable("this is a device, not a file");
    if (count === 0 && (size > 0 || performance.now() > patientUntil)) return Buffer.concat(chunks);
    if (count) chunks.push(Buffer.from(chunk.subarray(0, count)));
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE);
    size += count ?? 0;
  }
  throw new Unreadable(`the file is too large; the maximum is ${most / MB} MB`);
}

/** Bytes read: 0 at the end, undefined while a writer has nothing yet. */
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
    if (error instanceof Unreadable || !(error instanceof Error && "code" in error)) throw error;
    throw new Unreadable(
      WHY[String(error.code)] ?? `the file cannot be read (${error.code})`,
      String(error.code),
    );
  }
}
