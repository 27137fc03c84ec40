import { join } from "node:path";
import { z } from "zod";
import { checked, checkedVariant, checksumsIn, readJson, variantsAmong } from "../folder/checksums.ts";
import { runsBesideEachOther } from "../folder/runs.ts";
import { PROVENANCE, readableProvenance } from "../provenance.ts";
import { ResultsError } from "../results-error.ts";
import { RUN_FILE } from "../run-folder.ts";
import type { RunSize } from "../table-migrations.ts";

/** A table in the folder of a run. */
export interface RunTable {
  /** As in `--tables`, without ending. */
  readonly name: string;
  /** Folder it is in, relative to the run's: empty, or that of one variant. */
  readonly variant: string;
  readonly path: string;
  /** As its run says. */
  readonly rows?: number;
  /** Undefined for the tables of a comparison, a sweep or a contingency analysis. */
  readonly run?: RunSize;
}

const COUNTS = z.looseObject({
  ...PROVENANCE.partial().shape,
  tables: z.record(z.string(), z.int().nonnegative()).optional(),
});

const RUN_SIZE = z
  .object({
    command: z.literal("run"),
    horizon_s: z.number(),
    warm_up_s: z.number(),
    replications: z.object({ finished: z.int().positive() }),
  })
  .transform((run): RunSize => ({ observed: run.replications.finished * (run.horizon_s - run.warm_up_s) }));

const ENDING = ".arrow";

/**
 * The tables in a run's folder, and in those of the runs in it: variants of a comparison, or scenarios side by side. All, or those with one
 * of the names. Throws a ResultsError if it holds no whole result, if one of them is not as it was written, and for a name that none has.
 */
export function tablesOfRun(folder: string, names?: readonly string[]): RunTable[] {
  const all = runsIn(folder).flatMap(([variant, own]) => {
    const path = checked(own, RUN_FILE);
    const { tables, quorate = "", format, ...manifest } = readJson(path, COUNTS);
    readableProvenance({ quorate, format }, path);
    const run = RUN_SIZE.safeParse(manifest).data;
    return [...checksumsIn(own).keys()]
      .filter((file) => file.endsWith(ENDING) && !file.includes("/"))
      .map((file) => ({
        name: file.slice(0, -ENDING.length),
        variant,
        own,
        file,
        rows: tables?.[file],
        run,
      }));
  });
  const known = [...new Set(all.map(({ name }) => name))].sort();
  const unknown = names?.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new ResultsError(`unknown table ${JSON.stringify(unknown)}; available tables: ${known.join(", ")}`);
  return all
    .filter(({ name }) => names?.includes(name) ?? true)
    .map(({ own, file, ...table }) => ({ ...table, path: checked(own, file) }));
}

function runsIn(folder: string): [variant: string, folder: string][] {
  const beside = runsBesideEachOther(folder);
  if (beside !== undefined) return beside.map((name) => [name, join(folder, name)]);
  const variants = variantsAmong(checksumsIn(folder).keys());
  return [["", folder], ...variants.map((name): [string, string] => [name, checkedVariant(folder, name)])];
}
