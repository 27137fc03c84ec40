/**
 * Implements `quorate contingency` (N-k analysis): fails every small set of components in an otherwise
 * healthy site and records the effect on each service.
 */

import { join } from "node:path";
import type { ContingencyTask, ContingencyTaskResult } from "../../../workers/contingency-task.ts";
import { leadingManifestFields } from "../../metrics/estimates/manifest.ts";
import {
  type ContingencyCandidate,
  type ContingencyCandidateKind,
  type ContingencyTimes,
  contingencyModel,
  type FailedStartChances,
  failedStartChances,
} from "../../model/injection/contingency.ts";
import { disastersOf } from "../../model/injection/disasters.ts";
import type { Model } from "../../model/model.ts";
import { BatchSizer } from "../../runner/pool/batch-size.ts";
import { runConcurrentlyInOrder } from "../../runner/pool/in-order.ts";
import { type Progress, secondsSince } from "../../runner/pool/progress.ts";
import type { RunScenario } from "../../runner/stored/described-scenario.ts";
import { runAndClose } from "../../storage/closing.ts";
import { writeManifestAndChecksums } from "../../storage/folder/checksums.ts";
import { LockedResultsFolder } from "../../storage/folder/output.ts";
import type { ResultsOverwritePolicy } from "../../storage/ownership/result-files.ts";
import { writeScenario } from "../../storage/run-folder.ts";
import { writeRows } from "../../storage/write-rows.ts";
import { DISASTER_RECOVERIES_TABLE } from "../../tables/schemas/recoveries.ts";
import { CONTINGENCIES_TABLE } from "../../tables/tables.ts";
import { diagnosticsField } from "../../warnings/warning.ts";
import { hostEquivalenceClasses } from "./equivalent-hosts.ts";
import { PooledFailureSets, placementCountsBySetSize } from "./placements.ts";
import { ContingencyError, ContingencyPool } from "./pool.ts";
import { ContingencyAccumulator, type FailureSetOutage, type ServiceContingencies } from "./record.ts";
import { type DisasterRecoveryTable, simulateDisasterRecoveryTable } from "./recoveries.ts";
import { countCombinationsOrPermutations, failureCombinations } from "./sets.ts";

/**
 * The maximum number of failure sets to simulate. The limit exists because their results are kept in memory.
 */
export const FAILURE_SETS_MAX = 2_000_000;
/** The maximum number of tasks per worker that have been started but whose results are not yet consumed. */
const TASKS_PER_WORKER = 4;

export interface ContingencyOptions extends ContingencyTimes {
  /**
   * The maximum number of components that fail together in one tested combination, such as 2 for an N-2
   * analysis.
   */
  readonly size: number;
  readonly kinds: readonly ContingencyCandidateKind[];
  /**
   * Whether the disaster-recovery table simulates every loss at the time `at`, instead of at times spread
   * over the following week.
   */
  readonly isTimeFixed?: boolean;
  readonly seed: string;
  readonly workers: number;
  readonly folder: string;
  readonly overwrite?: ResultsOverwritePolicy;
  readonly version: string;
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: Progress) => void;
}

export interface ContingencyOutcome extends ContingencyTimes {
  readonly scenario: RunScenario;
  readonly version: string;
  readonly seed: string;
  readonly size: number;
  readonly kinds: readonly ContingencyCandidateKind[];
  readonly candidates: readonly ContingencyCandidate[];
  /** The number of failure sets requested. With sequential failures, each ordering counts as a set. */
  readonly asked: number;
  /** The number of failure sets simulated. With sequential failures, each ordering counts as a set. */
  readonly finished: number;
  readonly interrupted: boolean;
  /** The number of trials for failure sets of size 1, 2 and so on. */
  readonly placements: readonly number[];
  readonly failedStarts: FailedStartChances;
  readonly services: readonly ServiceContingencies[];
  /** For each service, the name of its set, if it has one. */
  readonly sets: readonly (string | undefined)[];
  /**
   * The results for degraded time instead of downtime. Here, `interrupting` holds the failure sets that
   * degrade a service.
   */
  readonly degradations: readonly ServiceContingencies[];
  /** The disaster-recovery table, if the scenario has several sites, links or replicated data. */
  readonly recoveries: DisasterRecoveryTable | undefined;
  /** The number of rows written to the contingency table. */
  readonly rows: number;
  readonly timing: { readonly workers: number; readonly wall: number; readonly events: number };
}

