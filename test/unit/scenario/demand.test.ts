/** The key `demand` of a cluster and of its groups. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

const demandOf = (cluster, group) =>
  compile(
    parseScenario(
      `clusters: {c: {platform: kubevirt, management: none, demand: ${cluster}, hosts: {h: 3}, instances: {vm: {demand: ${group}}}}}`,
      "s.yaml",
    ),
  ).groups[0].demand;

test.each([
  ["10%..30%", "{factor: 1.5}", { mean: 0.3, daily: 0.5, noise: 0.65, correlation: 0.57 }],
  ["10%..30%", "{mean: 10%, factor: 2}", { mean: 0.2, noise: 0.65 }],
  ["10%..30%", "{factor: 9}", { mean: 1 / 1.5, noise: 0 }],
  ["10%..30%", "{factor: 3, noise: 20%}", { mean: 0.6, noise: 0.2 }],
  ["10%..30%", "50%", { mean: 0.5, daily: 0, noise: 0 }],
  ["20%", "{factor: 2}", { mean: 0.4, daily: 0, noise: 0 }],
  // At a peak of 80 %, the noise is 65 % of the idle 20 %, which is about 15 % of the demand.
  ["20%", "60%..80%", { mean: 0.7, noise: 0.15 }],
  ["30%..40%", "{factor: 2}", { mean: 0.7, noise: 0.15 }],
  ["60%..80%", "{factor: 0.5}", { mean: 0.35, noise: 0.65 }],
])("a cluster with %s and a group with %s give %j", (cluster, group, expected) => {
  const demand = demandOf(cluster, group);
  for (const [key, value] of Object.entries(expected)) expect(demand[key], key).toBeCloseTo(value, 9);
});

test("what a group with a factor cannot use goes to the others, so the cluster's peak stays as stated", () => {
  const { groups } = compile(
    parseScenario(
      `clusters:
  c:
    platform: kubevirt
    management: none
    demand: 20%..40%
    hosts: {h: 3}
    instances:
      a: {count: 1, demand: {factor: 5}}
      b: {count: 1, demand: {factor: 2.4}}
      c: {count: 8, demand: {factor: 0.325}}`,
      "s.yaml",
    ),
  );
  // The ten VMs peak at 400 % in all. The first two are full, the second only with the surplus of the first.
  const peaks = groups.map(({ demand }) => Math.round(100 * demand.mean * (1 + demand.daily)));
  expect(peaks).toEqual([100, 100, 25]);
});

test("a map for a whole cluster is refused with the forms that it takes", () => {
  expect(() => demandOf("{factor: 2}", "50%")).toThrow("for a cluster, write a range such as 20%..40%");
});
