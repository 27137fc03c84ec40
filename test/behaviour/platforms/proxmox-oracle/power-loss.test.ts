/** Upstream tests of power loss. See harness.ts for their source and the time bounds. */
import { describe, expect, it } from "vitest";
import {
  expectNear,
  expectRecovery,
  FAULT,
  MASTER_ROUNDS,
  node,
  on,
  powerOff,
  RECOVERY_ROUNDS,
  run,
  UPSTREAM,
} from "./harness.ts";

describe(`power loss (${UPSTREAM})`, () => {
  it("test-crs-static2, first fault: a new master recovers the guest of the old one", () => {
    // Nodes 4 and 5 are still off in the upstream test, and its choice of target is test-crs-static1's.
    const result = run(3, { vm: on(1) }, [powerOff([1], { for: "480s" })]);
    // Difference: upstream migrates the guest back to its preferred node when that returns.
    expect(result.all("migration")).toEqual([]);
    expect(result.all("start")).toHaveLength(1);
    expectNear(result.all("start")[0].time - FAULT, 162, MASTER_ROUNDS);
  });

  it("test-crs-static2, third fault: three of five nodes keep quorum and recover the guest", () => {
    // The nodes are renumbered so that the master, which is upstream's node3, comes first.
    const result = run(5, { vm: on(3) }, [powerOff([2], { at: `${FAULT - 100}s` }), powerOff([3])]);
    expect(result.all("start")).toHaveLength(1);
    expectNear(result.all("start")[0].time - FAULT, 120, RECOVERY_ROUNDS);
  });

  it("test-crs-static-rebalance-resource-affinity3: one of five separated guests waits for its node", () => {
    const result = run(5, { vm: { ...on(1, 2, 3, 4, 5), apart: "host" } }, [powerOff([1], { for: "280s" })]);
    expectRecovery(result, [1], 284);
  });

  it("test-crm-maintenance-request1: a node in maintenance loses power without harm to its guest", () => {
    const result = run(3, { vm: on(1, 3) }, [
      { at: `${FAULT}s`, maintain: "pve/node-03" },
      powerOff([3], { at: `${FAULT + 100}s`, for: "100s" }),
    ]);
    expect(result.all("lost")).toEqual([]);
    const [first, ...later] = result.all("migration");
    expect(first).toMatchObject({ instance: "vm-2", host: node(2) });
    expectNear(first.time - FAULT, 20, 1);
    expect(later).toMatchObject([{ instance: "vm-2", host: node(3) }]);
  });
});
