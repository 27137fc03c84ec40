/** Options of the commands that simulate histories. */
import { availableParallelism } from "node:os";
import { type Command, Option } from "commander";
import { withLegacyDefaults } from "../../compat/cli/index.ts";
import type { Share } from "../../experiment/parts/job.ts";
import type { Result } from "../../experiment/result/result.ts";
import type { Method } from "../../experiment/run/method.ts";
import type { RunOptions } from "../../experiment/run/options.ts";
import { KNOWN_WELL, type PrecisionGoal } from "../../experiment/run/precision.ts";
import type { Model } from "../../model/model.ts";
import { UsageError } from "../../usage-error.ts";
import { version } from "../../version.ts";
import {
  parseDurationText,
  parsePart,
  parsePercentage,
  parseReplications,
  parseSeed,
  parseTables,
  parseWorkers,
} from "./values.ts";

/** Exit code when an objective is not met, as k6 has it. */
export const OBJECTIVE_MISSED = 99;

/** True when some objective is missed beyond doubt; or, if that is asked for, not met beyond doubt. */
export function missesObjective({ run }: Result, { failOn }: Pick<RunArguments, "failOn">): boolean {
  return run.objectives.some(({ verdict }) => verdict === "missed" || verdict === failOn);
}

function methodOption(note = ""): Option {
  return new Option(
    "--method <name>",
    `forced${note}: make what is rare fail, and count it as seldom as it comes; plain: wait for it`,
  ).choices(["forced", "plain"]);
}

export const METHOD = methodOption().default("forced");

/** How much is simulated, by whom, and what is said of it: all that can change when a run goes on. */
export interface AnswerArguments {
  readonly replications?: number;
  readonly precision?: number;
  readonly maxReplications?: number;
  readonly workers?: number;
  readonly failOn: "missed" | "undecided";
  readonly full?: boolean;
  readonly markdown?: boolean;
  readonly report: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export interface RunArguments extends AnswerArguments {
  readonly method?: Method;
  readonly confidence: number;
  readonly horizon?: string;
  readonly seed: string;
  readonly out?: string;
  readonly part?: Share;
  readonly tables?: readonly string[];
  readonly variant?: string;
  /** No option: it is `quorate resume`. */
  readonly resumes?: boolean;
}

/** Adds the options to a command; `out` says where its results go. */
export function withRunOptions(command: Command, out: string): Command {
  withAnswerOptions(command, "(default: until all services are known well)").option(
    "--tables <names>",
    "further tables to write: migrations (with all incidents of routine work)",
    parseTables,
  );
  return withHistoryOptions(command, out);
}

/** `histories` ends what is said of their number. */
export function withAnswerOptions(command: Command, histories: string): Command {
  return command
    .addOption(new Option("--full", "print all figures, not one screen").conflicts(["json", "markdown"]))
    .addOption(new Option("--markdown", "print the answer as pull requests show it").conflicts("json"))
    .addOption(
      new Option("--fail-on <verdict>", "exit with 99 from this verdict on an objective on")
        .choices(["missed", "undecided"])
        .default("missed"),
    )
    .option("-n, --replications <number>", `simulated histories ${histories}`, parseReplications)
    .option(
      "-p, --precision <percentage>",
      "run as many as it takes until luck leaves ± this of the downtime open",
      parsePercentage,
    )
    .option(
      "--max-replications <number>",
      `most that a precision may run (default: ${KNOWN_WELL.maximum})`,
      parseReplications,
    )
    .option("--no-report", "leave out report.html, the page to look at");
}

/** Adds the options of everything that simulates histories; `out` says where its results go. */
export function withHistoryOptions(command: Command, out: string): Command {
  command
    // The default depends on the scenario, so the option has none.
    .addOption(methodOption(" (default)"))
    .addOption(
      new Option("--confidence <percentage>", "confidence of the intervals")
        .argParser(parsePercentage)
        .default(0.95, "95%"),
    )
    .option(
      "--horizon <duration>",
      "length of a history instead of the scenario's: 90d, 1y (8,760 h)",
      parseDurationText,
    )
    .option("-s, --seed <text>", "another seed gives other histories", parseSeed, "1")
    .option("-o, --out <folder>", out)
    .addOption(
      new Option("--part <3/16>", "simulate only this share, on any machine; quorate resume joins them")
        .argParser(parsePart)
        .conflicts(["precision", "select", "json", "markdown", "full"]),
    );
  return withWorkOptions(command);
}

export function withWorkOptions(command: Command): Command {
  return command
    .option("-w, --workers <number>", "threads (default: one per core)", parseWorkers)
    .option("--json", "print the result as one JSON object")
    .option("-q, --quiet", "no progress");
}

/** UsageError for options that exclude each other, or miss one that they go with. Each group is of models that run together. */
export function checkRunOptions(options: AnswerArguments, groups: readonly (readonly Model[])[] = []): void {
  const { replications, precision, maxReplications } = options;
  if (replications !== undefined && precision !== undefined) {
    throw new UsageError(
      "--replications and --precision exclude each other: give the number, or what decides it",
    );
  }
  const all = [options, ...groups.map((models) => withLegacyDefaults(options, models))];
  if (maxReplications !== undefined && all.every((each) => each.precision === undefined)) {
    throw new UsageError(
      "--max-replications goes with --precision; alone, --replications is the number to run",
    );
  }
}

/** What the options say of the runs of these models, all of which get the same. */
export function runOptionsOf(
  given: RunArguments,
  models: readonly Model[],
): Omit<RunOptions, "folder" | "signal" | "onProgress"> {
  const options = withLegacyDefaults(given, models);
  return {
    seed: options.seed,
    replications: replicationsOf(options),
    method: options.method,
    confidence: options.confidence,
    workers: options.workers ?? availableParallelism(),
    migrations: options.tables?.includes("migrations") ?? false,
    version: version(),
    resumes: options.resumes,
  };
}

function replicationsOf({
  replications,
  precision,
  maxReplications: maximum = KNOWN_WELL.maximum,
}: RunArguments): number | PrecisionGoal | undefined {
  return precision === undefined ? replications : { precision, maximum };
}

/** What the options change in a scenario. */
export function overridesOf({ horizon }: Pick<RunArguments, "horizon">): Record<string, unknown> {
  return horizon === undefined ? {} : { horizon };
}
