/** What `quorate import` does; it is loaded only then. */
import { joined } from "../../format/joined.ts";
import type { State } from "../../import/changes.ts";
import { importEstate } from "../../import/import.ts";
import { ESTATE_FILE, type Estate } from "../../import/write/estate.ts";
import { firstScenario } from "../../import/write/scenario.ts";
import { shellWord } from "../../report/shell-word.ts";
import { widthOf } from "../../report/terminal/appearance.ts";
import { importText } from "../../report/terminal/import.ts";
import { warningLine } from "../../report/terminal/warnings.ts";
import { ScenarioError } from "../../scenario/index.ts";
import { sharedFates } from "../../warnings/shared-fates.ts";
import { warningsOn } from "../../warnings/warnings.ts";
import { OBJECTIVE_MISSED } from "../options/run.ts";
import type { CompareArguments } from "./compared.ts";
import { ALONE, Folder } from "./folder.ts";

interface ImportArguments extends CompareArguments {
  readonly out: string;
  readonly anonymous?: boolean;
}

/** Nothing is written before all is read and compared: an import that fails, or is interrupted, can be repeated. */
export async function importFiles(files: readonly string[], options: ImportArguments): Promise<void> {
  const folder = new Folder(options.out);
  const estate = await importEstate(files, options.anonymous);
  const alone = folder.stateOf(ALONE, estate.text, "now");
  if (alone instanceof ScenarioError) throw alone;
  const now = folder.scenario === undefined ? alone : folder.stateOf(folder.scenario, estate.text, "now");
  const pair = pairToCompare(folder, now, alone);
  const since = pair && (await (await import("./compared.ts")).compared(...pair.states, options));
  if (pair !== undefined && since === undefined) {
    process.stderr.write("Interrupted; nothing is written.\n");
    return;
  }
  folder.write(estate.text, firstScenario(estate));

  const { resolved, model } = now instanceof ScenarioError ? alone : now;
  const remarks = [
    ...(folder.scenario === undefined ? [firstRemark(options.out, estate)] : []),
    ...(since === undefined ? sharedFates(model).slice(0, 1) : []).map((fate) => `Shared fate: ${fate}`),
    ...(folder.estate !== undefined && pair === undefined
      ? [`The earlier ${ESTATE_FILE} is no scenario, so nothing is compared.`]
      : []),
    ...(pair?.isAlone ? [`${options.out} does not fit both estates, so they were compared without it.`] : []),
  ];
  // That there are no domains is said with what is missing.
  const warnings = warningsOn(resolved, model)
    .filter(({ path }) => path !== "clusters")
    .map(warningLine);
  const next = `quorate ${now instanceof ScenarioError ? "validate" : "run"} ${shellWord(options.out)}`;
  process.stdout.write(
    importText(
      { estate, estateFile: folder.estateFile, remarks, warnings, since, next },
      widthOf(process.stdout),
    ),
  );
  if (now instanceof ScenarioError) throw now;
  if (since !== undefined && since.failures.length > 0) process.exitCode = OBJECTIVE_MISSED;
}

/** The scenario over the earlier estate and the new one; the estates alone if it names what only one of them has. */
function pairToCompare(
  folder: Folder,
  now: State | ScenarioError,
  alone: State,
): { states: [State, State]; isAlone: boolean } | undefined {
  if (folder.estate === undefined) return undefined;
  const before = folder.stateOf(folder.scenario ?? ALONE, folder.estate, "before");
  if (!(before instanceof ScenarioError || now instanceof ScenarioError))
    return { states: [before, now], isAlone: false };
  const bare = folder.stateOf(ALONE, folder.estate, "before");
  return bare instanceof ScenarioError ? undefined : { states: [bare, alone], isAlone: true };
}

function firstRemark(out: string, { missing: { kinds } }: Estate): string {
  const missing =
    kinds.length === 0 ? "" : ` It has lines to fill in for what the files lack: ${joined(kinds)}.`;
  return `${out} includes it, and is yours.${missing}`;
}
