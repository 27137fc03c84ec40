/** Simulates many designs with common random numbers, for `sweep`, `advise` and `size`. */

import type { ReplicationBatch, ReplicationRunner } from "../../../workers/task.ts";
import { type BranchPlan, mergeBranchPlans } from "../../engine/rare-events/branch-plan.ts";
import { forcibleFailureClasses } from "../../engine/rare-events/source-classes.ts";
import type { Model } from "../../model/model.ts";
import { runConcurrentlyInOrder } from "../../runner/pool/in-order.ts";
import { deliverReplicationsInOrder, type ReplicationRange } from "../../runner/pool/replicate.ts";

/** A range of replications to simulate for one design, with the callbacks that receive the results. */
export interface DesignSimulationJob {
  readonly runner: ReplicationRunner;
  readonly range: ReplicationRange;
  /** Receives the batches in order. */
  readonly record?: { add(batch: ReplicationBatch): void };
  /** Called each time the requested replications finish. Returns how many more to run, or 0 to stop. */
  readonly further?: () => number;
  /** Called when the range is complete or interrupted. */
  readonly finish?: () => void;
}

interface DesignControls {
  readonly workers: number;
  readonly batchSize?: number;
  readonly signal?: AbortSignal;
}

/**
 * Simulates the replications of each of `designs`. `workOf` is called for a design only when that design is
 * about to start.
 */
export async function simulateDesigns<T>(
  designs: readonly T[],
  workOf: (design: T) => DesignSimulationJob,
  { workers, batchSize, signal }: DesignControls,
  onBatch: (replications: number) => void,
): Promise<void> {
  const simulate = async ({ runner, range, record, further, finish }: DesignSimulationJob): Promise<void> => {
    const add = (batch: ReplicationBatch): void => {
      record?.add(batch);
      onBatch(batch.to - batch.from);
    };
    for (let stage = range; stage.count > 0; ) {
      await deliverReplicationsInOrder(runner, stage, add, { batchSize, signal });
      const count = signal?.aborted ? 0 : (further?.() ?? 0);
      stage = { ...stage, first: stage.first + stage.count, count };
    }
    finish?.();
  };
  let started = 0;
  const next = (): DesignSimulationJob | undefined =>
    started < designs.length ? workOf(designs[started++]) : undefined;
  // Several designs run at once, because one design cannot keep many threads busy. The next design also
  // starts while the last batches of another finish.
  for await (const _ of runConcurrentlyInOrder(next, simulate, 1 + Math.ceil(workers / 4)));
}

/**
 * Merges the importance sampling plans in `learned`, which come from pilots. Returns undefined if `learned`
 * is empty.
 */
export function mergedSamplingPlanFor(learned: readonly BranchPlan[], model: Model): BranchPlan | undefined {
  return learned.length === 0 ? undefined : mergeBranchPlans(learned, forcibleFailureClasses(model), model);
}
