/** Sets up the worker pool, sampling method and checkpoints for a run or for the runs of a comparison. */
import { checksumsIn, variantsAmong, verifiedVariantFolder } from "../storage/folder/checksums.ts";
import { variantFolder } from "../storage/folder/variant-folder.ts";
import type { CompiledScenario } from "./active-run.ts";
import { Job, type Shard, shardRange } from "./checkpoints/job.ts";
import { type Request, requestHead } from "./checkpoints/request.ts";
import { chooseSampling, type SamplingSetup } from "./method.ts";
import type { MultiRunOptions, RunnerOptions } from "./options.ts";
import { type ReplicationPool, withPool } from "./pool/pool.ts";
import { replicate } from "./pool/replicate.ts";
import { checkpointStoredRun } from "./reuse-result.ts";
import { designOf } from "./run-tables.ts";
import { readStoredRun } from "./stored-run.ts";

/** The resources that simulating one or more designs requires. */
export interface RunResources {
  /** The job that manages the results folder. Undefined if nothing is written. */
  readonly job: Job | undefined;
  /** The sampling setup of each design. Empty if the run was interrupted before the method was chosen. */
  readonly samplings: readonly SamplingSetup[];
  readonly pool: ReplicationPool;
}

/**
 * Calls `work` with a worker pool, the sampling setup of each design and, if there is a results folder, its
 * checkpoints. Rejects with the same errors as `Job.do`.
 */
export function withRuns<T>(
  command: "run" | "compare",
  designs: readonly CompiledScenario[],
  options: MultiRunOptions & { readonly part?: Shard },
  work: (resources: RunResources) => Promise<T>,
): Promise<T> {
  const { folder, migrations } = options;
  const models = designs.map(({ model }) => model);
  const simulate = (job?: Job) =>
    withPool({ models, migrations }, options, async (pool) => {
      const runners = models.map((_, i) => pool.runner(i));
      const samplings = ((await chooseSampling(runners, models, options)) ?? []).map((sampling, i) => ({
        ...sampling,
        runner: job?.withCheckpoints(sampling.runner, designOf(models[i], i, migrations)) ?? sampling.runner,
      }));
      return work({ job, samplings, pool });
    });
  if (folder === undefined) return simulate();
  const variants = command === "run" ? [] : models.map(({ name }) => variantFolder(name));
  return Job.do(requestOf(command, designs, options), { ...options, folder, variants }, async (job) => {
    if (job.reusesResult)
      for (const [designIndex, runFolder] of earlierRuns(folder, variants))
        await checkpointStoredRun(job.checkpoints, readStoredRun(runFolder), designIndex, options);
    return simulate(job);
  });
}

/**
 * Simulates one shard of each design's replications into checkpoints, skipping those that are already saved.
 * Returns whether the shard is complete.
 */
export function runShard(
  command: "run" | "compare",
  designs: readonly CompiledScenario[],
  options: MultiRunOptions & { readonly part: Shard; readonly replications: number; readonly folder: string },
): Promise<boolean> {
  const { seed, part, replications, signal, onProgress } = options;
  const range = { seed, ...shardRange(part, replications) };
  return withRuns(command, designs, options, async ({ samplings }) => {
    for (const [i, { runner }] of samplings.entries()) {
      const began = performance.now();
      const reportProgress = ({ to }: { to: number }) =>
        onProgress?.(
          {
            phase: "run",
            done: to - range.first,
            of: range.count,
            elapsed: (performance.now() - began) / 1000,
          },
          i,
        );
      await replicate(runner, range, reportProgress, options);
    }
    return !signal?.aborted;
  });
}

/**
 * Returns the design index and folder of each stored run in `folder`. An interrupted comparison lacks some
 * runs.
 */
function earlierRuns(folder: string, variants: readonly string[]): [number, string][] {
  if (variants.length === 0) return [[0, folder]];
  const stored = variantsAmong(checksumsIn(folder).keys());
  return variants.flatMap((name, i) =>
    stored.includes(name) ? [[i, verifiedVariantFolder(folder, name)]] : [],
  );
}

function requestOf(
  command: Request["command"],
  designs: readonly CompiledScenario[],
  {
    version,
    seed,
    method = "forced",
    migrations,
    confidence,
    replications,
  }: Omit<RunnerOptions, "onProgress">,
): Request {
  const scenarios = designs.map(({ scenario }) => scenario);
  return { ...requestHead(version, command, scenarios), seed, method, migrations, confidence, replications };
}
