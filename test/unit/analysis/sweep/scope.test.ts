import fc from "fast-check";
import { expect, test } from "vitest";
import { describeDesignSubset } from "../../../../src/analysis/sweep/scope.ts";
import { ciTest } from "../../../support/cases.ts";

const NAMES = ["rooms", "platform", "mtbf"];
const GRID = ["1", "2", "3"].flatMap((rooms) =>
  ["vsphere", "openstack", "kubevirt", "proxmox", "nutanix"].flatMap((platform) =>
    ["2y", "30d", "1y", "5y", "10y", "20y"].map((mtbf) => ({ values: [rooms, platform, mtbf] })),
  ),
);

const scopeWhere = (isMeant) =>
  describeDesignSubset(
    NAMES,
    GRID,
    GRID.filter(({ values }) => isMeant(...values)),
  );

test.each([
  ["in every design", () => true],
  ["with platform=openstack", (_, platform) => platform === "openstack"],
  ["with rooms=2 or 3", (rooms) => rooms !== "1"],
  ["with platform other than vsphere", (_, platform) => platform !== "vsphere"],
  ["with mtbf from 30d to 5y", (_, __, mtbf) => !["10y", "20y"].includes(mtbf)],
  ["with rooms=1 and platform=kubevirt", (rooms, platform) => rooms === "1" && platform === "kubevirt"],
  ["with rooms=1 or 2, and mtbf=1y", (rooms, _, mtbf) => rooms !== "3" && mtbf === "1y"],
  ["with rooms=1, or with platform=vsphere", (rooms, platform) => rooms === "1" || platform === "vsphere"],
])("designs are described as %s", (text, isMeant) => {
  expect(scopeWhere(isMeant)).toEqual({ text, isExact: true });
});

test("an alternative does not repeat a value that another covers", () => {
  const all = ["1", "2", "3"].flatMap((rooms) => ["x", "y", "z"].map((kind) => ({ values: [rooms, kind] })));
  const some = all.filter(({ values: [rooms, kind] }) => rooms === "2" || (rooms === "3" && kind !== "y"));
  expect(describeDesignSubset(["rooms", "kind"], all, some).text).toBe(
    "with rooms=3 and kind=x or z, or with rooms=2",
  );
});

test("designs without a short description are counted among those that enclose them", () => {
  const some = [0, 7, 14, 21, 28].map((i) => GRID[i]);
  const { text, isExact } = describeDesignSubset(NAMES, GRID, some);
  expect([text, isExact]).toEqual(["in 5 of the 25 designs with rooms=1 and mtbf from 30d to 10y", false]);
});

ciTest("an exact description matches the designs that are meant, and no others", () => {
  const names = ["a", "b"];
  const all = ["x", "y", "z"].flatMap((a) => ["p", "q", "r"].map((b) => ({ values: [a, b] })));
  const matches = (text, { values }) =>
    text
      .split(", or ")
      .some((alternative) =>
        [...alternative.matchAll(/([ab])=(\w(?: or \w)?)/g)].every(([, name, listed]) =>
          listed.split(" or ").includes(values[names.indexOf(name)]),
        ),
      );
  fc.assert(
    fc.property(fc.subarray(all, { minLength: 1 }), (some) => {
      const { text, isExact } = describeDesignSubset(names, all, some);
      fc.pre(isExact);
      expect(all.filter((design) => matches(text, design))).toEqual(some);
    }),
    { seed: 1, numRuns: 200 },
  );
});
