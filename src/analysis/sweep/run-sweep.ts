/** Implements `quorate sweep`: simulates many design points with common random numbers. */

import { summarizeModel } from "../../metrics/accumulators/run-accumulator.ts";
import { ResumableJob, type Shard, shardRange } from "../../runner/checkpoints/job.ts";
import { leadingRequestFields, type StoredRequest } from "../../runner/checkpoints/request.ts";
import { secondsSince } from "../../runner/pool/progress.ts";
import { prescanIfPlainMonteCarlo } from "../../runner/pool/replication-pool.ts";
import { DEFAULT_REPLICATION_COUNT } from "../../runner/precision.ts";
import { writeManifestAndChecksums } from "../../storage/folder/checksums.ts";
import { YEAR } from "../../text/units.ts";
import { type DesignSimulationJob, simulateDesigns } from "../designs/simulate.ts";
import { type ReportedService, reportedServiceNames, reportedServicesOfDesign } from "./candidates.ts";
import { DesignWarningFinder } from "./design-checks.ts";
import { sweepManifest } from "./manifest.ts";
import {
  hasSweepResult,
  type OverloadsByDesign,
  type PlannedSweep,
  type SweepOutcome,
  type SweepRunOptions,
} from "./outcome.ts";
import { findOverloadedAmongCheapest, findOverloadedDesigns } from "./overloaded.ts";
import { runPilots, type SweepPilots } from "./pilots.ts";
import { DesignAccumulator, type SweepDesignResult } from "./point-record.ts";
import { type DesignWithRunner, SweepPools } from "./pools.ts";
import { sweepRandom } from "./random.ts";
import { createDesignSelector } from "./selection.ts";
import type { DesignSelectorInput, SweepSelectionResult } from "./selector.ts";
import { type SensitivityRow, sensitivityOf } from "./sensitivity.ts";
import { type DesignRunnerWrapper, simulateShard, simulateSweepDesigns } from "./simulate-points.ts";
import { replicationCountRuleOf } from "./stages.ts";
import { scenarioFolders, writeScenarios, writeSweepTables } from "./store.ts";
import type { SimulatedDesign } from "./tables.ts";
import { undecidedIfUnseenFailuresMatter } from "./unseen-doubts.ts";

/**
 * The default number of replications per design point under importance sampling, where each replication is
 * far more informative than a plain one.
 */
const REPLICATIONS_WITH_BRANCHES = 30;

/** The default maximum number of replications per design point for `--select`. */
const SELECTED_MAX = 10_000;

type RequestedOptions = Omit<SweepRunOptions, "replications"> & { readonly replications?: number };

/**
 * Simulates all design points and writes the results folder. The tables are byte-identical for any number of
 * workers. Rejects with a ResultsError if the folder cannot be used, and with a ReplicationError if a
 * replication fails.
 */
export async function runSweep(sweep: PlannedSweep, requested: RequestedOptions): Promise<SweepOutcome> {
  const start = performance.now();
  const job = await openJob(sweep, requested);
  const pools = new SweepPools(sweep, requested);
  try {
    const excluded: OverloadsByDesign = requested.select
      ? await findOverloadedDesigns(sweep, requested.signal)
      : new Map();
    const eligible = [...sweep.candidates.keys()].filter((point) => !excluded.has(point));
    const sampling = await tuneSampling(job, sweep, pools, requested, eligible);
    const { options } = sampling;
    const services = reportedServiceNames(sweep.candidates);
    const watched = sweep.candidates.map((candidate) => reportedServicesOfDesign(candidate, services));
    const { results, choice } =
      options.select === undefined
        ? { results: await simulateAll(watched, sweep, sampling, job.earlierOfDesigns), choice: undefined }
        : await pools.use([...watched.keys()], (designs) =>
            simulateToSelect(watched, designs, { services, eligible }, sweep, sampling),
          );
    await pools.close();
    const overloaded = choice === undefined ? await findOverloadedAmongCheapest(sweep, results) : excluded;
    const points = results.map(
      (result, number): SimulatedDesign => ({
        ...result,
        number,
        values: sweep.values[number],
        candidate: sweep.candidates[number],
      }),
    );
    const sensitivities = choice === undefined ? sensitivitiesOf(points, services, sweep, options) : [];
    const isWritten = hasSweepResult({ points, overloaded });
    const folder = job.stage();
    const tables = isWritten
      ? await writeSweepTables(sweep, points, sensitivities, { ...options, folder })
      : {};
    const replications = points.reduce((sum, point) => sum + point.replications, 0);
    const outcome: SweepOutcome = {
      sweep,
      options,
      points,
      services,
      sensitivities,
      choice,
      overloaded,
      interrupted: options.signal?.aborted ?? false,
      replaced: job.replaces,
      tables,
      timing: {
        workers: options.workers,
        wall: secondsSince(start),
        events: points.reduce((sum, { events }) => sum + events, 0),
        simulatedYears: (replications * sweep.horizon) / YEAR,
      },
    };
    if (!isWritten) return outcome;
    writeScenarios(folder, sweep.scenarios, options.version);
    if (!outcome.interrupted) job.keepReplications(points.map((point) => point.replications));
    writeManifestAndChecksums(folder, sweepManifest(outcome));
    job.publish();
    return outcome;
  } catch (error) {
    job.fail(error);
    throw error;
  } finally {
    await pools.close().finally(() => job.close());
  }
}

