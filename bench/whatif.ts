/**
 * Times `quorate whatif` against `import` plus `validate`, and a roll against the table, on 100 hosts, 3,000
 * VMs and 500 workloads.
 */

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { simulateRollingReboot } from "../src/analysis/whatif/roll.ts";
import { buildWhatIfTable } from "../src/analysis/whatif/whatif.ts";
import { selectedMachines } from "../src/import/live-state/selection.ts";
import { readLiveSite } from "../src/import/live-state/site.ts";
import { packagePath } from "../src/package-path.ts";
import { CONTROL, hostName, list, node, type SiteVm, siteSheets, uuidOf } from "./inputs/site.ts";
import { workbook } from "./inputs/workbook.ts";
import { objectsOf } from "./inputs/workloads.ts";

const [HOSTS, VMS, WORKLOADS, WORKERS] = [100, 3000, 500, 60];
const upTo = (length: number): number[] => [...Array(length).keys()];

const vms = upTo(VMS).map(
  (i): SiteVm => ({
    name: `srv${i}`,
    host: 1 + ((7 * i) % HOSTS),
    ...(i < WORKERS + 3 ? { cpu: 8, gib: 32 } : { cpu: 1 + (i % 3), gib: 4 + (i % 13) }),
  }),
);
const FILES = {
  "rvtools.xlsx": workbook(siteSheets(vms, HOSTS, (host) => `Cluster ${Math.ceil(host / 25)}`)),
  "cluster.json": JSON.stringify(
    list([
      ...upTo(WORKERS + 3).map((i) => node(`node${i}`, i < WORKERS ? {} : CONTROL, `vsphere://${uuidOf(i)}`)),
      ...upTo(WORKLOADS).flatMap((i) => objectsOf(i, WORKERS)),
    ]),
  ),
  "places.csv": `host,rack\n${upTo(HOSTS)
    .map((i) => `${hostName(i + 1)},rack-${1 + (i % 10)}\n`)
    .join("")}`,
};

const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));

function secondsOf(...words: string[]): number {
  const start = performance.now();
  const { status, stderr } = spawnSync(process.execPath, [packagePath("dist/src/cli/main.js"), ...words], {
    cwd: folder,
    encoding: "utf8",
  });
  if (status !== 0 && status !== 99) throw new Error(stderr);
  return (performance.now() - start) / 1000;
}

/** Both times exclude the reading of the exports, and the roll's excludes its search for the largest step. */
async function rollAgainstTable(files: readonly string[]): Promise<number> {
  const site = await readLiveSite(files.map((file) => join(folder, file)));
  const workers = selectedMachines(
    site,
    upTo(WORKERS).map((i) => `node${i}`),
  );
  const start = performance.now();
  buildWhatIfTable(site);
  const middle = performance.now();
  const { roll } = simulateRollingReboot(site, workers, 1, {});
  if (roll.steps.length < WORKERS) throw new Error("the roll was blocked");
  return (performance.now() - middle) / (middle - start);
}

try {
  const files = Object.keys(FILES);
  for (const [file, contents] of Object.entries(FILES)) writeFileSync(join(folder, file), contents);
  const base = secondsOf("import", ...files) + secondsOf("validate", "scenario.yaml");
  console.log(`import and validate: ${base.toFixed(1)} s`);
  for (const [name, limit, flags] of [
    ["one question", 3, ["--drain", "esx01", "--fail", "rack-2"]],
    ["the table", 20, []],
  ] as const) {
    const ratio = secondsOf("whatif", ...files, ...flags) / base;
    console.log(`${name}: ${ratio.toFixed(1)} times, limit ${limit}`);
    if (ratio > limit) process.exitCode = 1;
  }
  const ratio = await rollAgainstTable(files);
  console.log(`a roll through ${WORKERS} workers: ${ratio.toFixed(2)} times the table, limit 2`);
  if (ratio > 2) process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true });
}
