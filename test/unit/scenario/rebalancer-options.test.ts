/** Every rebalancer has keys for how hard it works. */
import { expect, test } from "vitest";
import { MACHINE_PLATFORMS } from "../../../src/catalog/platforms/index.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

const policyOf = (platform, name, keys) =>
  compile(
    parseScenario(
      `clusters: {c: {platform: ${platform}, rebalancing: {${name}: {${keys}}}, hosts: {h: 6}, instances: {vm: 3}}}`,
      "s.yaml",
    ),
  ).clusters[0].rebalancing;

const REBALANCERS = MACHINE_PLATFORMS.flatMap(({ name, rebalancing }) =>
  Object.keys(rebalancing).flatMap((method) => (method === "none" ? [] : [[name, method]])),
);

test.each(REBALANCERS)("on %s, %s takes an interval and a limit of moves", (platform, name) => {
  expect(policyOf(platform, name, "interval: 7m, moves: 3")).toMatchObject({ interval: 420, movesPerRun: 3 });
  for (const key of ["interval: 0s", "moves: 0"])
    expect(() => policyOf(platform, name, key)).toThrow(`rebalancing.${name}.${key.split(":")[0]}:`);
});

test.each([
  ["openstack", "watcher", "", { deviation: 0.1, movesPerRun: 1_000_000, movesAtOnce: 2, interval: 3600 }],
  ["openstack", "watcher", "threshold: 5%", { deviation: 0.05 }],
  ["openstack", "watcher", "strategy: workload_balance", { above: 0.25, movesPerRun: 1 }],
  [
    "openstack",
    "watcher",
    "strategy: workload_balance, threshold: 50%, moves: 2",
    { above: 0.5, movesPerRun: 2 },
  ],
  ["nutanix", "ads", "threshold: 75%", { above: 0.75 }],
  ["openshift", "descheduler", "threshold: 20%", { deviation: 0.2 }],
])("on %s, %s with {%s} has the policy %j", (platform, name, keys, policy) => {
  expect(policyOf(platform, name, keys)).toMatchObject(policy);
});
