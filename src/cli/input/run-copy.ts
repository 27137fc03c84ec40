/** Copies of scenarios in the folders of runs: they go by the name that was run, not by that of their file. */
import { basename, dirname, join } from "node:path";
import { textOfFile } from "../../storage/folder/entries.ts";
import { RUN_FILE, SCENARIO_FILE } from "../../storage/run-folder.ts";

/** `{name}` of such a copy, as a change of the scenario; nothing of any other file. */
export function nameInRun(file: string): { readonly name?: string } {
  if (basename(file) !== SCENARIO_FILE) return {};
  try {
    const { name } = JSON.parse(textOfFile(join(dirname(file), RUN_FILE))).scenario;
    return typeof name === "string" ? { name } : {};
  } catch {
    return {};
  }
}
