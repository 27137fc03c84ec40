/** Measures how the time and peak memory of `quorate import` grow from 500 to 5,000 workloads or VMs. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packagePath } from "../src/package-path.ts";
import { largeSheets } from "./inputs/site.ts";
import { workbook } from "./inputs/workbook.ts";
import { objectsOf } from "./inputs/workloads.ts";

const NODES = 200;
const SIZES = [500, 5000];
const REPORT_MEMORY =
  'data:text/javascript,process.on("exit",()=>console.log(process.resourceUsage().maxRSS))';

function clusterOf(workloads: number): string {
  const status = { capacity: { cpu: "32", memory: "128Gi" } };
  const items = [
    ...Array.from({ length: NODES }, (_, i) => ({ kind: "Node", metadata: { name: `node${i}` }, status })),
    ...Array.from({ length: workloads }, (_, i) => objectsOf(i, NODES)).flat(),
  ];
  return JSON.stringify({ kind: "List", items });
}

/** Returns the seconds and the peak megabytes of one import. */
function measure(file: string, contents: string | Buffer): number[] {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    writeFileSync(join(folder, file), contents);
    const command = ["--import", REPORT_MEMORY, packagePath("dist/src/cli/main.js"), "import", file];
    const start = performance.now();
    const output = execFileSync(process.execPath, command, { cwd: folder, encoding: "utf8" });
    return [(performance.now() - start) / 1000, Number(output.trim().split("\n").at(-1)) / 1000];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const INPUTS = { "cluster.json": clusterOf, "rvtools.xlsx": (vms: number) => workbook(largeSheets(vms)) };
for (const [file, contentsOf] of Object.entries(INPUTS)) {
  const [small, large] = SIZES.map((size) => measure(file, contentsOf(size)));
  for (const [i, unit] of ["s", "MB"].entries()) {
    const [ratio, limit] = [large[i] / small[i], SIZES[1] / SIZES[0]];
    console.log(
      `${file}: ${small[i].toFixed(1)} to ${large[i].toFixed(1)} ${unit}, ${ratio.toFixed(1)} times, limit ${limit}`,
    );
    if (ratio > limit) process.exitCode = 1;
  }
}
