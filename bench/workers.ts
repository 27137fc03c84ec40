/** The reference scenario on one worker thread and on two, in turn: whole commands that take a minute on one, start-up included. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { printTable } from "./measure.ts";

const SECONDS = 60;
const ROUNDS = 3;
const out = join(tmpdir(), `quorate-bench-${process.pid}`);

function secondsFor(replications: number, workers: number): number {
  const args = [
    "run",
    "scenarios/opencenter-vsphere.yaml",
    "--quiet",
    "--no-report",
    "--method",
    "plain",
    "--out",
    out,
  ];
  const sizes = ["--replications", String(replications), "--workers", String(workers)];
  const start = performance.now();
  execFileSync(process.execPath, ["dist/src/cli/main.js", ...args, ...sizes]);
  return (performance.now() - start) / 1000;
}

const replications = Math.round((SECONDS * 600) / (secondsFor(800, 1) - secondsFor(200, 1)));
const rounds = Array.from({ length: ROUNDS }, () =>
  [1, 2].map((workers) => secondsFor(replications, workers)),
);
rmSync(out, { recursive: true, force: true });
printTable(`${replications} plain replications of the reference scenario; the mark is 1.9`, [
  ["one worker, s", "two, s", "speed-up"],
  ...rounds.map(([one, two]) => [one.toFixed(1), two.toFixed(1), (one / two).toFixed(2)]),
]);
