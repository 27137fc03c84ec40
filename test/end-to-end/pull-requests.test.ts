/** Runs the recipes of docs/guides/ci.md for `compare --against` in a temporary repository. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { ciTest } from "../support/cases.ts";
import { spawnSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { PROGRAM, quorate, REPOSITORY } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const RECIPES = [
  ...readFileSync(`${REPOSITORY}/docs/guides/ci.md`, "utf8").matchAll(/```sh\n(.*?)```/gs),
].map(([, text]) => text);
const shell = (script) =>
  spawnSync(
    "bash",
    ["-ec", script.replaceAll("npx quorate", `node "${PROGRAM}"`).replace("--quiet", "--quiet -n 20")],
    { cwd: inFolder(), encoding: "utf8" },
  );
const commit = () =>
  shell(
    "git init -q; git add -A; git -c user.name=test -c user.email=test@example.com commit -qm base; git update-ref refs/remotes/origin/main HEAD",
  );
const gate = (flags = "", file = "site.yaml") =>
  quorate(`compare ${file} --against origin/main -q -n 20${flags}`.split(" "), inFolder());

function write(name, text) {
  mkdirSync(dirname(inFolder(name)), { recursive: true });
  writeFileSync(inFolder(name), text);
}

/** The feed costs 1 h a year, and the SLO allows 4.4 h. */
const ESTATE = `domains: {feed: {failures: {outage: {mtbf: 1y, repair: 1h}}}}
clusters: {c: {platform: plain, hosts: {ingress: {count: 2, needs: feed}}}}
services: {shop: {needs: 1 of ingress, objective: 99.95%}}`;

function propose(from, to) {
  write("site.yaml", "include: estate.yaml");
  write("estate.yaml", ESTATE);
  commit();
  write("estate.yaml", ESTATE.replace(from, to));
}

ciTest.each([
  ["1h}", "2h}", "", 99, /rose by more than 60.s.*repair changed from 1h to 2h/s],
  ["1h}", "2h}", " --tolerate 2h", 0, /passes/],
  ["1h}", "6h}", " --tolerate 1d", 99, /shop now misses its SLO/],
  ["1h}", "10min}", "", 0, /−/],
  ["ingress: {count: 2", "ingress:  {count: 2", "", 0, /has not changed/],
])("a change from %s to %s%s exits with %d", async (from, to, flags, code, output) => {
  propose(from, to);
  expect(await gate(flags)).toMatchObject({ code, stdout: expect.stringMatching(output) });
});

test("the old revision reaches outside the folder only with --allow-folder, also through a link", async () => {
  write("other/estate.yaml", ESTATE);
  write("model/site.yaml", "include: link/estate.yaml");
  symlinkSync("../other", inFolder("model/link"));
  commit();
  write("model/site.yaml", ESTATE);
  expect(await gate("", "model/site.yaml")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--allow-folder"),
  });
  expect((await gate(" --allow-folder other", "model/site.yaml")).code).toBe(0);
  expect((await gate(" --against nowhere", "model/site.yaml")).stderr).toContain("there is no revision");
});

ciTest("the recipe for a scenario fails a single ingress", () => {
  propose("count: 2", "count: 1");
  expect(shell(RECIPES[0])).toMatchObject({
    status: 99,
    stdout: expect.stringMatching(/one host is now a single point of failure for shop.*ingress/s),
  });
});

ciTest("the recipe for manifests fails a single replica", () => {
  const size = { cpu: "8", memory: "32Gi", pods: "110" };
  const items = [1, 2, 3].map((i) => ({
    apiVersion: "v1",
    kind: "Node",
    metadata: { name: `n${i}` },
    status: { capacity: size, allocatable: size },
  }));
  const ingress = (replicas) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ingress, namespace: edge}
spec: {replicas: ${replicas}, selector: {matchLabels: {app: i}}, template: {metadata: {labels: {app: i}}, spec: {containers: [{name: c, image: i}]}}}`;
  write("nodes.json", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  write("model/scenario.yaml", "include: estate.yaml\n");
  write("chart/templates/ingress.yaml", ingress(3));
  commit();
  write("chart/templates/ingress.yaml", ingress(1));
  // The chart has no template expressions, so printing it stands in for Helm.
  const { status, stdout, stderr } = shell(`helm() { cat "$2"/templates/*; }\n${RECIPES[1]}`);
  expect(status, stderr).toBe(99);
  expect(stdout).toMatch(/single point of failure for ingress.*count changed from 3/s);
});
