import { unavailabilitiesWithSamplingError } from "../metrics/definitions/service/unavailability.ts";
import type { Result } from "../metrics/estimates/result.ts";
import type { Model } from "../model/model.ts";
import { ActiveRun, type FinishedRun, type PlannedRun } from "./active-run.ts";
import type { RunnerOptions } from "./options.ts";
import { replan } from "./pilot.ts";
import { initialPlan } from "./plan.ts";
import { withRuns } from "./run-job.ts";
import type { RunScenario } from "./scenario.ts";

/** The result of a run, and whether it replaced an earlier one. */
export interface RunOutcome {
  readonly result: Result;
  /** True if the results folder contained an earlier run, which this run replaces. */
  readonly replaced: boolean;
}

/**
 * Runs a scenario and writes its results folder, if `options.folder` is set. The tables are byte-identical
 * for any number of workers. Rejects with a ResultsError if the folder cannot be used, and with a
 * ReplicationError if a replication fails; the folder then contains no new tables.
 */
export async function executeRun(
  scenario: RunScenario,
  model: Model,
  options: RunnerOptions,
): Promise<RunOutcome> {
  const start = performance.now();
  return withRuns("run", [{ scenario, model }], options, async ({ job, samplings: [chosen], pool }) => {
    const plan = chosen && (await initialPlan(chosen, model, options));
    const pilot = (performance.now() - start) / 1000;
    const sampling = chosen ?? { runner: pool.runner() };
    const staged = { ...options, folder: job?.stage() };
    const [{ result }] = await runPlanned(
      [{ scenario, model, sampling: sampling, plan, pilot, options: staged }],
      job?.earlierReplications,
    );
    if (result.run.replications.finished > 0) job?.publish();
    return { result, replaced: job?.replaces ?? false };
  });
}

/**
 * Executes the planned runs in stages. Each stage brings all runs, in turn, to the size of the largest plan.
 * Stages continue while any run misses its precision or has fewer than `minimum` replications. After an
 * interruption, runs that had not started are omitted, except the first.
 */
export async function runPlanned(planned: readonly PlannedRun[], minimum = 0): Promise<FinishedRun[]> {
  const runs: ActiveRun[] = [];
  const largestPlan = (candidates: readonly Pick<PlannedRun, "plan">[]) =>
    Math.max(0, ...candidates.map(({ plan }) => plan?.replications ?? 0));
  try {
    // A resumed run goes through the same stages as a new one, so that it stops at the same size if possible.
    for (let wanted = largestPlan(planned); await runStage(planned, runs, wanted); ) {
      const next = largestPlan(runs) > wanted ? largestPlan(runs) : minimum;
      if (next <= wanted) break;
      wanted = next;
    }
    const finished: FinishedRun[] = [];
    for (const run of runs) finished.push(await run.finish());
    return finished;
  } finally {
    for (const run of runs) run.abort();
  }
}

/**
 * Extends every run to `replications`, starting it if necessary, and updates its plan. Returns false if
 * interrupted.
 */
async function runStage(
  planned: readonly PlannedRun[],
  runs: ActiveRun[],
  replications: number,
): Promise<boolean> {
  for (const [i, plannedRun] of planned.entries()) {
    runs[i] ??= new ActiveRun(plannedRun);
    const run = runs[i];
    await run.advanceTo(replications);
    if (plannedRun.options.signal?.aborted) return false;
    run.plan &&= replan(
      run.plan,
      unavailabilitiesWithSamplingError(run.accumulator, plannedRun.options.confidence),
    );
  }
  return true;
}
