/**
 * Decides which scenarios may reuse a default results folder. Scripts for 0.1.0 find results by scenario name
 * alone, so all 0.1.0 files with the same name share a folder. A converted file keeps its folder.
 */
import type { Model } from "../../model/model.ts";

const LEGACY = "(in the language of 0.1.0)\n";

/** Returns the content of source.txt: the `source` lines that name the files, plus a marker for 0.1.0. */
export function markOf(source: string, models: readonly Model[]): string {
  return models.some(({ legacy }) => legacy !== undefined) ? source + LEGACY : source;
}

/** Returns whether a run with `mark` may replace the results in a folder whose source.txt is `found`. */
export function mayReplaceResults(found: string, mark: string): boolean {
  const isSameSource = found.replace(LEGACY, "") === mark.replace(LEGACY, "");
  return isSameSource || (found.endsWith(LEGACY) && mark.endsWith(LEGACY));
}
