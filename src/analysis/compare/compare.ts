/**
 * Implements `quorate compare`: runs each variant with common random numbers, stores it in a separate folder,
 * and computes the paired differences.
 */

import { join } from "node:path";
import { leadingManifestFields } from "../../metrics/estimates/manifest.ts";
import { metricRows } from "../../metrics/estimates/metric-rows.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import { parameterUncertaintyOf } from "../../model/uncertainty/uncertain-parameters.ts";
import {
  type ActiveRun,
  type CompiledScenario,
  type FinishedRun,
  type PlannedRun,
  simulateInStages,
} from "../../runner/active-run.ts";
import type { SamplingSetup } from "../../runner/method.ts";
import type { MultiRunOptions, RunnerOptions } from "../../runner/options.ts";
import { initialRunSizePlan } from "../../runner/plan.ts";
import { secondsSince } from "../../runner/pool/progress.ts";
import { prescanIfPlainMonteCarlo } from "../../runner/pool/replication-pool.ts";
import { DEFAULT_PRECISION_GOAL, type RunSizePlan } from "../../runner/precision.ts";
import { RunSession } from "../../runner/session.ts";
import { writeManifestAndChecksums } from "../../storage/folder/checksums.ts";
import { removeEmptyFolders } from "../../storage/folder/entries.ts";
import { variantFolderName } from "../../storage/folder/variant-folder.ts";
import { writeRows } from "../../storage/write-rows.ts";
import { DIFFERENCES_TABLE } from "../../tables/tables.ts";
import { VaryingInputCollector } from "../study/design-inputs.ts";
import { designsTable } from "../study/designs-table.ts";
import { writeStudyTables } from "../study/tables.ts";
import { compareVariants, type Difference, servicesWithUnseenFailures } from "./comparison.ts";

export interface ComparisonSetup extends MultiRunOptions {
  /** For each service that a variant renamed, maps the new name to the name in the baseline. */
  readonly formerNames?: ReadonlyMap<string, string>;
}

export interface CompareOutcome {
  /** The result of each variant, in input order. Some are missing if the comparison was interrupted. */
  readonly runs: readonly Result[];
  /** The names of the variants that were not run because of an interruption. */
  readonly notRun: readonly string[];
  readonly differences: readonly Difference[];
  readonly interrupted: boolean;
  /** Whether this comparison replaced an earlier one in the results folder. */
  readonly replaced: boolean;
  /** The number of inputs that differ between the variants but are left out of designs.arrow. */
  readonly omittedInputs?: number;
}

/**
 * Runs the variants with the same seed and replications (common random numbers) and compares every pair. The
 * first variant is the baseline. All variants run as many replications as the most demanding one needs for
 * the requested precision. Rejects with the same errors as a single run.
 */
export async function runVariantComparison(
  variants: readonly CompiledScenario[],
  options: ComparisonSetup,
): Promise<CompareOutcome> {
  const start = performance.now();
  const session = await RunSession.open("compare", variants, options);
  const { job } = session;
  try {
    await session.reuseSavedWork();
    const pool = session.startWorkers();
    const samplings = await session.tuneSampling(pool);
    const folder = job?.stage();
    const planned = await planForAll(samplings, variants, start, { ...options, folder });
    const prescans = await Promise.all(
      planned.map(({ sampling }, i) =>
        prescanIfPlainMonteCarlo(pool.runner(i), sampling.runner.plan, options.signal),
      ),
    );
    const runs = planned.map((plannedRun, i) =>
      session.addRun({ ...plannedRun, prescanned: prescans[i], threads: pool.runner(i) }),
    );
    const started = await simulateInStages(runs, job?.earlierReplications);
    const models = variants.map(({ model }) => model);
    const differences = differencesOf(started, models, options);
    const finished: FinishedRun[] = [];
    for (const [i, run] of started.entries())
      finished.push(await run.write(servicesWithUnseenFailures(differences, models[i].name)));
    const outcome: CompareOutcome = {
      runs: finished.map(({ result }) => result),
      notRun: variants.slice(finished.length).map(({ model }) => model.name),
      differences,
      interrupted: options.signal?.aborted ?? false,
      replaced: job?.replaces ?? false,
    };
    if (folder !== undefined && hasAnyVariantResult(outcome)) {
      removeEmptyFolders(...variants.map(({ model }) => join(folder, variantFolderName(model.name))));
      const omittedInputs = await writeComparison(outcome, variants, folder, options);
      job?.publish();
      return { ...outcome, omittedInputs };
    }
    return outcome;
  } catch (error) {
    session.fail(error);
    throw error;
  } finally {
    await session.close();
  }
}

