/** The parts of a run's report that come from a simulation: the picture of the site and the worst timeline. */
import { watchedService, worstHistory } from "../../analysis/replay/worst-history.ts";
import { readWorstTimeline, timelineOf, type WorstTimeline } from "../../analysis/replay/worst-timeline.ts";
import { readStoredRun, type StoredRun } from "../../runner/stored-run.ts";
import { ScenarioError } from "../../scenario/index.ts";
import { engineNotice } from "../../storage/provenance.ts";
import { foldedLines } from "../narrative/event-text.ts";
import { stillOf } from "../topology/still.ts";
import type { Retold, RunData, StoryLine } from "./run-data.ts";

/** Takes the timeline from the folder. If none is stored, it simulates one and keeps it only if it has the stored outage. */
export async function retell(run: RunData): Promise<Retold> {
  const compiled = compiledRun(run);
  const still = compiled && stillOf(compiled.model, { seed: compiled.seed, replication: 0 }, 0);
  const stored = readWorstTimeline(run.folder);
  const history = stored ?? (compiled && (await simulatedTimeline(compiled, run)));
  return { still, history, isHistoryStored: stored !== undefined, story: history ? storyOf(history) : [] };
}

/** Returns undefined if the scenario of a run of another engine has a setting that the installed engine refuses. */
function compiledRun({ folder, result }: RunData): StoredRun | undefined {
  try {
    return readStoredRun(folder);
  } catch (error) {
    if (error instanceof ScenarioError && engineNotice(result.run) !== undefined) return undefined;
    throw error;
  }
}

async function simulatedTimeline(run: StoredRun, { result }: RunData): Promise<WorstTimeline | undefined> {
  const service = watchedService(result);
  const history = service === undefined ? undefined : await worstHistory(run, service);
  return history && timelineOf(history, run.model);
}

/** The events from the start of the incident behind the longest outage. */
function storyOf({ events, longest, incidents }: WorstTimeline): StoryLine[] {
  const began = incidents.find(({ incident }) => incident === longest.incident);
  return foldedLines(events, began?.start ?? longest.start);
}
