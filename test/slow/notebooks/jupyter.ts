/** Detects Jupyter's installed kernels and executes notebooks in them. */

import { finished } from "../../end-to-end/quorate.ts";
import { execFileSync, spawn } from "../../support/processes.ts";
import { hasPython, hasTool, PYTHON } from "../../support/tools.ts";
import { type Notebook, pathOf, readNotebook } from "./notebook.ts";

/**
 * Returns whether nbconvert and the Jupyter kernel `name` are installed. Like `hasTool`, it throws in CI if
 * they are not.
 */
export function hasKernel(name: string): boolean {
  if (!hasPython("nbconvert", "jupyter_client")) return false;
  const list = execFileSync(PYTHON, ["-m", "jupyter_client.kernelspecapp", "list", "--json"], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "ignore"],
  });
  const isInstalled = name in JSON.parse(list).kernelspecs;
  return hasTool(`the Jupyter kernel ${name}`, isInstalled, ".ci/notebooks installs it.");
}

/**
 * Executes the example notebook `name` on the results in `comparison`, and returns the executed copy, which
 * it writes to `folder`.
 */
export async function executeNotebook(name: string, comparison: string, folder: string): Promise<Notebook> {
  const args = ["--to", "notebook", "--execute", pathOf(name), "--output-dir", folder];
  // Without NO_COLOR, the values that Deno displays contain escape codes.
  const env = { ...process.env, QUORATE_RUN: comparison, NO_COLOR: "1" };
  const { code, stderr } = await finished(spawn(PYTHON, ["-m", "nbconvert", ...args], { env }));
  if (code !== 0) throw new Error(stderr);
  return readNotebook(`${folder}/${name}`);
}
