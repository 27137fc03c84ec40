/** Tests the code that the playground's worker threads run, without a browser. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type PlaygroundDesign, PlaygroundSimulator } from "../../../src/playground/simulator.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { ciTest } from "../../support/cases.ts";

const REPLICATION = { seed: "1", replication: 0 };

function design(name: string, more: Partial<PlaygroundDesign> = {}): PlaygroundDesign {
  return {
    text: readFileSync(`scenarios/${name}.yaml`, "utf8"),
    fileName: "t.yaml",
    ownName: "t",
    overrides: {},
    files: {},
    ...more,
  };
}

ciTest("an estimate begins with provisional results", async () => {
  const simulator = new PlaygroundSimulator(design("textbook-two-of-three"));
  const sizes: number[] = [];
  const run = async (task) => simulator.run(task);
  const final = await simulator.refineEstimate("1", 1, run, ({ replications }) => sizes.push(replications));
  expect(sizes[0]).toBeGreaterThanOrEqual(5);
  expect(sizes.at(-1)).toBeLessThan(final.replications);
});

test.each(["opencenter-vsphere", "openstack-reference", "nested-three-deep"])(
  "setting the editable settings of %s to their current values leaves the model unchanged",
  (name) => {
    const { settings, model } = new PlaygroundSimulator(design(name)).begin(REPLICATION);
    const set = settings
      .filter(({ value }) => value !== "")
      .map(({ path, value }) => [path, /^\d+$/.test(value) ? Number(value) : value]);
    expect(set.length).toBeGreaterThan(8);
    const rates = set.filter(([path]) => !String(path).endsWith("recovery"));
    const edited = new PlaygroundSimulator(design(name, { overrides: Object.fromEntries(rates) }));
    // A value that the user has written is no longer an assumption, which does not affect the simulation.
    expect({ ...edited.begin(REPLICATION).model, assumptions: model.assumptions }).toEqual(model);
  },
);

test("another platform is a translation of the edited scenario, so it has automatic recovery too", () => {
  const overrides = { "clusters.prod.recovery": "ha", "clusters.prod.instances.worker.count": 50 };
  const edited = design("opencenter-vsphere", { overrides, platform: "openstack" });
  const { model, equipment } = new PlaygroundSimulator(edited).begin(REPLICATION);
  expect([model.clusters[0].platform, equipment.automatic_recovery]).toEqual(["openstack", { prod: true }]);
  expect(model.instances.filter(({ name }) => name.includes("worker"))).toHaveLength(50);
});

test("a comparison in which one side has no automatic recovery gets the warning of compare", () => {
  const sides = [{}, { "clusters.prod.recovery": "manual" }].map(
    (overrides) => new PlaygroundSimulator(design("one-room", { overrides })),
  );
  const runs = sides.map((side, i) => ({
    run: { ...side.begin(REPLICATION).equipment, scenario: { name: `side ${i}` } },
  }));
  expect(sides[0].comparisonWarnings(runs)).toEqual([expect.stringMatching(/^In side 1: .*prod/)]);
});

test("the problems of an edit have their line and their path", () => {
  const text = "title: t\nhorizon: abc\n";
  expect(PlaygroundSimulator.problemsOf(design("one-room", { text }))).toContainEqual(
    expect.objectContaining({ line: 2, column: 10, path: "horizon" }),
  );
  expect(PlaygroundSimulator.problemsOf(design("one-room"))).toEqual([]);
});

test("the saved scenario includes the variant, the overrides and the script", () => {
  const overrides = { "clusters.prod.hosts.host.count": 15, script: [{ at: "1d", fail: "array" }] };
  const simulator = new PlaygroundSimulator(design("same-workload", { variant: "openstack", overrides }));
  const { scenario } = simulator.exportYaml([
    { verb: "fail", part: "rack-2", at: 90_061_001, lasts: 14_400_000 },
  ]);
  expect(scenario).toContain(
    "script:\n  - {at: 1d, fail: array}\n  - {at: 1d1h1m1.001s, fail: rack-2, for: 4h}\n",
  );
  const saved = compile(parseScenario(scenario, "t.yaml"));
  expect([saved.clusters[0].platform, saved.clusters[0].hosts.length, saved.script.length]).toEqual([
    "openstack",
    15,
    2,
  ]);
});

test("the script can refer to a domain that has the same name as a group of hosts", () => {
  const { scenario } = new PlaygroundSimulator(design("openshift-foundation")).exportYaml([
    { verb: "fail", part: "hall-1", at: 1 },
  ]);
  expect(compile(parseScenario(scenario, "t.yaml")).script.at(-1)?.part.kind).toBe("domain");
});

test("an error on another platform points into the user's text", () => {
  const small = design("harvester-three-nodes", { platform: "vsphere" });
  const line = 1 + small.text.split("\n").indexOf("    instances:");
  expect(PlaygroundSimulator.problemsOf(small)).toMatchObject([
    { line, message: expect.stringMatching(/^on vsphere, .* are reserved/) },
  ]);
});
