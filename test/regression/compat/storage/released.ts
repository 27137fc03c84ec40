/** Unpacks and reads the result folders that each release wrote; see fixtures/README.md. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { tableFromIPC } from "apache-arrow";
import { REPOSITORY } from "../../../end-to-end/quorate.ts";
import { execFileSync } from "../../../support/processes.ts";

export const RELEASES = [
  { release: "0.1.0", format: 1, engine: 0 },
  { release: "0.2.0", format: 2, engine: 1 },
];

export function unpack(release: string, folder: string): void {
  execFileSync("tar", [
    "-xzf",
    join(REPOSITORY, `test/regression/compat/storage/fixtures/${release}.tar.gz`),
    "-C",
    folder,
  ]);
}

/** Reads a table with apache-arrow alone, without quorate's migrations. */
export const tableIn = (path: string) => tableFromIPC(readFileSync(path));
export const rowsIn = (path: string) =>
  tableIn(path)
    .toArray()
    .map((row) => row.toJSON());
export const jsonIn = (path: string) => JSON.parse(readFileSync(path, "utf8"));

type Row = ReturnType<typeof rowsIn>[number];

/**
 * Returns, for each service, the sum of `downtime_per_year_s` over its outages and the stored metric that
 * this sum must equal.
 */
export function downtimes(outages: readonly Row[], metrics: readonly Row[]) {
  return metrics
    .filter(({ metric }) => metric === "downtime_per_year")
    .map(({ subject, estimate }) => ({
      sum: outages.reduce((sum, row) => sum + (row.service === subject ? row.downtime_per_year_s : 0), 0),
      metric: estimate as number,
    }));
}
