/**
 * Implements `quorate compare`: runs each design with common random numbers, stores it in a separate folder,
 * and computes the paired differences.
 */

import { join } from "node:path";
import { leadingManifestFields } from "../../metrics/estimates/manifest.ts";
import { metricRows } from "../../metrics/estimates/metric-rows.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import { parameterUncertaintyOf } from "../../model/uncertainty/uncertain-parameters.ts";
import type { ActiveRun, CompiledScenario, FinishedRun } from "../../runner/active-run.ts";
import { holdsRequestedResult } from "../../runner/checkpoints/finished.ts";
import { forEachDesign } from "../../runner/evaluation/evaluation.ts";
import type { MultiRunOptions } from "../../runner/options.ts";
import { buildStoredRequest, simulateRuns } from "../../runner/run-study.ts";
import { readRunResult } from "../../runner/stored/read-result.ts";
import {
  verifiedResultFilePath,
  verifiedVariantFolder,
  writeManifestAndChecksums,
} from "../../storage/folder/checksums.ts";
import { removeEmptyFolders } from "../../storage/folder/entries.ts";
import { prepareResultsFolder } from "../../storage/folder/prepare.ts";
import { variantFolderName } from "../../storage/folder/variant-folder.ts";
import { readRows } from "../../storage/read-rows.ts";
import { writeRows } from "../../storage/write-rows.ts";
import { DIFFERENCES_TABLE } from "../../tables/tables.ts";
import { designsOfScenarios } from "../study/designs-table.ts";
import type { Difference } from "../study/differences/difference.ts";
import { writeStudyTables } from "../study/tables.ts";
import { type ComparisonRecommendation, recommendDesign } from "./choice.ts";
import { compareDesigns, servicesWithUnseenFailures } from "./comparison.ts";
import { readRecommendation } from "./stored-choice.ts";

export interface ComparisonSetup extends MultiRunOptions {
  /** For each service that a design renamed, maps the new name to the name in the baseline. */
  readonly formerNames?: ReadonlyMap<string, string>;
  /** Set if the designs are versions of one scenario, between which there is nothing to choose. */
  readonly areVersions?: true;
}

export interface CompareOutcome {
  /** The result of each design, in input order. Some are missing if the comparison was interrupted. */
  readonly runs: readonly Result[];
  /** The names of the designs that were not run because of an interruption. */
  readonly notRun: readonly string[];
  readonly differences: readonly Difference[];
  readonly recommendation?: ComparisonRecommendation;
  readonly interrupted: boolean;
  /** Whether this comparison replaced an earlier one in the results folder. */
  readonly replaced: boolean;
  /** Set if the results folder held this comparison, so that nothing was simulated. */
  readonly isReused?: true;
  /** The number of inputs that differ between the designs but are left out of designs.arrow. */
  readonly omittedInputs?: number;
}

/** Reads the comparison from its results folder if it is unchanged, and otherwise runs it. */
export async function reuseOrRunComparison(
  variants: readonly CompiledScenario[],
  options: MultiRunOptions,
): Promise<CompareOutcome> {
  const { folder } = options;
  if (folder === undefined || !holdsRequestedResult(folder, buildStoredRequest("compare", variants, options)))
    return runComparison(variants, options);
  const names = variants.map(({ model }) => variantFolderName(model.name));
  prepareResultsFolder(folder, { command: "compare", variants: names, overwrite: options.overwrite });
  return readComparison(variants, folder);
}

/** Reads the finished comparison of `variants` from `folder`. */
export async function readComparison(
  variants: readonly CompiledScenario[],
  folder: string,
): Promise<CompareOutcome> {
  const runs: Result[] = [];
  for (const { model } of variants)
    runs.push((await readRunResult(verifiedVariantFolder(folder, variantFolderName(model.name)))).result);
  const differences = await readRows(
    verifiedResultFilePath(folder, DIFFERENCES_TABLE.file),
    DIFFERENCES_TABLE,
  );
  return {
    runs,
    notRun: [],
    differences,
    recommendation: readRecommendation(folder, runs, differences),
    interrupted: false,
    replaced: false,
    isReused: true,
    omittedInputs: designsOfScenarios(variants.map(({ scenario }) => scenario)).omitted,
  };
}

