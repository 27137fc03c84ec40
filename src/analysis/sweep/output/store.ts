/** Writes the tables and the scenarios of a sweep to its results folder. */
import { join } from "node:path";
import { leadingManifestFields } from "../../../metrics/estimates/manifest.ts";
import { manifestScenarioOf, type RunScenario } from "../../../runner/stored/described-scenario.ts";
import { writeManifestAndChecksums } from "../../../storage/folder/checksums.ts";
import { makeFolders } from "../../../storage/folder/entries.ts";
import { variantFolderName } from "../../../storage/folder/variant-folder.ts";
import { writeScenario } from "../../../storage/run-folder.ts";
import { writeRows } from "../../../storage/write-rows.ts";
import { DIFFERENCES_TABLE, OBSERVATIONS_TABLE, SENSITIVITY_TABLE } from "../../../tables/tables.ts";
import { writeStudyTables } from "../../study/tables.ts";
import type { SweepOutcome, SweepRunOptions, ValidatedSweep } from "../outcome.ts";
import { observationRows } from "./differences.ts";
import { sweepStudyRows } from "./study-rows.ts";
import { sweepRows, sweepTableSchema } from "./tables.ts";

/** Writes the tables, and returns the number of rows in each file. */
export async function writeSweepTables(
  { parameters, inputs, scenarios: [scenario], horizon, warmUp }: ValidatedSweep,
  { designs, sensitivities, differences }: Pick<SweepOutcome, "designs" | "sensitivities" | "differences">,
  { folder, seed, version }: SweepRunOptions,
): Promise<Record<string, number>> {
  const metadata = {
    scenario: scenario.name,
    scenario_hash: scenario.sha256,
    seed,
    version,
    horizon_s: String(horizon),
    warm_up_s: String(warmUp),
  };
  const table = sweepTableSchema(parameters, designs);
  const written = await writeRows(join(folder, table.file), table, sweepRows(parameters, designs), metadata);
  await writeRows(join(folder, SENSITIVITY_TABLE.file), SENSITIVITY_TABLE, sensitivities, metadata);
  const counts = await writeStudyTables(folder, sweepStudyRows(parameters, inputs, designs), metadata);
  if (differences !== undefined) {
    await writeRows(join(folder, DIFFERENCES_TABLE.file), DIFFERENCES_TABLE, differences, metadata);
    counts[DIFFERENCES_TABLE.file] = differences.length;
    const { file } = OBSERVATIONS_TABLE;
    counts[file] = (
      await writeRows(join(folder, file), OBSERVATIONS_TABLE, observationRows(designs), metadata)
    ).rows;
  }
  return { [table.file]: written.rows, [SENSITIVITY_TABLE.file]: sensitivities.length, ...counts };
}

/** Returns the subfolder for the copy of each scenario. A single scenario needs none. */
export function scenarioFolders(scenarios: readonly { readonly name: string }[]): string[] {
  return scenarios.length === 1 ? [] : scenarios.map(({ name }) => variantFolderName(name));
}

/**
 * Writes copies of the scenarios. If there are several, each gets its own subfolder, because they can include
 * different files of the same name. The run.json in each subfolder records the scenario's original name.
 */
export function writeScenarios(folder: string, scenarios: readonly RunScenario[], version: string): void {
  writeScenario(folder, scenarios[0]);
  for (const [i, name] of scenarioFolders(scenarios).entries()) {
    const own = join(folder, name);
    makeFolders(own);
    writeScenario(own, scenarios[i]);
    writeManifestAndChecksums(own, {
      ...leadingManifestFields(version),
      command: "sweep",
      scenario: manifestScenarioOf(scenarios[i]),
    });
  }
}
