/** A comparison in a folder, as `quorate compare` leaves it, made in this process. */
import { join } from "node:path";
import { compareVariants } from "../../../src/analysis/compare/comparison.ts";
import type { FinishedRun } from "../../../src/runner/active-run.ts";
import { completeFolder } from "../../../src/storage/folder/checksums.ts";
import { writeRows } from "../../../src/storage/write-rows.ts";
import { DIFFERENCES } from "../../../src/tables/tables.ts";
import { runInto } from "./a-run.ts";

/** Runs the scenario texts, by name, on common random numbers; the folder of each is named after its place. */
export async function compareInto(
  folder: string,
  texts: Readonly<Record<string, string>>,
): Promise<FinishedRun[]> {
  const finished: FinishedRun[] = [];
  for (const [i, [name, text]] of Object.entries(texts).entries())
    finished.push(await runInto(join(folder, `v${i}`), text, { name }));
  const rows = compareVariants(
    finished.map(({ accumulator }) => accumulator),
    0.95,
  );
  await writeRows(join(folder, DIFFERENCES.file), DIFFERENCES, rows, {});
  const variants = finished.map(({ result }, i) => ({ ...result.run.scenario, folder: `v${i}` }));
  completeFolder(folder, {
    version: 1,
    quorate: "0.0.0",
    command: "compare",
    variants,
    seed: "1",
    confidence: 0.95,
  });
  return finished;
}
