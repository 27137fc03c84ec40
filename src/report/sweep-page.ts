/** The HTML report of a sweep, built from its results folder alone. */
import { join } from "node:path";
import { textOfFile } from "../results/folder/entries.ts";
import { RUN_FILE } from "../results/run-folder.ts";
import { renderHtml } from "./document/html.tsx";
import { readSweep } from "./read/sweep.ts";
import { sweepReport } from "./views/sweep/sweep.ts";

/** Rejects with a ResultsError if a file of the sweep is missing or damaged. */
export async function sweepPage(folder: string): Promise<string> {
  return renderHtml(sweepReport(await readSweep(folder)), "quorate sweep report");
}

/** Returns false if run.json is missing or unreadable, so that the reader of runs reports the problem. */
export function isSweepFolder(folder: string): boolean {
  try {
    return JSON.parse(textOfFile(join(folder, RUN_FILE))).command === "sweep";
  } catch {
    return false;
  }
}
