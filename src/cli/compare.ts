/** `quorate compare`: simulates variants with common random numbers and tests which is better. */

import { join } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CompareOutcome } from "../analysis/compare/compare.ts";
import { jsonText } from "../report/json/text.ts";
import { variantFolderName } from "../storage/folder/variant-folder.ts";
import { UsageError } from "../usage-error.ts";
import type { GateArguments } from "./gate.ts";
import { checkSameCurrencyAndCostPeriod } from "./input/same-costs.ts";
import {
  type CompiledInputScenario,
  checkUniqueScenarioNames,
  readScenarios,
  type VariantSelection,
  withMetricsOnly,
} from "./input/scenarios.ts";
import {
  checkRunSizeOptions,
  EXIT_OBJECTIVE_MISSED,
  missesObjective,
  type RunArguments,
  runOptionsOf,
  scenarioOverridesOf,
  withRunOptions,
} from "./options/run.ts";
import { parseDuration } from "./options/values.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { claimDefaultFolder } from "./running/default-folder.ts";
import { installInterruptHandlers, printResumeHint, shouldPrintResult } from "./running/interrupt.ts";
import { writeHtmlReports } from "./running/pages.ts";
import { printNote } from "./running/print-error.ts";
import { withProgress } from "./running/progress.ts";
import { renderForStdout } from "./running/render.ts";
import { executeRunShard } from "./running/shard.ts";

export function register(program: Command): void {
  const command = program
    .command("compare")
    .description("compare designs: which has less downtime, by how much, and at what cost")
    .argument("<file...>", "several scenario files, or one file with variants")
    .option(VARIANT_OPTION[0], "compare only this variant with the baseline")
    .addOption(
      new Option(
        "--against <revision>",
        "check one scenario against its version at a Git revision, and print Markdown",
      ).conflicts("shard"),
    )
    .option(
      "--tolerate <duration>",
      "with --against, the allowed increase in a service's downtime per year (default: 1min)",
      parseDuration,
    )
    .option(
      "--renamed <old=new>",
      "with --against, compare a service with its former name (repeatable)",
      addRename,
    )
    .option("--accept-unmatched", "with --against, pass although services disappear and others appear")
    .option("--accept-data-loss", "with --against, pass although a service loses more data");
  withRunOptions(command, OUT).addHelpText("after", HELP).action(compare);
}

function addRename(text: string, earlier: readonly string[][] = []): string[][] {
  const names = text.split("=").map((name) => name.trim());
  if (names.length !== 2 || names.includes(""))
    throw new InvalidArgumentError("Use OLD=NEW, such as shop=store.");
  return [...earlier, names];
}

const OUT = "results folder, with a subfolder for each design (default: results/<names>-<seed>)";

const HELP = `
The first scenario is the baseline. All variants use common random numbers: a
host with the same name fails at the same times in each, so a difference needs
far fewer replications than with separate runs. Ctrl-C keeps finished work.
Exit codes: 0 success, 2 invalid input, 99 every variant misses an SLO or the
check of --against fails, 130 interrupted.`;

async function compare(files: string[], options: GateArguments): Promise<void> {
  if (options.against !== undefined) {
    if (files.length > 1) throw new UsageError("--against takes a single file; check each by itself");
    return (await import("./gate.ts")).compareAgainstRevision(files[0], options.against, options);
  }
  const { tolerate, renamed, acceptUnmatched, acceptDataLoss } = options;
  const ofGate = {
    tolerate,
    renamed,
    "accept-unmatched": acceptUnmatched,
    "accept-data-loss": acceptDataLoss,
  };
  for (const [flag, value] of Object.entries(ofGate))
    if (value !== undefined) throw new UsageError(`--${flag} requires --against`);
  const variants = await readVariants(files, options);
  checkRunSizeOptions(options, [variants]);
  if (options.shard !== undefined) return executeRunShard(variants, options.shard, options);
  return compareAndReport(variants, options.out ?? defaultFolder(variants, files, options), options);
}

