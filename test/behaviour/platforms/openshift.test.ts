/**
 * Tests where OpenShift Virtualization differs from KubeVirt. A node becomes NotReady 30 to 45 s after it
 * dies: the grace period is 40 s (OpenShift 4.20, worker latency profile Default), and leases are renewed
 * every 10 s and checked every 5 s. One cluster can host the control plane of another (reference design
 * "OpenShift Virtualization High-Level Design"). The other timings are listed in kubevirt-suite.ts.
 */
import { describe, expect, it } from "vitest";
import { crashing, failure, vms } from "../timelines/scenario-builders.ts";
import { TestTimeline } from "../timelines/test-timeline.ts";
import { describeKubeVirtPlatform, runKubeVirt } from "./kubevirt-suite.ts";
import { expectTimeline, PATCHES, T } from "./platform-timeline.ts";

const FENCE_AGENT = "fence-agent";
const FENCED = [330 + 10, 345 + 60] as const;
const RESTART = [FENCED[0], FENCED[1] + 20] as const;
const UP = [10 + 60, 20 + 60] as const;
const RUNS = [RESTART[0] + UP[0], RESTART[1] + UP[1]] as const;

describeKubeVirtPlatform("openshift", [30, 45]);

it("a host is drained for maintenance by live migration (hyperconverged_types.go: evictionStrategy LiveMigrate)", () => {
  const timeline = runKubeVirt("openshift", {
    hosts: { a: { count: 3 } },
    instances: { vm: vms(6) },
    changes: { patches: PATCHES },
  });
  expect(timeline.times(/maintenance of a/).length).toBe(3);
  expect(timeline.since(T, /vm-\d+ (lost|starts|unavailable)/)).toEqual([]);
});

describe("when a host dies while the foundation cluster that hosts its control plane is down", () => {
  it("nothing is restarted until the hosted control plane is up again", () => {
    const timeline = new TestTimeline({
      horizon: "20d",
      domains: { room: { failures: { outage: failure("10d", "30m") } } },
      clusters: {
        foundation: {
          platform: "openshift",
          hosts: { host: { count: 3, start: "0s", in: "room" } },
          instances: { api: { count: 3, cpu: 2, memory: "4GiB", storage: "local", start: "20s" } },
          management: "foundation",
        },
        workload: {
          platform: "openshift",
          hosts: { a: crashing(1, "864010s", "2h"), b: { count: 2 } },
          instances: { vm: vms(2) },
          management: "hosted",
          recovery: FENCE_AGENT,
        },
      },
      services: {
        foundation: { quorum: { etcd: "foundation" }, failures: "none" },
        hosted: { quorum: { "hosted-etcd": "api" }, failures: "none" },
      },
    }).run();
    // The hosted pods wait for the foundation's control plane: an election, a takeover of 2 to 17 s, and then
    // their start time.
    const [hosted] = timeline.times(/^hosted up/).filter((time) => time > T + 60);
    expect(hosted - T).toBeGreaterThanOrEqual(1800 + 1 + 2 + 20);
    expect(hosted - T).toBeLessThanOrEqual(1800 + 3 + 17 + 20 + 3);
    const back = hosted - T;
    expectTimeline(timeline, /vm-1 (lost|starts|runs)/, [
      [10, 10, "vm-1 lost"],
      [back + 2 + RESTART[0], back + 17 + RESTART[1], "vm-1 starts on b-02"],
      [back + 2 + RUNS[0], back + 17 + RUNS[1], "vm-1 runs"],
    ]);
  });
});
