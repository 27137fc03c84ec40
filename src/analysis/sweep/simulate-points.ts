/**
 * Runs the same replications at many design points, on thread pools that each hold a limited number of
 * models.
 */

import type { ReplicationRunner } from "../../../workers/task.ts";
import type { PrescannedOutage } from "../../engine/rare-events/outage-prescan.ts";
import { summarizeModel } from "../../metrics/accumulators/run-accumulator.ts";
import type { Model } from "../../model/model.ts";
import { type Shard, shardRange } from "../../runner/checkpoints/job.ts";
import type { ReplicationRange } from "../../runner/pool/replicate.ts";
import { prescanIfPlainMonteCarlo } from "../../runner/pool/replication-pool.ts";
import { type DesignSimulationJob, simulateDesigns } from "../designs/simulate.ts";
import type { ReportedService } from "./candidates.ts";
import type { DesignWarningFinder } from "./design-checks.ts";
import type { CompiledDesign } from "./outcome.ts";
import { DesignAccumulator, EMPTY_SWEEP_DESIGN_RESULT, type SweepDesignResult } from "./point-record.ts";
import { DESIGNS_PER_WORKER_POOL, type SweepPools } from "./pools.ts";
import type { ReplicationCountRule } from "./stages.ts";

/** Wraps the runner of the design with the index `point`, to add importance sampling and checkpoints. */
export type DesignRunnerWrapper = (
  runner: ReplicationRunner,
  model: Model,
  point: number,
) => ReplicationRunner;

export interface SweepSimulationOptions {
  readonly seed: string;
  /** The number of replications per design point. */
  readonly replications: number;
  /** The confidence level of the estimates. */
  readonly confidence: number;
  readonly workers: number;
  /**
   * The number of replications per task. By default it is tuned from timings. Results do not depend on it.
   */
  readonly batchSize?: number;
  readonly runnerOf: DesignRunnerWrapper;
  /** A signal that stops the simulation. The results that have finished are still returned. */
  readonly signal?: AbortSignal;
  /** Receives the total number of finished replications over all design points. */
  readonly onProgress?: (done: number) => void;
  readonly stages?: ReplicationCountRule;
  /** Called when another stage of the simulation adds replications, with the number that it adds. */
  readonly onStage?: (count: number) => void;
}

/**
 * Runs the first `options.replications` replications at every design point, and any further `stages`.
 * `points[i]` lists the services to report for design point i. Only the estimates of a finished point are
 * kept, so that raw results do not accumulate in memory. Rejects if a replication fails.
 */
export async function simulateSweepDesigns(
  points: readonly (readonly ReportedService[])[],
  pools: SweepPools,
  options: SweepSimulationOptions & { readonly checks: DesignWarningFinder },
): Promise<SweepDesignResult[]> {
  const results: SweepDesignResult[] = points.map(() => EMPTY_SWEEP_DESIGN_RESULT);
  const range = { seed: options.seed, first: 0, count: options.replications };
  await withEachPoint(
    [...points.keys()],
    pools,
    { ...options, hasPrescans: true },
    (point, design, runner, prescanned) => {
      const record = new DesignAccumulator(
        points[point],
        summarizeModel(design.model, runner.plan, prescanned),
      );
      let latest = EMPTY_SWEEP_DESIGN_RESULT;
      const result = (): SweepDesignResult => {
        if (latest.replications < record.replications)
          latest = record.result(options.confidence, range.count);
        return latest;
      };
      const further = (): number => {
        const count = (options.stages?.(point, record, result()) ?? 0) - record.replications;
        if (count > 0) options.onStage?.(count);
        return count;
      };
      const finish = (): void => {
        if (record.replications > 0) results[point] = options.checks.checked(point, design, result());
      };
      return { runner, range, record, further, finish };
    },
  );
  return results;
}

/**
 * Simulates one shard of a parameter sweep. The replications of all parameter combinations are numbered
 * consecutively, and a shard is a contiguous range of them. Nothing is returned, so the code that runs the
 * replications must save their results.
 */
export function simulateShard(
  shard: Shard,
  points: number,
  pools: SweepPools,
  options: SweepSimulationOptions,
): Promise<void> {
  const { seed, replications } = options;
  const all = shardRange(shard, points * replications);
  const rangeOf = (point: number): ReplicationRange => {
    const start = all.first - point * replications;
    const first = Math.max(0, start);
    return { seed, first, count: Math.min(replications, start + all.count) - first };
  };
  const shardPoints = Array.from({ length: points }, (_, point) => point).filter(
    (point) => rangeOf(point).count > 0,
  );
  return withEachPoint(shardPoints, pools, options, (point, _, runner) => ({
    runner,
    range: rangeOf(point),
  }));
}

/**
 * Simulates the replications that `work` specifies for each design point. If `options.hasPrescans` is set,
 * each point without importance sampling is first scanned for the outages that its failures can cause.
 */
async function withEachPoint(
  points: readonly number[],
  pools: SweepPools,
  options: SweepSimulationOptions & { readonly hasPrescans?: boolean },
  work: (
    point: number,
    design: CompiledDesign,
    runner: ReplicationRunner,
    prescanned?: PrescannedOutage[],
  ) => DesignSimulationJob,
): Promise<void> {
  let done = 0;
  for (let first = 0; first < points.length && !options.signal?.aborted; first += DESIGNS_PER_WORKER_POOL) {
    const batch = points.slice(first, first + DESIGNS_PER_WORKER_POOL);
    await pools.use(batch, async (designs) => {
      const runners = designs.map(({ runner, model }, i) => options.runnerOf(runner, model, batch[i]));
      const prescanned = await Promise.all(
        designs.map(({ runner }, i) =>
          options.hasPrescans ? prescanIfPlainMonteCarlo(runner, runners[i].plan, options.signal) : undefined,
        ),
      );
      const workOf = (i: number): DesignSimulationJob =>
        work(batch[i], designs[i], runners[i], prescanned[i]);
      await simulateDesigns([...batch.keys()], workOf, options, (count) => {
        done += count;
        options.onProgress?.(done);
      });
    });
  }
}
