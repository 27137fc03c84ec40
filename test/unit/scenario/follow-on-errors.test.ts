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
