/** Reads a scenario, and the files that it names, as they were at a Git revision. */
import { spawnSync } from "node:child_process";
import { realpathSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import type { WrittenScenario } from "../../model/uncertain-parameters.ts";
import { SCENARIO_MAX, TABLE_MAX } from "../../scenario/input-files.ts";
import { readReferencedText } from "../../scenario/load/files.ts";
import { type Resolved, readScenario } from "../../scenario/load/load.ts";
import {
  isInFolder,
  MB,
  readReferencedFile,
  requireAllowed,
  UnreadableFileError,
} from "../../scenario/load/read-file.ts";
import { quoted } from "../../scenario/logs/problems.ts";
import { codeOf } from "../../storage/results-error.ts";
import { decodeText } from "../../text/decode.ts";
import { UsageError } from "../../usage-error.ts";

const LINKS_MAX = 40;
const LINK_MODE = "120000";

function git(folder: string, ...args: string[]): Buffer | undefined {
  const { status, stdout, error } = spawnSync("git", ["--literal-pathspecs", "-C", folder, ...args], {
    maxBuffer: TABLE_MAX,
  });
  if (error !== undefined && codeOf(error) === "ENOENT")
    throw new UsageError("--against needs git; install it");
  return status === 0 ? stdout : undefined;
}

/**
 * Throws a UsageError if there is no such revision or file, and a ScenarioError if that version is invalid.
 */
export function scenarioAtRevision(revision: string, written: WrittenScenario): Resolved {
  const { fileName: file } = written;
  const folder = realpathSync(dirname(file));
  const root = git(folder, "rev-parse", "--show-toplevel")?.toString().trimEnd();
  if (root === undefined)
    throw new UsageError(`${file} is not in a Git repository that git can read; compare two files instead`);
  const tree = revision.startsWith("-")
    ? undefined
    : git(root, "rev-parse", "--verify", `${revision}^{tree}`)?.toString().trim();
  if (tree === undefined)
    throw new UsageError(
      `--against: there is no revision ${quoted(revision)}; in a shallow clone, fetch it first`,
    );

  /** Follows the revision's own links, and calls `check` on every path that they lead to. */
  const read = (path: string, maxBytes: number, check: (path: string) => void, links = 0): Buffer => {
    check(path);
    // A file outside the repository has only one version.
    if (!isInFolder(root, path)) return readReferencedFile(path, file, maxBytes);
    const steps = relative(root, path).split(sep);
    for (let depth = 1; depth <= steps.length && links < LINKS_MAX; depth++) {
      const entry = git(root, "ls-tree", "--long", tree, "--", steps.slice(0, depth).join("/"));
      const [mode, type, id, size] = String(entry).split(/\s+/);
      if (type === "tree") continue;
      if (Number(size) > maxBytes)
        throw new UnreadableFileError(`the file is too large; the maximum is ${maxBytes / MB} MB`);
      const bytes = type === "blob" ? git(root, "cat-file", "blob", id) : undefined;
      if (bytes !== undefined && mode === LINK_MODE)
        return read(
          resolve(root, ...steps.slice(0, depth - 1), bytes.toString(), ...steps.slice(depth)),
          maxBytes,
          check,
          links + 1,
        );
      if (bytes !== undefined && depth === steps.length) return bytes;
      break;
    }
    throw new UnreadableFileError(
      `there is no such file at ${revision}; commit it, or check it with quorate run`,
    );
  };

  const readNamed = (name: string, _scenario: string, maxBytes: number): Buffer =>
    read(resolve(folder, name), maxBytes, (path) => requireAllowed(folder, path));
  try {
    const text = decodeText(read(join(folder, basename(file)), SCENARIO_MAX, () => {}));
    return readScenario(
      { ...written, text, fileName: `${revision}:${dirname(file)}/${basename(file)}`, files: {} },
      { textOf: (...where) => readReferencedText(...where, readNamed) },
    );
  } catch (error) {
    throw error instanceof UnreadableFileError ? new UsageError(`${file}: ${error.message}`) : error;
  }
}
