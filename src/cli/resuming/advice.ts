/**
 * Resumes `quorate advise`. Release 0.4.0 did not store the real names of an estate separately, so the
 * commands in its stored advice may hold the only copy of those names.
 */
import { join, relative, resolve } from "node:path";
import { ADVICE_MANIFEST, type Advice } from "../../analysis/advise/advice.ts";
import { jsonText } from "../../report/json/text.ts";
import { readSearchManifest } from "../../report/read/search.ts";
import { adviceOutput } from "../../report/views/advise/output.ts";
import { allAdvisedChanges } from "../../report/views/advise/phrases.ts";
import type { StoredRequest } from "../../runner/checkpoints/request.ts";
import type { ResolvedScenario } from "../../scenario/index.ts";
import { REAL_NAMES_FILE, type RealObjectsByCluster, readRealNames } from "../../scenario/real-names.ts";
import { entryExists, textOfFile } from "../../storage/folder/entries.ts";
import { RUN_MANIFEST_FILE, SCENARIO_FILE, SCENARIO_PATHS_FILE } from "../../storage/run-folder.ts";
import { adviseAndReport } from "../advise.ts";
import type { RunArguments } from "../options/run.ts";
import { printNote } from "../running/print-error.ts";
import { renderForStdout } from "../running/render.ts";

export async function resumeAdvice(
  folder: string,
  request: StoredRequest,
  resolved: ResolvedScenario,
  options: RunArguments,
): Promise<void> {
  const names = isEmpty(request.real_names ?? {}) ? namesNear(folder, resolved) : request.real_names;
  const areLost = request.real_names === undefined && names !== undefined && isEmpty(names);
  const stored = areLost ? adviceWithNames(folder) : undefined;
  if (areLost)
    printNote(
      `${folder} lacks the real names of its estate. To use them, run quorate resume in the folder of the original scenario and its ${REAL_NAMES_FILE}.`,
    );
  if (stored === undefined) return adviseAndReport(resolved, () => folder, options, names);
  if (stored.interrupted) {
    const other = relative(".", `${resolve(folder)}-resumed`);
    printNote(`The stored advice is kept, and the search continues with placeholders in ${other}.`);
    return adviseAndReport(resolved, () => other, options, names);
  }
  printNote("The stored advice is complete, and is kept instead of being recomputed.");
  process.stdout.write(
    options.json
      ? jsonText({ ...stored, folder })
      : renderForStdout(adviceOutput(stored, folder, options), options),
  );
}

/**
 * Searches for the file with the estate's real names in the folders where the original scenario is likely to
 * be. A file is accepted only if it has the hash of this estate.
 */
function namesNear(folder: string, resolved: ResolvedScenario): RealObjectsByCluster | undefined {
  const source = join(folder, SCENARIO_PATHS_FILE);
  const scenarios = [
    ...[folder, ".", join(folder, ".."), join(folder, "../..")].map((each) => join(each, SCENARIO_FILE)),
    ...(entryExists(source) ? textOfFile(source).split("\n", 1) : []),
  ];
  for (const scenario of scenarios) {
    const names = readRealNames(resolved, scenario);
    if (names === undefined || !isEmpty(names)) return names;
  }
  return {};
}

function isEmpty(names: RealObjectsByCluster): boolean {
  return Object.keys(names).length === 0;
}

/**
 * Returns the stored advice if any of its commands may contain a real name from the estate, and otherwise
 * undefined.
 */
function adviceWithNames(folder: string): Advice | undefined {
  if (!entryExists(join(folder, RUN_MANIFEST_FILE))) return undefined;
  const advice = readSearchManifest(folder, ADVICE_MANIFEST);
  return allAdvisedChanges(advice).some(({ setting }) => setting.source !== null) ? advice : undefined;
}
