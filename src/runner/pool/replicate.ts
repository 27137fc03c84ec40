/** Runs a range of replications in parallel and delivers their rows in order of replication number. */

import {
  type ReplicationBatch,
  ReplicationError,
  type ReplicationRunner,
  type ReplicationTask,
} from "../../../workers/task.ts";
import { batchesByteLength } from "../../tables/table.ts";
import { BatchSizer } from "./batch-size.ts";
import { runConcurrentlyInOrder } from "./in-order.ts";

/**
 * The number of tasks per worker whose results have not been delivered yet. One task is running, and the
 * others keep the worker from going idle.
 */
const TASKS_PER_WORKER = 4;

export interface ReplicationRange {
  readonly seed: string;
  /** The number of the first of `count` consecutive replications. */
  readonly first: number;
  readonly count: number;
}

export interface ReplicationDeliveryOptions {
  /** The number of replications per worker task, chosen adaptively by default. */
  readonly batchSize?: number;
  /**
   * Stops the simulation when aborted. The replications delivered until then are complete and contiguous. The
   * caller must also close the runner.
   */
  readonly signal?: AbortSignal;
}

/**
 * Passes the replications of `range` to `deliver` in order, reading from the runner's checkpoints where
 * possible. Returns the number delivered, which is less than requested if the run was aborted. Rejects if a
 * replication fails.
 */
export async function deliverReplicationsInOrder(
  runner: ReplicationRunner,
  range: ReplicationRange,
  deliver: (batch: ReplicationBatch) => void,
  options: ReplicationDeliveryOptions = {},
): Promise<number> {
  const { checkpoints } = runner;
  if (checkpoints === undefined) return simulate(runner, range, deliver, options);
  const end = range.first + range.count;
  let first = range.first;
  while (first < end && !options.signal?.aborted) {
    const count = Math.min(end, checkpoints.firstFrom(first)) - first;
    if (count > 0) {
      first += await simulate(
        runner,
        { ...range, first, count },
        (batch) => deliver(checkpoints.save(batch)),
        options,
      );
      continue;
    }
    const batch = checkpoints.read(first, end);
    deliver(batch);
    first = batch.to;
    // Yield to the event loop, so that signals such as Ctrl-C are handled.
    await new Promise((resolve) => setTimeout(resolve));
  }
  return first - range.first;
}

async function simulate(
  runner: ReplicationRunner,
  range: ReplicationRange,
  deliver: (batch: ReplicationBatch) => void,
  options: ReplicationDeliveryOptions,
): Promise<number> {
  const { signal } = options;
  const batchSize = new BatchSizer(options.batchSize);
  const end = range.first + range.count;
  let from = range.first;

  const nextTask = (): ReplicationTask | undefined => {
    if (from >= end || signal?.aborted) return undefined;
    const to = from + batchSize.next(end - from, runner.workers);
    const task = { seed: range.seed, from, to, range: { first: range.first, count: range.count } };
    from = to;
    return task;
  };

  const run = async (task: ReplicationTask): Promise<ReplicationBatch | undefined> => {
    try {
      return await runner.run(task);
    } catch (error) {
      // An abort closes the runner, which rejects the tasks in progress. Such rejections are not errors.
      if (signal?.aborted && !(error instanceof ReplicationError)) return undefined;
      throw error;
    }
  };

  let delivered = 0;
  for await (const batch of runConcurrentlyInOrder(nextTask, run, TASKS_PER_WORKER * runner.workers)) {
    if (batch === undefined) break;
    batchSize.observe(batch.to - batch.from, batch.busy, batchesByteLength(batch.batches));
    deliver(batch);
    delivered += batch.to - batch.from;
  }
  return delivered;
}
