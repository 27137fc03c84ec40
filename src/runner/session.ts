/** Holds the results folder, worker threads and open tables of a run, or of the runs of a comparison. */

import { join } from "node:path";
import type { Model } from "../model/model.ts";
import {
  readResultChecksums,
  variantFoldersAmong,
  verifiedVariantFolder,
} from "../storage/folder/checksums.ts";
import { variantFolderName } from "../storage/folder/variant-folder.ts";
import { ResultsError } from "../storage/results-error.ts";
import { ActiveRun, type CompiledScenario } from "./active-run.ts";
import { ResumableJob, type Shard } from "./checkpoints/job.ts";
import { leadingRequestFields, type StoredRequest } from "./checkpoints/request.ts";
import { simulateToPlannedSize } from "./evaluation/evaluation.ts";
import { pilotRunnerOf, prepareSampling } from "./evaluation/prepare.ts";
import type { SamplingSetup } from "./method.ts";
import type { MultiRunOptions, RunnerOptions } from "./options.ts";
import { secondsSince } from "./pool/progress.ts";
import { type PooledRunner, ReplicationPool } from "./pool/replication-pool.ts";
import { DEFAULT_PRECISION_GOAL } from "./precision.ts";
import { runProgressReporter } from "./provisional.ts";
import { checkpointStoredRun } from "./reuse-result.ts";
import { resultStorageSpecFor } from "./run-tables.ts";
import { initialRunSize, sizeUnlessExact } from "./sizing/initial-size.ts";
import { readStoredRun } from "./stored/stored-run.ts";

type SessionOptions = MultiRunOptions & { readonly part?: Shard };

/**
 * The resources for simulating one or more designs. The caller of `open` must pass any error to `fail`, and
 * call `close` in a `finally` block.
 */
export class RunSession {
  /** The job that manages the results folder. Undefined if nothing is written. */
  readonly job: ResumableJob | undefined;
  readonly #designs: readonly CompiledScenario[];
  /** The names of the variants' subfolders. Empty for a single run. */
  readonly #variants: readonly string[];
  readonly #options: SessionOptions;
  readonly #runs: ActiveRun[] = [];
  #threads: readonly PooledRunner[] = [];
  #pool: ReplicationPool | undefined;

  private constructor(
    job: ResumableJob | undefined,
    designs: readonly CompiledScenario[],
    variants: readonly string[],
    options: SessionOptions,
  ) {
    this.job = job;
    this.#designs = designs;
    this.#variants = variants;
    this.#options = options;
  }

  /** Opens and locks `options.folder`, if it is set. Rejects with a ResultsError if it cannot be used. */
  static async open(
    command: "run" | "compare",
    designs: readonly CompiledScenario[],
    options: SessionOptions,
  ): Promise<RunSession> {
    const { folder } = options;
    if (folder === undefined) return new RunSession(undefined, designs, [], options);
    const variants = command === "run" ? [] : designs.map(({ model }) => variantFolderName(model.name));
    const job = await ResumableJob.open(buildStoredRequest(command, designs, options), {
      ...options,
      folder,
      variants,
    });
    return new RunSession(job, designs, variants, options);
  }