/**
 * Simulates one shard of a sweep and saves it as checkpoints, skipping replications that are already saved.
 * Returns whether the shard is complete.
 */
export async function runAndSaveSweepShard(
  sweep: PlannedSweep,
  requested: RequestedOptions & { readonly part: Shard },
): Promise<boolean> {
  const points = sweep.candidates.length;
  const job = await openJob(sweep, requested);
  const pools = new SweepPools(sweep, requested);
  try {
    const { runnerOf, options } = await tuneSampling(job, sweep, pools, requested);
    const { count } = shardRange(requested.part, points * options.replications);
    await simulateShard(requested.part, points, pools, {
      ...options,
      runnerOf,
      onProgress: progressReporter(() => count, options),
    });
    return !options.signal?.aborted;
  } catch (error) {
    job.fail(error);
    throw error;
  } finally {
    await pools.close().finally(() => job.close());
  }
}

function openJob(sweep: PlannedSweep, requested: RequestedOptions): Promise<ResumableJob> {
  return ResumableJob.open(requestOf(sweep, requested), {
    ...requested,
    variants: scenarioFolders(sweep.scenarios),
  });
}

function requestOf(sweep: PlannedSweep, requested: RequestedOptions): StoredRequest {
  const { version, seed, method = "forced", confidence, replications, precision, select } = requested;
  return {
    ...leadingRequestFields(version, "sweep", sweep.scenarios),
    sweep: { set: sweep.set, table: sweep.table, plan: sweep.design.plan, select },
    seed,
    method,
    migrations: false,
    confidence,
    replications: precision ?? replications,
  };
}

interface SweepSampling {
  readonly pilots: SweepPilots;
  readonly pools: SweepPools;
  readonly runnerOf: DesignRunnerWrapper;
  readonly options: SweepRunOptions;
}

/**
 * Chooses the sampling method with pilot runs at some of `points`, and then the default number of
 * replications that suits it.
 */
async function tuneSampling(
  job: ResumableJob,
  sweep: PlannedSweep,
  pools: SweepPools,
  requested: RequestedOptions,
  points: readonly number[] = [...sweep.candidates.keys()],
): Promise<SweepSampling> {
  const { select, replications, precision } = requested;
  const pilots = await runPilots(job, sweep, pools, points, requested);
  const defaultCount =
    select !== undefined
      ? SELECTED_MAX
      : pilots.hasBranches
        ? REPLICATIONS_WITH_BRANCHES
        : DEFAULT_REPLICATION_COUNT;
  // A resumed sweep runs at least as many replications as it has already saved.
  const first =
    precision && Math.max(Math.min(defaultCount, precision.maximum), job.earlierReplications ?? 0);
  const isDefaultSize = replications === undefined && precision === undefined;
  return {
    pilots,
    pools,
    runnerOf: (runner, model, point) => pilots.runnerOf(job, runner, model, point),
    options: { ...requested, replications: first ?? replications ?? defaultCount, isDefaultSize },
  };
}

/**
 * Simulates the first stage at every design point, and further stages where they are needed. No design gets
 * fewer replications than it has in the `earlier` result that is being resumed.
 */
