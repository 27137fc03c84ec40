/**
 * Who may reuse a default results folder. Scripts of 0.1.0 find results by the scenario's name alone, so all files of that
 * release share the folder of a name. A file keeps its folder when it is converted.
 */
import type { Model } from "../../model/model.ts";

const LEGACY = "(in the language of 0.1.0)\n";

/** The text of source.txt, from the lines that name the files. */
export function markOf(source: string, models: readonly Model[]): string {
  return models.some(({ legacy }) => legacy !== undefined) ? source + LEGACY : source;
}

/** Whether a run with `mark` may replace the results in a folder whose source.txt is `found`. */
export function isOwnMark(found: string, mark: string): boolean {
  const isSameSource = found.replace(LEGACY, "") === mark.replace(LEGACY, "");
  return isSameSource || (found.endsWith(LEGACY) && mark.endsWith(LEGACY));
}
