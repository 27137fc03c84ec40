/** run.json read back and checked. */
import { z } from "zod";
import { checked, readJson } from "../../results/folder/checksums.ts";
import { runsBesideEachOther } from "../../results/folder/runs.ts";
import { ResultsError } from "../../results/results-error.ts";
import { RUN_FILE } from "../../results/run-folder.ts";
import { COMPARISON, type ComparisonManifest, RUN, RUN_FORMAT, type RunManifest } from "./manifest.ts";

/** Read first, as all else depends on it. */
const KIND = z.object({ version: z.number(), command: z.string().max(20) });

/** What a folder holds: a run, a comparison of runs, or runs beside each other that nothing was written about. */
export type Manifest =
  | { readonly kind: "run"; readonly run: RunManifest }
  | { readonly kind: "comparison"; readonly comparison: ComparisonManifest }
  | { readonly kind: "side by side"; readonly folders: readonly string[] };

/** Reads it. ResultsError when the folder holds no results, those of another command, or newer ones than are known. */
export function readManifest(folder: string): Manifest {
  const folders = runsBesideEachOther(folder);
  if (folders !== undefined) return { kind: "side by side", folders };
  const file = checked(folder, RUN_FILE);
  const { version, command } = readJson(file, KIND);
  if (version > RUN_FORMAT) {
    throw new ResultsError(
      `${file} has format ${version}, written by a newer quorate; this one reads up to ${RUN_FORMAT}`,
    );
  }
  switch (command) {
    case "run":
      return { kind: "run", run: readJson(file, RUN) };
    case "compare":
      return { kind: "comparison", comparison: readJson(file, COMPARISON) };
    default:
      throw new ResultsError(`${folder} is of quorate ${command}; a report is made of a run or a comparison`);
  }
}
