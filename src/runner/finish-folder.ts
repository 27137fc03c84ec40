/** The files of a run that are written after its tables. */

import { watchedService, worstHistory } from "../analysis/replay/worst-history.ts";
import { timelineOf, writeWorstTimeline } from "../analysis/replay/worst-timeline.ts";
import { addReplicationsToMetadata } from "../compat/storage/old-metadata.ts";
import type { BranchPlan } from "../engine/rare-events/plan.ts";
import { writeResolvedInputs } from "../metrics/estimates/resolved-inputs.ts";
import type { Result } from "../metrics/estimates/result.ts";
import type { Model } from "../model/model.ts";
import { completeFolder } from "../storage/folder/checksums.ts";
import { BRANCHES_FILE, writeJson, writeScenario } from "../storage/run-folder.ts";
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
