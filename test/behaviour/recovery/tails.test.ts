import { describe, expect, test } from "vitest";
import { parseScenario } from "../../../src/scenario/index.ts";
import { defaultFailureRates } from "../../../src/scenario/load/default-rates.ts";
import { ciTest, nightlyTest } from "../../support/cases.ts";
import { modelFor, simulate, totals } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";

const HOUR = 3600;
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
const downtimes = (scenario, count, service = 0) => totals(simulate(scenario, count), "downtime_s", service);

/** Expects `hits` to lie within 3.5 standard deviations of the mean of a binomial distribution. */
function expectBinomial(hits, trials, chance) {
  expect(Math.abs(hits - trials * chance)).toBeLessThan(3.5 * Math.sqrt(trials * chance * (1 - chance)));
}

describe("after 80 minutes without storage", () => {
  const site = (failures = "{}", what = "array") => `
horizon: 3d
only: script
domains: {array: {}}
clusters: {c: {platform: vsphere, management: none, rebalancing: none, storage: array, hosts: {h: 6},
  instances: {vm: {count: 100, cpu: 1, memory: 8GB, failures: ${failures}}}}}
services: {last: {needs: all of vm}, most: {needs: 80% of vm}}
script: [{at: 10h, fail: ${what}, for: 80m}]`;
  const delay = (scenario, service) => median(downtimes(scenario, 100, service)) - 4800;
  const OFF = "{damaged-files: none}";

  ciTest("the last of 100 guests needs 1 to 5 hours, unless the assumption is turned off", () => {
    expect(delay(site(), 0)).toBeGreaterThan(HOUR);
    expect(delay(site(), 0)).toBeLessThan(5 * HOUR);
    expect(delay(site(OFF), 0)).toBeLessThan(HOUR / 2);
  });

  test("most guests are back as soon as without the tail", () => {
    expect(Math.abs(delay(site(), 1) - delay(site(OFF), 1))).toBeLessThan(30);
  });

  test("a host crash damages no files", () => {
    const certain = site("{damaged-files: {chance: 100%}}", "h-1");
    expect(downtimes(certain, 20)).toEqual(downtimes(site(OFF, "h-1"), 20));
  });
});

describe("a control plane", () => {
  const cluster = (lost, failures = "{}") => `
horizon: 3d
only: script
script: [{at: 1h, fail: ${lost}, for: 5m}]
clusters: {k8s: {platform: kubernetes, management: api, hosts: {node: 3}, instances: {web: 3}}}
services: {pods: {needs: all of k8s/web}, api: {quorum: {etcd: node}, failures: ${failures}}}`;

  ciTest("keeps pods down for hours after one cold start in 20, and leaves the others unchanged", () => {
    const without = downtimes(cluster("k8s", "{no-start: none}"), 1000);
    const changed = downtimes(cluster("k8s"), 1000).filter((time, i) => time !== without[i]);
    expectBinomial(changed.length, 1000, 0.05);
    expect(median(changed) / HOUR).toBeGreaterThan(2.3);
    expect(median(changed) / HOUR).toBeLessThan(4);
  });

  test("needs no cold start if one member kept running", () => {
    const certain = "{no-start: {chance: 100%, repair: 2h}}";
    expect(downtimes(cluster("k8s", certain), 1, 1)).toEqual([2 * HOUR + 300]);
    expect(downtimes(cluster("[node-1, node-2]", certain), 1, 1)[0]).toBeLessThan(400);
  });

  test("is not reported as having software failure rates because it can fail to start", () => {
    const rates = defaultFailureRates(
      parseScenario("clusters: {c: {platform: vsphere, hosts: {h: 3}}}\nservices: {s: {needs: c}}", "a.yaml"),
    );
    expect(rates.map(({ cause }) => cause)).toEqual(["host crash", "host hardware"]);
  });

  test("keeps its software faults if only its failed start is turned off", () => {
    const { causes } = modelFor(
      `
clusters: {c: {platform: vsphere, hosts: {h: 3}, instances: {vm: {failures: software-default}}}}
services: {management-plane: {failures: {no-start: none}}}`,
      {},
    );
    expect(causes).toContain("management-plane fault");
    expect(causes).not.toContain("management-plane no-start");
  });
});

ciTest.each([
  ["switch", 0.01],
  ["array", 0.02],
])("the %s fails to start with the chance %d, except on plain", (kind, chance) => {
  const slow = (platform) =>
    downtimes(
      `
horizon: 1d
only: script
script: [{at: 1h, fail: room, for: 1m}]
domains: {room: {}, ${kind}: {in: room, start: 1m}}
clusters: {c: {platform: ${platform}, management: none, hosts: {h: 2}}}
services: {s: {needs: ${kind}}}`,
      4000,
    ).filter((time) => time > 120).length;
  expectBinomial(slow("vsphere"), 4000, chance);
  expect(slow("plain")).toBe(0);
});

describe("importance sampling forces a tail that plain sampling would miss", () => {
  const OUTAGE = "{failures: {outage: {mtbf: 10y, repair: 10m}}}";
  const RARE = "{chance: 0.01%, repair: 20h}";
  const cluster = (keys) => `clusters: {c: {platform: vsphere, spare: 0, rebalancing: none, ${keys}}}`;
  const [first, ...others] = [
    [
      "array",
      `domains: {room: ${OUTAGE}, array: {in: room, failures: {outage: none, no-start: ${RARE}}}}
${cluster("management: none, hosts: {h: {failures: none}}")}
services: {s: {needs: array}}`,
    ],
    [
      "control plane",
      `domains: {room: ${OUTAGE}}
${cluster("management: s, hosts: {h: {count: 3, in: room, failures: none}}")}
services: {s: {quorum: {etcd: h}, failures: {no-start: ${RARE}}}}`,
    ],
    [
      "guest",
      `domains: {array: ${OUTAGE}}
people: {ops: {response: 1m}}
${cluster(`management: none, storage: array, diskTimeout: 1m, hosts: {h: {failures: none}}, instances: {vm: {failures: {stuck: none, damaged-files: ${RARE}}}}`)}
services: {s: {needs: vm}}`,
    ],
  ];
  function expectTail(_, scenario) {
    const years = 100;
    const { weight, duration_s } = simulateBranches(scenario, years).outages;
    const long = weight.reduce((sum, each, row) => sum + (duration_s[row] > 19 * HOUR ? each : 0), 0);
    // One outage in ten years, of which one in 10,000 has the tail.
    expect(long / years / 1e-5).toBeCloseTo(1, 1);
  }
  ciTest.each([first])("of the %s", expectTail);
  nightlyTest.each(others)("of the %s", expectTail);
});
