import { randomBytes } from "node:crypto";
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf, onDisk } from "./results-error.ts";

/** Bytes that are collected before they go to the disk. */
const CHUNK = 1 << 18;

const TEMPORARY = /\.[0-9a-f]{8}\.tmp$/;

/**
 * A file that is written under a new, temporary name and gets its own when all of it is on the disk; so nothing is written through a link.
 * Whatever fails is a ResultsError and leaves a file that had the name before as it was; the temporary file is removed with `abort`.
 */
export class WholeFile {
  readonly path: string;
  readonly #temporary: string;
  readonly #chunk = Buffer.allocUnsafe(CHUNK);
  #descriptor: number;
  #collected = 0;
  #written = 0;

  constructor(path: string) {
    this.path = path;
    this.#temporary = `${path}.${randomBytes(4).toString("hex")}.tmp`;
    this.#descriptor = onDisk(path, "written", () => openSync(this.#temporary, "wx"));
  }

  /** Bytes so far. */
  get bytes(): number {
    return this.#written + this.#collected;
  }

  /** Appends bytes, or text in UTF-8. */
  write(content: Uint8Array | string): void {
    const bytes = typeof content === "string" ? Buffer.from(content) : content;
    if (this.#collected + bytes.length > CHUNK) this.#flush();
    if (bytes.length > CHUNK) this.#toDisk(bytes);
    else {
      this.#chunk.set(bytes, this.#collected);
      this.#collected += bytes.length;
    }
  }

  /** Waits until the disk has all of it; the file keeps its temporary name. */
  finish(): void {
    this.#flush();
    onDisk(this.path, "written", () => {
      fsyncSync(this.#descriptor);
      this.#close();
    });
  }

  /** Gives a finished file its name, replacing a file or link of that name. */
  rename(): void {
    onDisk(this.path, "written", () => renameSync(this.#temporary, this.path));
  }

  /** Removes what has not got its name yet, as far as it can: the error that led here is the one to tell. May be called at any time. */
  abort(): void {
    for (const step of [() => this.#close(), () => rmSync(this.#temporary, { force: true })]) {
      try {
        step();
      } catch {}
    }
  }

  #flush(): void {
    this.#toDisk(this.#chunk.subarray(0, this.#collected));
    this.#collected = 0;
  }

  #toDisk(bytes: Uint8Array): void {
    onDisk(this.path, "written", () => {
      for (let done = 0; done < bytes.length; ) done += writeSync(this.#descriptor, bytes, done);
    });
    this.#written += bytes.length;
  }

  #close(): void {
    const descriptor = this.#descriptor;
    this.#descriptor = -1;
    if (descriptor >= 0) closeSync(descriptor);
  }
}

/** Writes a file whole or not at all, so that it is there after a loss of power. ResultsError if it cannot. */
export function writeWhole(path: string, contents: Iterable<Uint8Array | string>): void {
  const file = new WholeFile(path);
  try {
    for (const content of contents) file.write(content);
    file.finish();
    file.rename();
  } catch (error) {
    file.abort();
    throw error;
  }
  syncFolder(dirname(path));
}

/** Waits until the disk knows the names in a folder, where the system can tell. */
export function syncFolder(folder: string): void {
  onDisk(folder, "written", () => {
    try {
      const descriptor = openSync(folder, "r");
      try {
        fsyncSync(descriptor);
      } finally {
        closeSync(descriptor);
      }
    } catch (error) {
      // Windows, and some network file systems.
      if (!["EISDIR", "EPERM", "EINVAL", "ENOTSUP"].includes(codeOf(error))) throw error;
    }
  });
}

/** The name that a temporary file was to get; any other as it is. */
export function finalName(name: string): string {
  return name.replace(TEMPORARY, "");
}
