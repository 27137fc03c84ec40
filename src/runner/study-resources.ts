/** Holds the results folder and the worker threads of a run, a study or a search. */

import type { AnalysisStore } from "./checkpoints/analysis-store.ts";
import { ResumableJob, type ResumableJobOptions } from "./checkpoints/job.ts";
import type { StoredRequest } from "./checkpoints/request.ts";
import { ReplicationPool } from "./pool/replication-pool.ts";
import type { WorkerPoolOptions } from "./pool/worker-pool.ts";

type ResourceOptions = WorkerPoolOptions & Partial<ResumableJobOptions>;

export interface StudyResources {
  /** The job that manages the results folder. It is undefined if nothing is written. */
  readonly job: ResumableJob | undefined;
  /** Starts the worker threads at its first call. The arguments are those of `ReplicationPool`. */
  readonly poolFor: (designs?: number, analyses?: AnalysisStore) => ReplicationPool;
  /** Receives what must be discarded before the workers stop, such as unfinished tables. */
  readonly cleanup: DisposableStack;
}

/**
 * Locks `options.folder`, if it is set, and calls `work`. It then stops the workers, saves the pending
 * checkpoints and unlocks the folder. Rejects with a ResultsError if the folder cannot be used.
 */
export async function withStudyResources<T>(
  requestOf: () => StoredRequest,
  options: ResourceOptions,
  work: (resources: StudyResources) => Promise<T>,
): Promise<T> {
  const { folder } = options;
  const job = folder === undefined ? undefined : await ResumableJob.open(requestOf(), { ...options, folder });
  let pool: ReplicationPool | undefined;
  const poolFor: StudyResources["poolFor"] = (designs, analyses) => {
    pool ??= new ReplicationPool(options, designs, analyses);
    return pool;
  };
  const cleanup = new DisposableStack();
  try {
    return await work({ job, poolFor, cleanup })
      .finally(() => cleanup.dispose())
      .finally(() => pool?.close());
  } catch (error) {
    job?.fail(error);
    throw error;
  } finally {
    job?.close();
  }
}
