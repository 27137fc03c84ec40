/**
 * The reference scenario on one worker thread and on two, in turn: whole commands that take a minute on one, start-up included. What the
 * machine gives at best is seen from two commands side by side, each with half of the replications.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { printTable } from "./measure.ts";

const SECONDS = 60;
const ROUNDS = 3;
const RUN = "dist/src/cli/main.js run scenarios/opencenter-vsphere.yaml --quiet --no-report --method plain";
const out = mkdtempSync(join(tmpdir(), "quorate-bench-"));

async function secondsFor(replications: number, workers: number, commands = 1): Promise<number> {
  const args =
    `${RUN} --replications ${Math.round(replications / commands)} --workers ${workers} --out`.split(" ");
  const start = performance.now();
  await Promise.all(
    Array.from({ length: commands }, (_, i) =>
      promisify(execFile)(process.execPath, [...args, join(out, String(i))]),
    ),
  );
  return (performance.now() - start) / 1000;
}

const replications = Math.round((SECONDS * 600) / ((await secondsFor(800, 1)) - (await secondsFor(200, 1))));
const rows = [["one worker, s", "speed-up of two", "of two commands"]];
for (let round = 0; round < ROUNDS; round++) {
  const one = await secondsFor(replications, 1);
  const others = [await secondsFor(replications, 2), await secondsFor(replications, 1, 2)];
  rows.push([one.toFixed(1), ...others.map((seconds) => (one / seconds).toFixed(2))]);
}
rmSync(out, { recursive: true });
printTable(`${replications} plain replications of the reference scenario; the mark is 1.9`, rows);
