/** `quorate resume`: continues a run, batch, comparison or sweep, merges its shards, or adds replications. */
import { join } from "node:path";
import type { Command } from "commander";
import type { BatchMember } from "../analysis/batch/members.ts";
import type { ResumableBatch } from "../analysis/batch/request.ts";
import type { Request } from "../runner/checkpoints/request.ts";
import { damaged } from "../storage/results-error.ts";
import { REQUEST_FILE, SCENARIO_FILE } from "../storage/run-folder.ts";
import { UsageError } from "../usage-error.ts";
import { adviseAndReport } from "./advise.ts";
import { runBatchAndReport } from "./batch/run.ts";
import { compareAndReport } from "./compare.ts";
import { checkNames, compileForRun, type ReadScenario, withMetricsOnly } from "./input/scenarios.ts";
import {
  checkRunOptions,
  type ResumableArguments,
  type RunArguments,
  runOptionsOf,
  withResumableOptions,
  withWorkOptions,
} from "./options/run.ts";
import { runAndReport } from "./run.ts";
import { printError } from "./running/print-error.ts";
import { sizeAndReport } from "./size.ts";
import { sweepAndReport } from "./sweep.ts";

export function register(program: Command): void {
  const command = program
    .command("resume")
    .description("resume an interrupted run, merge its shards, or add replications")
    .argument("<run>", "results folder of a run, batch, comparison, sweep, advice or sizing");
  withWorkOptions(
    withResumableOptions(command, "total number of replications (default: as originally requested)"),
  )
    .addHelpText("after", HELP)
    .action(resume);
}

const HELP = `
Completed replications are reused, and the tables are byte-identical to those of
an uninterrupted run on one machine. A run made by a different engine version is
recomputed in full, and its results are replaced. The scenario is read from the
results folder, so later edits to the original file have no effect. In a batch,
--replications and --precision apply to every scenario.

The exit codes are those of the command that is resumed.
For Slurm and Kubernetes examples, see docs/guides/batch.md.`;

async function resume(folder: string, given: ResumableArguments): Promise<void> {
  checkRunOptions(given);
  const { batchIn } = await import("../analysis/batch/request.ts");
  const batch = batchIn(folder);
  if (batch !== undefined) return resumeBatch(folder, batch, given);
  const { requestIn } = await import("../runner/checkpoints/request.ts");
  const { parseScenario } = await import("../scenario/index.ts");
  const request = requestIn(folder);
  await noteRecomputation([request]);
  const options = argumentsOf(request, given);
  const file = join(folder, SCENARIO_FILE);
  const parsedScenarios = request.scenarios.map(({ text, changes, name, files, variant }) =>
    parseScenario(text, file, { ...changes, name }, files, variant),
  );
  if (request.sweep !== undefined) {
    if (given.precision !== undefined || given.markdown)
      throw new UsageError(
        `${folder} contains a sweep, which supports neither --precision nor --markdown; omit the option`,
      );
    return sweepAndReport(parsedScenarios[0], request.sweep, () => folder, options);
  }
  if (request.command === "advise" || request.command === "size") {
    if (isResized(given))
      throw new UsageError(
        `quorate ${request.command} chooses its own replications; omit --replications and --precision`,
      );
    const { resolved, model } = await compileForRun(file, parsedScenarios[0]);
    if (request.size === undefined) return adviseAndReport(resolved, () => folder, options);
    const { sizeQuestion } = await import("../analysis/size/question.ts");
    const { priceSheet, ...inputs } = request.size;
    return sizeAndReport(
      sizeQuestion(resolved, model, { ...inputs, prices: priceSheet && REQUEST_FILE }, priceSheet),
      folder,
      options,
    );
  }
  if (request.command !== (parsedScenarios.length === 1 ? "run" : "compare"))
    throw damaged(join(folder, REQUEST_FILE), "the number of scenarios does not match the command");
  const scenarios = await Promise.all(
    parsedScenarios.map(async (resolved, i) =>
      withMetricsOnly(await compileForRun(file, resolved, request.scenarios[i].file), request.metrics_only),
    ),
  );
  checkNames(scenarios);
  return request.command === "run"
    ? runAndReport({ ...scenarios[0], folder }, options)
    : compareAndReport(scenarios, folder, options);
}

async function resumeBatch(folder: string, batch: ResumableBatch, given: ResumableArguments): Promise<void> {
  const { parseScenario } = await import("../scenario/index.ts");
  await noteRecomputation(batch.runs.map(({ request }) => request));
  // A batch that was replacing earlier results must not build on them, unless it is now given a new size.
  const resumes = batch.extends === true || isResized(given);
  const members: (BatchMember & ReadScenario)[] = [];
  for (const { folder: member, request } of batch.runs) {
    const [{ text, changes, name, files, variant, file: originalFile }] = request.scenarios;
    const file = join(folder, member, SCENARIO_FILE);
    const resolved = parseScenario(text, file, { ...changes, name }, files, variant);
    const read = withMetricsOnly(await compileForRun(file, resolved, originalFile), request.metrics_only);
    const options = runOptionsOf({ ...argumentsOf(request, given), resumes }, [read.model]);
    members.push({ ...read, folder: member, options });
  }
  checkNames(members);
  return runBatchAndReport(members, folder, { ...given, resumes: true });
}

/** Prints a notice if the replications of any request were made by an incompatible version. */
async function noteRecomputation(requests: readonly Request[]): Promise<void> {
  const { whyNotReusable } = await import("../runner/checkpoints/request.ts");
  const reason = requests.map(whyNotReusable).find((each) => each !== undefined);
  if (reason !== undefined)
    printError({ message: `${reason} All replications are recomputed, to avoid mixing versions.` });
}

function isResized({ replications, precision }: ResumableArguments): boolean {
  return replications !== undefined || precision !== undefined;
}

/**
 * Reconstructs the options of the original command from its stored request. A `--replications` or
 * `--precision` in `given` replaces the original setting of either option.
 */
function argumentsOf(request: Request, given: ResumableArguments): RunArguments {
  const { seed, method, confidence, migrations, replications: size } = request;
  const asBefore =
    typeof size === "object"
      ? { precision: size.precision, maxReplications: size.maximum }
      : { replications: size };
  return {
    ...given,
    ...(!isResized(given) && asBefore),
    seed,
    method,
    confidence,
    tables: migrations ? ["migrations"] : [],
    resumes: true,
  };
}
