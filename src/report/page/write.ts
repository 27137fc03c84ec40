/** The page of a run or a comparison: reads its folder and writes report.html. */
import { join, resolve } from "node:path";
import { stillTheSame } from "../../results/folder/checksums.ts";
import { isThere, textOfFile } from "../../results/folder/entries.ts";
import { ORIGINAL_REPORT_FILE, REPORT_FILE } from "../../results/run-folder.ts";
import { writeWhole } from "../../results/whole-file.ts";
import { readResults, type SeveralRuns } from "../read/results.ts";
import { retell } from "../read/retold.ts";
import type { RunData, ShellCommand, ToldRun } from "../read/run-data.ts";
import { isSweepFolder, sweepPage } from "../sweep-page.ts";
import { commandsForRun, commandsForSeveral, commandsForVariant } from "./commands.ts";
import { comparisonPage, runPage, type ToldComparison } from "./page.ts";

/**
 * Writes the page into the folder, or to `file`; returns where it went, its size in bytes and where an older page was kept. Rejects with a
 * ResultsError when the folder holds no results or damaged ones, or the page cannot be written, and with a ScenarioError
 * when its scenario is not right.
 */
export async function writeReport(
  folder: string,
  file = join(folder, REPORT_FILE),
): Promise<{ readonly file: string; readonly size: number; readonly original?: string }> {
  const check = stillTheSame(folder);
  if (isSweepFolder(folder)) {
    const page = await sweepPage(folder);
    check();
    writeWhole(file, [page]);
    return { file, size: Buffer.byteLength(page) };
  }
  const results = await readResults(folder);
  const text =
    results.kind === "run"
      ? runPage(await told(results.run, commandsForRun(results.run)))
      : comparisonPage(await several(results, folder));
  check();
  const isInPlace = resolve(file) === resolve(folder, REPORT_FILE);
  const original = isInPlace
    ? keepOriginal(folder, results.kind === "run" ? [results.run] : results.runs)
    : undefined;
  writeWhole(file, [text]);
  return { file, size: Buffer.byteLength(text), original };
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

/**
 * A release before format 3 stored its resolved inputs and worst timeline only in its report, so that page is kept under
 * another name before it is replaced. Returns the path of the copy, if it made one.
 */
function keepOriginal(folder: string, [{ result }]: readonly RunData[]): string | undefined {
  const [report, original] = [join(folder, REPORT_FILE), join(folder, ORIGINAL_REPORT_FILE)];
  if (result.run.format >= 3 || !isThere(report) || isThere(original)) return undefined;
  const text = textOfFile(report);
  if (!text.includes(`<meta name="generator" content="quorate ${result.run.quorate}">`)) return undefined;
  writeWhole(original, [text]);
  return original;
}
