/**
 * Measures where whole commands spend their time with one worker, and what a second worker gains.
 *
 * Run: npm run bench -- phases, or node dist/bench/phases.js [ROW ...]
 */
import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { printTable } from "./measure.ts";
import { type LoggedTask, timeShares } from "./phases/shares.ts";

const PROGRAM = fileURLToPath(new URL("../src/cli/main.js", import.meta.url));
const PHASES = ["main", "search", "pilot", "probes", "run", "closing"];
const scratch = mkdtempSync(join(tmpdir(), "quorate-bench-"));

const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  "three-hosts": ["run", resolve("bench/phases/three-hosts.yaml")],
  reference: ["run", resolve("scenarios/opencenter-vsphere.yaml")],
  "many-workloads": ["run", resolve("bench/answers/many-workloads.yaml")],
  rooms: ["compare", resolve("examples/tutorial/rooms.yaml")],
  shop: ["advise", resolve("scenarios/kubernetes-shop.yaml"), "--variant", "openstack"],
  size: ["size", "scenario.yaml", "--platform", "vsphere,openshift,openstack,proxmox"],
};

function measure(args: readonly string[]): { seconds: number; tasks: LoggedTask[] } {
  const path = join(scratch, "tasks.json");
  const log = openSync(path, "w");
  const start = performance.now();
  const { status, stderr } = spawnSync(
    process.execPath,
    ["--require", resolve("bench/phases/task-log.cjs"), PROGRAM, ...args],
    { cwd: scratch, stdio: ["ignore", "ignore", "pipe", "ignore", log] },
  );
  const seconds = (performance.now() - start) / 1000;
  closeSync(log);
  if (status !== 0 && status !== 99) throw new Error(`${args.join(" ")} failed:\n${stderr}`);
  return { seconds, tasks: JSON.parse(readFileSync(path, "utf8")) };
}

const rows = [["command", "s", ...PHASES, "serial", "speedup"]];
try {
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(COMMANDS)) {
    if (name === "size") measure(["import", resolve("examples/importing/rvtools.xlsx")]);
    const [one, two] = ["1", "2"].map((workers) =>
      measure([...COMMANDS[name], "--quiet", "--workers", workers, "--out", `${name}-${workers}`]),
    );
    const { phases, serial } = timeShares(one.tasks, one.seconds);
    const percents = [...PHASES.map((phase) => phases.get(phase) ?? 0), serial].map((share) =>
      (100 * share).toFixed(0),
    );
    rows.push([name, one.seconds.toFixed(1), ...percents, (one.seconds / two.seconds).toFixed(2)]);
  }
} finally {
  rmSync(scratch, { recursive: true });
}
printTable("Percent of the time with one worker, and the speedup with two", rows);
