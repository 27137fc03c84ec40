/** What a folder holds, as data for a page: a run, or several beside each other. */
import { join } from "node:path";
import type { Difference } from "../../analysis/compare/comparison.ts";
import { readManifest } from "../../metrics/estimates/read-manifest.ts";
import { checked, checkedVariant } from "../../storage/folder/checksums.ts";
import { readRows } from "../../storage/read-rows.ts";
import { ResultsError } from "../../storage/results-error.ts";
import { DIFFERENCES } from "../../tables/tables.ts";
import { readRun } from "./run.ts";
import type { RunData } from "./run-data.ts";

/** Runs beside each other, of which the first is the baseline. */
export interface SeveralRuns {
  readonly kind: "several";
  readonly runs: readonly RunData[];
  /** Undefined when they were not compared: they share no histories. */
  readonly differences: readonly Difference[] | undefined;
}

export type Results = { readonly kind: "run"; readonly run: RunData } | SeveralRuns;

/** Rejects with a ResultsError for a folder that holds no results or damaged ones. */
export async function readResults(folder: string): Promise<Results> {
  const found = readManifest(folder);
  if (found.kind === "run") return { kind: "run", run: await readRun(folder, found.run) };
  const folders =
    found.kind === "comparison"
      ? found.comparison.variants.map((one) => checkedVariant(folder, one.folder))
      : found.folders.map((name) => join(folder, name));
  if (folders.length === 0) throw new ResultsError(`${folder}: no variant of this comparison was finished`);
  const runs: RunData[] = [];
  for (const own of folders) runs.push(await readVariant(own));
  const differences =
    found.kind === "comparison" ? await readRows(checked(folder, DIFFERENCES.file), DIFFERENCES) : undefined;
  return { kind: "several", runs, differences };
}

async function readVariant(own: string): Promise<RunData> {
  const manifest = readManifest(own);
  if (manifest.kind !== "run") throw new ResultsError(`${own} is not the folder of a run`);
  return readRun(own, manifest.run);
}
