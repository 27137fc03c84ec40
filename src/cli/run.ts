/** `quorate run`: replications of a scenario, their tables and what they tell. */
import { join } from "node:path";
import type { Command } from "commander";
import { jsonText } from "../report/json/text.ts";
import { shellWord } from "../report/shell-word.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import type { FinishedRun } from "../report/terminal/run/side-by-side.ts";
import { isThere } from "../results/folder/entries.ts";
import { variantFolder } from "../results/folder/variant-folder.ts";
import { RUN_FILE, UNFINISHED } from "../results/run-folder.ts";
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
import { answerText, notBegun, notesOn, notesText } from "./running/answer.ts";
import { isTold, onInterrupt, sayHowToGoOn } from "./running/interrupt.ts";
import { ownFolder } from "./running/own-folder.ts";
import { writePages } from "./running/pages.ts";
import { doPartOfRuns } from "./running/part.ts";
import { type ShowProgress, withProgress } from "./running/progress.ts";

export function register(program: Command): void {
  const command = program
    .command("run")
    .description("simulate a scenario many times and say how often its services are down, and why")
    .argument("<file...>", "scenario files; several are put side by side");
  withRunOptions(command.option(...VARIANT_OPTION), OUT)
    .addHelpText("after", HELP)
    .action(run);
}

const OUT = "where tables go, in a folder each if several (default: results/<scenario>-<seed>)";

const HELP = `
Ctrl-C keeps what is finished, and quorate resume goes on from there. Exit
codes: 0 done, 2 wrong input, 99 an objective is not met, 130 interrupted.`;

/** A scenario and where its run goes. */
interface Planned extends ReadScenario {
  readonly folder: string;
}

async function run(files: string[], options: RunArguments): Promise<void> {
  const { part } = options;
  if (part !== undefined && files.length > 1)
    throw new UsageError("--part is of one scenario; several go with quorate compare");
  const scenarios = await readScenarios(files, overridesOf(options), { variant: options.variant });
  checkRunOptions(
    options,
    scenarios.map(({ model }) => [model]),
  );
  return part === undefined
    ? answerRuns(await plan(scenarios, files, options), options)
    : doPartOfRuns(scenarios, part, options);
}

/** Runs them, says what came of it, and sets the exit code. */
export async function answerRuns(planned: readonly Planned[], options: RunArguments): Promise<void> {
  const interrupt = onInterrupt();
  const runs = await withProgress(options.quiet, (show) => runAll(planned, options, interrupt.signal, show));
  if (isTold(interrupt, options)) {
    process.stdout.write(await printed(planned, runs, options));
    const written = runs
      .filter(({ result }) => result.run.replications.finished > 0)
      .map(({ folder }) => folder);
    if (options.report) await writePages(written, options.json ?? options.markdown ?? false);
  }
  for (const { folder } of runs) sayHowToGoOn(interrupt, folder);
  const isMissed = runs.some(({ result }) => missesObjective(result, options));
  process.exitCode = interrupt.exitCode ?? (isMissed ? OBJECTIVE_MISSED : 0);
}

/** One after the other; those that an interruption leaves out are missing at the end. */
async function runAll(
  planned: readonly Planned[],
  options: RunArguments,
  signal: AbortSignal,
  show: ShowProgress,
): Promise<FinishedRun[]> {
  const { runExperiment } = await import("../experiment/run/run.ts");
  const runs: FinishedRun[] = [];
  for (const [i, one] of planned.entries()) {
    if (i > 0 && signal.aborted) break;
    const { scenario, model, folder } = one;
    const label = planned.length === 1 ? "" : `${model.name} (${i + 1} of ${planned.length}): `;
    const outcome = await runExperiment(scenario, model, {
      ...runOptionsOf(options, [model]),
      folder,
      signal,
      onProgress: (now) => show(now, label),
    });
    runs.push({ ...outcome, folder });
  }
  return runs;
}

/** All scenarios, checked before the first one runs. */
async function plan(
  scenarios: readonly ReadScenario[],
  files: readonly string[],
  options: RunArguments,
): Promise<Planned[]> {
  checkNames(scenarios);
  checkSameCosts(scenarios);
  const { out, seed, variant } = options;
  if (
    out !== undefined &&
    files.length > 1 &&
    [RUN_FILE, UNFINISHED].some((name) => isThere(join(out, name)))
  )
    throw new UsageError(
      `${out} holds a result of its own, which would stand beside these; name another folder with --out`,
    );
  const planned = scenarios.map((one, i) => {
    const { name } = one.model;
    const told = out !== undefined && files.length > 1 ? join(out, variantFolder(name)) : out;
    return { ...one, folder: told ?? ownFolder(`${name}-${seed}`, [files[i]], variant, [one.model]) };
  });
  const { createRunFolder } = await import("../results/folder/output.ts");
  for (const { folder } of planned) createRunFolder(folder);
  return planned;
}

function printed(
  planned: readonly Planned[],
  runs: readonly FinishedRun[],
  options: RunArguments,
): Promise<string> {
  return planned.length === 1
    ? printedAlone(planned[0], runs[0], options)
    : printedTogether(planned, runs, options);
}

async function printedAlone(planned: Planned, run: FinishedRun, options: RunArguments): Promise<string> {
  const { result, folder } = run;
  if (options.json) {
    const { runJson } = await import("../report/json/run.ts");
    return jsonText(runJson(result, folder));
  }
  const { runBrief } = await import("../report/brief/run.ts");
  const { nextStep, runReport } = await import("../report/terminal/run/run.ts");
  const notes = notesOn([planned], [result]);
  if (options.full || result.run.replications.finished === 0)
    return runReport(run, folder, appearanceOf(process.stdout)) + notesText(notes);
  const hasVariants = planned.variants.length > 0 && options.variant === undefined;
  const next = [
    ...(hasVariants
      ? [`Next: quorate compare ${shellWord(planned.label)}`]
      : nextStep(result.services, folder)),
    ...(options.report ? [] : [`Tables in ${folder}`]),
  ];
  return answerText(result.run.scenario.title, runBrief(result), notes, next, options);
}

async function printedTogether(
  planned: readonly Planned[],
  runs: readonly FinishedRun[],
  options: RunArguments,
): Promise<string> {
  const notRun = planned.slice(runs.length).map(({ model }) => model.name);
  if (options.json) {
    const { severalJson } = await import("../report/json/side-by-side.ts");
    return jsonText(severalJson(runs, notRun));
  }
  const { areScripts, comparisonBrief } = await import("../report/brief/comparison.ts");
  const { sideBySide } = await import("../report/terminal/run/side-by-side.ts");
  const results = runs.map(({ result }) => result);
  const notes = notesOn(planned, results);
  if (options.full && !areScripts(results))
    return sideBySide(runs, notRun, "scenario", appearanceOf(process.stdout)) + notesText(notes);
  const next = ["Next: quorate compare says which is better, and how sure that is."];
  return answerText(
    `${planned.length} scenarios side by side`,
    comparisonBrief(results, []),
    [...notBegun(notRun), ...notes],
    next,
    options,
  );
}
