/** Plans importance sampling for all design points of a sweep, from pilot runs at a few of them. */
import type { ReplicationRunner } from "../../../workers/task.ts";
import { type BranchPlan, scalePlan, sharedPlan } from "../../engine/rare-events/branch-plan.ts";
import { sourceClasses } from "../../engine/rare-events/source-classes.ts";
import type { Model } from "../../model/model.ts";
import type { Job } from "../../runner/checkpoints/job.ts";
import { chooseSampling } from "../../runner/method.ts";
import { withBranches } from "../../runner/pool/branches.ts";
import { ReplicationPool } from "../../runner/pool/replication-pool.ts";
import { OUTAGES, REPLICATIONS } from "../../tables/tables.ts";
import type { SweepOptions } from "./outcome.ts";

/** The number of design points that get a pilot run, including the first and the last. */
const PILOT_POINTS = 3;

/**
 * The number of importance-sampling branches per design point, as a fraction of those in a single run. A
 * sweep has many points, and each needs less precision.
 */
const BRANCH_FRACTION = 0.4;

/**
 * Runs the pilots of a sweep and returns their importance sampling plans. The list is empty if plain Monte
 * Carlo is to be used.
 */
export async function learnBranchPlans(
  points: number,
  modelOf: (point: number) => Model,
  { seed, workers, signal, method, onProgress }: Omit<SweepOptions, "replications">,
): Promise<readonly BranchPlan[]> {
  const pilots = Math.min(PILOT_POINTS, points);
  const models = Array.from({ length: pilots }, (_, i) =>
    modelOf(Math.round((i * (points - 1)) / Math.max(1, pilots - 1))),
  );
  const pool = new ReplicationPool({ models, migrations: false }, { workers, signal });
  try {
    const runners = models.map((_, i) => pool.runner(i));
    const simulated = await chooseSampling(runners, models, { method, seed, signal, onProgress });
    return (simulated ?? []).flatMap(({ runner }) => runner.plan ?? []);
  } finally {
    await pool.close();
  }
}

/** A function that adapts a model's replication runner for the design point with the number `point`. */
export type PointRunner = (runner: ReplicationRunner, model: Model, point: number) => ReplicationRunner;

/**
 * Returns a `PointRunner` that applies the `learned` importance sampling plans and reuses the replications
 * that `job` has already checkpointed.
 */
export function pointRunner(learned: readonly BranchPlan[], job: Job): PointRunner {
  return (runner, model, number) => {
    const plan = () => scalePlan(sharedPlan(learned, sourceClasses(model), model.horizon), BRANCH_FRACTION);
    const sampling = learned.length === 0 ? runner : withBranches(runner, plan());
    return job.withCheckpoints(sampling, { number, model, tables: [REPLICATIONS, OUTAGES] });
  };
}
