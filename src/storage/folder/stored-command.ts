/** Identifies the command that wrote a results folder, without verifying the results. */
import { join } from "node:path";
import { REQUEST_FILE, RUN_MANIFEST_FILE, UNFINISHED_FOLDER } from "../run-folder.ts";
import { textOfFile } from "./entries.ts";

const CONTENTS: Readonly<Record<string, string>> = {
  run: "the result of a single run",
  compare: "a comparison",
  sweep: "a sweep",
  contingency: "a contingency analysis",
  advise: "advice",
  size: "a sizing",
  batch: "a batch",
};

/**
 * Returns the `command` of the finished or unfinished result in `folder`, such as "run" or "batch". Returns
 * undefined if the folder has no readable result.
 */
export function commandOfStoredResult(folder: string): string | undefined {
  for (const file of [RUN_MANIFEST_FILE, REQUEST_FILE, join(UNFINISHED_FOLDER, REQUEST_FILE)]) {
    try {
      const stored = JSON.parse(textOfFile(join(folder, file)));
      const { command } = stored.request ?? stored;
      if (Object.hasOwn(CONTENTS, command)) return command;
    } catch {
      // The file is missing or damaged, so try the next one.
    }
  }
  return undefined;
}

/**
 * Returns the error message for refusing to overwrite `folder`, which already holds the result of `command`.
 */
export function folderOccupiedMessage(folder: string, command: string): string {
  return `${folder} already holds ${CONTENTS[command]}; choose another folder with --out`;
}
