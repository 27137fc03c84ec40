/** `quorate resume`: a run, comparison or sweep goes on, is joined from its parts, or is made larger. */
import { join } from "node:path";
import type { Command } from "commander";
import type { Request } from "../experiment/parts/request.ts";
import { damaged } from "../results/results-error.ts";
import { REQUEST_FILE, SCENARIO_FILE } from "../results/run-folder.ts";
import { UsageError } from "../usage-error.ts";
import { answerComparison } from "./compare.ts";
import { checkNames, compiled } from "./input/scenarios.ts";
import {
  type AnswerArguments,
  checkRunOptions,
  type RunArguments,
  withAnswerOptions,
  withWorkOptions,
} from "./options/run.ts";
import { answerRuns } from "./run.ts";
import { printError } from "./running/print-error.ts";
import { answerSweep } from "./sweep.ts";

export function register(program: Command): void {
  const command = program
    .command("resume")
    .description("go on with a run that was stopped, join one from its parts, or make a finished one larger")
    .argument("<run>", "folder of a run, a comparison or a sweep");
  withWorkOptions(withAnswerOptions(command, "in all (default: as was asked)"))
    .addHelpText("after", HELP)
    .action(resume);
}

const HELP = `
What is finished is not simulated again, and the result is that of one run on
one machine, byte for byte. A run of a different engine version is recomputed in
full, and its results are replaced. The folder has the scenario as it was; no
other file is read. Exit codes are those of run. On a cluster: docs/guides/batch.md.`;

async function resume(folder: string, given: AnswerArguments): Promise<void> {
  checkRunOptions(given);
  const { requestIn, whyNotReusable } = await import("../experiment/parts/request.ts");
  const { parseScenario } = await import("../scenario/index.ts");
  const request = requestIn(folder);
  const reason = whyNotReusable(request);
  if (reason !== undefined)
    printError({ message: `${reason} All its replications are recomputed, so that none are mixed.` });
  const options = argumentsOf(request, given);
  const file = join(folder, SCENARIO_FILE);
  const all = request.scenarios.map(({ text, changes, name, files, variant }) =>
    parseScenario(text, file, { ...changes, name }, files, variant),
  );
  if (request.sweep !== undefined) {
    if (given.precision !== undefined || given.markdown)
      throw new UsageError(`${folder} is a sweep, which has no --precision or --markdown`);
    return answerSweep(all[0], request.sweep, () => folder, options);
  }
  if (request.command !== (all.length === 1 ? "run" : "compare"))
    throw damaged(join(folder, REQUEST_FILE), "its scenarios do not fit its command");
  const scenarios = await Promise.all(all.map((resolved) => compiled(file, resolved)));
  checkNames(scenarios);
  return request.command === "run"
    ? answerRuns([{ ...scenarios[0], folder }], options)
    : answerComparison(scenarios, folder, options);
}

/** As if the command were typed again, with the size that is asked for now, if any is. */
function argumentsOf(request: Request, given: AnswerArguments): RunArguments {
  const { seed, method, confidence, migrations, replications: size } = request;
  const asBefore =
    typeof size === "object"
      ? { precision: size.precision, maxReplications: size.maximum }
      : { replications: size };
  const isResized = given.replications !== undefined || given.precision !== undefined;
  return {
    ...given,
    ...(!isResized && asBefore),
    seed,
    method,
    confidence,
    tables: migrations ? ["migrations"] : [],
    resumes: true,
  };
}