function simulateAll(
  watched: readonly (readonly ReportedService[])[],
  sweep: PlannedSweep,
  { pilots, pools, runnerOf, options }: SweepSampling,
  earlier: readonly number[],
): Promise<SweepDesignResult[]> {
  const rule = replicationCountRuleOf(sweep, options, pilots);
  let total = watched.length * options.replications;
  const seconds = pilots.secondsPerReplication();
  if (seconds !== undefined) {
    const expected = (seconds * options.replications) / options.workers;
    options.onProgress?.({ phase: "run", done: 0, of: total, elapsed: 0, expected });
  }
  return simulateSweepDesigns(watched, pools, {
    ...options,
    runnerOf,
    onProgress: progressReporter(() => total, options),
    // Run the stages that `rule` asks for first. Only then add replications until the design has as many as
    // it had before the sweep was resumed (`earlier`). A resumed sweep thus takes the same steps as a new
    // one.
    stages: (point, record, result) => {
      const wanted = rule?.(point, record, result) ?? 0;
      return wanted > record.replications ? wanted : (earlier[point] ?? 0);
    },
    onStage: (count) => {
      total += count;
    },
    checks: new DesignWarningFinder(sweep, options, pilots),
  });
}

/** Returns a callback that reports progress toward the `total` replications, timed from this call. */
function progressReporter(total: () => number, { onProgress }: SweepRunOptions): (done: number) => void {
  const start = performance.now();
  return (done) => onProgress?.({ phase: "run", done, of: total(), elapsed: secondsSince(start) });
}

/**
 * Simulates the replications that the sequential selection procedure requests, round by round, until the
 * procedure selects a design point or eliminates all of them. An interrupted round does not count toward the
 * decision.
 */
async function simulateToSelect(
  watched: readonly (readonly ReportedService[])[],
  designs: readonly DesignWithRunner[],
  input: Pick<DesignSelectorInput, "services" | "eligible">,
  sweep: PlannedSweep,
  { runnerOf, pilots, options }: SweepSampling,
): Promise<{ results: SweepDesignResult[]; choice: SweepSelectionResult }> {
  const { seed, signal, confidence, replications } = options;
  const start = performance.now();
  let done = 0;
  const records = await Promise.all(
    designs.map(async ({ model, runner }, point) => {
      const plan = pilots.planOf(point, model);
      const prescanned = input.eligible.includes(point)
        ? await prescanIfPlainMonteCarlo(runner, plan, signal)
        : [];
      return new DesignAccumulator(watched[point], summarizeModel(model, plan, prescanned));
    }),
  );
  const selector = createDesignSelector(
    { ...input, candidates: sweep.candidates, observations: records },
    { confidence, maximum: replications, indifference: options.select?.indifference },
  );
  for (let wanted = selector.wanted(); wanted.length > 0 && !signal?.aborted; wanted = selector.wanted()) {
    const of = done + wanted.reduce((sum, { count }) => sum + count, 0);
    const workOf = ({ design, count }: (typeof wanted)[number]): DesignSimulationJob => ({
      runner: runnerOf(designs[design].runner, designs[design].model, design),
      range: { seed, first: records[design].replications, count },
      record: records[design],
    });
    await simulateDesigns(wanted, workOf, options, (count) => {
      done += count;
      options.onProgress?.({ phase: "run", done, of, elapsed: secondsSince(start) });
    });
    if (!signal?.aborted) selector.update();
  }
  const checks = new DesignWarningFinder(sweep, options, pilots);
  const results = records.map((record, point) =>
    checks.checked(point, designs[point], record.result(confidence)),
  );
  return { results, choice: undecidedIfUnseenFailuresMatter(selector.choice(), results) };
}

function sensitivitiesOf(
  points: readonly SimulatedDesign[],
  services: readonly string[],
  { design, parameters }: PlannedSweep,
  { replications, confidence, seed }: SweepRunOptions,
): SensitivityRow[] {
  const isComplete = points.map((point) => point.replications >= replications);
  return services.flatMap((service) =>
    sensitivityOf(
      service,
      design,
      parameters,
      points,
      isComplete,
      confidence,
      sweepRandom(seed, "bootstrap"),
    ),
  );
}