/**
 * Returns the number of failure sets with 1 to `size` components. If `apart`, the time between failures, is
 * positive, each ordering counts as a set.
 */
export function totalFailureSetCount(candidates: number, size: number, apart: number): number {
  let sets = 0;
  for (let of = 1; of <= size; of++) sets += countCombinationsOrPermutations(candidates, of, apart > 0);
  return sets;
}

/**
 * Simulates all failure sets and writes the results folder. The table does not depend on the number of
 * workers.
 */
export async function runContingency(
  scenario: RunScenario,
  model: Model,
  options: ContingencyOptions,
): Promise<ContingencyOutcome> {
  const planned = { command: "contingency", overwrite: options.overwrite } as const;
  const output = await LockedResultsFolder.open(options.folder, { makes: "result", key: "0" }, planned);
  return runAndClose(output, async () => {
    const outcome = await tryAll(scenario, model, { ...options, folder: output.staged });
    output.publish();
    return outcome;
  });
}

async function tryAll(
  scenario: RunScenario,
  model: Model,
  options: ContingencyOptions,
): Promise<ContingencyOutcome> {
  const start = performance.now();
  const disasters = options.kinds.includes("domains") ? disastersOf(model) : [];
  const made = contingencyModel(model, options.kinds, options, options.size);
  const { seed, at, apart, duration } = options;
  const setup = { model, disasters, seed, at, isSpread: !options.isTimeFixed, duration };
  const recoveries = disasters.length === 0 ? undefined : await simulateDisasterRecoveryTable(setup, options);
  await using pool = new ContingencyPool({ model: made.model, seed, apart, duration }, options);
  return await tryWith(pool, scenario, model, made, { ...options, recoveries, start });
}

async function tryWith(
  pool: ContingencyPool,
  scenario: RunScenario,
  model: Model,
  { model: scripted, candidates }: ReturnType<typeof contingencyModel>,
  options: ContingencyOptions & Pick<ContingencyOutcome, "recoveries"> & { readonly start: number },
): Promise<ContingencyOutcome> {
  const { size, kinds, seed, at, apart, duration, version, signal, recoveries } = options;
  const start = performance.now();
  const asked = totalFailureSetCount(candidates.length, size, apart);
  const services = model.services.map(({ name }) => name);
  const [record, degradations] = [0, 1].map(() => new ContingencyAccumulator(candidates, services));
  const placements = placementCountsBySetSize(model, candidates.length, size, apart > 0);
  const classes = hostEquivalenceClasses(scripted);
  const [pooled, pooledTemporary, pooledDegradations] = [0, 1, 2].map(
    () => new PooledFailureSets(classes, services.length, apart > 0),
  );
  let finished = 0;
  let events = 0;
  const batchSize = new BatchSizer();
  const next = tasks(candidates.length, size, apart > 0, batchSize, asked, pool.workers);
  const run = async (task: ContingencyTask): Promise<ContingencyTaskResult | undefined> => {
    try {
      return await pool.run({ ...task, placements: placements[task.size] });
    } catch (error) {
      // An abort closes the pool, which rejects the running tasks. Those rejections are not errors.
      if (signal?.aborted && !(error instanceof ContingencyError)) return undefined;
      throw error;
    }
  };
  const nextTask = () => (signal?.aborted ? undefined : next());
  for await (const batch of runConcurrentlyInOrder(nextTask, run, TASKS_PER_WORKER * pool.workers)) {
    if (batch === undefined) break;
    const sets = batch.size === 0 ? 0 : batch.sets.length / batch.size;
    batchSize.observe(Math.max(1, sets), batch.busy);
    pooled.add(batch);
    pooledTemporary.add({ ...batch, ...batch.temporary });
    pooledDegradations.add({ ...batch, ...batch.degraded });
    finished += sets;
    events += batch.events;
    options.onProgress?.({ phase: "sets", done: finished, of: asked, elapsed: secondsSince(start) });
  }
  const temporary = pooledTemporary.batches();
  for (const batch of pooled.batches()) record.add({ ...batch, temporary: temporary.next().value });
  for (const batch of pooledDegradations.batches()) degradations.add(batch);
  const rows = record.affected.map((contingency) =>
    tableRow(contingency, model.name, services, candidates, apart > 0),
  );
  const metadata = {
    scenario: scenario.name,
    scenario_hash: scenario.sha256,
    seed,
    version,
    at_s: String(at),
    apart_s: String(apart),
    for_s: String(duration),
  };
  const written = await writeRows(
    join(options.folder, CONTINGENCIES_TABLE.file),
    CONTINGENCIES_TABLE,
    rows,
    metadata,
  );
  if (recoveries !== undefined) {
    const ofVariant = recoveries.rows.map((row) => ({ variant: model.name, ...row }));
    await writeRows(
      join(options.folder, DISASTER_RECOVERIES_TABLE.file),
      DISASTER_RECOVERIES_TABLE,
      ofVariant,
      metadata,
    );
  }
  const outcome: ContingencyOutcome = {
    scenario,
    version,
    seed,
    size,
    kinds,
    at,
    apart,
    duration,
    candidates,
    sets: model.services.map(({ oneOf }) => oneOf),
    asked,
    finished,
    interrupted: signal?.aborted ?? false,
    placements: placements.slice(1),
    failedStarts: failedStartChances(model),
    services: record.byService(),
    degradations: degradations.byService(),
    recoveries,
    rows: written.rows,
    timing: { workers: options.workers, wall: secondsSince(options.start), events },
  };
  writeScenario(options.folder, scenario);
  writeManifestAndChecksums(options.folder, manifest(outcome));
  return outcome;
}

