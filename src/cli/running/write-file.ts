/** Files that a person names for writing: whole or not at all, and never through a link, which somebody else may have laid. */
import { accessSync, chmodSync, constants, lstatSync, writeFileSync } from "node:fs";
import { STREAM } from "../../scenario/load/read-file.ts";
import { codeOf, ResultsError, reasonOf } from "../../storage/results-error.ts";
import { writeWhole } from "../../storage/whole-file.ts";
import { UsageError } from "../../usage-error.ts";

const WHY: Readonly<Record<string, string>> = {
  ENOENT: "the parent folder does not exist; create it first",
  ENOTDIR: "the parent folder does not exist; create it first",
  EACCES: "permission denied; specify a writable file",
};

/** A UsageError says why it cannot be, also when the file is there and not to be replaced. */
export function writeNamedFile(file: string, text: string, replaces = true): void {
  try {
    if (STREAM.test(file)) writeFileSync(file, text);
    else {
      const mode = modeOf(file, replaces);
      writeWhole(file, [text]);
      if (mode !== undefined) chmodSync(file, mode);
    }
  } catch (error) {
    const cause = error instanceof ResultsError ? error.cause : error;
    if (codeOf(cause) === "") throw error;
    throw new UsageError(`${file}: ${WHY[codeOf(cause)] ?? reasonOf(cause)}`);
  }
}

/** The permissions of the file that is replaced, if there is one; UsageError for what is not to be replaced. */
function modeOf(file: string, replaces: boolean): number | undefined {
  const there = lstatSync(file, { throwIfNoEntry: false });
  if (there === undefined) return undefined;
  const refused = (why: string) => new UsageError(`${file}: ${why}`);
  if (there.isSymbolicLink())
    throw refused("this is a symbolic link, which quorate does not write through; specify a regular file");
  if (!there.isFile())
    throw refused(`this is a ${there.isDirectory() ? "folder" : "device or pipe"}; specify a regular file`);
  if (!replaces) throw refused("the file already exists; use --force to overwrite it");
  accessSync(file, constants.W_OK);
  return there.mode & 0o777;
}
