import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { compile, loadScenario, scenarioHash, scenarioJsonSchema } from "../../../src/scenario/index.ts";
import { ciTest } from "../../support/cases.ts";

test("the schema requires the keys that have no default, and describes units", () => {
  const schema = scenarioJsonSchema();
  expect(schema.$schema).toBe("https://json-schema.org/draft/2020-12/schema");
  expect(schema).toMatchObject({ if: { required: ["include"] }, else: { required: ["clusters"] } });
  const properties = schema.properties as Record<string, { pattern: string; description: string }>;
  expect("2.5y").toMatch(new RegExp(properties.horizon.pattern));
  expect("1h30m").toMatch(new RegExp(properties.horizon.pattern));
  expect("2.5 fortnights").not.toMatch(new RegExp(properties.horizon.pattern));
  expect(properties.horizon.description).toContain("simulated time per replication");
});

ciTest("every bundled scenario is valid and names its schema", () => {
  const files = readdirSync("scenarios").filter((file) => file.endsWith(".yaml"));
  expect(files.length).toBeGreaterThanOrEqual(4);
  for (const file of files) {
    const resolved = loadScenario(`scenarios/${file}`);
    expect(compile(resolved).name).toBe(file.replace(".yaml", ""));
    expect(resolved.source.text).toMatch(/^# yaml-language-server: \$schema=schema\.json\n#\n# \S/);
  }
});

test("the scenario hash covers the text and the files that were read with it, in any order", () => {
  expect(scenarioHash("abc", {})).toBe("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  const withFile = scenarioHash("abc", { "a.csv": "1", "b.csv": "2" });
  expect(withFile).toBe(scenarioHash("abc", { "b.csv": "2", "a.csv": "1" }));
  expect(withFile).not.toBe(scenarioHash("abc", { "a.csv": "2", "b.csv": "1" }));
});
