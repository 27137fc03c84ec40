/** Whether a folder holds a result, or several beside each other. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { onDisk, ResultsError } from "../results-error.ts";
import { REQUEST_FILE, RUN_FILE, UNFINISHED } from "../run-folder.ts";
import { isFolder, isThere } from "./entries.ts";
import { listedIn } from "./replace.ts";

/** Folders of runs in a folder that is none itself, by name; undefined if it is one. ResultsError if there are none, or not yet. */
export function runsBesideEachOther(folder: string): string[] | undefined {
  const holdsRun = (name: string) => isThere(join(folder, name, RUN_FILE));
  if (holdsRun("")) return undefined;
  if (isThere(join(folder, UNFINISHED, REQUEST_FILE)))
    throw new ResultsError(`${folder} contains an unfinished run; complete it with quorate resume`);
  if (!existsSync(join(folder, "/")))
    throw new ResultsError(`${folder} is not a folder; specify the results folder of a run`);
  const entries = onDisk(folder, "read", () => readdirSync(folder));
  const runs = entries.filter((name) => isFolder(join(folder, name)) && holdsRun(name));
  // Otherwise they are what is left of a comparison.
  if (runs.length > 0 && listedIn(folder).length === 0) return runs.sort();
  throw new ResultsError(
    `${folder} contains no run (${RUN_FILE} is missing); specify a folder written by quorate run`,
  );
}
