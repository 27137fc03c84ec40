/** `quorate compare`: variants on the same histories, and which of them is better. */
import type { Command } from "commander";
import type { CompareOutcome } from "../experiment/compare/compare.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import { UsageError } from "../usage-error.ts";
import { checkSameCosts } from "./input/same-costs.ts";
import { type Choice, checkNames, type ReadScenario, readScenarios } from "./input/scenarios.ts";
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
import { withProgress } from "./running/progress.ts";

export function register(program: Command): void {
  const command = program
    .command("compare")
    .description("say which of several scenarios is better, by how much, and how sure that is")
    .argument("<file...>", "scenario files; or one that holds its variants")
    .option(VARIANT_OPTION[0], "only this variant, against the file as written");
  withRunOptions(command, OUT).addHelpText("after", HELP).action(compare);
}

const OUT = "where tables go, a folder for each variant in it (default: results/<names>-<seed>)";

const HELP = `
All variants run on the same randomness: what a host suffers in one it suffers
in all, as far as it has the same name. So differences show with far fewer
replications than between separate runs. The first variant is what the others
are measured by. Ctrl-C keeps what is finished. Exit codes: 0 done, 2 wrong
input, 99 no variant meets its objectives, 130 interrupted.`;

async function compare(files: string[], options: RunArguments): Promise<void> {
  const variants = await readVariants(files, options);
  checkRunOptions(options, [variants.map(({ model }) => model)]);
  if (options.part !== undefined) return doPartOfRuns(variants, options.part, options);
  return answerComparison(variants, options.out ?? defaultFolder(variants, files, options), options);
}

/** Compares them, says what came of it, and sets the exit code. */
export async function answerComparison(
  variants: readonly ReadScenario[],
  folder: string,
  options: RunArguments,
): Promise<void> {
  const interrupt = onInterrupt();
  const { compareExperiment, hasResults } = await import("../experiment/compare/compare.ts");
  const outcome = await withProgress(options.quiet, (show) =>
    compareExperiment(variants, {
      ...runOptionsOf(
        options,
        variants.map(({ model }) => model),
      ),
      folder,
      signal: interrupt.signal,
      onProgress: (now, i) => show(now, `${variants[i].model.name} (${i + 1} of ${variants.length}): `),
    }),
  );
  if (isTold(interrupt, options)) {
    process.stdout.write(await printed(variants, outcome, folder, options));
    if (options.report && hasResults(outcome))
      await writePages([folder], options.json ?? options.markdown ?? false);
  }
  sayHowToGoOn(interrupt, folder);
  // No variant is left that an objective does not speak against.
  const isMissed = outcome.runs.every((result) => missesObjective(result, options));
  process.exitCode = interrupt.exitCode ?? (isMissed ? OBJECTIVE_MISSED : 0);
}

/** The scenarios of several files, or one file with its variants. */
async function readVariants(files: readonly string[], options: RunArguments): Promise<ReadScenario[]> {
  const { variant } = options;
  const read = (choice: Choice) => readScenarios(files, overridesOf(options), choice);
  if (variant !== undefined && files.length > 1)
    throw new UsageError("--variant is of one file, which it is compared with");
  const variants = await read(files.length === 1 && variant === undefined ? "all" : { variant: undefined });
  if (variant !== undefined) variants.push(...(await read({ variant })));
  if (variants.length === 1) {
    throw new UsageError(
      `${files[0]} has no variants to compare; name another scenario file, or write them in it:\nvariants:\n  larger:\n    clusters.prod.hosts.esx.count: 16`,
    );
  }
  checkNames(variants);
  checkSameCosts(variants);
  checkSharedServices(variants);
  return variants;
}

/** Services are compared by name. */
function checkSharedServices(variants: readonly ReadScenario[]): void {
  const names = variants.flatMap(({ model }) => model.services.map(({ name }) => name));
  if (names.some((name, i) => names.indexOf(name) < i)) return;
  const lists = variants.map(({ label, model }) => {
    const own = model.services.map(({ name }) => name).join(", ");
    return `${label}: ${own === "" ? "none" : own}`;
  });
  throw new UsageError(`no two of these have a service of the same name to compare\n${lists.join("\n")}`);
}

/** Named after the scenarios, or after the file that holds all of them. */
function defaultFolder(
  variants: readonly ReadScenario[],
  files: readonly string[],
  { seed, variant }: RunArguments,
): string {
  const models = variants.map(({ model }) => model);
  const names = models.map(({ name }) => name);
  const name = files.length > 1 || variant !== undefined ? names.join("-vs-") : `${names[0]}-variants`;
  return ownFolder(`${name}-${seed}`, files, variant, models);
}

async function printed(
  variants: readonly ReadScenario[],
  outcome: CompareOutcome,
  folder: string,
  options: RunArguments,
): Promise<string> {
  if (options.json) {
    const { compareJson } = await import("../report/json/compare.ts");
    return jsonText(compareJson(outcome, folder));
  }
  const { compareReport } = await import("../report/terminal/compare.ts");
  const { areScripts, comparisonBrief, headline } = await import("../report/brief/comparison.ts");
  const { hasResults } = await import("../experiment/compare/compare.ts");
  const { runs, differences, notRun } = outcome;
  const notes = notesOn(variants, runs);
  if ((options.full && !areScripts(runs)) || !hasResults(outcome))
    return compareReport(outcome, folder, appearanceOf(process.stdout)) + notesText(notes);
  const next = options.report ? [] : [`Tables in ${folder}`];
  return answerText(
    headline(runs, differences),
    comparisonBrief(runs, differences),
    [...notBegun(notRun), ...notes],
    next,
    options,
  );
}
