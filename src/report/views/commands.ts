/** The shell commands that reproduce a report. They are meant to be run in the folder of the report. */
import { join, relative } from "node:path";
import { SCENARIO_FILE } from "../../storage/run-folder.ts";
import { shellWord } from "../../text/shell-word.ts";
import type { RunData, ShellCommand } from "../read/run-data.ts";

const OUT = "--out ../again";

export function commandsForRun(run: RunData): ShellCommand[] {
  return [
    ...repeatCommand("Repeat the run", `quorate run ${SCENARIO_FILE}${variantOption(run)}`, [run]),
    ...commandsForVariant(run, run.folder),
    { purpose: "Export the tables as CSV", command: "quorate export . --format csv" },
  ];
}

/** Returns `quorate replay` and `quorate explain` commands for `run`, with paths relative to `folder`. */
export function commandsForVariant(run: RunData, folder: string): ShellCommand[] {
  const path = relative(folder, run.folder);
  const [service] = run.inputs.services;
  const replay = service && {
    purpose: "Print the timeline of the worst outage",
    command: `quorate replay ${shellWord(path === "" ? "." : path)} --worst ${shellWord(service.name)}`,
  };
  const explain = {
    purpose: "Print every value of the scenario with its source",
    command: `quorate explain ${shellWord(join(path, SCENARIO_FILE))}${variantOption(run)}`,
  };
  return [...(replay === undefined ? [] : [replay]), ...(isUnchanged(run) ? [explain] : [])];
}

/** Returns the command that repeats all `runs`, as a comparison or as independent runs. */
export function commandsForSeveral(
  runs: readonly RunData[],
  folder: string,
  isComparison: boolean,
): ShellCommand[] {
  const holdsVariants = runs.some(({ result }) => result.run.scenario.variant !== undefined);
  const files = runs.map((run) => shellWord(join(relative(folder, run.folder), SCENARIO_FILE)));
  const named = holdsVariants ? files.slice(0, 1) : files;
  return repeatCommand(
    isComparison ? "Repeat the comparison" : "Repeat the runs",
    `quorate ${isComparison ? "compare" : "run"} ${named.join(" ")}`,
    runs,
  );
}

/**
 * Returns `command` with the options that reproduce `runs`. Returns an empty array if the runs overrode any
 * scenario key other than `horizon`.
 */
function repeatCommand(purpose: string, command: string, runs: readonly RunData[]): ShellCommand[] {
  const { seed, confidence, replications, failures, plain_because, scenario } = runs[0].result.run;
  const { horizon, ...others } = scenario.changes ?? {};
  if (Object.keys(others).length > 0) return [];
  const options = [
    `--replications ${replications.finished}`,
    `--seed ${shellWord(seed)}`,
    ...(failures === undefined && plain_because === undefined ? ["--method plain"] : []),
    ...(horizon === undefined ? [] : [`--horizon ${shellWord(String(horizon))}`]),
    `--confidence ${Number((100 * confidence).toPrecision(12))}%`,
    OUT,
  ];
  return [{ purpose, command: [command, ...options].join(" ") }];
}

/** Returns whether the run used its stored scenario file without overrides. */
function isUnchanged({ result }: RunData): boolean {
  return result.run.scenario.changes === undefined;
}

function variantOption({ result }: RunData): string {
  const { variant } = result.run.scenario;
  return variant === undefined ? "" : ` --variant ${shellWord(variant)}`;
}
