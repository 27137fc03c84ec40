/** Tests the code that the playground's worker threads run, without a browser. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { LiveEstimate } from "../../../src/analysis/interactive/live-estimate.ts";
import { loadScenario, run } from "../../../src/index.ts";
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

ciTest("the progressive estimate ends exactly equal to that of a run", async () => {
  const simulator = new PlaygroundSimulator(design("textbook-two-of-three"));
  const answers: LiveEstimate[] = [];
  await simulator.refineEstimate(
    "1",
    1,
    async (task) => simulator.run(task),
    (answer) => answers.push(answer),
  );
  const { services } = await run(loadScenario("scenarios/textbook-two-of-three.yaml"), { workers: 1 });
  const {
    unavailabilities: [{ estimate, lower, upper }],
    isFinal,
  } = answers[answers.length - 1];
  expect([answers[0].isFinal, isFinal]).toEqual([false, true]);
  expect(services[0].metrics.availability).toMatchObject({
    estimate: 1 - estimate,
    lower: 1 - upper,
    upper: 1 - lower,
  });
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

test("switching platforms drops and lists the settings that the new platform does not support", () => {
  const { model, leftOut } = new PlaygroundSimulator(
    design("nested-three-deep", { platform: "openstack" }),
  ).begin(REPLICATION);
  expect(model.clusters.map(({ platform }) => platform)).toEqual(["openstack", "openshift", "kubevirt"]);
  expect(leftOut).toEqual(["clusters.site.recovery"]);
});

test("the saved scenario includes the variant, the overrides and the script", () => {
  const overrides = { "clusters.prod.hosts.host.count": 15, script: [{ at: "1d", fail: "array" }] };
  const simulator = new PlaygroundSimulator(design("same-workload", { variant: "openstack", overrides }));
  const { script, scenario } = simulator.exportYaml([
    { verb: "fail", part: "rack-2", at: 90_061_001, lasts: 14_400_000 },
  ]);
  expect(script).toBe("script:\n  - {at: 1d, fail: array}\n  - {at: 1d1h1m1.001s, fail: rack-2, for: 4h}\n");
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
