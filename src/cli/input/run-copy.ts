/** Handles the copy of a scenario in a results folder, which is named after its run rather than its file. */
import { basename, dirname, join } from "node:path";
import { textOfFile } from "../../storage/folder/entries.ts";
import { RUN_FILE, SCENARIO_FILE } from "../../storage/run-folder.ts";

/** Returns the scenario override `{name}` if `file` is the copy in a results folder, and otherwise `{}`. */
export function nameInRun(file: string): { readonly name?: string } {
  if (basename(file) !== SCENARIO_FILE) return {};
  try {
    const { name } = JSON.parse(textOfFile(join(dirname(file), RUN_FILE))).scenario;
    return typeof name === "string" ? { name } : {};
  } catch {
    return {};
  }
}
