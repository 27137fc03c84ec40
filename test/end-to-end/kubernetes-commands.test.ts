/** Runs the commands that read a scenario on pods whose nodes are VMs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** Both pods start on the nodes of esx-01, which fails for an hour. Nothing restarts its VMs. */
const SCENARIO = `
horizon: 2d
only: script
clusters:
  prod:
    platform: vsphere
    management: none
    recovery: none
    rebalancing: none
    hosts: {esx: 3}
    instances: {worker: {count: 3, in: {esx-01: 2, esx-02: 1}}}
  shop:
    platform: kubernetes
    hosts: {node: {instances: prod/worker}}
    instances: {web: {count: 2, in: {node-01: 1, node-02: 1}}}
services: {front: {needs: 1 of web}}
script: [{at: 1d, fail: prod/esx-01, for: 1h}]
variants: {separate: {clusters.prod.instances.worker.apart: host}}
`;

/** Runs a command that must succeed within 80 columns, and returns its output with single spaces. */
async function output(...args: string[]): Promise<string> {
  writeScenario(`${inFolder()}/s.yaml`, SCENARIO);
  const { code, stdout, stderr } = await quorate(args, inFolder());
  expect(code, stderr).toBe(0);
  expect(stdout.split("\n").filter(({ length }) => length > 80)).toEqual([]);
  expect(stdout).not.toMatch(/undefined|NaN|Infinity/);
  return stdout.replaceAll(/\s+/g, " ");
}

test("validate names the shared hypervisor, and explain the defaults of pods", async () => {
  const validated = await output("validate", "s.yaml");
  expect(validated).toContain("N-1: if shop loses its largest node (node-01), all pods still fit.");
  expect(validated).toContain("it holds 2 of 2 web pods of front on different nodes");
  expect(await output("explain", "s.yaml")).toMatch(/tolerationSeconds 300 default/);
});

test("contingency finds the hypervisor as the only single failure with an outage", async () => {
  expect(await output("contingency", "s.yaml", "--size", "1", "-o", "c")).toMatch(
    /Temporary outage: recovers without repair prod\/esx-01 N-1 (all )?6 min/,
  );
});

test("the report draws pods inside their nodes, and replay follows them", async () => {
  await output("run", "s.yaml", "-n", "2", "-o", "r");
  expect(readFileSync(`${inFolder()}/r/report.html`, "utf8")).toMatch(
    /title="worker-1 \(node-01\)">worker-1<i class="cell up pod" title="web-1">/,
  );
  expect(await output("replay", "r", "--worst", "front")).toMatch(/esx-01.*node-01.*web-1/);
});

test("compare and sweep show what a rule and a shorter toleration save", async () => {
  expect(await output("compare", "s.yaml", "-n", "2", "--no-report", "-o", "v")).toContain("separate");
  const setting = "clusters.shop.instances.web.tolerationSeconds=0,300";
  expect(await output("sweep", "s.yaml", "--set", setting, "-n", "2", "--no-report", "-o", "w")).toContain(
    "tolerationSeconds",
  );
});
