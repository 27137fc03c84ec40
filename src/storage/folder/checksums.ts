/** Which files belong to a result, and that each is as it was written. Those of a comparison include the lists of its variants. */
import { createHash } from "node:crypto";
import { closeSync, openSync, readdirSync, readSync } from "node:fs";
import { dirname, join } from "node:path";
import type { z } from "zod";
import { filesOfFormat1 } from "../../compat/storage/format-1-folder.ts";
import { damaged, onDisk, ResultsError } from "../results-error.ts";
import { CHECKSUMS_FILE, RUN_FILE, RUN_FILES, writeJson } from "../run-folder.ts";
import { writeWhole } from "../whole-file.ts";
import { isFolder, isThere, sizeOfFile, textOfFile } from "./entries.ts";

/** A file, perhaps in a folder; no name leads elsewhere. */
const LINE = /^([0-9a-f]{64}) {2}((?:[^./\\][^/\\]*\/)?[\w-][\w.-]*)$/;

/** Writes run.json, and the checksums of all that is then in a new folder. */
export function completeFolder(folder: string, manifest: unknown): void {
  writeJson(folder, RUN_FILE, manifest);
  const names = readdirSync(folder)
    .sort()
    .flatMap((entry) => {
      if (isFolder(join(folder, entry))) return `${entry}/${CHECKSUMS_FILE}`;
      return RUN_FILES.includes(entry) && entry !== CHECKSUMS_FILE ? entry : [];
    });
  const lines = names.map((name) => `${checksumOf(join(folder, name))}  ${name}\n`);
  writeWhole(join(folder, CHECKSUMS_FILE), lines);
}

/** Returns the checksums by file name; they are null in format 1, which has none. Throws a ResultsError if they cannot be read. */
export function checksumsIn(folder: string): Map<string, string | null> {
  const path = join(folder, CHECKSUMS_FILE);
  if (!isThere(path)) {
    const names = filesOfFormat1(folder);
    if (names === undefined)
      throw new ResultsError(
        `${path} is missing, so the results are incomplete; restore it, or repeat the run`,
      );
    return new Map(names.map((name) => [name, null]));
  }
  const lines = textOfFile(path).trimEnd().split("\n");
  return new Map(
    lines.map((line, i) => {
      const [, checksum, name] = LINE.exec(line) ?? [];
      if (name === undefined) throw damaged(path, `line ${i + 1} is not a valid checksum entry`);
      return [name, checksum];
    }),
  );
}

/** Folders of variants among the files of a result. */
export function variantsAmong(names: Iterable<string>): string[] {
  return [...names].filter((name) => name.endsWith(`/${CHECKSUMS_FILE}`)).map(dirname);
}

/** The path of a file of a result, after all of it was compared with its checksum. ResultsError if it is not as it was written. */
export function checked(folder: string, name: string): string {
  const path = join(folder, name);
  const checksum = checksumsIn(folder).get(name);
  if (checksum === undefined) throw damaged(join(folder, CHECKSUMS_FILE), `it does not list ${name}`);
  if (name.includes("/") && !isFolder(dirname(path))) throw damaged(dirname(path), "it is not a folder");
  if (checksum === null) {
    if (!name.includes("/")) sizeOfFile(path);
  } else if (checksumOf(path) !== checksum)
    throw damaged(
      path,
      `its checksum does not match ${CHECKSUMS_FILE} (it was modified, or belongs to another run)`,
    );
  return path;
}

/** The folder of a variant, if it is the one that the comparison was made with. */
export function checkedVariant(folder: string, variant: string): string {
  return dirname(checked(folder, `${variant}/${CHECKSUMS_FILE}`));
}

/** For what is made from a result and put beside it. Returns a check, which throws a ResultsError if the folder has another result by then. */
export function stillTheSame(folder: string): () => void {
  const path = join(folder, CHECKSUMS_FILE);
  const now = () => isThere(path) && textOfFile(path);
  const before = now();
  return () => {
    if (now() !== before)
      throw new ResultsError(
        `the results in ${folder} were replaced while they were being read; run the command again`,
      );
  };
}

/** Reads a JSON file that quorate wrote. ResultsError for anything else, which is not quoted. */
export function readJson<T>(path: string, schema: z.ZodType<T>): T {
  const text = textOfFile(path);
  try {
    return schema.parse(JSON.parse(text));
  } catch (error) {
    const [issue] = (error as Partial<z.ZodError>).issues ?? [];
    const what = issue?.path.length ? `the field ${issue.path.join(".").slice(0, 80)}` : "its content";
    throw damaged(path, `${what} is invalid`, error);
  }
}

/** SHA-256, hex. */
export function sha256(contents: Iterable<Uint8Array | string>): string {
  const hash = createHash("sha256");
  for (const content of contents) hash.update(content);
  return hash.digest("hex");
}

function checksumOf(path: string): string {
  const size = sizeOfFile(path);
  return onDisk(path, "read", () => sha256(chunksOf(path, size)));
}

function* chunksOf(path: string, size: number): Generator<Uint8Array> {
  const chunk = Buffer.allocUnsafe(Math.min(size + 1, 1 << 20));
  const descriptor = openSync(path, "r");
  try {
    for (let read = readSync(descriptor, chunk); read > 0; read = readSync(descriptor, chunk))
      yield chunk.subarray(0, read);
  } finally {
    closeSync(descriptor);
  }
}