/**
 * Runs the designs with the same seed and replications (common random numbers) and compares every pair. The
 * first design is the baseline. All designs run as many replications as the most demanding one needs for
 * the requested precision. Rejects with the same errors as a single run.
 */
export function runComparison(
  variants: readonly CompiledScenario[],
  options: ComparisonSetup,
): Promise<CompareOutcome> {
  return simulateRuns("compare", variants, options, async ({ runs, job, folder }) => {
    // An interrupted comparison ends before the first design that has no replications.
    const started = runs.filter((_, i) => runs.slice(0, i + 1).every(({ replications }) => replications > 0));
    for (const run of runs.slice(started.length)) run.abort();
    const models = variants.map(({ model }) => model);
    const differences = differencesOf(started, models, options);
    const write = (i: number): Promise<FinishedRun> =>
      started[i].write(servicesWithUnseenFailures(differences, models[i].name));
    const finished = await forEachDesign([...started.keys()], { workers: options.workers }, write);
    const simulated = finished.map((run, i) => ({
      ...run,
      model: models[i],
      overloadOf: (services: readonly number[]) => started[i].overloadOf(services),
    }));
    const interrupted = options.signal?.aborted ?? false;
    const recommendation =
      options.areVersions || interrupted || simulated.length === 0
        ? undefined
        : await recommendDesign(simulated, options);
    const outcome: CompareOutcome = {
      runs: finished.map(({ result }) => result),
      notRun: variants.slice(finished.length).map(({ model }) => model.name),
      differences,
      recommendation,
      interrupted,
      replaced: job?.replaces ?? false,
    };
    if (folder !== undefined && hasAnyResult(outcome)) {
      removeEmptyFolders(...variants.map(({ model }) => join(folder, variantFolderName(model.name))));
      const omittedInputs = await writeComparison(outcome, variants, folder, options);
      job?.publish();
      return { ...outcome, omittedInputs };
    }
    return outcome;
  });
}

/** Returns whether any design finished a replication. If none did, nothing is written. */
export function hasAnyResult({ runs }: Pick<CompareOutcome, "runs">): boolean {
  return runs.some(({ run }) => run.replications.finished > 0);
}

function differencesOf(
  runs: readonly ActiveRun[],
  models: readonly Model[],
  { seed, confidence, formerNames }: ComparisonSetup,
): Difference[] {
  const records = runs.map(({ accumulator }) => accumulator);
  return compareDesigns(records, confidence, parameterUncertaintyOf(seed, ...models), models, formerNames);
}

/** Returns the number of replications that every design finished. */
function leastFinished(runs: readonly Result[]): number {
  return runs.length === 0 ? 0 : Math.min(...runs.map(({ run }) => run.replications.finished));
}

/**
 * Writes the comparison's tables and run.json to `folder`. Returns the number of varying inputs that
 * designs.arrow omits.
 */
async function writeComparison(
  outcome: CompareOutcome,
  variants: readonly CompiledScenario[],
  folder: string,
  options: MultiRunOptions,
): Promise<number> {
  const { seed, version } = options;
  const { runs, differences } = outcome;
  const [first] = runs;
  await writeRows(join(folder, DIFFERENCES_TABLE.file), DIFFERENCES_TABLE, differences, { seed, version });
  const designs = designsOfScenarios(variants.slice(0, runs.length).map(({ scenario }) => scenario));
  const metrics = runs.flatMap((result, i) => metricRows(result, variants[i].model));
  const causes = runs.flatMap((result) => result.causes);
  const counts = await writeStudyTables(folder, { designs, metrics, causes }, { seed, version });
  writeManifestAndChecksums(folder, {
    ...leadingManifestFields(version),
    command: "compare",
    variants: runs.map(({ run: { scenario, horizon_s, warm_up_s, replications } }) => ({
      ...scenario,
      folder: variantFolderName(scenario.name),
      horizon_s,
      warm_up_s,
      replications: replications.finished,
    })),
    not_run: outcome.notRun,
    seed,
    confidence: options.confidence,
    replications: { asked: first?.run.replications.asked ?? 0, finished: leastFinished(runs) },
    interrupted: outcome.interrupted,
    recommendation: outcome.recommendation,
    tables: { [DIFFERENCES_TABLE.file]: differences.length, ...counts },
  });
  return designs.omitted;
}
