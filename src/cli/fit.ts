/** `quorate fit`: lifetime and repair-time distributions from a log of failures. */
import { type Command, Option } from "commander";
import { legacyJson } from "../compat/cli/index.ts";
import type { GivenColumns } from "../fit/columns.ts";
import type { Reading } from "../fit/observed.ts";
import { formatCount } from "../format/format.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import { UsageError } from "../usage-error.ts";
import { fromLogFile } from "./input/log.ts";
import { readScenarios } from "./input/scenarios.ts";
import { addLogOptions, type LogArguments, logOptionsOf, periodOf } from "./options/log.ts";
import {
  parsePercentage,
  parsePopulation,
  parseSeed,
  parseSimulations,
  parseUnitOfTime,
} from "./options/values.ts";
import { writeNamedFile } from "./running/write-file.ts";

interface FitArguments extends GivenColumns, LogArguments {
  readonly unit?: string;
  readonly scenario?: string;
  readonly population?: number;
  readonly confidence: number;
  readonly seed: string;
  readonly simulations?: number;
  readonly fragment?: string;
  readonly json?: boolean;
}

export function register(program: Command): void {
  const command = program
    .command("fit")
    .description("fit lifetime and repair-time distributions to a log of failures")
    .argument("<file>", "tickets or durations as CSV, a range of Prometheus, a status page's incidents.json");
  addLogOptions(command, "when all parts were put into operation")
    .option("--scenario <file>", "only its hosts count; with --from, those that never failed too")
    .option("--population <number>", "parts in all, with those that never failed", parsePopulation)
    .option("--column <column>", "durations instead of a log of outages")
    .option("-u, --unit <unit>", "unit of durations without one: s, min, h, d, y", parseUnitOfTime)
    .option("--censored <column>", "durations: true, yes or 1 for what was still running")
    .option("--count <column>", "durations: how often each was seen")
    .addOption(
      new Option("--confidence <percentage>", "of the intervals")
        .argParser(parsePercentage)
        .default(0.95, "95%"),
    )
    .option("-s, --seed <text>", "seed of the simulated samples", parseSeed, "1")
    .option("--simulations <number>", "samples behind each p (default: 39 to 999, by size)", parseSimulations)
    .option("--fragment <file>", "write the distributions to a file, to paste into a scenario")
    .option("--json", "print JSON")
    .addHelpText("after", HELP)
    .action(fit);
}

const HELP = `
Columns that are not named are found by usual names. What is read: docs/guides/calibrate.md.
What is computed: docs/guides/calibrate.md.`;

async function fit(file: string, options: FitArguments): Promise<void> {
  const { analyse } = await import("../fit/analysis.ts");
  const reading = await read(file, options);
  const { confidence, seed, simulations, fragment } = options;
  tellIfLong(reading);
  const analyses = reading.observed
    .filter(({ ended, censored }) => ended.length + censored.length > 0)
    .map((observed) => analyse(observed, { confidence, seed, simulations }));
  if (analyses.length === 0) throw new UsageError(`${file} has no time under observation`);
  if (fragment !== undefined) {
    const { fragmentLines } = await import("../fit/fragment.ts");
    const head = `# Fitted by quorate fit to ${file}: ${reading.summary}.`;
    writeNamedFile(fragment, `${[head, ...fragmentLines(analyses)].join("\n")}\n`);
  }
  if (options.json) {
    const { fitJson } = await import("../report/json/fit.ts");
    const result = fitJson(file, seed, confidence, reading, analyses);
    const { withLegacyFitFields } = await legacyJson();
    process.stdout.write(jsonText(withLegacyFitFields(result, options)));
    return;
  }
  const { fitReport } = await import("../report/terminal/fit/fit.ts");
  process.stdout.write(
    fitReport(reading, analyses, { file, confidence, seed, fragment }, appearanceOf(process.stdout)),
  );
}

/** From so many durations on the simulations take more than a few seconds. */
const LONG_FROM = 10_000;

function tellIfLong({ observed }: Reading): void {
  const count = Math.max(...observed.map(({ ended, censored }) => ended.length + censored.length));
  if (count < LONG_FROM || !process.stderr.isTTY) return;
  process.stderr.write(
    `Fitting ${formatCount(count)} durations; the simulated samples take up to a minute.\n`,
  );
}

const OUTAGE_OPTIONS = [
  "start",
  "end",
  "part",
  "zone",
  "dates",
  "from",
  "until",
  "scenario",
  "population",
] as const;
const DURATION_OPTIONS = ["column", "censored", "count", "unit"] as const;

/** A log of outages when it has a start and an end; else durations. */
async function read(file: string, options: FitArguments): Promise<Reading> {
  const outageOption = OUTAGE_OPTIONS.find((name) => options[name] !== undefined);
  const durationOption = DURATION_OPTIONS.find((name) => options[name] !== undefined);
  if (outageOption !== undefined && durationOption !== undefined) {
    throw new UsageError(
      `--${outageOption} is for a log of outages, --${durationOption} for a column of durations; give one or the other`,
    );
  }
  const { readDurations } = await import("../fit/durations.ts");
  const { readOutages } = await import("../fit/outages.ts");
  const { LogError } = await import("../logs/problems.ts");
  const { readLog } = await import("../logs/read.ts");
  const { scenario, population, column, censored, count, unit } = options;
  const [site] = await readScenarios(scenario === undefined ? [] : [scenario], {}, { variant: undefined });
  const fleet = { ...periodOf(options), population, hosts: site?.model.hosts };
  return fromLogFile(file, (text) => {
    try {
      if (durationOption === undefined) return readOutages(readLog(text, logOptionsOf(options)), fleet);
    } catch (error) {
      if (!(error instanceof LogError && error.isNoLog) || outageOption !== undefined) throw error;
    }
    return readDurations(text, { column, censored, count }, unit);
  });
}
