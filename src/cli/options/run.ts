/** Options of the commands that simulate histories. */
import { availableParallelism } from "node:os";
import { type Command, Option } from "commander";
import { withLegacyDefaults } from "../../compat/cli/index.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import type { Share } from "../../runner/checkpoints/job.ts";
import { HISTORIES } from "../../runner/default-replications.ts";
import type { Method } from "../../runner/method.ts";
import type { RunOptions } from "../../runner/options.ts";
import { KNOWN_WELL, type PrecisionGoal } from "../../runner/precision.ts";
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
    `sampling method: forced${note} is importance sampling of rare failures; plain is plain Monte Carlo`,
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
  const replicationsHelp =
    `number of replications, each one simulation of the horizon (default: until each service's downtime is within ` +
    `±${100 * KNOWN_WELL.precision}% or a work limit is reached; ${HISTORIES} with --method plain)`;
  withAnswerOptions(command, replicationsHelp).option(
    "--tables <names>",
    "write optional tables: migrations (also keeps routine incidents that had no impact)",
    parseTables,
  );
  return withHistoryOptions(command, out);
}

/** Adds the options for the size and the output of a run. `replicationsHelp` describes `--replications`. */
export function withAnswerOptions(command: Command, replicationsHelp: string): Command {
  return command
    .addOption(
      new Option("--full", "print all metrics instead of the summary").conflicts(["json", "markdown"]),
    )
    .addOption(
      new Option("--markdown", "print the summary as Markdown, for example for a pull request").conflicts(
        "json",
      ),
    )
    .addOption(
      new Option(
        "--fail-on <verdict>",
        "when to exit with code 99: missed, if an SLO is not met; undecided, unless every SLO is met",
      )
        .choices(["missed", "undecided"])
        .default("missed"),
    )
    .option("-n, --replications <number>", replicationsHelp, parseReplications)
    .option(
      "-p, --precision <percentage>",
      "run until the sampling error of each service's downtime is within ± this percentage",
      parsePercentage,
    )
    .option(
      "--max-replications <number>",
      `maximum number of replications with --precision (default: ${KNOWN_WELL.maximum})`,
      parseReplications,
    )
    .option("--no-report", "do not write the HTML report (report.html)");
}

/** Adds the options of everything that simulates histories; `out` says where its results go. */
export function withHistoryOptions(command: Command, out: string): Command {
  command
    // The default depends on the scenario, so the option has none.
    .addOption(methodOption(" (default)"))
    .addOption(
      new Option("--confidence <percentage>", "confidence level of the intervals")
        .argParser(parsePercentage)
        .default(0.95, "95%"),
    )
    .option(
      "--horizon <duration>",
      "simulated time per replication, such as 90d or 1y (default: the scenario's horizon)",
      parseDurationText,
    )
    .option("-s, --seed <text>", "random seed; the same seed reproduces the same results", parseSeed, "1")
    .option("-o, --out <folder>", out)
    .addOption(
      new Option(
        "--part <3/16>",
        "simulate one shard, here the 3rd of 16; merge the shards with quorate resume",
      )
        .argParser(parsePart)
        .conflicts(["precision", "select", "json", "markdown", "full"]),
    );
  return withWorkOptions(command);
}

export function withWorkOptions(command: Command): Command {
  return command
    .option("-w, --workers <number>", "number of worker threads (default: one per core)", parseWorkers)
    .option("--json", "print the result as one JSON object")
    .option("-q, --quiet", "do not show progress");
}

/** UsageError for options that exclude each other, or miss one that they go with. Each group is of models that run together. */
export function checkRunOptions(options: AnswerArguments, groups: readonly (readonly Model[])[] = []): void {
  const { replications, precision, maxReplications } = options;
  if (replications !== undefined && precision !== undefined) {
    throw new UsageError("--replications and --precision are mutually exclusive; specify only one of them");
  }
  const all = [options, ...groups.map((models) => withLegacyDefaults(options, models))];
  if (maxReplications !== undefined && all.every((each) => each.precision === undefined)) {
    throw new UsageError(
      "--max-replications requires --precision; for a fixed number of replications, use --replications",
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
