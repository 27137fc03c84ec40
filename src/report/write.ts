/** Reads a result folder and writes its HTML report. */

import { join, resolve } from "node:path";
import { ADVICE_MANIFEST } from "../analysis/advise/advice.ts";
import { SIZING_MANIFEST } from "../analysis/size/sizing.ts";
import { readManifest } from "../metrics/estimates/read-manifest.ts";
import { writeAtomically } from "../storage/atomic-file.ts";
import { resultReplacementGuard } from "../storage/folder/checksums.ts";
import { entryExists, textOfFile } from "../storage/folder/entries.ts";
import { isOwnFile, type OverwritePolicy, requireReplaceable } from "../storage/ownership/rule.ts";
import { isGeneratedPage } from "../storage/ownership/signatures.ts";
import type { StoredProvenance } from "../storage/provenance.ts";
import { ORIGINAL_REPORT_FILE, REPORT_FILE, RUN_MANIFEST_FILE } from "../storage/run-folder.ts";
import type { Document } from "./document/document.ts";
import { renderHtml } from "./document/html.tsx";
import { readBatchData } from "./read/batch.ts";
import { replayForReport } from "./read/replayed.ts";
import { readResultsForReport, type SeveralRuns } from "./read/results.ts";
import type { RunReportData, RunReportWithCommands, ShellCommand } from "./read/run-data.ts";
import { readSearchManifest } from "./read/search.ts";
import { readSweep } from "./read/sweep.ts";
import { sweepLayoutsOf } from "./read/sweep-layouts.ts";
import { adviceReport } from "./views/advise/report.ts";
import { batchDocument } from "./views/batch/page.ts";
import {
  commandsForBatch,
  commandsForRun,
  commandsForSeveralRuns,
  replayAndExplainCommands,
} from "./views/commands.ts";
import { comparisonDocument } from "./views/compare/page.ts";
import { runSections } from "./views/run/page.ts";
import { sizingReport } from "./views/size/size.ts";
import { sweepReport } from "./views/sweep/page.ts";
import { engineVersionMismatchWarning } from "./views/warnings.ts";

/**
 * Writes the HTML report of `folder` to `file`. Returns the report's path, its size in bytes and the path of
 * any older report that was kept. Rejects with a ResultsError if the results are missing or damaged, or if
 * the file cannot or must not be written. Rejects with a ScenarioError if the stored scenario is invalid.
 */
export async function writeReport(
  folder: string,
  file = join(folder, REPORT_FILE),
  overwrite: OverwritePolicy = {},
): Promise<{ readonly file: string; readonly size: number; readonly original?: string }> {
  requireReplaceable(file, isGeneratedPage, overwrite);
  const check = resultReplacementGuard(folder);
  const { document, manifest } = await reportOf(folder, file);
  const text = renderHtml(document, `Availability report, simulated by quorate ${manifest.quorate}`);
  check();
  requireReplaceable(file, isGeneratedPage, overwrite);
  const isInPlace = resolve(file) === resolve(folder, REPORT_FILE);
  const original = isInPlace ? keepOriginal(folder, manifest, overwrite) : undefined;
  writeAtomically(file, [text]);
  return { file, size: Buffer.byteLength(text), original };
}

/** The release of quorate that produced a results folder, and its storage format. */
interface ResultsOrigin {
  readonly quorate: string;
  readonly format?: number;
}

async function reportOf(
  folder: string,
  file: string,
): Promise<{ document: Document; manifest: ResultsOrigin }> {
  const command = finishedCommand(folder);
  if (command === "advise") {
    const advice = readSearchManifest(folder, ADVICE_MANIFEST);
    return { document: withEngineNotice(adviceReport(advice), advice), manifest: advice };
  }
  if (command === "size") {
    const sizing = readSearchManifest(folder, SIZING_MANIFEST);
    return { document: withEngineNotice(sizingReport(sizing), sizing), manifest: sizing };
  }
  if (command === "sweep") {
    const sweep = await readSweep(folder);
    return { document: sweepReport(sweep, sweepLayoutsOf(sweep)), manifest: sweep.run };
  }
  const found = readManifest(folder);
  if (found.kind === "batch") {
    const batch = await readBatchData(folder, found.batch, file);
    return {
      document: batchDocument(batch, commandsForBatch(batch.finished, folder)),
      manifest: found.batch,
    };
  }
  const results = await readResultsForReport(folder);
  return results.kind === "run"
    ? { document: await runDocument(results.run), manifest: results.run.result.run }
    : { document: await severalDocument(results, folder), manifest: results.runs[0].result.run };
}

function withEngineNotice(document: Document, origin: StoredProvenance): Document {
  return { ...document, blocks: [engineVersionMismatchWarning([origin]), document.blocks] };
}

/**
 * Returns the `command` field of run.json. If the file is unreadable, returns undefined, so that the later
 * read of the results reports the error.
 */
function finishedCommand(folder: string): unknown {
  try {
    return JSON.parse(textOfFile(join(folder, RUN_MANIFEST_FILE))).command;
  } catch {
    return undefined;
  }
}

async function runDocument(run: RunReportData): Promise<Document> {
  const sections = runSections(await withTimeline(run, commandsForRun(run)), "");
  return {
    title: run.result.run.scenario.title,
    blocks: [engineVersionMismatchWarning([run.result.run]), sections],
  };
}

async function severalDocument(
  { runs, differences, recommendation }: SeveralRuns,
  folder: string,
): Promise<Document> {
  const variants: RunReportWithCommands[] = [];
  for (const run of runs) variants.push(await withTimeline(run, replayAndExplainCommands(run, folder)));
  return comparisonDocument(
    variants,
    { differences, recommendation },
    commandsForSeveralRuns(runs, folder, differences !== undefined),
  );
}

async function withTimeline(
  run: RunReportData,
  commands: readonly ShellCommand[],
): Promise<RunReportWithCommands> {
  return { run: { ...run, ...(await replayForReport(run)) }, commands };
}

/**
 * Copies an existing report of storage format 1 or 2 to another name, because those formats stored the
 * resolved inputs and the worst outage's timeline only in the report. Returns the path of the copy, if one
 * was made.
 */
function keepOriginal(
  folder: string,
  { quorate, format = 1 }: ResultsOrigin,
  overwrite: OverwritePolicy,
): string | undefined {
  const [report, original] = [join(folder, REPORT_FILE), join(folder, ORIGINAL_REPORT_FILE)];
  if (format >= 3 || !entryExists(report) || isOwnFile(original, isGeneratedPage)) return undefined;
  const text = textOfFile(report);
  if (!text.includes(`<meta name="generator" content="quorate ${quorate}">`)) return undefined;
  requireReplaceable(original, isGeneratedPage, overwrite);
  writeAtomically(original, [text]);
  return original;
}
