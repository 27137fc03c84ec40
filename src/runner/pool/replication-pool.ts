/** Provides the worker threads that simulate replications. */

import type { AuxiliaryTask, AuxiliaryTaskValue } from "../../../workers/auxiliary-tasks.ts";
import type { RecordedSamplePath, SamplePathRequest } from "../../../workers/sample-paths.ts";
import {
  type ReplicationBatch,
  ReplicationError,
  type ReplicationRunner,
  type ReplicationTaskWithModelIndex,
  type ReplicationWorkerSetup,
  type TaskFailure,
} from "../../../workers/task.ts";
import type { SampledPlacement } from "../../engine/failure-tests/sampled-placements.ts";
import type { BranchPlan } from "../../engine/rare-events/branch-plan.ts";
import type { PrescannedOutage } from "../../engine/rare-events/outage-prescan.ts";
import type { UnluckyPlacements } from "../../engine/rare-events/unlucky-placements.ts";
import type { Model } from "../../model/model.ts";
import { OutagePrescanCache } from "./outage-prescans.ts";
import { ThreadCountEstimator } from "./thread-count.ts";
import { WorkerPool, type WorkerPoolOptions } from "./worker-pool.ts";

type PoolTask = ReplicationTaskWithModelIndex | AuxiliaryTask;
type ReplicationFailure = TaskFailure & { readonly replication?: number };

/**
 * One model's access to the worker pool. It runs the model's replications, and the analyses that follow them.
 */
export interface PooledRunner extends ReplicationRunner {
  /** Set if the scenarios of a batch share the threads. */
  readonly isShared?: true;
  /** Returns the number of threads that the pool has started. */
  threads(): number;
  /** Returns the first `count` placements of the random sample that is checked for warnings. */
  placements(count: number): Promise<readonly SampledPlacement[]>;
  /** Returns the outages that the failures of the model can cause, with their expected numbers. */
  prescan(): Promise<PrescannedOutage[]>;
  /**
   * Searches for unlucky placements: rare initial placements that give a service an extra single point of
   * failure.
   */
  searchUnlucky(): Promise<UnluckyPlacements[]>;
  /**
   * Finds and records the replication or branch that `request` identifies. Resolves to undefined if the
   * requested branch does not exist.
   */
  record(request: SamplePathRequest): Promise<RecordedSamplePath | undefined>;
}

/**
 * A pool of simulation threads that starts another thread only when enough work remains to justify the
 * thread's warm-up time.
 */
export class ReplicationPool extends WorkerPool<
  PoolTask,
  ReplicationBatch | AuxiliaryTaskValue,
  ReplicationFailure
> {
  readonly #models: readonly Model[];
  readonly #count: ThreadCountEstimator;
  readonly #prescans: OutagePrescanCache;

  /** Creates the pool. Pass the same `prescans` to several pools to share their prescan results. */
  constructor(
    setup: ReplicationWorkerSetup,
    options: WorkerPoolOptions,
    prescans = new OutagePrescanCache(),
  ) {
    const isUncertain = setup.models.some(({ unknowns }) => unknowns !== undefined);
    super(isUncertain ? "sampled-replications" : "replications", setup, options);
    this.#models = setup.models;
    this.#prescans = prescans;
    this.#count = new ThreadCountEstimator(setup.models);
  }

  /** Returns a runner for the model with index `model` in the worker setup. */
  runner(model = 0): PooledRunner {
    return {
      workers: this.workers,
      run: (task) => this.#replicate({ ...task, model }),
      threads: () => this.threads,
      placements: (count) => this.run({ kind: "placements", model, count }) as Promise<SampledPlacement[]>,
      prescan: () =>
        this.#prescans.of(
          this.#models[model],
          () => this.run({ kind: "prescan", model }) as Promise<PrescannedOutage[]>,
        ),
      searchUnlucky: () => this.run({ kind: "unlucky", model }) as Promise<UnluckyPlacements[]>,
      record: (request) => {
        const sampled = request.model === this.#models[model] ? undefined : request.model;
        const recorded = this.run({ kind: "path", model, request: { ...request, model: sampled } });
        return recorded as Promise<RecordedSamplePath | undefined>;
      },
    };
  }

  protected override threadsWanted(task: PoolTask): number {
    return "seed" in task ? this.#count.wantedFor(task) : 1;
  }

  protected errorOf({ replication, message }: ReplicationFailure, task: PoolTask): Error {
    if (!("seed" in task)) return new Error(message);
    return new ReplicationError(`replication ${replication} of seed "${task.seed}" failed: ${message}`);
  }

  async #replicate(task: ReplicationTaskWithModelIndex): Promise<ReplicationBatch> {
    const batch = (await this.run(task)) as ReplicationBatch;
    this.#count.observe(task, batch.events);
    return batch;
  }
}

/**
 * Runs the outage prescan, which finds the outages that the model's failures can cause. Returns an empty list
 * if the model has an importance sampling `plan` or the run is interrupted.
 */
export async function prescanIfPlainMonteCarlo(
  runner: Pick<PooledRunner, "prescan">,
  plan: BranchPlan | undefined,
  signal: AbortSignal | undefined,
): Promise<PrescannedOutage[]> {
  if (plan !== undefined) return [];
  try {
    return await runner.prescan();
  } catch (error) {
    if (signal?.aborted) return [];
    throw error;
  }
}
