/**
 * Decides which scenarios may write to an existing default results folder. Scripts written for release 0.1.0
 * find results by scenario name alone, so all scenario files in the 0.1.0 format that have the same scenario
 * name share one folder. A file still uses that folder after `quorate convert` has upgraded it.
 */
import type { Model } from "../../model/model.ts";

const LEGACY = "(in the language of 0.1.0)\n";

/**
 * Returns the content of source.txt, which records the owner of a results folder: the `source` lines that
 * name the scenario files, plus a marker if they are in the 0.1.0 format.
 */
export function markOf(source: string, models: readonly Model[]): string {
  return models.some(({ legacy }) => legacy !== undefined) ? source + LEGACY : source;
}

/**
 * Returns whether a run may replace the results in a default folder. `mark` is the source.txt that the run
 * would write, and `found` is the folder's existing one.
 */
export function mayReplaceResults(found: string, mark: string): boolean {
  const isSameSource = found.replace(LEGACY, "") === mark.replace(LEGACY, "");
  return isSameSource || (found.endsWith(LEGACY) && mark.endsWith(LEGACY));
}
