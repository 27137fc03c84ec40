/**
 * Decides which scenarios may write to an existing default results folder. Scripts written for release 0.1.0
 * find results by scenario name alone, so all scenario files in the 0.1.0 format that have the same scenario
 * name share one folder. A file still uses that folder after `quorate convert` has upgraded it.
 */
import type { Model } from "../../model/model.ts";

const LEGACY = "(in the language of 0.1.0)\n";

/**
 * Returns the content of source.txt, which records the scenario files that a results folder was written for.
 * It is `source`, the lines that name those files, plus a marker if any of them is in the 0.1.0 format.
 */
export function markOf(source: string, models: readonly Model[]): string {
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
