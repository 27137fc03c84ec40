/** Runs git in the repository that a scenario belongs to. */
import { spawnSync } from "node:child_process";
import { TABLE_FILE_BYTES_MAX } from "../../scenario/input-files.ts";
import { systemErrorCode } from "../../storage/results-error.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * Matches the environment variables that locate a repository. A Git hook inherits them, but they are valid
 * only in the folder in which Git started the hook.
 */
const LOCATION = /^GIT_(DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|PREFIX)$/;

export class GitRepository {
  readonly root: string;
  readonly #env: NodeJS.ProcessEnv;

  constructor(root: string, inheritsLocation = false) {
    this.root = root;
    this.#env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => inheritsLocation || !LOCATION.test(name)),
    );
  }

  /**
   * Returns the repository that contains `folder`. If that repository is a submodule of the working
   * directory's repository, returns the latter instead, because the user's revision refers to the outer
   * repository.
   */
  static around(folder: string): GitRepository | undefined {
    const rootOf = (path: string, inherits = false): string | undefined =>
      new GitRepository(path, inherits).text("rev-parse", "--show-toplevel");
    const [own, working] = [rootOf(folder), rootOf(".")];
    for (
      let root = own;
      root;
      root = new GitRepository(root).text("rev-parse", "--show-superproject-working-tree")
    )
      if (root === working) return new GitRepository(root);
    const root = own ?? rootOf(folder, true);
    return root === undefined ? undefined : new GitRepository(root, own === undefined);
  }

  /** Returns the output of a git command, or undefined if it fails. */
  bytes(...args: string[]): Buffer | undefined {
    const { status, stdout, error } = spawnSync("git", ["--literal-pathspecs", "-C", this.root, ...args], {
      maxBuffer: TABLE_FILE_BYTES_MAX,
      env: this.#env,
    });
    if (error !== undefined && systemErrorCode(error) === "ENOENT")
      throw new UsageError("--against needs git; install it");
    return status === 0 ? stdout : undefined;
  }

  text(...args: string[]): string | undefined {
    return this.bytes(...args)
      ?.toString()
      .trimEnd();
  }
}
