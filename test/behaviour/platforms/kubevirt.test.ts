/**
 * Timelines of KubeVirt. A node becomes NotReady 40 to 55 s after it dies: the grace period is 50 s
 * (kubernetes issues 121793, 127352), and leases are renewed every 10 s and checked every 5 s.
 */
import { describe, expect, it } from "vitest";
import { type Fragment, vms } from "../timelines/scenario-builders.ts";
import { describeKubeVirtPlatform, runKubeVirt } from "./kubevirt-suite.ts";
import { PATCHES } from "./platform-timeline.ts";

describeKubeVirtPlatform("kubevirt", [40, 55]);

describe("draining a host for maintenance", () => {
  const run = (more: Fragment) =>
    runKubeVirt("kubevirt", {
      hosts: { a: { count: 3 } },
      instances: { vm: vms(3, more) },
      changes: { patches: PATCHES },
      services: { compute: { needs: "a" } },
    });

  it("restarts its VMs unless they request live migration (kubevirt configuration.go: EvictionStrategy None)", () => {
    expect(run({}).times(/vm-\d lost/).length).toBeGreaterThanOrEqual(3);
    expect(run({ eviction: "migrate" }).times(/vm-\d lost/)).toEqual([]);
  });

  it("is blocked by a VM that requests live migration but cannot migrate, as with a read-write-once volume", () => {
    const blocked = run({ eviction: "migrate", migration: "none" });
    expect(blocked.times(/vm-\d lost|compute down/)).toEqual([]);
    expect(run({ eviction: "migrate" }).times(/compute down/)).toHaveLength(3);
  });
});
