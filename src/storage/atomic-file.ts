import { randomBytes } from "node:crypto";
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { openFile } from "./closing.ts";
import { systemErrorCode, withFileErrorContext } from "./results-error.ts";

/** The size of the write buffer, in bytes. */
const BUFFER_SIZE = 1 << 18;

const TEMPORARY = /\.[0-9a-f]{8}\.tmp$/;

/**
 * A file that is written under a new, unused temporary name and renamed once it is fully on disk. Because
 * nothing exists under that name, writes never follow a symbolic link. Every failure throws a ResultsError
 * and leaves any file at the final path unchanged. Call `abort` to remove the temporary file.
 */
export class AtomicFileWriter {
  readonly path: string;
  /** The path of the file until `rename`. */
  readonly temporaryPath: string;
  readonly #buffer = Buffer.allocUnsafe(BUFFER_SIZE);
  #descriptor: number;
  #buffered = 0;
  #written = 0;

  constructor(path: string) {
    this.path = path;
    this.temporaryPath = `${path}.${randomBytes(4).toString("hex")}.tmp`;
    this.#descriptor = withFileErrorContext(path, "written", () => openSync(this.temporaryPath, "wx"));
  }

  /** The number of bytes written so far, including buffered bytes. */
  get bytes(): number {
    return this.#written + this.#buffered;
  }

  /** Appends bytes, or text in UTF-8. */
  write(content: Uint8Array | string): void {
    const bytes = typeof content === "string" ? Buffer.from(content) : content;
    if (this.#buffered + bytes.length > BUFFER_SIZE) this.#flush();
    if (bytes.length > BUFFER_SIZE) this.#toDisk(bytes);
    else {
      this.#buffer.set(bytes, this.#buffered);
      this.#buffered += bytes.length;
    }
  }

  /** Flushes the file to disk with fsync and closes it. The file keeps its temporary name until `rename`. */
  finish(): void {
    this.#flush();
    withFileErrorContext(this.path, "written", () => {
      fsyncSync(this.#descriptor);
      this.#close();
    });
  }

  /** Moves the finished file to its final path, replacing any file or symbolic link there. */
  rename(): void {
    withFileErrorContext(this.path, "written", () => renameSync(this.temporaryPath, this.path));
  }

  /**
   * Removes the temporary file, and may be called at any time. Errors are ignored, so that they do not hide
   * the error that led to the abort.
   */
  abort(): void {
    for (const step of [() => this.#close(), () => rmSync(this.temporaryPath, { force: true })]) {
      try {
        step();
      } catch {}
    }
  }

  #flush(): void {
    this.#toDisk(this.#buffer.subarray(0, this.#buffered));
    this.#buffered = 0;
  }

  #toDisk(bytes: Uint8Array): void {
    withFileErrorContext(this.path, "written", () => {
      for (let done = 0; done < bytes.length;) done += writeSync(this.#descriptor, bytes, done);
    });
    this.#written += bytes.length;
  }

  #close(): void {
    const descriptor = this.#descriptor;
    this.#descriptor = -1;
    if (descriptor >= 0) closeSync(descriptor);
  }
}

/**
 * Writes a file atomically and durably, so that it survives a power loss. Throws a ResultsError on failure.
 */
export function writeAtomically(path: string, contents: Iterable<Uint8Array | string>): void {
  const file = new AtomicFileWriter(path);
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

/** Flushes the entries of a folder to disk with fsync, if the system supports that. */
export function syncFolder(folder: string): void {
  withFileErrorContext(folder, "written", () => {
    try {
      using opened = openFile(folder, "r");
      fsyncSync(opened.descriptor);
    } catch (error) {
      // Windows and some network file systems cannot sync a folder.
      if (!["EISDIR", "EPERM", "EINVAL", "ENOTSUP"].includes(systemErrorCode(error))) throw error;
    }
  });
}

/**
 * Strips the suffix that `AtomicFileWriter` adds to a temporary file's name, which gives the file's final
 * name. Any other file name is returned unchanged.
 */
export function finalNameOfTemporary(name: string): string {
  return name.replace(TEMPORARY, "");
}
