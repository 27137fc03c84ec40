/** `quorate compare`: variants run on the same histories, each into a folder of its own, and their differences. */
import { join } from "node:path";
import { manifestHead } from "../../metrics/estimates/manifest.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import { doubtOf } from "../../model/unknowns.ts";
import type { Simulated } from "../../runner/method.ts";
import type { RunOptions, RunsOptions } from "../../runner/options.ts";
import { planOf } from "../../runner/plan.ts";
import { KNOWN_WELL, type Plan } from "../../runner/precision.ts";
import { runPlanned } from "../../runner/run.ts";
import { withRuns } from "../../runner/run-job.ts";
import type { Compiled, FinishedExperiment, PlannedRun } from "../../runner/under-way.ts";
import type { Doubt } from "../../statistics/uncertainty/doubt.ts";
import { completeFolder } from "../../storage/folder/checksums.ts";
import { removeIfEmpty } from "../../storage/folder/entries.ts";
import { variantFolder } from "../../storage/folder/variant-folder.ts";
import { writeRows } from "../../storage/write-rows.ts";
import { DIFFERENCES } from "../../tables/tables.ts";
import { compareVariants, type Difference } from "./comparison.ts";

export interface CompareOutcome {
  /** In the order given; fewer when it was interrupted. */
  readonly runs: readonly Result[];
  /** Names of the variants that an interruption left undone. */
  readonly notRun: readonly string[];
  readonly differences: readonly Difference[];
  readonly interrupted: boolean;
  /** The folder held an earlier comparison, which this one takes the place of. */
  readonly replaced: boolean;
}

/**
 * Runs the variants on the same seed and the same replications, so that they share their randomness, and compares every
 * two of them; the first is what the others are measured by. All run as many replications as the one that needs most for
 * the precision asked for. Rejects as `runExperiment` does.
 */
export async function compareExperiment(
  variants: readonly Compiled[],
  options: RunsOptions,
): Promise<CompareOutcome> {
  const start = performance.now();
  return withRuns("compare", variants, options, async ({ job, ways }) => {
    const folder = job?.stage();
    const finished = await runPlanned(
      await planForAll(ways, variants, start, { ...options, folder }),
      job?.had,
    );
    const doubt = doubtOf(options.seed, ...variants.map(({ model }) => model));
    const outcome: CompareOutcome = {
      runs: finished.map(({ result }) => result),
      notRun: variants.slice(finished.length).map(({ model }) => model.name),
      differences: differencesOf(finished, options.confidence, doubt),
      interrupted: options.signal?.aborted ?? false,
      replaced: job?.replaces ?? false,
    };
    if (folder !== undefined && hasResults(outcome)) {
      removeIfEmpty(...variants.map(({ model }) => join(folder, variantFolder(model.name))));
      await writeComparison(outcome, folder, options);
      job?.publish();
    }
    return outcome;
  });
}

/** Whether anything was finished: without that nothing is written. */
export function hasResults({ runs }: Pick<CompareOutcome, "runs">): boolean {
  return runs.some(({ run }) => run.replications.finished > 0);
}

/** All variants run with the same failures, and share the events of a run. None if it was stopped before all were planned; planning began at `start`, ms. */
async function planForAll(
  ways: readonly Simulated[],
  variants: readonly Compiled[],
  start: number,
  options: RunsOptions,
): Promise<PlannedRun[]> {
  const plans: Plan[] = [];
  const { replications = { ...KNOWN_WELL, events: KNOWN_WELL.events / variants.length } } = options;
  for (const [i, way] of ways.entries()) {
    const plan = await planOf(way, variants[i].model, {
      ...ofVariant(variants[i], i, options),
      replications,
    });
    if (plan === undefined) return [];
    plans.push(plan);
  }
  const seconds = (performance.now() - start) / 1000;
  return ways.map((simulated, i) => ({
    ...variants[i],
    simulated,
    plan: plans[i],
    pilot: i === 0 ? seconds : 0,
    options: ofVariant(variants[i], i, options),
  }));
}

function ofVariant({ model }: Compiled, index: number, options: RunsOptions): RunOptions {
  const { folder, onProgress } = options;
  return {
    ...options,
    folder: folder && join(folder, variantFolder(model.name)),
    onProgress: (progress) => onProgress?.(progress, index),
  };
}

function differencesOf(
  finished: readonly FinishedExperiment[],
  confidence: number,
  doubt: Doubt,
): Difference[] {
  const records = finished.map(({ record }) => record).filter(({ replications }) => replications > 0);
  return compareVariants(records, confidence, doubt);
}

/** Replications that all variants have. */
function leastFinished(runs: readonly Result[]): number {
  return runs.length === 0 ? 0 : Math.min(...runs.map(({ run }) => run.replications.finished));
}

async function writeComparison(outcome: CompareOutcome, folder: string, options: RunsOptions): Promise<void> {
  const { seed, version } = options;
  const { runs, differences } = outcome;
  const [first] = runs;
  const written = runs.filter(({ run }) => run.replications.finished > 0);
  await writeRows(join(folder, DIFFERENCES.file), DIFFERENCES, differences, { seed, version });
  completeFolder(folder, {
    ...manifestHead(version),
    command: "compare",
    variants: written.map(({ run: { scenario, horizon_s, warm_up_s, replications } }) => ({
      ...scenario,
      folder: variantFolder(scenario.name),
      horizon_s,
      warm_up_s,
      replications: replications.finished,
    })),
    not_run: [...runs.slice(written.length).map(({ run }) => run.scenario.name), ...outcome.notRun],
    seed,
    confidence: options.confidence,
    replications: { asked: first?.run.replications.asked ?? 0, finished: leastFinished(runs) },
    interrupted: outcome.interrupted,
    tables: { [DIFFERENCES.file]: differences.length },
  });
}
