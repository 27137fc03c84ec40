import { expect, test } from "vitest";
import { fullGridParametersOf } from "../../../../src/analysis/study/grid.ts";

/** Returns the paths of each parameter. Values are separated by spaces, and "-" is a missing one. */
function pathsOf(inputs: Record<string, string>) {
  const varying = Object.entries(inputs).map(([path, text]) => ({
    path,
    values: text.split(" ").map((value) => (value === "-" ? undefined : value)),
  }));
  return fullGridParametersOf(varying)?.map(({ paths }) => paths.join("+"));
}

test("every combination, in any order and spelling, is a grid", () => {
  expect(pathsOf({ a: "2 3 3 2", b: "1h 60m 2h 120m" })).toEqual(["a", "b"]);
});

test.each([
  ["a missing combination", { a: "2 2 3", b: "x y x" }],
  ["a repeated combination", { a: "2 2 3 3", b: "x y x x" }],
  ["a repeated design", { a: "2 2 3 3 3", b: "x y x y y" }],
  ["one parameter", { a: "1 2 3 4" }],
  ["a further change in one design", { a: "2 2 3 3", b: "x y x y", c: "1 1 1 9" }],
])("%s is no grid", (_case, inputs) => {
  expect(pathsOf(inputs)).toBeUndefined();
});

test("the rebalancers of all platforms are one value", () => {
  const inputs = {
    "clusters.c.platform": "vsphere vsphere openstack openstack kubevirt kubevirt",
    "clusters.c.rebalancing": "none drs none watcher none descheduler",
    "clusters.c.rebalancing.drs.threshold": "- 5 - - - -",
  };
  expect(pathsOf(inputs)).toEqual(["clusters.c.platform", "clusters.c.rebalancing"]);
});

test("inputs that change together are one parameter, and a setting of one platform is none", () => {
  expect(
    pathsOf({
      threshold: "5 5 - - - -",
      platform: "v v o o k k",
      racks: "2 3 2 3 2 3",
      hosts: "8 12 8 12 8 12",
    }),
  ).toEqual(["platform", "racks+hosts"]);
});
