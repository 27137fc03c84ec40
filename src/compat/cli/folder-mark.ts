/**
 * Stops a run from overwriting another scenario file's results in a default results folder. There is one
 * exception: files in the 0.1.0 format may overwrite each other's results. Scripts written for that release
 * expect files with the same scenario name to share a folder. A file upgraded by `quorate convert` may still
 * overwrite its own results.
 */
import type { Model } from "../../model/model.ts";

const LEGACY = "(in the language of 0.1.0)\n";

/**
 * Returns the content of source.txt, which records the scenario files that a results folder was written for.
 * `source` is the text that names those files. A marker line is appended if any of them is in the 0.1.0
 * format.
 */
export function resultsOriginMarkerText(source: string, models: readonly Model[]): string {
  return models.some(({ legacy }) => legacy !== undefined) ? source + LEGACY : source;
}

/**
 * Returns whether a new run may overwrite the results in a default output folder. A folder's source.txt
 * records where its results came from. `found` is the existing text of that file, and `mark` is the text that
 * the new run would write.
 */
export function mayReplaceResults(found: string, mark: string): boolean {
  const isSameSource = found.replace(LEGACY, "") === mark.replace(LEGACY, "");
  return isSameSource || (found.endsWith(LEGACY) && mark.endsWith(LEGACY));
}
