/** `quorate sweep`: many designs of one scenario, simulated on the same histories. */
import { join } from "node:path";
import { recordedModel } from "../../metrics/accumulators/record.ts";
import { Job, type Share, shareOf } from "../../runner/checkpoints/job.ts";
import { type Request, requestHead } from "../../runner/checkpoints/request.ts";
import { HISTORIES } from "../../runner/default-replications.ts";
import { withPool } from "../../runner/pool/pool.ts";
import { replicate } from "../../runner/pool/replicate.ts";
import { completeFolder } from "../../storage/folder/checksums.ts";
import { writeScenario } from "../../storage/run-folder.ts";
import { writeRows } from "../../storage/write-rows.ts";
import { SENSITIVITY } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import { learnForAll, type PointRunner, pointRunner } from "./branches.ts";
import { type WatchedService, watchedNames, watchedServices } from "./candidates.ts";
import { sweepManifest } from "./manifest.ts";
import { isAnySimulated, type Sweep, type SweepOptions, type SweepOutcome } from "./outcome.ts";
import { PointRecord, type PointResult } from "./point-record.ts";
import { sweepRandom } from "./random.ts";
import { createSelector } from "./selection.ts";
import type { Choice } from "./selector.ts";
import { type Sensitivity, sensitivityOf } from "./sensitivity.ts";
import { simulatePoints, simulateShare, someAtOnce } from "./simulate-points.ts";
import { type SimulatedPoint, sweepRows, sweepTable } from "./tables.ts";

/** Replications of each point unless told; with branches each tells far more. */
const HISTORIES_WITH_BRANCHES = 30;

/** Most of one point, when one is selected, unless told. */
export const SELECTED_MAX = 10_000;

type GivenOptions = Omit<SweepOptions, "replications"> & { readonly replications?: number };

/**
 * Simulates all points and writes the folder. Tables are the same, byte for byte, for any number of workers. Rejects with
 * a ResultsError when the folder cannot be used, and with a ReplicationError when a replication fails.
 */
export function runSweep(sweep: Sweep, given: GivenOptions): Promise<SweepOutcome> {
  const start = performance.now();
  return withSweep(sweep, given, (job, runnerOf, options) => sweepIn(job, sweep, runnerOf, options, start));
}

/** Simulates a share of the replications, as far as it is not there, into parts. Returns whether all of it is there. */
export function sweepShare(sweep: Sweep, given: GivenOptions & { readonly part: Share }): Promise<boolean> {
  const points = sweep.candidates.length;
  return withSweep(sweep, given, async (_, runnerOf, options) => {
    const { count } = shareOf(given.part, points * options.replications);
    await simulateShare(given.part, points, sweep.modelOf, {
      ...options,
      runnerOf,
      onProgress: teller(count, options),
    });
    return !options.signal?.aborted;
  });
}

/** Does the work in the folder, when it is known how points are simulated, and how often. */
function withSweep<T>(
  sweep: Sweep,
  given: GivenOptions,
  work: (job: Job, runnerOf: PointRunner, options: SweepOptions) => Promise<T>,
): Promise<T> {
  const { version, seed, method = "forced", confidence, replications, select } = given;
  const request: Request = {
    ...requestHead(version, "sweep", [sweep.scenario]),
    sweep: { set: sweep.set, plan: sweep.design.plan, select },
    seed,
    method,
    migrations: false,
    confidence,
    replications,
  };
  return Job.do(request, given, async (job) => {
    const learned = await learnForAll(sweep.candidates.length, sweep.modelOf, given);
    const usual =
      select !== undefined ? SELECTED_MAX : learned.length > 0 ? HISTORIES_WITH_BRANCHES : HISTORIES;
    return work(job, pointRunner(learned, job), { ...given, replications: replications ?? usual });
  });
}

