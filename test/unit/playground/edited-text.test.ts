/** Tests that a field of the playground edits the one text of its scenario. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { editableSettingsOf } from "../../../src/analysis/interactive/editable-settings.ts";
import { editedText, withOverridesInText } from "../../../src/analysis/interactive/edited-text.ts";
import { compile, loadScenario } from "../../../src/scenario/index.ts";
import { readScenario, readWithPatch } from "../../../src/scenario/load/load.ts";

const SITE = `# The head.
clusters:
  prod:
    platform: vsphere
    management: none
    hosts:
      host:
        count: 4 # The budget allows no more.
        cpu: 16
        memory: 64GiB
        failures: {crash: {mtbf: 2y, repair: 1h}}
    instances:
      cp: {count: 3, cpu: 2, memory: 8GiB, apart: host}
services:
  api: {quorum: {etcd: cp}}
`;
const HOSTS = "clusters.prod.hosts.host";
const APART = "clusters.prod.instances.cp.apart";

const scenarioOf = (text, more = {}) => ({
  text,
  fileName: "site.yaml",
  ownName: "site",
  overrides: {},
  files: { "estate.yaml": SITE },
  ...more,
});
const hostsOf = (scenario) => compile(readScenario(scenario)).hosts.length;

test.each([
  ["changes a value", { [`${HOSTS}.count`]: 3 }, "count: 4 #", "count: 3 #"],
  ["removes a key", { [APART]: null }, ", apart: host", ""],
  ["writes out a default", { "clusters.prod.spare": 1 }, "services:", "    spare: 1\nservices:"],
])("a field %s, and nothing else", (_, changes, before, after) => {
  expect(editedText(scenarioOf(SITE), changes)).toBe(SITE.replace(before, after));
});

test("a renamed group keeps the count of its field", () => {
  const text = editedText(scenarioOf(SITE), { [`${HOSTS}.count`]: 3 });
  expect(hostsOf(scenarioOf(text.replace("host:\n", "esx:\n")))).toBe(3);
});

test.each([
  [{ [`${HOSTS}.count`]: 5 }, "{prod: {hosts: {host: {count: 5}}}}"],
  [{ [APART]: null }, "{prod: {instances: {cp: {apart: null}}}}"],
  [
    { [`${HOSTS}.failures.crash.mtbf`]: "5y" },
    "{prod: {hosts: {host: {failures: {crash: {mtbf: 5y, repair: 1h}}}}}}",
  ],
])("the included value of %j is changed in the main file", (changes, clusters) => {
  const main = "include: estate.yaml # Imported.\n";
  expect(editedText(scenarioOf(main), changes)).toBe(`${main}clusters: ${clusters}\n`);
});

test("a field of a variant leaves the baseline alone", () => {
  const big = scenarioOf(`${SITE}variants:\n  big: {${HOSTS}.count: 8}\n`, { variant: "big" });
  const text = editedText(big, { [`${HOSTS}.count`]: 6 });
  expect(text).toBe(big.text.replace("count: 8", "count: 6"));
});

test("a new count shortens a list of hosts by name", () => {
  const listed = SITE.replace("cpu: 16", "in: {rack: [a, b, c, d]}\n        cpu: 16");
  const text = editedText(scenarioOf(`${listed}domains: {rack: {}}\n`), { [`${HOSTS}.count`]: 3 });
  expect(text).toContain("count: 3 # The budget allows no more.\n        in: {rack: [a, b, c]}");
});

test.each(["*size", "{<<: *size}"])("an edit of an anchor does not change %s", (alias) => {
  const shared = SITE.replace(/cp: (\{.*)/, `cp: &size $1\n      db: ${alias}`);
  const text = editedText(scenarioOf(shared), { "clusters.prod.instances.cp.count": 1 });
  expect(compile(readScenario(scenarioOf(text))).instances).toHaveLength(4);
  expect(text).toContain("count: 4 # The budget");
});

test("the overrides of a stored run become part of its text", () => {
  const overrides = { name: "run", [`${HOSTS}.count`]: 5, horizon: "30d" };
  expect(withOverridesInText(scenarioOf(SITE, { overrides }))).toMatchObject({
    text: `${SITE.replace("count: 4", "count: 5")}horizon: 30d\n`,
    overrides: { name: "run" },
  });
});

test("a group that only the translation has is written out with the comments", () => {
  const translated = scenarioOf(`${SITE}translate: openstack\n`);
  const { path, value } = editableSettingsOf(readScenario(translated)).find(({ path }) =>
    path.endsWith("controllers.count"),
  );
  const text = editedText(translated, { [path]: Number(value) + 2 });
  expect(hostsOf(scenarioOf(text))).toBe(hostsOf(translated) + 2);
  expect(text).toContain("# The head.");
});

test.each(["fleet", "kubernetes-shop", "openstack-reference"])("each count of %s can be edited", (name) => {
  const { asWritten } = loadScenario(`scenarios/${name}.yaml`);
  const comments = readFileSync(`scenarios/${name}.yaml`, "utf8").match(/# .*/g);
  const counts = editableSettingsOf(readScenario(asWritten)).filter(
    ({ path, value }) => path.endsWith(".count") && value !== "",
  );
  expect(counts.length).toBeGreaterThan(1);
  for (const { path, value } of counts.slice(0, 4)) {
    const changes = { [path]: Number(value) + 2 };
    const text = editedText(asWritten, changes);
    expect(readScenario({ ...asWritten, text }).written).toEqual(readWithPatch(asWritten, changes).written);
    expect(text.match(/# .*/g)).toEqual(comments);
  }
});
