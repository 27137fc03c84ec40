/** Reads a scenario, and the files that it names, as they were at a Git revision. */

import { realpathSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import type { ReloadableScenario } from "../../model/uncertainty/uncertain-parameters.ts";
import { SCENARIO_BYTES_MAX } from "../../scenario/input-files.ts";
import { readReferencedText } from "../../scenario/load/files.ts";
import { type ResolvedScenario, readScenario } from "../../scenario/load/load.ts";
import {
  isInFolder,
  MB,
  readReferencedFile,
  requireAllowedPath,
  UnreadableFileError,
} from "../../scenario/load/read-file.ts";
import { quoteForTerminal } from "../../scenario/logs/problems.ts";
import { decodeText } from "../../text/decode.ts";
import { UsageError } from "../../usage-error.ts";
import { GitRepository } from "./git.ts";

const LINKS_MAX = 40;
const LINK_MODE = "120000";

/** The files of a repository at one revision. `id` names a Git tree or commit. */
interface RevisionTree {
  readonly repository: GitRepository;
  readonly id: string;
}

/**
 * Loads the scenario as it was at `revision`. In the result, `old` is that version and is absent if the
 * scenario is new, and `isAhead` is true if `revision` has commits that HEAD lacks. Throws a UsageError if
 * there is no such revision, and a ScenarioError if the old version is invalid.
 */
export function scenarioAtRevision(
  revision: string,
  written: ReloadableScenario,
): { readonly old?: ResolvedScenario; readonly isAhead: boolean } {
  const { fileName: file } = written;
  const current = join(realpathSync(dirname(file)), basename(file));
  const repository = GitRepository.around(dirname(current));
  if (repository === undefined)
    throw new UsageError(`${file} is not in a Git repository that git can read; compare two files instead`);
  const id = revision.startsWith("-")
    ? undefined
    : repository.text("rev-parse", "--verify", `${revision}^{tree}`);
  if (id === undefined)
    throw new UsageError(
      `--against: there is no revision ${quoteForTerminal(revision)}; in a shallow clone, fetch it first`,
    );
  const tree = { repository, id };
  const isAhead = Boolean(repository.text("rev-list", "-1", `HEAD..${revision}^{commit}`));

  /**
   * Reads a file at the revision, following symbolic links as they were at that revision. Calls `check` on
   * every path that it visits.
   */
  const read = (start: string, maxBytes: number, check?: (path: string) => void): Buffer | undefined => {
    for (let links = 0, path = start; links < LINKS_MAX; links++) {
      check?.(path);
      // A file outside the repository has no history, so its current content is used.
      if (!isInFolder(repository.root, path)) return readReferencedFile(path, file, maxBytes);
      const entry = entryAt(tree, path, maxBytes);
      if (typeof entry !== "string") return entry;
      path = entry;
    }
    throw new UnreadableFileError("the path contains a symbolic link loop");
  };

  try {
    const path = read(current, SCENARIO_BYTES_MAX) ? current : formerPathOf(tree, current);
    const bytes = path && read(path, SCENARIO_BYTES_MAX);
    if (!bytes) return { isAhead };
    const folder = dirname(path);
    const readNamed = (name: string, _scenario: string, maxBytes: number): Buffer => {
      const named = read(resolve(folder, name), maxBytes, (each) => requireAllowedPath(folder, each));
      if (named !== undefined) return named;
      throw new UnreadableFileError(
        `there is no such file at ${revision}; commit it, or check it with quorate run`,
      );
    };
    const shown = path === current ? file : relative(".", path);
    const old = readScenario(
      {
        ...written,
        text: decodeText(bytes),
        fileName: `${revision}:${dirname(shown)}/${basename(shown)}`,
        files: {},
      },
      { textOf: (...where) => readReferencedText(...where, readNamed) },
    );
    return { old, isAhead };
  } catch (error) {
    throw error instanceof UnreadableFileError ? new UsageError(`${file}: ${error.message}`) : error;
  }
}

/**
 * Returns the content of `path` at the revision, or undefined if it does not exist there. If the path passes
 * through a symbolic link, it returns the path that the link leads to instead.
 */
function entryAt(
  { repository, id }: RevisionTree,
  path: string,
  maxBytes: number,
): Buffer | string | undefined {
  const steps = relative(repository.root, path).split(sep);
  const lacking = (): Error =>
    new UnreadableFileError(
      'git lacks its earlier version; fetch the history, and run "git submodule update --init" for a submodule',
    );
  for (let depth = 1; depth <= steps.length; depth++) {
    const entry = repository.text("ls-tree", "--long", id, "--", steps.slice(0, depth).join("/"));
    if (entry === undefined) throw lacking();
    const [mode, type, object, size] = entry.split(/\s+/);
    const reached = join(repository.root, ...steps.slice(0, depth));
    if (type === "tree") continue;
    if (type === "commit")
      return entryAt({ repository: new GitRepository(reached), id: object }, path, maxBytes);
    if (type !== "blob") break;
    if (Number(size) > maxBytes)
      throw new UnreadableFileError(`the file is too large; the maximum is ${maxBytes / MB} MB`);
    const bytes = repository.bytes("cat-file", "blob", object);
    if (bytes === undefined) throw lacking();
    if (mode === LINK_MODE) return resolve(dirname(reached), bytes.toString(), ...steps.slice(depth));
    return depth === steps.length ? bytes : undefined;
  }
  return undefined;
}

/** Returns the file's former path according to Git's rename detection, or undefined if the file is new. */
function formerPathOf({ repository, id }: RevisionTree, path: string): string | undefined {
  const name = relative(repository.root, path).split(sep).join("/");
  // A file that Git ignores is refused, because it would count as new in every pull request, and so would
  // never be compared.
  if (repository.text("ls-files", "--others", "--ignored", "--exclude-standard", "--", name))
    throw new UnreadableFileError(
      "Git ignores this file, so it has no earlier version; commit it, or check it with quorate run",
    );
  const moves =
    repository.text("diff-index", "--find-renames=30%", "--diff-filter=R", "--name-status", "-z", id) ?? "";
  const move = [...moves.matchAll(/R\d+\0([^\0]+)\0([^\0]+)/g)].find(([, , to]) => to === name);
  return move && join(repository.root, move[1]);
}
