/**
 * A test helper that runs a comparison in this process and stores it in a folder as `quorate compare` does.
 */
import { join } from "node:path";
import { compareDesigns } from "../../../src/analysis/compare/comparison.ts";
import type { FinishedRun } from "../../../src/runner/active-run.ts";
import { writeManifestAndChecksums } from "../../../src/storage/folder/checksums.ts";
import { writeRows } from "../../../src/storage/write-rows.ts";
import { DIFFERENCES_TABLE } from "../../../src/tables/tables.ts";
import { runInto } from "./write-run.ts";

/**
 * Runs the scenarios in `texts`, keyed by name, with common random numbers. Their results go to the
 * subfolders v0, v1 and so on.
 */
export async function compareInto(
  folder: string,
  texts: Readonly<Record<string, string>>,
): Promise<FinishedRun[]> {
  const finished: FinishedRun[] = [];
  for (const [i, [name, text]] of Object.entries(texts).entries())
    finished.push(await runInto(join(folder, `v${i}`), text, { name }));
  const rows = compareDesigns(
    finished.map(({ accumulator }) => accumulator),
    0.95,
  );
  await writeRows(join(folder, DIFFERENCES_TABLE.file), DIFFERENCES_TABLE, rows, {});
  const variants = finished.map(({ result }, i) => ({ ...result.run.scenario, folder: `v${i}` }));
  writeManifestAndChecksums(folder, {
    version: 1,
    quorate: "0.0.0",
    command: "compare",
    variants,
    seed: "1",
    confidence: 0.95,
  });
  return finished;
}
