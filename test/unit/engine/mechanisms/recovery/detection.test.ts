/**
 * Tests which host detects failures in a cluster, and what waits while none does. The full timelines are in
 * test/behaviour/timelines.
 */
import { describe, expect, it } from "vitest";
import { HOST_IN_MAINTENANCE } from "../../../../../src/engine/state/phases.ts";
import {
  crashing,
  type Fragment,
  failure,
  vms,
  vsphere,
} from "../../../../behaviour/timelines/scenario-builders.ts";
import { DAY, TestTimeline } from "../../../../behaviour/timelines/test-timeline.ts";

const T = 10 * DAY;
const DECLARED = /declared/;

describe("failure detection", () => {
  it("can be disabled, so that lost instances return only with their host", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 2 } };
    const cluster = vsphere({
      hosts,
      instances: { vm: vms(3) },
      policies: { recovery: { detection: "none" } },
    });
    const timeline = new TestTimeline({ horizon: "11d", clusters: { prod: cluster } }).run();
    expect(timeline.since(T, /declared|starts|runs/)).toEqual(["3600 vm-1 starts on a-01", "3660 vm-1 runs"]);
  });

  it("is independent in each cluster, so losing one primary does not delay the other cluster", () => {
    const primary = { b: { count: 2 }, a: crashing(1, "10d", "1h") };
    const secondary = { c: crashing(1, "10d", "1h"), d: { count: 2 } };
    const timeline = new TestTimeline({
      horizon: "11d",
      clusters: {
        one: vsphere({ hosts: primary, instances: { x: vms(3) } }),
        two: vsphere({ hosts: secondary, instances: { y: vms(3) } }),
      },
    }).run();
    expect(timeline.since(T, DECLARED)).toEqual(["28 c-01 declared dead", "35 a-01 declared dead"]);
  });

  it("keeps each host's recovery in the incident of its failure, even if another failure delays it", () => {
    const hosts = { b: crashing(1, "864001s", "1h"), c: { count: 1 }, a: crashing(1, "10d", "1h") };
    const cluster = vsphere({ hosts, instances: { vm: vms(3) } });
    const timeline = new TestTimeline({ horizon: "11d", clusters: { prod: cluster } }).run();
    const incidentOf = (what: string) => timeline.happened.find((line) => line.what === what)?.incident;
    expect(incidentOf("a-01 declared dead")).toBe(0);
    expect(incidentOf("b-01 declared dead")).toBe(1);
    expect(incidentOf("vm-3 runs")).toBe(0);
    expect(incidentOf("vm-1 runs")).toBe(1);
  });

  it("passes to another host when the primary goes into maintenance", () => {
    // Maintenance takes b from day 1 to 3, c from 3 to 5, and the primary a from 5 to 7. From then on, c is
    // the primary.
    const run = (hosts: Fragment) =>
      new TestTimeline({
        horizon: "11d",
        clusters: { prod: vsphere({ hosts, instances: { vm: vms(1) } }) },
        changes: { patches: { to: "prod", first: "1d", every: "100d", takes: "2d" } },
      }).run();
    const dies = crashing(1, "10d", "1h");
    const lives = { count: 1 };
    expect(run({ b: lives, c: lives, a: dies }).since(T, DECLARED)).toEqual(["28 a-01 declared dead"]);
    expect(run({ b: lives, c: dies, a: lives }).since(T, DECLARED)).toEqual(["35 c-01 declared dead"]);
  });

  it("continues without a gap at the moment the primary goes into maintenance", () => {
    const hosts = { b: crashing(1, "864001s", "1h"), c: { count: 1 }, a: { count: 1 } };
    const timeline = new TestTimeline({
      horizon: "11d",
      clusters: { prod: vsphere({ hosts, instances: { vm: vms(2) } }) },
    });
    const { simulation } = timeline.runUntil(T);
    simulation.context.state.setHostPhase(2, HOST_IN_MAINTENANCE);
    simulation.context.events.hostTakenOut(2);
    simulation.advance(T + 60);
    expect(timeline.since(T, DECLARED)).toEqual(["29 b-01 declared dead"]);
  });

  it("holds queued restarts while the primary is being replaced", () => {
    // Host b has one start slot. The primary dies while a second instance from host a is still queued.
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 }, p: crashing(1, "864080s", "1h") };
    const cluster = vsphere({
      hosts,
      instances: { vm: vms(4, { in: ["a", "b"] }) },
      policies: { recovery: { concurrencyPerHost: 1, handling: "60s" } },
    });
    const timeline = new TestTimeline({ horizon: "11d", clusters: { prod: cluster } }).run();
    // The second start would be due at 88 s, but there is no primary from 80 to 115 s.
    expect(timeline.since(T, /starts/)).toEqual(["28 vm-3 starts on b-01", "115 vm-1 starts on b-01"]);
  });

  it("restarts its timers if a host returns and fails again", () => {
    const both = { count: 1, failures: { one: failure("10d", "10s"), two: failure("864020s", "1h") } };
    const hosts = { a: both, b: { count: 2 } };
    const cluster = vsphere({
      hosts,
      instances: { vm: vms(3) },
      policies: { recovery: { restartOnReturn: false } },
    });
    const timeline = new TestTimeline({ horizon: "11d", clusters: { prod: cluster } }).run();
    // The host returns before it is declared dead and fails again, so the timers count from the second
    // failure.
    expect(timeline.since(T, /declared|starts/)).toEqual(["48 a-01 declared dead", "48 vm-1 starts on b-01"]);
  });
});
