/**
 * Writes and verifies SHA256SUMS, which lists the files of a result with their checksums. For a comparison,
 * it also lists the SHA256SUMS file in each variant's subfolder.
 */

import { readdirSync, readSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { writeAtomically } from "../atomic-file.ts";
import { openFile } from "../closing.ts";
import { format1FileNames } from "../migrations/format-1-folder.ts";
import { damagedFileError, ResultsError, unlessDamaged, withFileErrorContext } from "../results-error.ts";
import { CHECKSUMS_FILE, RESULT_FILE_NAMES, RUN_MANIFEST_FILE, writeJson } from "../run-folder.ts";
import { sha256 } from "../sha256.ts";
import { entryExists, isFolder, sizeOfFile, textOfFile } from "./entries.ts";

/**
 * Matches a line of SHA256SUMS: a hash and a file path. The path may include one subfolder, and cannot lead
 * outside the results folder.
 */
const LINE = /^([0-9a-f]{64}) {2}((?:[^./\\][^/\\]*\/)?[\w-][\w.-]*)$/;

/**
 * Caches the checksums of the large files that this process has written, so that generating the report does
 * not compute them again. The keys come from `identityOf`.
 */
const WRITTEN = new Map<string, string>();
const REMEMBERED_BYTES_MIN = 1 << 20;

/**
 * Writes `manifest` to run.json in the newly written `folder`. It then writes SHA256SUMS, with the checksums
 * of all result files there.
 */
export function writeManifestAndChecksums(folder: string, manifest: unknown): void {
  writeJson(folder, RUN_MANIFEST_FILE, manifest);
  const names = readdirSync(folder)
    .sort()
    .flatMap((entry) => {
      if (isFolder(join(folder, entry))) return `${entry}/${CHECKSUMS_FILE}`;
      return RESULT_FILE_NAMES.includes(entry) && entry !== CHECKSUMS_FILE ? entry : [];
    });
  const lines = names.map((name) => `${newChecksumOf(join(folder, name))}  ${name}\n`);
  writeAtomically(join(folder, CHECKSUMS_FILE), lines);
}

/**
 * Returns the checksums of a result's files by file name. The values are null for a result from quorate 0.1.0
 * (stored format 1), which has no checksums. Throws a ResultsError if the checksums cannot be read.
 */
export function readResultChecksums(folder: string): Map<string, string | null> {
  const path = join(folder, CHECKSUMS_FILE);
  if (!entryExists(path)) {
    const names = format1FileNames(folder);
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
      if (name === undefined) throw damagedFileError(path, `line ${i + 1} is not a valid checksum entry`);
      return [name, checksum];
    }),
  );
}

/**
 * Returns the files listed in a folder's SHA256SUMS, even if the result is partial. Returns an empty list if
 * SHA256SUMS cannot be read.
 */
export function checksummedFiles(folder: string): string[] {
  return [...(unlessDamaged(() => readResultChecksums(folder))?.keys() ?? [])];
}

/**
 * Returns the variant subfolders that occur in `names`, which holds the file paths listed in a result's
 * SHA256SUMS.
 */
export function variantFoldersAmong(names: Iterable<string>): string[] {
  return [...names].filter((name) => name.endsWith(`/${CHECKSUMS_FILE}`)).map(dirname);
}

/**
 * Verifies the checksum of the result file `name` and returns its path. Throws a ResultsError if the file is
 * missing, unlisted or modified.
 */
export function verifiedResultFilePath(folder: string, name: string): string {
  const path = join(folder, name);
  const checksum = readResultChecksums(folder).get(name);
  if (checksum === undefined)
    throw damagedFileError(join(folder, CHECKSUMS_FILE), `it does not list ${name}`);
  if (name.includes("/") && !isFolder(dirname(path)))
    throw damagedFileError(dirname(path), "it is not a folder");
  if (checksum === null) {
    if (!name.includes("/")) sizeOfFile(path);
  } else if (checksumOf(path) !== checksum)
    throw damagedFileError(
      path,
      `its checksum does not match ${CHECKSUMS_FILE} (it was modified, or belongs to another run)`,
    );
  return path;
}

/**
 * Returns the subfolder with the results of `variant` in the comparison stored in `folder`. It first verifies
 * the checksum of the subfolder's SHA256SUMS, to make sure that the compared run has not been replaced.
 */
export function verifiedVariantFolder(folder: string, variant: string): string {
  return dirname(verifiedResultFilePath(folder, `${variant}/${CHECKSUMS_FILE}`));
}

/**
 * Returns a check that throws a ResultsError if the result in `folder` has been replaced since this call. Use
 * it before writing derived files, such as a report, next to the result.
 */
export function resultReplacementGuard(folder: string): () => void {
  const path = join(folder, CHECKSUMS_FILE);
  const now = () => entryExists(path) && textOfFile(path);
  const before = now();
  return () => {
    if (now() !== before)
      throw new ResultsError(
        `the results in ${folder} were replaced while they were being read; run the command again`,
      );
  };
}

/** Computes the checksum of a file that this process has written, and remembers it if the file is large. */
function newChecksumOf(path: string): string {
  const checksum = checksumOf(path);
  if (sizeOfFile(path) >= REMEMBERED_BYTES_MIN) WRITTEN.set(identityOf(path), checksum);
  return checksum;
}

/**
 * Returns a cache key for a file. The key stays the same if the file is renamed, and changes if the file is
 * modified or replaced.
 */
function identityOf(path: string): string {
  const { dev, ino, size, mtimeNs } = withFileErrorContext(path, "read", () =>
    statSync(path, { bigint: true }),
  );
  return `${dev} ${ino} ${size} ${mtimeNs}`;
}

/** Returns the SHA-256 hash of a regular file. */
export function checksumOf(path: string): string {
  const size = sizeOfFile(path);
  const known = size >= REMEMBERED_BYTES_MIN ? WRITTEN.get(identityOf(path)) : undefined;
  if (known !== undefined) return known;
  return withFileErrorContext(path, "read", () => sha256(chunksOf(path, size)));
}

function* chunksOf(path: string, size: number): Generator<Uint8Array> {
  const chunk = Buffer.allocUnsafe(Math.min(size + 1, 1 << 20));
  using opened = openFile(path, "r");
  for (let read = readSync(opened.descriptor, chunk); read > 0; read = readSync(opened.descriptor, chunk))
    yield chunk.subarray(0, read);
}
