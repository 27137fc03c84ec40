/**
 * Timelines of Kubernetes on bare metal, where each node fills one host. A node becomes NotReady 40 to 55 s
 * after its host dies (grace period of 50 s; kubernetes issues 121793, 127352). A Cluster API health check
 * waits another 300 s (the example in the Cluster API book) and powers the host off in 10 to 60 s
 * (assumption). Provisioning a spare host takes 10 to 30 min (assumption). Guests in these tests start in 60
 * s.
 */
import { describe, expect, it } from "vitest";
import { crashing, type Fragment, failure, withDefaults } from "../timelines/scenario-builders.ts";
import { expectTimeline, PATCHES, type PlatformSetup, runOn } from "./platform-timeline.ts";

const PROVISION = [600 + 60, 1800 + 60] as const;

/**
 * Runs a cluster with three control-plane nodes and two workers, placed one per host in the order of `hosts`.
 */
const run = (hosts: Fragment, overrides: Partial<PlatformSetup> = {}) =>
  runOn("bare-metal", {
    instances: withDefaults(
      { cpu: 16, memory: "64GiB", start: "60s" },
      { control: { count: 3 }, worker: { count: 2 } },
    ),
    management: "api",
    services: { api: { quorum: { etcd: "control" } } },
    quorum: { replacement: "20m" },
    ...overrides,
    hosts,
  });

const SPARE = { spare: { dedicated: 1 } };
const HEALTH_CHECK = { ...SPARE, recovery: "health-check" };
const DYING_WORKER = { a: { count: 3 }, b: crashing(1, "10d", "4h"), c: {}, spare: {} };
const WORKER = /worker-1 (lost|starts|runs)|declared/;

describe("when a node dies", () => {
  it("the node returns only with its host by default, even though a spare host is available", () => {
    expectTimeline(run(DYING_WORKER, SPARE), WORKER, [
      [0, 0, "worker-1 lost"],
      [14400, 14400, "worker-1 starts on b-01"],
      [14460, 14460, "worker-1 runs"],
    ]);
  });

  it("an operator provisions the spare host as its replacement", () => {
    const people = { ...SPARE, recovery: "people", policies: { recovery: { operator: "1h" } } };
    expectTimeline(run(DYING_WORKER, people), WORKER, [
      [0, 0, "worker-1 lost"],
      [40, 55, "b-01 declared dead"],
      [3640, 3655, "worker-1 starts on spare-01"],
      [3640 + PROVISION[0], 3655 + PROVISION[1], "worker-1 runs"],
    ]);
  });

  it("a health check powers the host off and then provisions the spare host", () => {
    expectTimeline(run(DYING_WORKER, HEALTH_CHECK), WORKER, [
      [0, 0, "worker-1 lost"],
      [350, 415, "b-01 declared dead"],
      [350, 415, "worker-1 starts on spare-01"],
      [350 + PROVISION[0], 415 + PROVISION[1], "worker-1 runs"],
    ]);
  });

  it("a second dead node waits for its host if there is only one spare", () => {
    const hosts = { a: { count: 3 }, b: { count: 2, ...crashing(2, "10d", "4h") }, spare: {} };
    const timeline = run(hosts, { ...SPARE, recovery: { "health-check": { minHealthy: "0%" } } });
    expectTimeline(timeline, /worker-\d (starts|runs)/, [
      [350, 415, "worker-2 starts on spare-01"],
      [350 + PROVISION[0], 415 + PROVISION[1], "worker-2 runs"],
      // The original host of worker-1 returns first and is provisioned again.
      [14400, 14400, "worker-1 starts on b-01"],
      [14400 + PROVISION[0], 14400 + PROVISION[1], "worker-1 runs"],
    ]);
    expect(timeline.since(0, /worker-1 stranded/).length).toBeGreaterThan(0);
  });
});

describe("an etcd member reprovisioned on a spare host", () => {
  /**
   * Runs a scenario in which one control-plane node dies for nine days, and another for ten minutes at time
   * `second`.
   */
  const runTwoFailures = (second: string) =>
    run(
      { a: crashing(1, "10d", "9d"), b: crashing(1, second, "10m"), c: { count: 3 }, spare: {} },
      { ...HEALTH_CHECK, quorum: { replacement: "2h" } },
    );

  it("has no vote until it has rejoined, so losing another member loses the majority", () => {
    expectTimeline(runTwoFailures("867600s"), /control-1 (starts|runs)|etcd without/, [
      [350, 415, "control-1 starts on spare-01"],
      [350 + PROVISION[0], 415 + PROVISION[1], "control-1 runs"],
      [3600, 3600, "etcd without majority"],
    ]);
  });

  it("votes after it has rejoined, so the majority survives the loss of another member", () => {
    expect(runTwoFailures("882000s").times(/etcd without/)).toEqual([]);
  });
});

it("a disconnected node is left running without a health check, and is powered off with one", () => {
  const domains = { switch: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { a: { count: 3 }, b: { in: "switch" }, c: {}, spare: {} };
  expectTimeline(run(hosts, { ...SPARE, domains }), /worker-1/, [
    [0, 0, "worker-1 unavailable"],
    [3600, 3600, "worker-1 available"],
  ]);
  expectTimeline(run(hosts, { ...HEALTH_CHECK, domains }), /worker-1 (lost|starts)|b-01 down/, [
    [350, 415, "b-01 down"],
    [350, 415, "worker-1 lost"],
    [350, 415, "worker-1 starts on spare-01"],
  ]);
});

it("nodes go down with their rack and return once their hosts have booted", () => {
  const domains = { rack: { failures: { outage: failure("10d", "2h") } } };
  const hosts = { a: { in: "rack" }, b: { count: 3 }, c: { in: "rack" } };
  expectTimeline(run(hosts, { domains }), /(control-1|worker-2) (lost|starts|runs)/, [
    [0, 0, "control-1 lost"],
    [0, 0, "worker-2 lost"],
    [7800, 7800, "control-1 starts on a-01"],
    [7800, 7800, "worker-2 starts on c-01"],
    [7860, 7860, "control-1 runs"],
    [7860, 7860, "worker-2 runs"],
  ]);
});

it("after the control plane loses its majority, returning nodes start by themselves and restore it", () => {
  const hosts = { a: crashing(2, "10d", "30m"), b: { count: 3 } };
  for (const recovery of ["none", "people", "health-check"]) {
    const timeline = run(hosts, { recovery });
    expectTimeline(timeline, /control-\d (lost|starts|runs)|api/, [
      [0, 0, "api down"],
      [0, 0, "control-1 lost"],
      [0, 0, "control-2 lost"],
      [1800, 1800, "control-1 starts on a-01"],
      [1800, 1800, "control-2 starts on a-02"],
      [1860, 1860, "control-1 runs"],
      [1860, 1860, "control-2 runs"],
      [1860, 1863, "api up"],
    ]);
  }
});

it("a node stops and returns with its host during maintenance, and does not use the spare host", () => {
  const hosts = { a: { count: 3 }, b: { count: 2 }, spare: {} };
  const timeline = run(hosts, { ...SPARE, recovery: "people", changes: { patches: PATCHES } });
  const starts = timeline
    .since(0, /(worker|control)-\d starts/)
    .map((line) => line.split(" ").slice(1).join(" "));
  expect(starts.sort()).toEqual([
    "control-1 starts on a-01",
    "control-2 starts on a-02",
    "control-3 starts on a-03",
    "worker-1 starts on b-01",
    "worker-2 starts on b-02",
  ]);
  expect(timeline.times(/api down/).length).toBeLessThanOrEqual(3);
});
