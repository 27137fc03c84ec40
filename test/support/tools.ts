/**
 * Detects tools that some tests need and that `npm ci` does not install. A missing tool fails the tests in
 * CI, where `.ci/run` installs all of them. On any other machine the tests that need it are skipped, and a
 * message says so.
 *
 *     test.runIf(hasProgram("zsh"))("...", () => { ... });
 */

import { docsMode } from "./generated-files.ts";
import { spawnSync } from "./processes.ts";

/** The Python that tests run. `.ci/notebooks` installs one that has all the modules they need. */
export const PYTHON: string = process.env.QUORATE_PYTHON ?? "python3";

/**
 * Returns `isInstalled`. If the tool is missing, throws in CI, `docs:update` and `docs:check`, and elsewhere
 * prints the tool's name and `installHint`.
 */
export function hasTool(name: string, isInstalled: boolean, installHint: string): boolean {
  if (isInstalled) return true;
  if (docsMode() !== undefined)
    throw new Error(`${name} is missing, and docs:${docsMode()} needs it for this page. ${installHint}`);
  if (!["", "false", "0"].includes(process.env.CI ?? "")) {
    throw new Error(`${name} is missing, and CI does not skip the tests that need it. ${installHint}`);
  }
  process.stderr.write(`SKIPPED: the tests that need ${name}, which is missing. ${installHint}\n`);
  return false;
}

/**
 * Returns whether the program `name` is found in `path`, by running it with `--version`. Like `hasTool`, it
 * throws in CI if the program is missing.
 */
export function hasProgram(name: string, path: string | undefined = process.env.PATH): boolean {
  const { error } = spawnSync(name, ["--version"], { env: { ...process.env, PATH: path }, stdio: "ignore" });
  return hasTool(name, error === undefined, "Install it with your system's package manager.");
}

/** Returns whether `PYTHON` can import all of `modules`. Like `hasTool`, it throws in CI if not. */
export function hasPython(...modules: readonly string[]): boolean {
  const program = modules.map((name) => `import ${name}`).join("\n");
  const { status } = spawnSync(PYTHON, ["-c", program], { stdio: "ignore" });
  const name = modules.length === 0 ? PYTHON : `${PYTHON} with ${modules.join(", ")}`;
  return hasTool(name, status === 0, "Set QUORATE_PYTHON to a suitable Python; .ci/notebooks installs one.");
}
