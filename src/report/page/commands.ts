/** What there is to type to get the numbers of a page again; all of it works in the folder that the page is in. */
import { join, relative } from "node:path";
import { SCENARIO_FILE } from "../../results/run-folder.ts";
import type { RunData, ShellCommand } from "../read/run-data.ts";
import { shellWord } from "../shell-word.ts";

const OUT = "--out ../again";

/** For a run that the page is about alone. */
export function commandsForRun(run: RunData): ShellCommand[] {
  return [
    ...again("Run it again", `quorate run ${SCENARIO_FILE}${variantOption(run)}`, [run]),
    ...commandsForVariant(run, run.folder),
    { purpose: "Write the tables as CSV", command: "quorate export . --format csv" },
  ];
}

/** For one of several, in a folder of its own below `folder`. */
export function commandsForVariant(run: RunData, folder: string): ShellCommand[] {
  const path = relative(folder, run.folder);
  const [service] = run.inputs.services;
  const replay = service && {
    purpose: "Tell the worst history of a service",
    command: `quorate replay ${shellWord(path === "" ? "." : path)} --worst ${shellWord(service.name)}`,
  };
  const explain = {
    purpose: "Print every value of the scenario with its source",
    command: `quorate explain ${shellWord(join(path, SCENARIO_FILE))}${variantOption(run)}`,
  };
  return [...(replay === undefined ? [] : [replay]), ...(isUnchanged(run) ? [explain] : [])];
}

/** For all of them together. */
export function commandsForSeveral(
  runs: readonly RunData[],
  folder: string,
  isComparison: boolean,
): ShellCommand[] {
  const holdsVariants = runs.some(({ result }) => result.run.scenario.variant !== undefined);
  const files = runs.map((run) => shellWord(join(relative(folder, run.folder), SCENARIO_FILE)));
  const named = holdsVariants ? files.slice(0, 1) : files;
  return again(
    isComparison ? "Compare them again" : "Run them again",
    `quorate ${isComparison ? "compare" : "run"} ${named.join(" ")}`,
    runs,
  );
}

/** None when something was changed in a scenario that no option changes. */
function again(purpose: string, command: string, runs: readonly RunData[]): ShellCommand[] {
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

/** Its file says all of it. */
function isUnchanged({ result }: RunData): boolean {
  return result.run.scenario.changes === undefined;
}

function variantOption({ result }: RunData): string {
  const { variant } = result.run.scenario;
  return variant === undefined ? "" : ` --variant ${shellWord(variant)}`;
}
