/** The output of `quorate compare --json`: each run, the paired differences and the conclusions. */
import { join } from "node:path";
import type { CompareOutcome } from "../../analysis/compare/compare.ts";
import { studyWarnings } from "../../analysis/study/warnings.ts";
import { leadingManifestFields } from "../../metrics/estimates/manifest.ts";
import { variantFolderName } from "../../storage/folder/variant-folder.ts";
import { version } from "../../version.ts";
import { conclusionsOfRuns } from "../views/compare/conclusion.ts";
import { rebalancingRecommendationText } from "../views/compare/rebalancing.ts";
import { precisionShortfallJson, runJson } from "./run.ts";

export function compareJson(outcome: CompareOutcome, folder: string): Record<string, unknown> {
  const { runs, notRun, differences, recommendation, interrupted } = outcome;
  const [first] = runs;
  return {
    ...leadingManifestFields(version()),
    command: "compare",
    folder,
    ...(first !== undefined && { seed: first.run.seed, confidence: first.run.confidence }),
    interrupted,
    ...precisionShortfallJson(runs, folder),
    conclusions: conclusionsOfRuns(runs, differences),
    recommendation: recommendation ?? null,
    rebalancing: (recommendation?.rebalancing ?? []).map((advice) => ({
      ...advice,
      sentence: rebalancingRecommendationText(advice, outcome),
    })),
    differences,
    runs: runs.map((result) =>
      runJson(result, join(folder, variantFolderName(result.run.scenario.name)), true),
    ),
    not_run: notRun,
    diagnostics: studyWarnings(runs, outcome.omittedInputs),
  };
}
