/** Tests that one mistake in a scenario causes neither a crash nor errors about its valid parts. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compile, parseScenario, ScenarioError } from "../../../src/scenario/index.ts";
import { ciTest } from "../../support/cases.ts";

function errorOf(text: string, overrides = {}, path = "test.yaml"): string {
  try {
    compile(parseScenario(text, path, overrides));
    return "";
  } catch (error) {
    if (error instanceof ScenarioError) return error.message;
    throw error;
  }
}

const PODS = `
domains: {cage: {kind: rack, count: 2}}
clusters:
  prod: {platform: plain, hosts: {h: {count: 2, in: rack}}, instances: {vm: {count: 2}}}
  k8s:
    platform: kubernetes
    hosts: {node: {instances: prod/vm, labels: {tier: gold}}}
    instances: {web: {count: 2, cpu: 100m, memory: 100MiB, apart: [hypervisor, host], preferApart: tier}}
services: {shop: {needs: web}}`;

test("topology keys, label values and kinds stay defined beside an invalid value", () => {
  expect(errorOf(PODS)).toBe("");
  expect(errorOf(PODS, { horizon: "soon" })).toContain("horizon");
  expect(errorOf(PODS, { horizon: "soon" })).not.toContain("is not defined");
});

ciTest("an invalid value makes no name of a bundled scenario undefined", () => {
  const paths = readdirSync("scenarios").flatMap((name) =>
    name.endsWith(".yaml") ? `scenarios/${name}` : [],
  );
  const errors = paths.map((path) => errorOf(readFileSync(path, "utf8"), { horizon: "soon" }, path));
  expect(errors.filter((error) => !error.includes("horizon") || error.includes("is not defined"))).toEqual(
    [],
  );
});

test.each(["[machine, app]", "switch", "nowhere"])(
  "a link between %s that others use is an input error",
  (ends) => {
    const text = `
domains: {rack: {count: 3, needs: switch, between: ${ends}}, switch: {count: 3, in: rack}}
clusters: {prod: {platform: plain, hosts: {machine: {count: 3, in: rack}}}}
services: {app: {needs: 2 of machine}}`;
    expect(new Set(errorOf(text).match(/domains\.\w+(\.\w+)?/g))).toEqual(new Set(["domains.rack.between"]));
  },
);

function errorsOf(name, pattern, replacement) {
  const file = `scenarios/${name}.yaml`;
  try {
    compile(parseScenario(readFileSync(file, "utf8").replace(pattern, replacement), file));
  } catch ({ problems }) {
    return problems.map(({ path, message }) => `${path}: ${message}`);
  }
  return [];
}

const SITES = [
  "harvester-three-nodes",
  "opencenter-vsphere",
  "openstack-reference",
  "kubernetes-shop",
  "fleet",
];

test.each(SITES)("a misspelled or unknown platform in %s", (name) => {
  for (const replacement of ["$1x", "$1zzzzzzzzzzzz"])
    expect(errorsOf(name, /^( +platform: \w+)/m, replacement)).toEqual([
      expect.stringContaining("platform: there is no platform"),
    ]);
});

test("a second mistake beside a misspelled platform has its own error", () => {
  expect(
    errorsOf("harvester-three-nodes", /platform: harvester(.*)cpu: 16/s, "platform: harvster$1cpu: many"),
  ).toEqual([expect.stringContaining('did you mean "harvester"'), expect.stringContaining("hosts.host.cpu")]);
});

test.each([
  ["memory: 64GB", "memory: 6GB", 'hosts.host.memory: "reserved" leaves no memory'],
  ["    hosts:", "    host:", 'did you mean "hosts"'],
  ["\nclusters:", "\ncluster:", 'did you mean "clusters"'],
  ["cpu: 16", "cpu: 1", 'hosts.host.cpu: "reserved" leaves no cpu'],
  [
    "dev-worker: {cpu: 4, memory: 8GB",
    "dev-worker: {cpu: 4, memory: 80GB",
    "dev-worker.memory: 80GB exceeds",
  ],
])("%s becomes %s", (before, after, error) => {
  expect(errorsOf("harvester-three-nodes", before, after)).toEqual([expect.stringContaining(error)]);
});

test("hosts that are too small for every instance", () => {
  expect(errorsOf("harvester-three-nodes", "memory: 64GB", "memory: 10GB")).toEqual([
    expect.stringContaining("hosts.host.memory"),
  ]);
});
