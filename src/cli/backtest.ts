/** `quorate backtest`: compares the outages in a log with what a scenario predicts for the same period. */

import type { Command } from "commander";
import { jsonText } from "../report/json/text.ts";
import { terminalAppearanceOf } from "../report/terminal/appearance.ts";
import { defaultWorkerCount } from "../runner/pool/default-workers.ts";
import { UTC } from "../scenario/logs/zones.ts";
import { parseOutageLogFile } from "./input/log.ts";
import { readScenarios } from "./input/scenarios.ts";
import {
  addOutageLogCoverageOptions,
  addOutageLogOptions,
  type OutageLogArguments,
  type OutageLogCoverageArguments,
  outageLogOptionsOf,
  outageLogPeriodOf,
} from "./options/log.ts";
import { EXIT_OBJECTIVE_MISSED } from "./options/run.ts";
import { parseBacktestReplications, parseSeed, parseWorkers } from "./options/values.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { withProgress } from "./running/progress.ts";

interface BacktestArguments extends OutageLogArguments, OutageLogCoverageArguments {
  readonly cause?: string;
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
    .description("test whether a scenario is consistent with an outage log")
    .argument("<file>", "scenario file")
    .argument(
      "<log>",
      "ticket export (CSV or JSON), Prometheus range query result, or status page incidents.json",
    );
  addOutageLogOptions(command, "start of the observation period (default: first time in the log)");
  addOutageLogCoverageOptions(
    command,
    "what the log covers, such as hosts,kubernetes-api (default: what appears in it)",
  )
    .option("--cause <column>", "column with the root cause of each outage")
    .option("--planned", "the log includes planned maintenance (default for Prometheus)")
    .option("--no-planned", "the log excludes planned maintenance (default for tickets)")
    .option(...VARIANT_OPTION)
    .option(
      "-n, --replications <number>",
      "number of replications (default: 200 to 4,000, depending on model size)",
      parseBacktestReplications,
    )
    .option("-s, --seed <text>", "random seed", parseSeed, "1")
    .option(
      "-w, --workers <number>",
      "maximum number of threads (default: one per core, within the CPU and memory limits)",
      parseWorkers,
    )
    .option("--full", "print all statistics instead of a one-screen summary")
    .option("--json", "print the result as one JSON object")
    .option("-q, --quiet", "do not show progress")
    .addHelpText("after", HELP)
    .action(run);
}

const HELP = `
The exit code is 99 if the log is inconsistent with the model. For a correct
model, this happens with at most 5 % of logs. See docs/guides/calibrate.md.`;

async function run(file: string, logFile: string, options: BacktestArguments): Promise<void> {
  const { backtest } = await import("../analysis/backtest/backtest.ts");
  const { parseOutageLog } = await import("../scenario/logs/read.ts");
  const { cause, of, name: names = {}, shortest, planned, seed, zone = UTC, variant } = options;
  const period = outageLogPeriodOf(options);
  const [{ model, scenario }] = await readScenarios([file], {}, { variant });
  const log = await parseOutageLogFile(logFile, (text) =>
    parseOutageLog(text, { ...outageLogOptionsOf(options), cause, withServices: true }),
  );
  const work = { histories: options.replications, workers: options.workers ?? defaultWorkerCount(), seed };
  const result = await withProgress(options.quiet, (onProgress) =>
    backtest(model, log, {
      ...period,
      of,
      names,
      shortest,
      planned,
      zone,
      missingEnd: options.missingEnd,
      ...work,
      onProgress,
    }),
  );
  if (result.isAlarm) process.exitCode = EXIT_OBJECTIVE_MISSED;
  const { diagnosticsField } = await import("../warnings/warning.ts");
  const { withCaveatsAndGaps } = await import("../report/views/import-gaps.ts");
  const caveats = scenario.caveats?.();
  if (options.json) {
    const { backtestJson } = await import("../report/json/backtest.ts");
    process.stdout.write(
      jsonText({ ...backtestJson(model.name, logFile, seed, result), ...diagnosticsField(caveats) }),
    );
    return;
  }
  const { backtestView } = await import("../report/views/backtest.ts");
  const { renderTerminal } = await import("../report/document/terminal.ts");
  const view = backtestView(model.name, logFile, result, options.full);
  process.stdout.write(
    renderTerminal(withCaveatsAndGaps(view, caveats), terminalAppearanceOf(process.stdout)),
  );
}
