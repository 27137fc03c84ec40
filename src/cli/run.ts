/** `quorate run`: simulates scenarios, writes their tables and prints the results. */
import { join } from "node:path";
import type { Command } from "commander";
import { jsonText } from "../report/json/text.ts";
import type { PrintableRun } from "../report/views/run/output.ts";
import { entryExists } from "../storage/folder/entries.ts";
import { variantFolder } from "../storage/folder/variant-folder.ts";
import { RUN_FILE, UNFINISHED } from "../storage/run-folder.ts";
import { shellWord } from "../text/shell-word.ts";
import { UsageError } from "../usage-error.ts";
import { checkSameCosts } from "./input/same-costs.ts";
import { checkNames, type ReadScenario, readScenarios } from "./input/scenarios.ts";
import {
  checkRunOptions,
  missesObjective,
  OBJECTIVE_MISSED,
  overridesOf,
  type RunArguments,
  runOptionsOf,
  withRunOptions,
} from "./options/run.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { claimDefaultFolder } from "./running/default-folder.ts";
import { onInterrupt, printResumeHint, shouldPrintResult } from "./running/interrupt.ts";
import { writePages } from "./running/pages.ts";
import { type ShowProgress, withProgress } from "./running/progress.ts";
import { render } from "./running/render.ts";
import { executeRunShard } from "./running/shard.ts";

export function register(program: Command): void {
  const command = program
    .command("run")
    .description("estimate the availability of each service, and check its SLO")
    .argument("<file...>", "scenario files; several are shown side by side");
  withRunOptions(command.option(...VARIANT_OPTION), OUT)
    .addHelpText("after", HELP)
    .action(run);
}

const OUT =
  "results folder, with a subfolder for each of several scenarios (default: results/<scenario>-<seed>)";

const HELP = `
Ctrl-C keeps the finished replications, and quorate resume continues the run.
Exit codes: 0 success, 2 invalid input, 99 an SLO is not met, 130 interrupted.`;

/** A scenario together with the folder for its results. */
interface ScenarioWithFolder extends ReadScenario {
  readonly folder: string;
}

async function run(files: string[], options: RunArguments): Promise<void> {
  const { part } = options;
  if (part !== undefined && files.length > 1)
    throw new UsageError(
      "--part takes a single scenario; to shard several scenarios, use quorate compare --part",
    );
  const scenarios = await readScenarios(files, overridesOf(options), { variant: options.variant });
  checkRunOptions(
    options,
    scenarios.map(({ model }) => [model]),
  );
  return part === undefined
    ? runAndReport(await plan(scenarios, files, options), options)
    : executeRunShard(scenarios, part, options);
}

/** Simulates the scenarios, prints their results and sets the exit code. */
export async function runAndReport(
  planned: readonly ScenarioWithFolder[],
  options: RunArguments,
): Promise<void> {
  const interrupt = onInterrupt();
  const runs = await withProgress(options.quiet, (show) => runAll(planned, options, interrupt.signal, show));
  if (shouldPrintResult(interrupt, options)) {
    process.stdout.write(await formatRuns(planned, runs, options));
    const written = runs
      .filter(({ result }) => result.run.replications.finished > 0)
      .map(({ folder }) => folder);
    if (options.report) await writePages(written, options.json ?? options.markdown ?? false);
  }
  for (const { folder } of runs) printResumeHint(interrupt, folder);
  const isMissed = runs.some(({ result }) => missesObjective(result, options));
  process.exitCode = interrupt.exitCode ?? (isMissed ? OBJECTIVE_MISSED : 0);
}

/** Simulates the scenarios in order. After an interruption, the result omits those that did not start. */
async function runAll(
  planned: readonly ScenarioWithFolder[],
  options: RunArguments,
  signal: AbortSignal,
  show: ShowProgress,
): Promise<PrintableRun[]> {
  const { executeRun } = await import("../runner/run.ts");
  const runs: PrintableRun[] = [];
  for (const [i, plannedRun] of planned.entries()) {
    if (i > 0 && signal.aborted) break;
    const { scenario, model, folder } = plannedRun;
    const label = planned.length === 1 ? "" : `${model.name} (${i + 1} of ${planned.length}): `;
    const outcome = await executeRun(scenario, model, {
      ...runOptionsOf(options, [model]),
      folder,
      signal,
      onProgress: (now) => show(now, label),
    });
    runs.push({ ...outcome, folder });
  }
  return runs;
}

/**
 * Checks all scenarios and creates their results folders, so that errors surface before the first one runs.
 */
async function plan(
  scenarios: readonly ReadScenario[],
  files: readonly string[],
  options: RunArguments,
): Promise<ScenarioWithFolder[]> {
  checkNames(scenarios);
  checkSameCosts(scenarios);
  const { out, seed, variant } = options;
  if (
    out !== undefined &&
    files.length > 1 &&
    [RUN_FILE, UNFINISHED].some((name) => entryExists(join(out, name)))
  )
    throw new UsageError(`${out} already holds the result of a single run; choose another folder with --out`);
  const planned = scenarios.map((scenario, i) => {
    const { name } = scenario.model;
    const requestedFolder = out !== undefined && files.length > 1 ? join(out, variantFolder(name)) : out;
    return {
      ...scenario,
      folder: requestedFolder ?? claimDefaultFolder(`${name}-${seed}`, [files[i]], variant, [scenario.model]),
    };
  });
  const { createRunFolder } = await import("../storage/folder/output.ts");
  for (const { folder } of planned) createRunFolder(folder);
  return planned;
}

function formatRuns(
  planned: readonly ScenarioWithFolder[],
  runs: readonly PrintableRun[],
  options: RunArguments,
): Promise<string> {
  return planned.length === 1
    ? formatSingleRun(planned[0], runs[0], options)
    : formatSideBySide(planned, runs, options);
}

async function formatSingleRun(
  planned: ScenarioWithFolder,
  run: PrintableRun,
  options: RunArguments,
): Promise<string> {
  const { result, folder } = run;
  if (options.json) {
    const { runJson } = await import("../report/json/run.ts");
    return jsonText(runJson(result, folder));
  }
  const { replayHint, runOutput } = await import("../report/views/run/output.ts");
  const hasVariants = planned.variants.length > 0 && options.variant === undefined;
  const hints = [
    ...(hasVariants ? [`Next: quorate compare ${shellWord(planned.label)}`] : replayHint(run)),
    ...(options.report ? [] : [`Results: ${folder}`]),
  ];
  return render(runOutput(run, hints, options), options);
}

async function formatSideBySide(
  planned: readonly ScenarioWithFolder[],
  runs: readonly PrintableRun[],
  options: RunArguments,
): Promise<string> {
  const notRun = planned.slice(runs.length).map(({ model }) => model.name);
  if (options.json) {
    const { severalJson } = await import("../report/json/side-by-side.ts");
    return jsonText(severalJson(runs, notRun));
  }
  const { severalOutput } = await import("../report/views/compare/output.ts");
  const several = {
    title: `${planned.length} scenarios side by side`,
    finished: runs,
    differences: [],
    notRun,
  };
  const hints = ["Next: quorate compare, with the same files, tests which one is better."];
  return render(severalOutput(several, hints, options), options);
}
