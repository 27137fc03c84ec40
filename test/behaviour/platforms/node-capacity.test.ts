/**
 * Checks how many instances fit on a KubeVirt node. Beyond its memory, a VM's pod requests 260 MiB, 8 MiB per
 * vCPU, 1/512 of any memory request (kubevirt, pkg/hypervisor/kvm/hypervisorbackend.go), and 35 MB for its
 * console log. The kubelet limits the number of pods.
 */
import { expect, it } from "vitest";
import type { Fragment } from "../timelines/scenario-builders.ts";
import { TestTimeline } from "../timelines/test-timeline.ts";

/** Returns how many of `count` instances run on the remaining one of two nodes, which offers 100 GiB. */
function survivors(cluster: Fragment, count: number, memory: string): number {
  const node = { count: 2, cpu: 128, memory: "108GiB", reserved: { memory: "8GiB" } };
  const prod = {
    platform: "kubevirt",
    management: "none",
    storage: "shared",
    overcommit: { memory: 1 },
    hosts: { node },
    instances: { vm: { count, cpu: 4, memory } },
    policies: { recovery: { operator: "10m" } },
    ...cluster,
  };
  const script = [{ at: "1h", fail: "prod/node-01", for: "2d" }];
  const timeline = new TestTimeline({ only: "script", horizon: "1d", clusters: { prod }, script }).run();
  return timeline.hostsOf("vm").filter((host) => host === "node-02").length;
}

it.each([
  // 102,400 MiB / (2,048 + 260 + 32 + 33.4 MiB) = 43.1
  ["KubeVirt adds its overhead to each VM", {}, 43],
  // 102,400 MiB / (2,048 + 1.5 x 296 + 33.4 MiB) = 40.5
  ["Harvester multiplies the overhead by 1.5", { platform: "harvester" }, 40],
  // 102,400 MiB / (2,048 / 1.2 + 325.4 MiB) = 50.4
  ["overcommit does not reduce the overhead", { overcommit: { memory: 1.2 } }, 50],
  ["pods have no overhead", { recovery: "reschedule" }, 50],
])("%s", (_, cluster, expected) => {
  expect(survivors(cluster, 56, "2GiB")).toBe(expected);
});

it("a node runs at most maxPods instances", () => {
  expect(survivors({ recovery: "reschedule" }, 116, "128MiB")).toBe(110);
  expect(survivors({ platform: { kubevirt: { maxPods: 7 } } }, 10, "128MiB")).toBe(7);
});