/** Returns whether any variant finished a replication. If none did, nothing is written. */
export function hasAnyVariantResult({ runs }: Pick<CompareOutcome, "runs">): boolean {
  return runs.some(({ run }) => run.replications.finished > 0);
}

/**
 * Plans a run for each variant. The variants simulate the same failures. The default limit on the number of
 * simulated events is split equally among them. Returns an empty list if planning is interrupted. `start` is
 * the time at which planning began, in milliseconds.
 */
async function planForAll(
  simulations: readonly SamplingSetup[],
  variants: readonly CompiledScenario[],
  start: number,
  options: MultiRunOptions,
): Promise<PlannedRun[]> {
  const plans: RunSizePlan[] = [];
  const {
    replications = { ...DEFAULT_PRECISION_GOAL, events: DEFAULT_PRECISION_GOAL.events / variants.length },
  } = options;
  for (const [i, sampling] of simulations.entries()) {
    const plan = await initialRunSizePlan(sampling, variants[i].model, {
      ...variantOptions(variants[i], i, options),
      replications,
    });
    if (plan === undefined) return [];
    plans.push(plan);
  }
  const seconds = secondsSince(start);
  return simulations.map((sampling, i) => ({
    ...variants[i],
    sampling,
    plan: plans[i],
    pilot: i === 0 ? seconds : 0,
    options: variantOptions(variants[i], i, options),
  }));
}

function variantOptions({ model }: CompiledScenario, index: number, options: MultiRunOptions): RunnerOptions {
  const { folder, onProgress } = options;
  return {
    ...options,
    folder: folder && join(folder, variantFolderName(model.name)),
    onProgress: (progress) => onProgress?.(progress, index),
  };
}

function differencesOf(
  runs: readonly ActiveRun[],
  models: readonly Model[],
  { seed, confidence, formerNames }: ComparisonSetup,
): Difference[] {
  const records = runs.map(({ accumulator }) => accumulator).filter(({ replications }) => replications > 0);
  return compareVariants(records, confidence, parameterUncertaintyOf(seed, ...models), models, formerNames);
}

/** Returns the number of replications that every variant finished. */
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
  const written = runs.filter(({ run }) => run.replications.finished > 0);
  await writeRows(join(folder, DIFFERENCES_TABLE.file), DIFFERENCES_TABLE, differences, { seed, version });
  const varied = new VaryingInputCollector();
  for (const { scenario } of variants.slice(0, written.length)) varied.add(scenario.values);
  const designs = designsTable(
    written.map(({ run }) => ({ variant: run.scenario.name })),
    varied.varying(),
  );
  const metrics = written.flatMap((result, i) => metricRows(result, variants[i].model));
  const causes = written.flatMap((result) => result.causes);
  const counts = await writeStudyTables(folder, { designs, metrics, causes }, { seed, version });
  writeManifestAndChecksums(folder, {
    ...leadingManifestFields(version),
    command: "compare",
    variants: written.map(({ run: { scenario, horizon_s, warm_up_s, replications } }) => ({
      ...scenario,
      folder: variantFolderName(scenario.name),
      horizon_s,
      warm_up_s,
      replications: replications.finished,
    })),
    not_run: [...runs.slice(written.length).map(({ run }) => run.scenario.name), ...outcome.notRun],
    seed,
    confidence: options.confidence,
    replications: { asked: first?.run.replications.asked ?? 0, finished: leastFinished(runs) },
    interrupted: outcome.interrupted,
    tables: { [DIFFERENCES_TABLE.file]: differences.length, ...counts },
  });
  return designs.omitted;
}
