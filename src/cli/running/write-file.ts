/**
 * Writes output files that the user names. Writes are atomic and never follow a symbolic link, which someone
 * else may have planted.
 */
import { accessSync, chmodSync, constants, lstatSync, writeFileSync } from "node:fs";
import { SHELL_STREAM_PATH } from "../../scenario/load/read-file.ts";
import { writeAtomically } from "../../storage/atomic-file.ts";
import { describeFileError, ResultsError, systemErrorCode } from "../../storage/results-error.ts";
import { UsageError } from "../../usage-error.ts";

const ERROR_MESSAGES: Readonly<Record<string, string>> = {
  ENOENT: "the parent folder does not exist; create it first",
  ENOTDIR: "the parent folder does not exist; create it first",
  EACCES: "permission denied; specify a writable file",
};

/**
 * Writes `text` to `file`. Throws a UsageError if that fails, or if the file exists and `replaces` is false.
 */
export function writeOutputFile(file: string, text: string, replaces = true): void {
  try {
    if (SHELL_STREAM_PATH.test(file)) writeFileSync(file, text);
    else {
      const mode = modeOf(file, replaces);
      writeAtomically(file, [text]);
      if (mode !== undefined) chmodSync(file, mode);
    }
  } catch (error) {
    const cause = error instanceof ResultsError ? error.cause : error;
    if (systemErrorCode(cause) === "") throw error;
    throw new UsageError(`${file}: ${ERROR_MESSAGES[systemErrorCode(cause)] ?? describeFileError(cause)}`);
  }
}

/**
 * Returns the permissions of the existing `file`, or undefined if there is none. Throws a UsageError if the
 * file must not be replaced.
 */
function modeOf(file: string, replaces: boolean): number | undefined {
  const existing = lstatSync(file, { throwIfNoEntry: false });
  if (existing === undefined) return undefined;
  const refused = (why: string) => new UsageError(`${file}: ${why}`);
  if (existing.isSymbolicLink())
    throw refused("this is a symbolic link, which quorate does not write through; specify a regular file");
  if (!existing.isFile())
    throw refused(
      `this is a ${existing.isDirectory() ? "folder" : "device or pipe"}; specify a regular file`,
    );
  if (!replaces) throw refused("the file already exists; use --force to overwrite it");
  accessSync(file, constants.W_OK);
  return existing.mode & 0o777;
}
