/** Tells what an interrupted command has saved for `quorate resume`. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { isFolder } from "../../storage/folder/entries.ts";
import {
  CHECKPOINT_NAME_PATTERN,
  PILOT_FILE_EXTENSION,
  UNFINISHED_FOLDER,
} from "../../storage/run-folder.ts";

/** The most advanced work that was saved. */
export type SavedWork = "replications" | "pilots" | "nothing";

export function savedWorkIn(resultsFolders: readonly string[]): SavedWork {
  const names = resultsFolders
    .map((folder) => join(folder, UNFINISHED_FOLDER))
    .flatMap((unfinished) => (isFolder(unfinished) ? readdirSync(unfinished) : []));
  if (names.some((name) => CHECKPOINT_NAME_PATTERN.test(name))) return "replications";
  return names.some((name) => name.endsWith(PILOT_FILE_EXTENSION)) ? "pilots" : "nothing";
}
