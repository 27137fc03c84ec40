import {
  ActiveRun,
  type FinishedRun,
  type PlannedRun,
  simulateInStages,
} from "../../../src/runner/active-run.ts";

/** Simulates and estimates the `planned` runs together, on the runners that they specify. */
export async function runPlanned(planned: readonly PlannedRun[]): Promise<FinishedRun[]> {
  const runs = await simulateInStages(planned.map((run) => new ActiveRun(run)));
  return Promise.all(runs.map((run) => run.write()));
}
