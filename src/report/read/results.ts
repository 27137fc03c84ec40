/** Reads a results folder, which holds one run or several, into the data for its HTML report. */

import { join } from "node:path";
import type { ComparisonRecommendation } from "../../analysis/compare/choice.ts";
import { readRecommendation } from "../../analysis/compare/stored-choice.ts";
import type { Difference } from "../../analysis/study/differences/difference.ts";
import type { RunManifest } from "../../metrics/estimates/manifest.ts";
import { readManifest } from "../../metrics/estimates/read-manifest.ts";
import { verifiedResultFilePath, verifiedVariantFolder } from "../../storage/folder/checksums.ts";
import { readRows } from "../../storage/read-rows.ts";
import { ResultsError } from "../../storage/results-error.ts";
import { DIFFERENCES_TABLE } from "../../tables/tables.ts";
import { readRunReportData } from "./run.ts";
import type { RunReportData } from "./run-data.ts";

/** Several runs to be shown side by side. The first is the baseline. */
export interface SeveralRuns {
  readonly kind: "several";
  readonly runs: readonly RunReportData[];
  /** The paired differences, or undefined if the runs were not simulated as a comparison. */
  readonly differences: readonly Difference[] | undefined;
  readonly recommendation?: ComparisonRecommendation;
}

export type ReportableResults = { readonly kind: "run"; readonly run: RunReportData } | SeveralRuns;

/** Reads `folder`. Rejects with a ResultsError if its results are missing or damaged. */
export async function readResultsForReport(folder: string): Promise<ReportableResults> {
  const found = readManifest(folder);
  if (found.kind === "run") return { kind: "run", run: await readRunReportData(folder, found.run) };
  const folders =
    found.kind === "comparison"
      ? found.comparison.variants.map((variant) => verifiedVariantFolder(folder, variant.folder))
      : found.folders.map((name) => join(folder, name));
  if (folders.length === 0) throw new ResultsError(`${folder}: no design of this comparison was finished`);
  const runs: RunReportData[] = [];
  for (const runFolder of folders) runs.push(await readRunReportData(runFolder, readRunManifest(runFolder)));
  const differences =
    found.kind === "comparison"
      ? await readRows(verifiedResultFilePath(folder, DIFFERENCES_TABLE.file), DIFFERENCES_TABLE)
      : undefined;
  const results = runs.map(({ result }) => result);
  const recommendation = differences && readRecommendation(folder, results, differences);
  return { kind: "several", runs, differences, recommendation };
}

/** Returns the manifest of the run in `runFolder`. Throws a ResultsError for any other folder. */
export function readRunManifest(runFolder: string): RunManifest {
  const manifest = readManifest(runFolder);
  if (manifest.kind !== "run") throw new ResultsError(`${runFolder} is not the folder of a run`);
  return manifest.run;
}
