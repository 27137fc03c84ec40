import { ActiveRun, type FinishedRun, type PreparedRun } from "../../../src/runner/active-run.ts";
import { plannedStagesOf, simulateUntilRuleStops } from "../../../src/runner/evaluation/evaluation.ts";

/** Simulates and estimates the `planned` runs together, on the runners that they specify. */
export async function runPlanned(planned: readonly PreparedRun[]): Promise<FinishedRun[]> {
  const runs = planned.map((run) => new ActiveRun(run));
  await simulateUntilRuleStops(plannedStagesOf(runs, planned[0].options.confidence), planned[0].options);
  return Promise.all(runs.map((run) => run.write()));
}
