/** Runs one scenario, from locking its results folder to publishing the result. */

import type { Result } from "../metrics/estimates/result.ts";
import type { Model } from "../model/model.ts";
import { simulateInStages } from "./active-run.ts";
import type { RunnerOptions } from "./options.ts";
import { initialRunSizePlan } from "./plan.ts";
import { secondsSince } from "./pool/progress.ts";
import { prescanIfPlainMonteCarlo } from "./pool/replication-pool.ts";
import { RunSession } from "./session.ts";
import type { RunScenario } from "./stored/scenario.ts";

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
  const session = await RunSession.open("run", [{ scenario, model }], options);
  const { job } = session;
  try {
    await session.reuseSavedWork();
    const pool = session.startWorkers();

    // If the user interrupts the pilot run, `tuned` or `plan` is undefined, and the run ends without any
    // replications.
    const [tuned] = await session.tuneSampling(pool);
    const plan = tuned && (await initialRunSizePlan(tuned, model, options));
    const prescanned =
      plan && (await prescanIfPlainMonteCarlo(pool.runner(), tuned.runner.plan, options.signal));
    const pilot = secondsSince(start);

    const sampling = tuned ?? { runner: pool.runner() };
    const staged = { ...options, folder: job?.stage() };
    const run = session.addRun({
      scenario,
      model,
      sampling,
      prescanned,
      plan,
      pilot,
      threads: pool.runner(),
      options: staged,
    });
    await simulateInStages([run], job?.earlierReplications);

    const { result } = await run.write();
    if (result.run.replications.finished > 0) job?.publish();
    return { result, replaced: job?.replaces ?? false };
  } catch (error) {
    session.fail(error);
    throw error;
  } finally {
    await session.close();
  }
}
