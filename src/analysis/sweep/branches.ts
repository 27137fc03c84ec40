/** The failures that are made to happen in all points of a sweep: where to look for them is learned at a few of the points. */
import type { ReplicationRunner } from "../../../workers/task.ts";
import { type BranchPlan, scaled, sharedPlan } from "../../engine/rare-events/plan.ts";
import { sourceClasses } from "../../engine/rare-events/source-classes.ts";
import type { Model } from "../../model/model.ts";
import type { Job } from "../../runner/checkpoints/job.ts";
import { simulatedBy } from "../../runner/method.ts";
import { withBranches } from "../../runner/pool/branches.ts";
import { withPool } from "../../runner/pool/pool.ts";
import { OUTAGES, REPLICATIONS } from "../../tables/tables.ts";
import type { SweepOptions } from "./outcome.ts";

/** Points at which it is learned, the first and the last among them. */
const LEARNED_AT = 3;

/** Of the branches of a run: points are many, and each need not be known as well. */
const SHARE = 0.4;

/** What was learned; nothing where histories are to be plain. */
export async function learnForAll(
  points: number,
  modelOf: (point: number) => Model,
  { seed, workers, signal, method, onProgress }: Omit<SweepOptions, "replications">,
): Promise<readonly BranchPlan[]> {
  const some = Math.min(LEARNED_AT, points);
  const models = Array.from({ length: some }, (_, i) =>
    modelOf(Math.round((i * (points - 1)) / Math.max(1, some - 1))),
  );
  return withPool({ models, migrations: false }, { workers, signal }, async (pool) => {
    const runners = models.map((_, i) => pool.runner(i));
    const simulated = await simulatedBy(runners, models, { method, seed, signal, onProgress });
    return (simulated ?? []).flatMap(({ runner }) => runner.plan ?? []);
  });
}

/** Gives the runner of a point, from one of its model and its number. */
export type PointRunner = (runner: ReplicationRunner, model: Model, point: number) => ReplicationRunner;

/** With branches by what was learned, and without what the job has already. */
export function pointRunner(learned: readonly BranchPlan[], job: Job): PointRunner {
  return (runner, model, number) => {
    const plan = () => scaled(sharedPlan(learned, sourceClasses(model), model.horizon), SHARE);
    const own = learned.length === 0 ? runner : withBranches(runner, plan());
    return job.keeping(own, { number, model, tables: [REPLICATIONS, OUTAGES] });
  };
}
