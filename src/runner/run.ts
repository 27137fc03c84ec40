import { unavailabilitiesByLuck } from "../metrics/definitions/service/unavailability.ts";
import type { Result } from "../metrics/estimates/result.ts";
import type { Model } from "../model/model.ts";
import type { RunOptions } from "./options.ts";
import { replanned } from "./pilot.ts";
import { planOf } from "./plan.ts";
import { withRuns } from "./run-job.ts";
import type { RunScenario } from "./scenario.ts";
import { type FinishedExperiment, type PlannedRun, RunUnderWay } from "./under-way.ts";

/** A result and where it went. */
export interface RunOutcome {
  readonly result: Result;
  /** The folder held an earlier run, which this one takes the place of. */
  readonly replaced: boolean;
}

/**
 * Runs a scenario and writes its folder, if there is to be one. Tables are the same, byte for byte, for any number of
 * workers. Rejects with a ResultsError when the folder cannot be used, and with a ReplicationError when a replication
 * fails; the folder then holds no new tables.
 */
export async function runExperiment(
  scenario: RunScenario,
  model: Model,
  options: RunOptions,
): Promise<RunOutcome> {
  const start = performance.now();
  return withRuns("run", [{ scenario, model }], options, async ({ job, ways: [simulated], pool }) => {
    const plan = simulated && (await planOf(simulated, model, options));
    const pilot = (performance.now() - start) / 1000;
    const how = simulated ?? { runner: pool.runner() };
    const staged = { ...options, folder: job?.stage() };
    const [{ result }] = await runPlanned(
      [{ scenario, model, simulated: how, plan, pilot, options: staged }],
      job?.had,
    );
    if (result.run.replications.finished > 0) job?.publish();
    return { result, replaced: job?.replaces ?? false };
  });
}

/**
 * Runs one after the other, all with as many replications as the one that needs most, and again while any falls short of its
 * precision, or of `least` replications. When it is stopped, those after the first that were not begun are left out.
 */
export async function runPlanned(planned: readonly PlannedRun[], least = 0): Promise<FinishedExperiment[]> {
  const runs: RunUnderWay[] = [];
  const mostOf = (all: readonly Pick<PlannedRun, "plan">[]) =>
    Math.max(0, ...all.map(({ plan }) => plan?.replications ?? 0));
  try {
    // Stages are those of a run that began with nothing, so that it ends where that does if it can.
    for (let wanted = mostOf(planned); await runStage(planned, runs, wanted); ) {
      const next = mostOf(runs) > wanted ? mostOf(runs) : least;
      if (next <= wanted) break;
      wanted = next;
    }
    const finished: FinishedExperiment[] = [];
    for (const run of runs) finished.push(await run.finish());
    return finished;
  } finally {
    for (const run of runs) run.abort();
  }
}

/** Brings all runs to so many replications, beginning them if need be, and plans them anew; false when it was stopped. */
async function runStage(
  planned: readonly PlannedRun[],
  runs: RunUnderWay[],
  replications: number,
): Promise<boolean> {
  for (const [i, one] of planned.entries()) {
    runs[i] ??= new RunUnderWay(one);
    const run = runs[i];
    await run.goOnTo(replications);
    if (one.options.signal?.aborted) return false;
    run.plan &&= replanned(run.plan, unavailabilitiesByLuck(run.record, one.options.confidence));
  }
  return true;
}
