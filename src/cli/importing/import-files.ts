/** What `quorate import` does; it is loaded only then. */

import type { State } from "../../import/changes.ts";
import { importEstate } from "../../import/import.ts";
import { ESTATE_FILE, type Estate } from "../../import/write/estate.ts";
import { firstScenario } from "../../import/write/scenario.ts";
import { renderBlocks } from "../../report/document/terminal.ts";
import { shellWord } from "../../report/shell-word.ts";
import { appearanceOf } from "../../report/terminal/appearance.ts";
import { importView } from "../../report/views/import.ts";
import { ScenarioError } from "../../scenario/index.ts";
import { joined } from "../../text/format/joined.ts";
import { singlePointWarnings } from "../../warnings/shared-fates.ts";
import { warningLine } from "../../warnings/warning.ts";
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
    process.stderr.write("Interrupted. No files were written.\n");
    return;
  }
  folder.write(estate.text, firstScenario(estate));

  const { resolved, model } = now instanceof ScenarioError ? alone : now;
  const remarks = [
    ...(folder.scenario === undefined ? [firstRemark(options.out, estate)] : []),
    ...(since === undefined ? singlePointWarnings(model).slice(0, 1).map(warningLine) : []),
    ...(folder.estate !== undefined && pair === undefined
      ? [`The previous ${ESTATE_FILE} is not a valid scenario, so the comparison was skipped.`]
      : []),
    ...(pair?.isAlone
      ? [
          `${options.out} is not valid with both the old and the new inventory, so they were compared without it.`,
        ]
      : []),
  ];
  // Missing failure domains are already listed in the generated files.
  const warnings = warningsOn(resolved, model)
    .filter(({ code }) => code !== "no-failure-domains")
    .map(warningLine);
  const next = `quorate ${now instanceof ScenarioError ? "validate" : "run"} ${shellWord(options.out)}`;
  const view = importView({
    estate,
    estateFile: folder.estateFile,
    remarks,
    warnings,
    comparison: since,
    next,
  });
  process.stdout.write(renderBlocks(view, appearanceOf(process.stdout)));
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
    kinds.length === 0
      ? ""
      : ` Complete its commented lines to add the ${joined(kinds)} that the exports do not describe.`;
  return `Created ${out}, which includes ${ESTATE_FILE}.${missing}`;
}
