/** Runs one scenario, from locking its results folder to publishing the result. */

import type { Result } from "../metrics/estimates/result.ts";
import type { Model } from "../model/model.ts";
import type { RunnerOptions } from "./options.ts";
import { simulateRuns } from "./run-study.ts";
import type { RunScenario } from "./stored/described-scenario.ts";

/** The result of a run, and whether it replaced an earlier one. */
export interface RunOutcome {
  readonly result: Result;
  /** True if the results folder contained an earlier run, which this run replaces. */
  readonly replaced: boolean;
  /** Set if the result was found in its folder, and was not simulated again. */
  readonly isReused?: true;
}

/**
 * Runs a scenario and writes its results folder, if `options.folder` is set. The tables are byte-identical
 * for any number of workers. Rejects with a ResultsError if the folder cannot be used, and with a
 * ReplicationError if a replication fails; the folder then contains no new tables.
 */
export function executeRun(scenario: RunScenario, model: Model, options: RunnerOptions): Promise<RunOutcome> {
  return simulateRuns("run", [{ scenario, model }], options, async ({ runs: [run], job }) => {
    const { result } = await run.write();
    if (result.run.replications.finished > 0) job?.publish();
    return { result, replaced: job?.replaces ?? false };
  });
}
