/** The files of a run that are written after its tables. */
import { addReplicationsToMetadata } from "../../compat/results/old-metadata.ts";
import type { BranchPlan } from "../../engine/branches/plan.ts";
import type { Model } from "../../model/model.ts";
import { completeFolder } from "../../results/folder/checksums.ts";
import { BRANCHES_FILE, writeJson, writeScenario } from "../../results/run-folder.ts";
import { watchedService, worstHistory } from "../replay/worst-history.ts";
import { timelineOf, writeWorstTimeline } from "../replay/worst-timeline.ts";
import { writeResolvedInputs } from "../result/resolved-inputs.ts";
import type { Result } from "../result/result.ts";
import type { RunScenario } from "./scenario.ts";

/** Writes the inputs, the plan of importance sampling if there is one, the worst timeline, run.json and the checksums. */
export async function finishFolder(
  folder: string,
  result: Result,
  scenario: RunScenario,
  model: Model,
  plan: BranchPlan | undefined,
): Promise<void> {
  const { seed, interrupted, replications, tables } = result.run;
  if (model.legacy !== undefined)
    await addReplicationsToMetadata(folder, Object.keys(tables), replications.asked);
  writeScenario(folder, scenario);
  writeResolvedInputs(folder, model, scenario.values);
  if (plan !== undefined) writeJson(folder, BRANCHES_FILE, { ...plan, frequencies: [...plan.frequencies] });
  const service = watchedService(result);
  // After Ctrl-C nothing more is simulated.
  if (service !== undefined && !interrupted) {
    const staged = { folder, model, seed, plan, finished: replications.finished, isStaged: true };
    const history = await worstHistory(staged, service);
    if (history !== undefined) writeWorstTimeline(folder, timelineOf(history, model));
  }
  completeFolder(folder, result.run);
}