async function sweepIn(
  job: Job,
  sweep: Sweep,
  runnerOf: PointRunner,
  options: SweepOptions,
  start: number,
): Promise<SweepOutcome> {
  const services = watchedNames(sweep.candidates);
  const watched = sweep.candidates.map((candidate) => watchedServices(candidate, services));
  const { results, choice } =
    options.select === undefined
      ? { results: await simulateAll(watched, sweep, runnerOf, options), choice: undefined }
      : await simulateToSelect(watched, services, sweep, runnerOf, options);
  const points = results.map(
    (result, number): SimulatedPoint => ({
      ...result,
      number,
      values: sweep.design.points[number].map((value, i) => value ?? sweep.asIs[i]),
      candidate: sweep.candidates[number],
    }),
  );
  const sensitivities = choice === undefined ? sensitivitiesOf(points, services, sweep, options) : [];
  const isWritten = isAnySimulated({ points });
  const folder = job.stage();
  const tables = isWritten ? await writeTables(sweep, points, sensitivities, { ...options, folder }) : {};
  const replications = points.reduce((sum, point) => sum + point.replications, 0);
  const outcome: SweepOutcome = {
    sweep,
    options,
    points,
    services,
    sensitivities,
    choice,
    interrupted: options.signal?.aborted ?? false,
    replaced: job.replaces,
    tables,
    timing: {
      workers: options.workers,
      wall: (performance.now() - start) / 1000,
      events: points.reduce((sum, { events }) => sum + events, 0),
      simulatedYears: (replications * sweep.horizon) / YEAR,
    },
  };
  if (!isWritten) return outcome;
  writeScenario(folder, sweep.scenario);
  completeFolder(folder, sweepManifest(outcome));
  job.publish();
  return outcome;
}

/** The same number of replications of every point. */
function simulateAll(
  watched: readonly (readonly WatchedService[])[],
  sweep: Sweep,
  runnerOf: PointRunner,
  options: SweepOptions,
): Promise<PointResult[]> {
  const onProgress = teller(watched.length * options.replications, options);
  return simulatePoints(watched, sweep.modelOf, { ...options, runnerOf, onProgress });
}

/** Of the progress of so many replications, from now on. */
function teller(of: number, { onProgress }: SweepOptions): (done: number) => void {
  const start = performance.now();
  return (done) => onProgress?.({ phase: "run", done, of, elapsed: secondsSince(start) });
}

/** Round by round what the selection wants; a round that was cut short does not count. */
async function simulateToSelect(
  watched: readonly (readonly WatchedService[])[],
  services: readonly string[],
  sweep: Sweep,
  runnerOf: PointRunner,
  options: SweepOptions,
): Promise<{ results: PointResult[]; choice: Choice }> {
  const { seed, workers, signal, confidence, replications } = options;
  const selector = createSelector(sweep.candidates, services, {
    confidence,
    maximum: replications,
    indifference: options.select?.indifference,
  });
  const start = performance.now();
  const models = watched.map((_, point) => sweep.modelOf(point));
  const records = models.map((model, point) => new PointRecord(watched[point], recordedModel(model)));
  let done = 0;
  await withPool({ models, migrations: false }, { workers, signal }, async (pool) => {
    for (let wanted = selector.wanted(); wanted.length > 0 && !signal?.aborted; wanted = selector.wanted()) {
      const of = done + wanted.reduce((sum, { count }) => sum + count, 0);
      await someAtOnce(wanted, ({ design, count }) =>
        replicate(
          runnerOf(pool.runner(design), models[design], design),
          { seed, first: records[design].replications, count },
          (batch) => {
            selector.add(design, records[design].add(batch));
            done += batch.to - batch.from;
            options.onProgress?.({ phase: "run", done, of, elapsed: secondsSince(start) });
          },
          options,
        ),
      );
    }
  });
  return { results: records.map((record) => record.result(confidence)), choice: selector.choice() };
}

function sensitivitiesOf(
  points: readonly SimulatedPoint[],
  services: readonly string[],
  { design, parameters }: Sweep,
  { replications, confidence, seed }: SweepOptions,
): Sensitivity[] {
  const isComplete = points.map((point) => point.replications === replications);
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

/** Returns the files with the rows in each. */
async function writeTables(
  { parameters, scenario, horizon, warmUp }: Sweep,
  points: readonly SimulatedPoint[],
  sensitivities: readonly Sensitivity[],
  { folder, seed, version }: SweepOptions,
): Promise<Record<string, number>> {
  const metadata = {
    scenario: scenario.name,
    scenario_hash: scenario.sha256,
    seed,
    version,
    horizon_s: String(horizon),
    warm_up_s: String(warmUp),
  };
  const table = sweepTable(parameters, points);
  const written = await writeRows(join(folder, table.file), table, sweepRows(parameters, points), metadata);
  await writeRows(join(folder, SENSITIVITY.file), SENSITIVITY, sensitivities, metadata);
  return { [table.file]: written.rows, [SENSITIVITY.file]: sensitivities.length };
}

function secondsSince(start: number): number {
  return (performance.now() - start) / 1000;
}
