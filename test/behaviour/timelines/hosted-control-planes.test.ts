/**
 * Tests what tenants lose, and when, as the cluster that hosts their control planes loses its quorum and its
 * nodes.
 */
import { describe, expect, it } from "vitest";
import { crashing, type Fragment, failure, vms, vsphere } from "./scenario-builders.ts";
import { TestTimeline } from "./test-timeline.ts";

const T = 10 * 24 * 3600;
const HOUR = 3600;

/**
 * A recovery policy with 60 s of detection, 20 s of preparation and 5 s of handling. Each step needs the
 * management plane, which resumes 15 s after it returns.
 */
const RECOVERY = {
  detection: "management",
  by: "automatic",
  deadAfter: "60s",
  preparation: "20s",
  managementBackAfter: "15s",
  handling: "5s",
  needsManagement: true,
  restartOnReturn: true,
  respectSeparation: true,
  operator: "100h",
};
const ETCD = { patience: "never", electionTimeout: "1s", heartbeat: "100ms", settle: "0s", voteWindow: "0s" };

const TENANT = { per: "tenant", count: 3, cpu: 1, memory: "1GiB", apart: "host" };

/**
 * Runs two tenants on `nodes` plus a spare node, with their etcd on local disks. `controllers` is the time at
 * which the hosting cluster's etcd fails.
 */
function run(controllers: string, nodes: Fragment): TestTimeline {
  return new TestTimeline({
    horizon: "11d",
    clusters: {
      hosting: vsphere({
        hosts: {
          controller: { count: 3, failures: { outage: failure(controllers, "2h") } },
          ...nodes,
          spare: { count: 1 },
        },
        instances: {
          etcd: { ...TENANT, storage: "local", start: "10s", in: [...Object.keys(nodes), "spare"] },
          api: { ...TENANT, start: "20s", in: [...Object.keys(nodes), "spare"] },
        },
        management: "hosting",
        policies: { recovery: RECOVERY },
      }),
      // These are the workers of tenant 1. One host dies while the tenant has no control plane.
      workers: vsphere({
        hosts: { w: crashing(1, "871200s", "10h"), x: { count: 1 } },
        instances: { pod: vms(2) },
        management: "tenant-1",
        policies: { recovery: RECOVERY },
      }),
    },
    policies: { quorum: ETCD },
    services: {
      hosting: { quorum: { hosting: "hosting/controller" } },
      tenant: { count: 2, quorum: { etcd: "etcd" }, needs: "1 of api" },
      "tenant-most": { needs: "2 of tenant" },
      work: { needs: "1 of pod" },
    },
  }).run();
}

/**
 * The nodes. With the hosting etcd down for 2 h from `T`, node a fails after 1 h for 9 h, and node b after
 * 1.5 h for 5 h.
 */
const NODES = { a: crashing(1, "867600s", "9h"), b: crashing(1, "869400s", "5h"), c: { count: 1 } };

describe("when the hosting cluster loses its quorum", () => {
  it("the running control planes of all tenants stay up", () => {
    const timeline = run("10d", { node: { count: 3 } });
    expect(timeline.since(T, /^(hosting|work|tenant[-\w]*) (up|down)/, T + HOUR)).toEqual(["0 hosting down"]);
    expect(timeline.since(T, /tenant.*(lost|elects|starts)/)).toEqual([]);
  });

  const timeline = run("10d", NODES);
  const [back] = timeline.times(/^hosting up/).filter((time) => time > T);

  it("a tenant whose leader's node then dies elects a new leader, but no pod is rescheduled", () => {
    const [down, up] = ["down", "up"].map((what) =>
      timeline.times(new RegExp(`^tenant-1 ${what}`)).filter((time) => time > T),
    );
    expect(down[0]).toBe(T + HOUR);
    // The first of two followers times out after one to two election timeouts.
    expect(up[0] - down[0]).toBeGreaterThan(1);
    expect(up[0] - down[0]).toBeLessThan(2);
    expect(timeline.since(T, /starts on/, back)).toEqual([]);
  });

  it("a tenant that then loses a second member loses its API, while the other tenant stays up", () => {
    expect(timeline.times(/^tenant-1 down/)[1]).toBe(T + 1.5 * HOUR);
    expect(timeline.times(/^tenant-1 without majority/)).toEqual([T + 1.5 * HOUR]);
    // Tenant 2 has a member on the spare host, so it loses only one of three.
    expect(timeline.times(/^tenant-2 down/)).toEqual([]);
    expect(timeline.times(/^tenant-most down/)[1]).toBe(T + 1.5 * HOUR);
  });

  it("all timers restart once the quorum is back, and movable pods are then rescheduled", () => {
    expect(back).toBeGreaterThan(T + 2 * HOUR);
    expect(back).toBeLessThan(T + 2 * HOUR + 2);
    const declaredDeadAt = back + 15 + 60 + 20;
    expect(timeline.times(/^[ab]-01 declared dead/)).toEqual([declaredDeadAt, declaredDeadAt]);
    expect(timeline.since(declaredDeadAt, /api.*starts on/, declaredDeadAt + 60)).toEqual([
      "0 tenant-1-api-2 starts on c-01",
    ]);
    // The etcd members have local disks, so they wait for their nodes.
    expect(timeline.since(T, /etcd-\d starts on/)).toEqual([
      `${6.5 * HOUR} tenant-1-etcd-2 starts on b-01`,
      `${10 * HOUR} tenant-2-etcd-3 starts on a-01`,
      `${10 * HOUR} tenant-1-etcd-1 starts on a-01`,
    ]);
  });

  it("the workers of a tenant without an API keep running, but a dead one is noticed only when the API is back", () => {
    expect(timeline.times(/^work down/)).toEqual([]);
    const [, returned] = timeline.times(/^tenant-1 up/).filter((time) => time > T);
    // Node b returns at 6.5 h, its member runs 10 s later, and an election follows.
    expect(returned - (T + 6.5 * HOUR + 10)).toBeGreaterThan(0);
    expect(returned - (T + 6.5 * HOUR + 10)).toBeLessThan(2);
    expect(timeline.times(/^w-01 down/)).toEqual([T + 2 * HOUR]);
    expect(timeline.times(/^w-01 declared dead/)).toEqual([returned + 15 + 60 + 20]);
    expect(timeline.times(/^pod-1 runs/)).toEqual([returned + 15 + 60 + 20 + 5 + 60]);
  });
});
