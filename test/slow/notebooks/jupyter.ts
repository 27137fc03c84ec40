/** Detects Jupyter's installed kernels and executes notebooks in them. */

import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { finished, PROGRAM } from "../../end-to-end/quorate.ts";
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
 * Executes a copy of the example notebook `name` in `folder`, with the built command on the PATH, and
 * returns the executed notebook. `edit` can change the copy first.
 */
export async function executeNotebook(
  name: string,
  folder: string,
  edit?: (copy: Notebook) => void,
): Promise<Notebook> {
  mkdirSync(folder, { recursive: true });
  const copy = readNotebook(pathOf(name));
  edit?.(copy);
  writeFileSync(join(folder, name), JSON.stringify(copy));
  const args = ["-m", "nbconvert", "--to", "notebook", "--execute", "--inplace", name];
  const bin = mkdtempSync(join(folder, "bin-"));
  symlinkSync(PROGRAM, join(bin, "quorate"));
  const PATH = [bin, process.env.PATH].join(delimiter);
  // Without NO_COLOR, the values that Deno displays contain escape codes.
  const env = {
    ...process.env,
    PATH,
    QUORATE_RUN: undefined,
    NO_COLOR: "1",
    DENO_TLS_CA_STORE: "mozilla,system",
  };
  const { code, stderr } = await finished(spawn(PYTHON, args, { env, cwd: folder }));
  if (code !== 0) throw new Error(stderr);
  return readNotebook(join(folder, name));
}
