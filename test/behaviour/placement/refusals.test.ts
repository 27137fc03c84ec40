/** Tests that replays and warnings give the engine's reason why a VM finds no host. */
import { expect, test } from "vitest";
import { DRAIN, FAIL, replayOf, site, unplacedWarningOf } from "./support.ts";

const CASES = [
  ["lack free memory", { instances: { vm: { memory: "64GiB" }, big: { on: "b", memory: "100GiB" } } }],
  ["lack free CPU", { instances: { vm: { cpu: 24 }, big: { on: "b", cpu: 32 } } }],
  ["are excluded by host affinity", { instances: { vm: { in: "a" } } }],
  ["are excluded by anti-affinity", { instances: { vm: { count: 2, apart: "host", in: "c" } } }],
  [
    "are excluded by a spread rule",
    { instances: { vm: { count: 4, spread: { over: "host", skew: 1, strict: true }, in: "c" } } },
  ],
  [
    "have an older CPU generation",
    { hosts: { a: { generation: 2 }, b: {} }, instances: { vm: { generation: 2 } } },
  ],
  [
    "lack room in a NUMA node",
    { hosts: { a: {}, b: { numa: 4 } }, instances: { vm: { cpu: 16, pinned: true } } },
  ],
];

test.each(CASES)("a replay says that the hosts %s", (reason, cluster) => {
  expect(replayOf(site("openstack", cluster, FAIL))).toContain(
    `cannot be placed on any host: the remaining hosts ${reason}`,
  );
  expect(replayOf(site("openstack", cluster, DRAIN))).toContain(
    `has no host to migrate to: the remaining hosts ${reason}`,
  );
});

test("a replay names the limit on instances, and a failover host", () => {
  const instances = { vm: { eviction: "migrate" }, other: { on: "b" } };
  expect(replayOf(site({ kubevirt: { maxPods: 1 } }, { instances }, DRAIN))).toContain(
    "are at the limit on instances",
  );
  expect(replayOf(site("vsphere", { instances: { vm: {} }, spare: { dedicated: 1 } }, DRAIN))).toContain(
    "are reserved for failover",
  );
});

test("a replay gives the reason of the host that passes the most checks", () => {
  const hosts = { a: { generation: 2 }, b: { generation: 2, reserved: { memory: "124GiB" } }, d: {} };
  expect(replayOf(site("openstack", { hosts, instances: { vm: { generation: 2 } } }, FAIL))).toContain(
    "the remaining hosts lack free memory",
  );
});

test("the warning about a VM without any host gives the reason", () => {
  const hosts = { a: { generation: 2 }, b: {} };
  const warning = unplacedWarningOf(
    site("vsphere", { hosts, instances: { vm: { generation: 2, in: "b" } } }),
  );
  expect(warning.figures.refusal).toBe("CPU generation");
  expect(warning.message).toContain("because hosts have an older CPU generation");
});
