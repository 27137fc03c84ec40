/** `quorate backtest`: what a scenario expects for the period of a log, against what happened. */
import { availableParallelism } from "node:os";
import { type Command, InvalidArgumentError, Option } from "commander";
import { UTC } from "../logs/zones.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import { fromLogFile } from "./input/log.ts";
import { readScenarios } from "./input/scenarios.ts";
import { addLogOptions, type LogArguments, logOptionsOf, periodOf } from "./options/log.ts";
import { OBJECTIVE_MISSED } from "./options/run.ts";
import { parseDuration, parseHistories, parseSeed, parseWorkers } from "./options/values.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { withProgress } from "./running/progress.ts";

interface BacktestArguments extends LogArguments {
  readonly cause?: string;
  readonly of?: readonly string[];
  readonly name?: Readonly<Record<string, string>>;
  readonly shortest: number;
  readonly planned?: boolean;
  readonly variant?: string;
  readonly replications?: number;
  readonly seed: string;
  readonly workers?: number;
  readonly full?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export function register(program: Command): void {
  const command = program
    .command("backtest")
    .description("test a scenario against a log of what happened")
    .argument("<file>", "scenario file")
    .argument("<log>", "tickets as CSV, a range of Prometheus, a status page's incidents.json");
  addLogOptions(command, "beginning of observation (default: first time in the log)")
    .option("--cause <column>", "what each outage began with")
    .option("--of <names>", "what the log is of: hosts,kubernetes-api (default: what it names)", parseNames)
    .option("--name <theirs=ours>", "what the scenario calls otherwise; can be repeated", addName)
    .addOption(
      new Option("--shortest <duration>", "shorter outages do not count")
        .argParser(parseDuration)
        .default(60, "1min"),
    )
    .option("--planned", "what is out for planned work is in the log (default of Prometheus)")
    .option("--no-planned", "it is not (default of tickets)")
    .option(...VARIANT_OPTION)
    .option("-n, --replications <number>", "histories (default: 200 to 4,000, by size)", parseHistories)
    .option("-s, --seed <text>", "another seed gives other histories", parseSeed, "1")
    .option("-w, --workers <number>", "threads (default: one per core)", parseWorkers)
    .option("--full", "all figures, not one screen")
    .option("--json", "print the result as one JSON object")
    .option("-q, --quiet", "no progress")
    .addHelpText("after", HELP)
    .action(run);
}

const HELP = `
The exit code is 99 if the model does not explain the log; of a model that is
right that is said for at most one log in twenty. More: docs/guides/calibrate.md.`;

async function run(file: string, logFile: string, options: BacktestArguments): Promise<void> {
  const { backtest } = await import("../backtest/backtest.ts");
  const { readLog } = await import("../logs/read.ts");
  const { cause, of, name: names = {}, shortest, planned, seed, zone = UTC, variant } = options;
  const period = periodOf(options);
  const [{ model }] = await readScenarios([file], {}, { variant });
  const log = await fromLogFile(logFile, (text) =>
    readLog(text, { ...logOptionsOf(options), cause, withServices: true }),
  );
  const work = { histories: options.replications, workers: options.workers ?? availableParallelism(), seed };
  const result = await withProgress(options.quiet, (onProgress) =>
    backtest(model, log, { ...period, of, names, shortest, planned, zone, ...work, onProgress }),
  );
  if (result.isAlarm) process.exitCode = OBJECTIVE_MISSED;
  if (options.json) {
    const { backtestJson } = await import("../report/json/backtest.ts");
    process.stdout.write(jsonText(backtestJson(model.name, logFile, seed, result)));
    return;
  }
  const { backtestBrief, backtestTitle } = await import("../report/brief/backtest.ts");
  const { briefText } = await import("../report/terminal/brief.ts");
  const brief = backtestBrief(result, options.full ? { rows: Infinity, alarms: Infinity } : undefined);
  process.stdout.write(
    briefText(backtestTitle(model.name, logFile, result), brief, appearanceOf(process.stdout)),
  );
}

function parseNames(text: string): string[] {
  return text.split(",").map((name) => name.trim());
}

function addName(text: string, names: Readonly<Record<string, string>> = {}): Record<string, string> {
  const at = text.lastIndexOf("=");
  if (at < 1 || at === text.length - 1) throw new InvalidArgumentError("Write esx07=prod/esx-07.");
  return { ...names, [text.slice(0, at).trim()]: text.slice(at + 1).trim() };
}
