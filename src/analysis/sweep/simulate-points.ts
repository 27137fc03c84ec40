/** Runs the same replications of many points, on pools of threads that hold some of them at a time. */
import type { ReplicationRunner } from "../../../workers/task.ts";
import { recordedModel } from "../../metrics/accumulators/record.ts";
import type { Model } from "../../model/model.ts";
import { type Share, shareOf } from "../../runner/checkpoints/job.ts";
import { inOrder } from "../../runner/pool/in-order.ts";
import { withPool } from "../../runner/pool/pool.ts";
import { type Range, replicate } from "../../runner/pool/replicate.ts";
import type { PointRunner } from "./branches.ts";
import type { WatchedService } from "./candidates.ts";
import { NOTHING, PointRecord, type PointResult } from "./point-record.ts";

/** Points whose models and simulations are in memory together; starting a pool takes about as long as 200 ms of work. */
const POINTS_PER_POOL = 32;
/** Points worked on at the same time, so that no thread waits for the last replications of one. */
const POINTS_AT_ONCE = 2;

export interface SimulateOptions {
  readonly seed: string;
  /** Of each point. */
  readonly replications: number;
  /** Of the estimates. */
  readonly confidence: number;
  readonly workers: number;
  /** Replications per task; found by measuring unless told. Results do not depend on it. */
  readonly batchSize?: number;
  readonly runnerOf: PointRunner;
  /** Stops it; what is finished is returned. */
  readonly signal?: AbortSignal;
  /** Told how many replications are done of all points together. */
  readonly onProgress?: (done: number) => void;
}

/**
 * Runs replications 0 to `replications` of every point, given by its watched services, and keeps only what each comes to, so
 * that memory does not grow with their number. Rejects when a replication fails.
 */
export async function simulatePoints(
  points: readonly (readonly WatchedService[])[],
  modelOf: (point: number) => Model,
  options: SimulateOptions,
): Promise<PointResult[]> {
  const results = points.map(() => NOTHING);
  const range = { seed: options.seed, first: 0, count: options.replications };
  let done = 0;
  await withEachPoint([...points.keys()], modelOf, options, async (point, model, runner) => {
    const record = new PointRecord(points[point], recordedModel(model));
    await replicate(
      runner,
      range,
      (batch) => {
        record.add(batch);
        done += batch.to - batch.from;
        options.onProgress?.(done);
      },
      options,
    );
    results[point] = record.result(options.confidence);
  });
  return results;
}

/** A share of the replications of so many points, counted point by point, for runners that keep them. */
export function simulateShare(
  share: Share,
  points: number,
  modelOf: (point: number) => Model,
  options: SimulateOptions,
): Promise<void> {
  const { seed, replications } = options;
  const all = shareOf(share, points * replications);
  const rangeOf = (point: number): Range => {
    const start = all.first - point * replications;
    const first = Math.max(0, start);
    return { seed, first, count: Math.min(replications, start + all.count) - first };
  };
  const own = Array.from({ length: points }, (_, point) => point).filter((point) => rangeOf(point).count > 0);
  let done = 0;
  const tell = ({ from, to }: { from: number; to: number }) => {
    done += to - from;
    options.onProgress?.(done);
  };
  return withEachPoint(own, modelOf, options, (point, _, runner) =>
    replicate(runner, rangeOf(point), tell, options),
  );
}

async function withEachPoint(
  points: readonly number[],
  modelOf: (point: number) => Model,
  options: SimulateOptions,
  work: (point: number, model: Model, runner: ReplicationRunner) => Promise<unknown>,
): Promise<void> {
  for (let first = 0; first < points.length && !options.signal?.aborted; first += POINTS_PER_POOL) {
    const some = points.slice(first, first + POINTS_PER_POOL);
    const models = some.map((point) => modelOf(point));
    await withPool({ models, migrations: false }, options, (pool) =>
      someAtOnce(some.keys(), (i) =>
        work(some[i], models[i], options.runnerOf(pool.runner(i), models[i], some[i])),
      ),
    );
  }
}

/** Does the work of all points, in their order but for those that are worked on together. */
export async function someAtOnce<T>(
  points: Iterable<T>,
  work: (point: T) => Promise<unknown>,
): Promise<void> {
  const iterator = points[Symbol.iterator]();
  const next = () => {
    const { done, value } = iterator.next();
    return done ? undefined : { value };
  };
  for await (const _ of inOrder(next, ({ value }) => work(value), POINTS_AT_ONCE));
}
