/** Tests the tree of the topology that `validate` prints. */
import { expect, test } from "vitest";
import { topologyTreeLines } from "../../../../src/report/views/topology-tree/tree.ts";
import { modelFor } from "../../../support/simulate.ts";

const treeOf = (domains, cluster, services = "") =>
  topologyTreeLines(
    modelFor(
      `domains: {${domains}}\nclusters: {c: {platform: plain, ${cluster}}}\nservices: {${services}}`,
      {},
    ),
  );

test("equal rooms are folded, and the disks and members are counted by room", () => {
  const vms = "instances: {vm: {count: 3, in: {h-01: 1, h-02: 1, h-03: 1}}}";
  expect(
    treeOf(
      "room: {count: 2, needs: 1 of feed}, feed: 2, array: {per: room}",
      `storage: array, hosts: {h: {count: 4, in: room}}, ${vms}`,
      "api: {quorum: {etcd: vm}}",
    ),
  ).toEqual([
    "Without a location: feed-1, feed-2",
    "All hosts need 1 of (feed-1, feed-2)",
    "room-1 (likewise room-2): c/h-01, h-02",
    "  array-1 needs 1 of (feed-1, feed-2)",
    "Disks of c: 2 on array-1; 1 on array-2",
    "Quorum etcd: 2 in room-1 (c/h-01, h-02), 1 in room-2 (c/h-03)",
  ]);
});

test.each([
  ["hosts", "rack: 2", 5],
  ["outer supplies", "feed: 2, rack-1: {needs: feed-1}, rack-2: {needs: feed-2}", 4],
  ["equipment", "rack: 2, array: {in: rack-2}", 4],
  ["redundancy", "rack-1: {needs: switch}, rack-2: {needs: 1 of switch}, switch: {count: 4, in: rack}", 4],
])("racks that differ in their %s are not folded", (_, domains, hosts) => {
  const lines = treeOf(domains, `hosts: {h: {count: ${hosts}, in: rack}}`);
  expect(lines.filter((line) => /^rack-\d:/.test(line))).toHaveLength(2);
});

test("equipment shows its own needs", () => {
  const domains = "generator: 3, bus: {kind: feed, needs: 2 of generator}";
  expect(treeOf(domains, "hosts: {h: {needs: bus}}")).toContain(
    "bus needs 2 of (generator-1 to generator-3)",
  );
});

test("an irregular site of 595 hosts fits the screen, and says what it omits", () => {
  const racks = Array.from({ length: 34 }, (_, i) => `rack-${i + 1}: ${i + 1}`);
  const lines = treeOf(
    "room: 9, rack: {count: 34, in: room, needs: 1 of switch}, switch: {per: rack, count: 2}",
    `hosts: {h: {in: {${racks}}}}, instances: {vm: {count: 5, per: api}}`,
    "api: {count: 40, quorum: {etcd: vm}}",
  );
  expect(lines.length).toBeLessThan(25);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(76);
  expect(lines.join()).toMatch(/Not shown: room-\d to room-9/);
});

test.each([
  ["room", "All hosts need feed", "  array needs feed"],
  ["rack", "All hosts need feed"],
  ["array", "  array needs feed"],
  ["host", "All hosts need feed"],
])("a feed of the %s is shown on what it feeds", (user, ...expected) => {
  const needs = (each) => (each === user ? "needs: feed" : "");
  const lines = treeOf(
    `feed: {}, room: {${needs("room")}}, rack: {in: room, ${needs("rack")}}, array: {in: room, ${needs("array")}}`,
    `hosts: {h: {in: rack, ${needs("host")}}}`,
  );
  expect(lines.filter((each) => each.includes("need"))).toEqual(expected);
});
