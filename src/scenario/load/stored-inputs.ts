/** Lets the copy of a scenario in a results folder find the inputs that are stored beside it. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { z } from "zod";
import { readJson } from "../../storage/read-json.ts";
import { RUN_MANIFEST_FILE, SCENARIO_FILE } from "../../storage/run-folder.ts";

/**
 * Reads the JSON file `name` from the folder of the scenario file `scenario`. Returns undefined if the JSON
 * file is missing, or if `scenario` is not the copy stored in a results folder.
 */
export function readJsonBesideStoredScenario<T>(
  scenario: string,
  name: string,
  schema: z.ZodType<T>,
): T | undefined {
  const [file, manifest] = [name, RUN_MANIFEST_FILE].map((each) => join(dirname(scenario), each));
  const isStored = basename(scenario) === SCENARIO_FILE && existsSync(file) && existsSync(manifest);
  return isStored ? readJson(file, schema) : undefined;
}