/** Simulates and compares the variants, prints the result and sets the exit code. */
export async function compareAndReport(
  variants: readonly CompiledInputScenario[],
  folder: string,
  options: RunArguments,
): Promise<void> {
  const interrupt = installInterruptHandlers(options);
  const { readComparison, reuseOrRunComparison, hasAnyResult } = await import(
    "../analysis/compare/compare.ts"
  );
  const outcome = await withProgress(options.quiet, (show) =>
    options.isFinal
      ? readComparison(variants, folder)
      : reuseOrRunComparison(variants, {
          ...runOptionsOf(options, variants),
          folder,
          signal: interrupt.signal,
          onProgress: (now, i) => show(now, `${variants[i].model.name} (${i + 1} of ${variants.length}): `),
        }),
  ).finally(interrupt.finish);
  if (shouldPrintResult(interrupt, options)) {
    process.stdout.write(await formatOutcome(outcome, folder, options));
    if (options.report && hasAnyResult(outcome))
      await writeHtmlReports([folder], options.json ?? options.markdown ?? false, outcome.isReused);
  }
  if (outcome.omittedInputs) {
    const { omittedInputsWarning } = await import("../analysis/study/designs-table.ts");
    printNote(omittedInputsWarning(outcome.omittedInputs).message);
  }
  printResumeHint(interrupt, folder);
  // The exit code reports a missed SLO only if every variant misses one, because any variant that meets all
  // its SLOs is a usable design.
  const isMissed = outcome.runs.every((result) => missesObjective(result, options));
  process.exitCode = interrupt.exitCode ?? (isMissed ? EXIT_OBJECTIVE_MISSED : 0);
}

/** Reads the scenarios to compare: one from each of several files, or the variants of a single file. */
async function readVariants(
  files: readonly string[],
  options: RunArguments,
): Promise<CompiledInputScenario[]> {
  const { variant } = options;
  const read = (choice: VariantSelection) => readScenarios(files, scenarioOverridesOf(options), choice);
  if (variant !== undefined && files.length > 1)
    throw new UsageError("--variant takes a single file, and compares that variant with its baseline");
  const variants = await read(files.length === 1 && variant === undefined ? "all" : { variant: undefined });
  if (variant !== undefined) variants.push(...(await read({ variant })));
  if (variants.length === 1) {
    throw new UsageError(
      `${files[0]} has no variants to compare; pass a second scenario file, or add variants to this one:\nvariants:\n  larger:\n    clusters.prod.hosts.esx.count: 16`,
    );
  }
  checkUniqueScenarioNames(variants);
  const { periodMismatchOf } = await import("../analysis/study/periods.ts");
  const mismatch = periodMismatchOf(variants.map(({ model }) => model));
  if (mismatch !== undefined) throw new UsageError(mismatch);
  checkSameCurrencyAndCostPeriod(variants);
  checkSharedServices(variants);
  return variants.map((each) => withMetricsOnly(each, options.metricsOnly));
}

/** Throws a UsageError unless two variants share a service name, because services are matched by name. */
function checkSharedServices(variants: readonly CompiledInputScenario[]): void {
  const names = variants.flatMap(({ model }) => model.services.map(({ name }) => name));
  if (names.some((name, i) => names.indexOf(name) < i)) return;
  const lists = variants.map(({ label, model }) => {
    const serviceNames = model.services.map(({ name }) => name).join(", ");
    return `${label}: ${serviceNames === "" ? "none" : serviceNames}`;
  });
  throw new UsageError(
    `these scenarios have no service name in common; give the services to compare the same name\n${lists.join("\n")}`,
  );
}

/**
 * Returns the default results folder, named after the compared scenarios or the file that defines them all.
 */
function defaultFolder(
  variants: readonly CompiledInputScenario[],
  files: readonly string[],
  { seed, variant }: RunArguments,
): string {
  const names = variants.map(({ model }) => model.name);
  const name = files.length > 1 || variant !== undefined ? names.join("-vs-") : `${names[0]}-variants`;
  return claimDefaultFolder(`${name}-${seed}`, files, variant);
}

async function formatOutcome(
  outcome: CompareOutcome,
  folder: string,
  options: RunArguments,
): Promise<string> {
  if (options.json) {
    const { compareJson } = await import("../report/json/compare.ts");
    return jsonText(compareJson(outcome, folder));
  }
  const { hasAnyResult } = await import("../analysis/compare/compare.ts");
  const { interruptedRunDocument } = await import("../report/views/interrupted-run.ts");
  if (!hasAnyResult(outcome)) return renderForStdout(interruptedRunDocument("Comparison", folder), options);
  const { severalRunsOutput } = await import("../report/views/compare/output.ts");
  const { comparisonAnswer } = await import("../report/views/compare/headline.ts");
  const { reuseLinesOfRuns } = await import("../report/views/reuse.ts");
  const { runs, differences, recommendation, notRun, replaced, isReused } = outcome;
  const finished = runs.map((result) => ({
    result,
    replaced,
    isReused,
    folder: join(folder, variantFolderName(result.run.scenario.name)),
  }));
  const several = { ...comparisonAnswer(outcome), finished, differences, recommendation, notRun, folder };
  return renderForStdout(
    severalRunsOutput(
      several,
      [...reuseLinesOfRuns("designs", finished), ...(options.report ? [] : [`Results: ${folder}`])],
      options,
    ),
    options,
  );
}