  /**
   * Starts the worker threads, unless the caller has supplied its own, and prepares all designs with one
   * plan. Their runners use the checkpoints of the results folder. Returns an empty list if interrupted.
   */
  async prepare(): Promise<SamplingSetup[]> {
    const [job, options] = [this.job, this.#options];
    await this.#reuseSavedWork();
    const designs = this.#designs.map(({ model }) => ({ model, threads: this.#threadsFor(model) }));
    this.#threads = designs.map(({ threads }) => threads);
    const { replications, part } = options;
    const own = part && typeof replications === "number" ? replications / part.of : replications;
    const work = pilotRunnerOf(designs, { ...options, replications: own });
    const choices = (await (job?.pilot([...designs.keys()], work) ?? work())) ?? [];
    return Promise.all(
      choices.map(async (choice, i) => {
        const sampling = await prepareSampling(designs[i].threads, choice, options);
        const stored = resultStorageSpecFor(designs[i].model, i, options.migrations);
        return { ...sampling, runner: job?.withCheckpoints(sampling.runner, stored) ?? sampling.runner };
      }),
    );
  }

  /**
   * Prepares and simulates the designs, which divide the default limit on effort equally. Returns their runs,
   * which have few or no replications after an interruption, and the folder in which the result is staged.
   */
  async evaluate(): Promise<{ runs: readonly ActiveRun[]; folder: string | undefined }> {
    const start = performance.now();
    const samplings = await this.prepare();
    const folder = this.job?.stage();
    const events = DEFAULT_PRECISION_GOAL.events / this.#designs.length;
    const { replications: asked = { ...DEFAULT_PRECISION_GOAL, events }, onProgress } = this.#options;
    const replications = sizeUnlessExact(this.#designs, asked);
    for (const [i, design] of this.#designs.entries()) {
      const options: RunnerOptions = {
        ...this.#options,
        replications,
        folder: folder && join(folder, this.#variants[i] ?? ""),
        onProgress: (progress) => onProgress?.(progress, i),
      };
      const runSize = samplings[i] && (await initialRunSize(samplings[i], design.model, options));
      const threads = this.#threads[i];
      const sampling = samplings[i] ?? { runner: threads };
      const pilot = i === 0 ? secondsSince(start) : 0;
      this.#runs.push(new ActiveRun({ ...design, sampling, runSize, pilot, threads, options }));
    }
    const onBatch = runProgressReporter(this.#runs, this.#options);
    await simulateToPlannedSize(this.#runs, { ...this.#options, onBatch }, this.job?.earlierReplications);
    return { runs: this.#runs, folder };
  }

  /** Converts the folder's results into checkpoints. Only `resume` fails if they are damaged. */
  async #reuseSavedWork(): Promise<void> {
    const { folder } = this.#options;
    if (folder === undefined || !this.job?.reusesResult || this.#designs[0].model.isMetricsOnly) return;
    try {
      for (const [designIndex, runFolder] of earlierRuns(folder, this.#variants))
        await checkpointStoredRun(this.job.checkpoints, readStoredRun(runFolder), designIndex, this.#options);
    } catch (error) {
      if (this.job.earlierReplications !== undefined || !(error instanceof ResultsError)) throw error;
    }
  }

  #threadsFor(model: Model): PooledRunner {
    if (this.#options.runner !== undefined) return this.#options.runner;
    this.#pool ??= new ReplicationPool(this.#options, this.#designs.length);
    return this.#pool.runner(model, this.#options);
  }

  /** Records `error` as the reason why the session failed. See `ResumableJob.fail`. */
  fail(error: unknown): void {
    this.job?.fail(error);
  }

  /**
   * Discards unfinished tables, stops the workers, saves the pending checkpoints and unlocks the folder, in
   * that order. If one of the first two steps throws, `close` throws that error, even if another was passed
   * to `fail` earlier. An error in the last two steps never replaces an earlier error.
   */
  async close(): Promise<void> {
    try {
      try {
        for (const run of this.#runs) run.abort();
      } finally {
        await this.#pool?.close();
      }
    } catch (error) {
      this.fail(error);
      throw error;
    } finally {
      this.job?.close();
    }
  }
}

/**
 * Returns the design index and folder of each stored run in `folder`. An interrupted comparison lacks some
 * runs.
 */
function earlierRuns(folder: string, variants: readonly string[]): [number, string][] {
  if (variants.length === 0) return [[0, folder]];
  const stored = variantFoldersAmong(readResultChecksums(folder).keys());
  return variants.flatMap((name, i) =>
    stored.includes(name) ? [[i, verifiedVariantFolder(folder, name)]] : [],
  );
}

/** Returns the contents of request.json for simulating `designs`. */
export function buildStoredRequest(
  command: StoredRequest["command"],
  designs: readonly CompiledScenario[],
  {
    version,
    seed,
    method = "forced",
    migrations,
    confidence,
    replications,
    checks,
  }: Omit<RunnerOptions, "onProgress">,
): StoredRequest {
  const scenarios = designs.map(({ scenario }) => scenario);
  return {
    ...leadingRequestFields(version, command, scenarios),
    seed,
    method,
    migrations,
    confidence,
    replications,
    ...checks,
    ...(designs[0].model.isMetricsOnly && { metrics_only: true }),
  };
}
