/** The shell commands that reproduce a report. They are meant to be run in the folder of the report. */
import { join, relative } from "node:path";
import type { StoredResult } from "../../runner/stored/read-result.ts";
import { SCENARIO_FILE } from "../../storage/run-folder.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import type { RunReportData, ShellCommand } from "../read/run-data.ts";

const OUT = "--out ../again";
const EXPORT: ShellCommand = {
  purpose: "Export the tables as CSV",
  command: "quorate export . --format csv",
};

export function commandsForRun(run: RunReportData): ShellCommand[] {
  return [
    ...repeatCommand("Repeat the run", `quorate run ${SCENARIO_FILE}${variantOption(run)}`, [run]),
    ...replayAndExplainCommands(run, run.folder),
    EXPORT,
  ];
}

/** Returns `quorate replay` and `quorate explain` commands for `run`, with paths relative to `folder`. */
export function replayAndExplainCommands(run: RunReportData, folder: string): ShellCommand[] {
  const path = relative(folder, run.folder);
  const [service] = run.inputs.services;
  const replay = service && {
    purpose: "Print the timeline of the worst outage",
    command: `quorate replay ${quoteForShell(path === "" ? "." : path)} --worst ${quoteForShell(service.name)}`,
  };
  const explain = {
    purpose: "Print every value of the scenario with its source",
    command: `quorate explain ${quoteForShell(join(path, SCENARIO_FILE))}${variantOption(run)}`,
  };
  return [...(replay === undefined ? [] : [replay]), ...(isUnchanged(run) ? [explain] : [])];
}

/** Returns the command that repeats all `runs`, as a comparison or as independent runs. */
export function commandsForSeveralRuns(
  runs: readonly RunReportData[],
  folder: string,
  isComparison: boolean,
): ShellCommand[] {
  const holdsVariants = runs.some(({ result }) => result.run.scenario.variant !== undefined);
  const files = runs.map((run) => quoteForShell(join(relative(folder, run.folder), SCENARIO_FILE)));
  const named = holdsVariants ? files.slice(0, 1) : files;
  return repeatCommand(
    isComparison ? "Repeat the comparison" : "Repeat the runs",
    `quorate ${isComparison ? "compare" : "run"} ${named.join(" ")}`,
    runs,
  );
}

/** Returns the commands that repeat a batch: one for each set of scenarios that ran with the same options. */
export function commandsForBatch(runs: readonly StoredResult[], folder: string): ShellCommand[] {
  const repeatable = runs.flatMap((run) => {
    const options = repeatOptions(run);
    const file = quoteForShell(join(relative(folder, run.folder), SCENARIO_FILE));
    return options === undefined ? [] : { run, file, options: `${variantOption(run)} ${options}` };
  });
  const commands = groupByKey(repeatable, ({ options }) => options).map(([options, alike], i, { length }) => {
    const names = alike.map(({ run }) => run.result.run.scenario.name);
    return {
      purpose: `Repeat ${alike.length === runs.length ? "the batch" : formatAbridgedNameList(names, 3)}`,
      command: `quorate run ${alike.map(({ file }) => file).join(" ")}${options} ${OUT}${length > 1 ? `-${i + 1}` : ""}`,
    };
  });
  return [...commands, EXPORT];
}

/**
 * Appends the options that reproduce `runs` to `command`, and returns it as a one-element array. The array is
 * empty if the runs cannot be reproduced from the command line.
 */
function repeatCommand(purpose: string, command: string, runs: readonly RunReportData[]): ShellCommand[] {
  const options = repeatOptions(runs[0], runs.length === 1);
  return options === undefined ? [] : [{ purpose, command: `${command} ${options} ${OUT}` }];
}

/**
 * Returns the command-line options that reproduce a run. Returns undefined if the run needs `--set` and the
 * command does not accept it (`takesSet` is false).
 */
function repeatOptions({ result }: StoredResult, takesSet = true): string | undefined {
  const { seed, confidence, replications, failures, plain_because, scenario } = result.run;
  const { horizon, ...others } = scenario.changes ?? {};
  if (Object.keys(others).length > 0 && !takesSet) return undefined;
  return [
    ...Object.entries(others).map(
      ([path, value]) => `--set ${quoteForShell(`${path}=${JSON.stringify(value)}`)}`,
    ),
    `--replications ${replications.finished}`,
    `--seed ${quoteForShell(seed)}`,
    ...(failures === undefined && plain_because === undefined ? ["--method plain"] : []),
    ...(horizon === undefined ? [] : [`--horizon ${quoteForShell(String(horizon))}`]),
    `--confidence ${Number((100 * confidence).toPrecision(12))}%`,
  ].join(" ");
}

/** Returns whether the run used its stored scenario file without overrides. */
function isUnchanged({ result }: RunReportData): boolean {
  return result.run.scenario.changes === undefined;
}

function variantOption({ result }: StoredResult): string {
  const { variant } = result.run.scenario;
  return variant === undefined ? "" : ` --variant ${quoteForShell(variant)}`;
}
