/**
 * Builds the report content that needs a simulation: the topology picture and the worst outage's timeline.
 */
import { worstCaseServiceName, worstSamplePath } from "../../runner/replay/worst-case.ts";
import {
  extractWorstCaseTimeline,
  readWorstTimeline,
  type WorstCaseTimeline,
} from "../../runner/replay/worst-timeline.ts";
import { readStoredRunReusingModel } from "../../runner/stored/stored-run.ts";
import { ScenarioError } from "../../scenario/index.ts";
import { engineMismatchNotice } from "../../storage/provenance.ts";
import { mergedEventLines } from "../narrative/event-text.ts";
import { initialTopologySnapshot } from "../topology/snapshot.ts";
import type { NarrativeLine, ReportDataFromReplay, RunReportData } from "./run-data.ts";

type CompiledRun = ReturnType<typeof readStoredRunReusingModel>;

/**
 * Takes a snapshot of the topology and reads the worst outage's timeline. If no timeline is stored, the
 * function simulates one. The simulated timeline is used only if it reproduces the stored outage.
 */
export async function replayForReport(run: RunReportData): Promise<ReportDataFromReplay> {
  const compiled = compiledRun(run);
  const snapshot = compiled && initialTopologySnapshot(compiled.model, compiled.seed);
  const stored = readWorstTimeline(run.folder);
  const timeline = stored ?? (compiled && (await simulatedTimeline(compiled, run)));
  return {
    snapshot,
    timeline,
    isTimelineStored: stored !== undefined,
    narrative: timeline ? linesOf(timeline) : [],
  };
}

/**
 * Compiles the scenario of a stored run. Returns undefined if the run comes from another engine version and
 * this version rejects its scenario.
 */
function compiledRun({ folder, result }: RunReportData): CompiledRun | undefined {
  try {
    return readStoredRunReusingModel(folder);
  } catch (error) {
    if (error instanceof ScenarioError && engineMismatchNotice(result.run) !== undefined) return undefined;
    throw error;
  }
}

async function simulatedTimeline(
  run: CompiledRun,
  { result }: RunReportData,
): Promise<WorstCaseTimeline | undefined> {
  const service = result.run.metrics_only ? undefined : worstCaseServiceName(result);
  const history = service === undefined ? undefined : await worstSamplePath(run, service);
  return history && extractWorstCaseTimeline(history, run.model);
}

/**
 * Returns narrative lines for the events of a timeline. Elapsed times count from the start of the incident
 * that caused the longest outage.
 */
function linesOf({ events, longest, incidents }: WorstCaseTimeline): NarrativeLine[] {
  const began = incidents.find(({ incident }) => incident === longest.incident);
  return mergedEventLines(events, began?.start ?? longest.start);
}
