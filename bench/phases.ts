/**
 * Measures where whole commands spend their time with one worker, and what a second worker gains.
 *
 * Run: npm run bench -- phases, or node dist/bench/phases.js [ROW ...]
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { printTable } from "./measure.ts";
import { type LoggedCommand, runLogged } from "./phases/command.ts";
import { timeShares } from "./phases/shares.ts";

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

const measure = (args: readonly string[]): LoggedCommand => runLogged(args, scratch);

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
    const row = [name, one.seconds.toFixed(1), ...percents, (one.seconds / two.seconds).toFixed(2)];
    console.log(row.join("  "));
    rows.push(row);
  }
} finally {
  rmSync(scratch, { recursive: true });
}
printTable("Percent of the time with one worker, and the speedup with two", rows);