/**
 * Returns a function that produces the next task. The first task has no failures, and the rest cover all
 * failure sets in order of increasing size.
 */
function tasks(
  candidates: number,
  maxSize: number,
  inSequence: boolean,
  batchSize: BatchSizer,
  asked: number,
  workers: number,
): () => ContingencyTask | undefined {
  let size = 0;
  let left = asked;
  let sets = failureCombinations(candidates, 0, inSequence);
  return () => {
    while (size <= maxSize) {
      const chunk: number[] = [];
      let count = 0;
      const wanted = batchSize.next(Math.max(1, left), workers);
      for (let set = sets.next(); !set.done; set = sets.next()) {
        chunk.push(...set.value);
        if (++count === wanted) break;
      }
      const of = size;
      if (count < wanted) sets = failureCombinations(candidates, ++size, inSequence);
      if (count === 0) continue;
      left -= of === 0 ? 0 : count;
      return { size: of, sets: Int32Array.from(chunk) };
    }
    return undefined;
  };
}

function tableRow(
  { parts, service, isLost, seconds }: FailureSetOutage,
  variant: string,
  services: readonly string[],
  candidates: readonly ContingencyCandidate[],
  inSequence: boolean,
) {
  return {
    variant,
    size: parts.length,
    parts: parts.map((part) => candidates[part].name).join(inSequence ? ", then " : " + "),
    service: services[service],
    effect: isLost ? "lost" : "interrupted",
    down_s: seconds,
  };
}

/** Returns the contents of run.json. Only `timing` differs between two identical runs. */
function manifest(outcome: ContingencyOutcome): Record<string, unknown> {
  const { scenario, recoveries, timing } = outcome;
  return {
    ...leadingManifestFields(outcome.version),
    command: "contingency",
    scenario: { name: scenario.name, title: scenario.title, sha256: scenario.sha256 },
    seed: outcome.seed,
    of: outcome.kinds,
    size: outcome.size,
    at_s: outcome.at,
    apart_s: outcome.apart,
    for_s: outcome.duration,
    parts: outcome.candidates.length,
    sets: { asked: outcome.asked, finished: outcome.finished },
    placements: outcome.placements,
    interrupted: outcome.interrupted,
    ...diagnosticsField(scenario.caveats?.()),
    services: outcome.services.map(({ service, needsNoFailure, counts }) => ({
      service,
      needs_no_failure: needsNoFailure,
      counts,
    })),
    tables: {
      [CONTINGENCIES_TABLE.file]: outcome.rows,
      ...(recoveries && { [DISASTER_RECOVERIES_TABLE.file]: recoveries.rows.length }),
    },
    timing: { workers: timing.workers, wall_s: timing.wall, events: timing.events },
  };
}
