/** Implements `quorate sweep`: simulates many designs with common random numbers. */

import { AnalysisStore } from "../../runner/checkpoints/analysis-store.ts";
import type { ResumableJob, Shard } from "../../runner/checkpoints/job.ts";
import { leadingRequestFields, type StoredRequest } from "../../runner/checkpoints/request.ts";
import { secondsSince } from "../../runner/pool/progress.ts";
import type { ReplicationPool } from "../../runner/pool/replication-pool.ts";
import { withStudyResources } from "../../runner/study-resources.ts";
import { writeManifestAndChecksums } from "../../storage/folder/checksums.ts";
import { YEAR } from "../../text/units.ts";
import { listsEveryDesign } from "./conclusions/recommendation.ts";
import { type SensitivityRow, sensitivityOf } from "./conclusions/sensitivity.ts";
import { sweepRandom } from "./designs/random.ts";
import {
  hasSweepResult,
  type OverloadsByDesign,
  type RequestedSweepOptions,
  type SweepOutcome,
  type SweepRunOptions,
  type ValidatedSweep,
} from "./outcome.ts";
import { sweepDifferences } from "./output/differences.ts";
import { sweepManifest } from "./output/manifest.ts";
import { scenarioFolders, writeScenarios, writeSweepTables } from "./output/store.ts";
import type { SimulatedDesign } from "./simulation/design-accumulator.ts";
import { SweepEvaluator } from "./simulation/evaluator.ts";

/**
 * Simulates all designs and writes the results folder. The tables are byte-identical for any number of
 * workers. Rejects with a ResultsError if the folder cannot be used, and with a ReplicationError if a
 * replication fails.
 */
export async function runSweep(
  sweep: ValidatedSweep,
  requested: RequestedSweepOptions,
): Promise<SweepOutcome> {
  const start = performance.now();
  return withEvaluator(sweep, requested, async (evaluator, { job, pool, analyses }) => {
    const excluded: OverloadsByDesign = requested.select ? await evaluator.overloaded() : new Map();
    const eligible = [...sweep.summaries.keys()].filter((design) => !excluded.has(design));
    const { results, choice, ...size } = await (requested.select
      ? evaluator.select(eligible)
      : evaluator.evaluateAll());
    const options = { ...requested, ...size };
    const { services } = evaluator.study;
    const designs = results.map(
      (result, number): SimulatedDesign => ({
        ...result,
        number,
        label: sweep.labels?.[number],
        values: sweep.values[number],
        summary: sweep.summaries[number],
      }),
    );
    const { overloaded, recommendation, tradeOffs } =
      choice === undefined ? await evaluator.recommend(designs) : { overloaded: excluded, tradeOffs: [] };
    await pool.close();
    const differences = listsEveryDesign(sweep.design.method.kind)
      ? sweepDifferences(designs, options.confidence)
      : undefined;
    const sensitivities = choice === undefined ? sensitivitiesOf(designs, services, sweep, options) : [];
    const isWritten = hasSweepResult({ designs, overloaded });
    const folder = job.stage();
    const tables = isWritten
      ? await writeSweepTables(sweep, { designs, sensitivities, differences }, { ...options, folder })
      : {};
    const replications = designs.reduce((sum, design) => sum + design.replications, 0);
    const outcome: SweepOutcome = {
      sweep,
      options,
      designs,
      services,
      sensitivities,
      differences,
      choice,
      recommendation,
      tradeOffs,
      overloaded,
      interrupted: options.signal?.aborted ?? false,
      replaced: job.replaces,
      tables,
      timing: {
        workers: options.workers,
        reusedDesigns: evaluator.reused,
        keptReplications: evaluator.kept,
        wall: secondsSince(start),
        events: evaluator.events,
        simulatedYears: (replications * sweep.horizon) / YEAR,
      },
    };
    if (!isWritten) return outcome;
    writeScenarios(folder, sweep.scenarios, options.version);
    if (!outcome.interrupted) {
      job.keepReplications(designs.map((design) => design.replications));
      analyses.writeTo(folder);
    }
    writeManifestAndChecksums(folder, sweepManifest(outcome));
    job.publish();
    return outcome;
  });
}

/**
 * Simulates one shard of a sweep and saves it as checkpoints, skipping replications that are already saved.
 * Returns whether the shard is complete.
 */
export async function runAndSaveSweepShard(
  sweep: ValidatedSweep,
  requested: RequestedSweepOptions & { readonly part: Shard },
): Promise<boolean> {
  await withEvaluator(sweep, requested, (evaluator) => evaluator.simulateShard(requested.part));
  return !requested.signal?.aborted;
}

interface SweepResources {
  readonly job: ResumableJob;
  readonly pool: ReplicationPool;
  readonly analyses: AnalysisStore;
}

/** Locks the results folder and starts the worker threads for the duration of `work`. */
function withEvaluator<T>(
  sweep: ValidatedSweep,
  requested: RequestedSweepOptions,
  work: (evaluator: SweepEvaluator, resources: SweepResources) => Promise<T>,
): Promise<T> {
  const variants = scenarioFolders(sweep.scenarios);
  return withStudyResources(
    () => requestOf(sweep, requested),
    { ...requested, variants },
    (resources) => {
      const job = resources.job as ResumableJob;
      const analyses = new AnalysisStore(requested.folder, requested.version);
      const pool = resources.poolFor(sweep.summaries.length, analyses);
      return work(new SweepEvaluator(sweep, pool, job, requested), { job, pool, analyses });
    },
  );
}

function requestOf(sweep: ValidatedSweep, requested: RequestedSweepOptions): StoredRequest {
  const { version, seed, method = "forced", confidence, replications, precision, select } = requested;
  return {
    ...leadingRequestFields(version, "sweep", sweep.scenarios),
    sweep: {
      set: sweep.set,
      table: sweep.table,
      plan: sweep.design.method,
      select,
      reference: sweep.reference,
      skipped_baselines: requested.skippedBaselines,
    },
    seed,
    method,
    migrations: false,
    confidence,
    replications: precision ?? replications,
  };
}

function sensitivitiesOf(
  designs: readonly SimulatedDesign[],
  services: readonly string[],
  { design, parameters }: ValidatedSweep,
  { replications, confidence, seed }: SweepRunOptions,
): SensitivityRow[] {
  const isComplete = designs.map((design) => design.replications >= replications);
  const complete = designs.filter((_, number) => isComplete[number]);
  const totals = (complete[0]?.totals ?? [])
    .map(({ name }) => name)
    .filter((name) => complete.every((design) => design.totals?.some((total) => total.name === name)));
  return [...services, ...totals].flatMap((service) =>
    sensitivityOf(
      service,
      design,
      parameters,
      designs,
      isComplete,
      confidence,
      sweepRandom(seed, "bootstrap"),
    ),
  );
}
