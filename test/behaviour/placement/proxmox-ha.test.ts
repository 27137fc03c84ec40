/** Tests the choices of Proxmox VE's HA. The right answers follow from select_service_node in Manager.pm. */
import { expect, test } from "vitest";
import { DRAIN, FAIL, hostsAtEnd, replayOf, site } from "./support.ts";

test("HA moves its VMs back after maintenance, but not after a failure", () => {
  const cluster = { instances: { ha: {}, unmanaged: { recovery: "people" } } };
  const after = (event) => hostsAtEnd(site("proxmox", cluster, [{ at: "1h", [event]: "a", for: "2h" }]));
  expect(after("maintain")).toEqual({ "ha-1": "a", "unmanaged-1": "b" });
  expect(after("fail")["ha-1"]).toBe("b");
});

const hosts = { a: {}, b: {}, d: {} };
/** Node b has one large guest, and node d two small ones. */
const unequal = (more) => ({
  hosts,
  instances: { app: {}, large: { on: "b", memory: "124GiB" }, small: { on: "d", count: 2 } },
  ...more,
});

test.each([
  ["the fewest guests, although it is full", {}, "b"],
  [
    "the most free capacity under the static scheduler",
    { recovery: { "ha-manager": { crs: "static" } } },
    "d",
  ],
  ["room under a stated limit", { overcommit: { memory: 1 } }, "d"],
])("HA takes the node with %s", (_, more, host) => {
  for (const script of [FAIL, DRAIN])
    expect(hostsAtEnd(site("proxmox", { ...unequal(more), overload: "none" }, script))["app-1"]).toBe(host);
});

test("a guest without HA goes to the node with the most free capacity", () => {
  const cluster = unequal();
  cluster.instances.app = { recovery: "people" };
  expect(hostsAtEnd(site("proxmox", cluster, DRAIN))["app-1"]).toBe("d");
});

test("a tie goes to the first name in every replication, unless a rule prefers another node", () => {
  const hostWith = (app, replication) =>
    hostsAtEnd(site("proxmox", { hosts, instances: { app, other: { on: "d" } } }, FAIL), replication)[
      "app-1"
    ];
  for (const replication of [1, 2, 3, 4]) {
    expect(hostWith({ count: 2, in: { a: 1, b: 1 } }, replication)).toBe("b");
    expect(hostWith({ count: 2, in: { a: 1, b: 1 }, spread: "host" }, replication)).toBe("d");
    expect(hostWith({ count: 2, in: { a: 1, b: 1 }, apart: "host" }, replication)).toBe("d");
  }
});

test("more guests than a node starts at once still go to the emptiest node", () => {
  const instances = { app: { count: 9 }, small: { on: "d", count: 10, memory: "1GiB" } };
  const running = hostsAtEnd(site("proxmox", { hosts, instances }, FAIL));
  expect(Object.values(running).filter((host) => host === "b")).toHaveLength(9);
});

test("a narrow node blocks a drain, and a restart tries one more node", () => {
  const withNarrow = (narrow) => ({
    hosts: { a: {}, b: { cpu: 8 }, d: { cpu: narrow > 1 ? 8 : 32 }, e: {} },
    instances: { wide: { cpu: 24 } },
  });
  expect(hostsAtEnd(site("proxmox", withNarrow(1), DRAIN))["wide-1"]).toBe("a");
  expect(replayOf(site("proxmox", withNarrow(1), DRAIN))).toContain("passed over by HA");
  expect(hostsAtEnd(site("proxmox", withNarrow(1), FAIL))["wide-1"]).toBe("d");
  expect(hostsAtEnd(site("proxmox", withNarrow(2), FAIL))["wide-1"]).toBeUndefined();
});
