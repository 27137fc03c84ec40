/** The page of a run or a comparison: reads its folder, simulates its worst history again, and writes report.html. */
import { join } from "node:path";
import { type WorstHistory, worstOfRun } from "../../experiment/replay/worst-history.ts";
import { stillTheSame } from "../../results/folder/checksums.ts";
import { REPORT_FILE } from "../../results/run-folder.ts";
import { writeWhole } from "../../results/whole-file.ts";
import { foldedLines } from "../account/event-text.ts";
import { readResults, type SeveralRuns } from "../read/results.ts";
import type { Retold, RunData, ShellCommand, StoryLine, ToldRun } from "../read/run-data.ts";
import { stillOf } from "../site/still.ts";
import { commandsForRun, commandsForSeveral, commandsForVariant } from "./commands.ts";
import { comparisonPage, runPage, type ToldComparison } from "./page.ts";

/**
 * Writes the page into the folder, or to `file`; returns where it went and how large it is, bytes. Rejects with a
 * ResultsError when the folder holds no results or damaged ones, or the page cannot be written, and with a ScenarioError
 * when its scenario is not right.
 */
export async function writeReport(
  folder: string,
  file = join(folder, REPORT_FILE),
): Promise<{ readonly file: string; readonly size: number }> {
  const check = stillTheSame(folder);
  const results = await readResults(folder);
  const text =
    results.kind === "run"
      ? runPage(await told(results.run, commandsForRun(results.run)))
      : comparisonPage(await several(results, folder));
  check();
  writeWhole(file, [text]);
  return { file, size: Buffer.byteLength(text) };
}

async function several({ runs, differences }: SeveralRuns, folder: string): Promise<ToldComparison> {
  const toldRuns: ToldRun[] = [];
  for (const run of runs) toldRuns.push(await told(run, commandsForVariant(run, folder)));
  const commands = commandsForSeveral(runs, folder, differences !== undefined);
  return { runs: toldRuns, differences, commands };
}

async function told(run: RunData, commands: readonly ShellCommand[]): Promise<ToldRun> {
  return { run: { ...run, ...(await retell(run)) }, commands };
}

/** What has to be simulated for the page. */
async function retell(run: RunData): Promise<Retold> {
  const still = stillOf(run.model, { seed: run.result.run.seed, replication: 0 }, 0);
  const history = await worstOfRun(run);
  return { still, history, story: history === undefined ? [] : storyOf(history) };
}

/** What happened around the longest outage, from shortly before it on. */
function storyOf({ events, longest, overview }: WorstHistory): StoryLine[] {
  const began = longest.incident === undefined ? undefined : overview.incidents[longest.incident];
  return foldedLines(events, began?.start ?? longest.start);
}
