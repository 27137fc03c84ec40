/** Checks the attribution of an outage in which a lost VM waits, because all hosts lack their storage. */
import { expect, test, vi } from "vitest";
import { BlockerLists } from "../../../src/engine/attribution/blockers.ts";
import { vms, vsphere } from "./scenario-builders.ts";
import { TestTimeline } from "./test-timeline.ts";

/**
 * Both arrays fail from 1 h to 5 h, and the VM loses its host at 2 h. Returns the hours for which each
 * component contributed to the outage, and those that its failure alone has cost.
 */
function creditsOf(hostsOfEast, ...faults) {
  const timeline = new TestTimeline({
    horizon: "1d",
    only: "script",
    domains: { east: { kind: "array" }, west: { kind: "array" }, own: { kind: "array" } },
    clusters: {
      prod: vsphere({
        hosts: { a: { count: 1 }, b: { count: hostsOfEast, needs: "east" }, c: { count: 1, needs: "west" } },
        instances: { vm: vms(1) },
        storage: "own",
      }),
    },
    services: { up: { needs: "vm" } },
    script: [
      { at: "1h", fail: "east", for: "4h" },
      { at: "1h", fail: "west", for: "4h" },
      { at: "2h", fail: "a-01", for: "10h" },
      ...faults.map((fault) => ({ at: "90m", for: "10h", ...fault })),
    ],
  }).run();
  const hours = (seconds) => Math.round(seconds / 3600);
  const rows = timeline.tables().parts.filter(({ service }) => service === 0);
  return Object.fromEntries(
    rows.map((row) => [row.part, [hours(row.contributing_s), hours(row.critical_s)]]),
  );
}

const EITHER_ARRAY = { east: [3, 3], west: [3, 3], "a-01": [3, 3] };

test("either array would have let the VM restart", () => {
  expect(creditsOf(2)).toEqual(EITHER_ARRAY);
});

test.each([
  ["b-01", "down"],
  ["b-02", "down"],
  ["b-01", "hanging"],
  ["b-02", "hanging"],
])("%s contributes if it is also %s, and its array would still have sufficed", (host, effect) => {
  expect(creditsOf(2, { fail: host, effect })).toEqual({ ...EITHER_ARRAY, [host]: [3, 0] });
});

test("the work does not grow with the number of hosts that lack the same array", () => {
  const list = vi.spyOn(BlockerLists.prototype, "list");
  const listsWith = (hosts) => {
    list.mockClear();
    expect(creditsOf(hosts)).toEqual(EITHER_ARRAY);
    return list.mock.calls.length;
  };
  try {
    expect(listsWith(60)).toBeLessThanOrEqual(listsWith(2));
  } finally {
    list.mockRestore();
  }
});
