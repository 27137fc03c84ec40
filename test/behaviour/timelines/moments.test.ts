/**
 * Tests snapshots of all component states during a scripted timeline. The platform's timers are listed in
 * host-failure.test.ts.
 */
import { describe, expect, it } from "vitest";
import { conditionOf } from "../../../src/model/moment.ts";
import { allComponentNames } from "../../../src/model/parts.ts";
import { type Fragment, vms, vsphere } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 3 * DAY;

/**
 * Returns a timeline, not yet run, of two hosts in one rack and one in another, each with a VM that is an
 * etcd member.
 */
function createTimeline(script: readonly Fragment[]): TestTimeline {
  const hosts = { host: { count: 3, in: ["rack", "net"], start: "10m" } };
  return new TestTimeline({
    horizon: "10d",
    only: "script",
    domains: { rack: { count: 2 }, net: { kind: "switch", count: 3 } },
    clusters: { prod: vsphere({ hosts, instances: { vm: vms(3) } }) },
    policies: { quorum: { electionTimeout: "1s", heartbeat: "100ms", settle: "0s", voteWindow: "0s" } },
    services: { api: { quorum: { etcd: "vm" } } },
    script,
  });
}

/**
 * Advances to `time`, in seconds, and formats the components that are not up, followed by the host index of
 * each instance.
 */
function at({ simulation, model }: TestTimeline, time: number): string {
  simulation.advance(time);
  const moment = simulation.moment();
  const names = allComponentNames(model).map((name) => name.replace("prod/", ""));
  const conditions = Array.from(
    moment.conditions,
    (_, part) => `${names[part]} ${conditionOf(moment, part)}`,
  );
  return [
    ...conditions.filter((condition) => !condition.endsWith(" up")),
    `on ${moment.hosts.filter((host) => host >= 0)}`,
  ].join("; ");
}

describe("a state snapshot", () => {
  it("shows hosts down and then booting, and instances lost, starting and running, as a rack fails and returns", () => {
    const timeline = createTimeline([{ at: "3d", fail: "rack-1", for: "1h" }]).runUntil(0);
    const [hosts, rest] = ["host-01 down; host-02 down", "rack-1 down; etcd down; api down"];
    expect(at(timeline, 0)).toBe("on 0,1,2");
    expect(at(timeline, T)).toBe(`${hosts}; vm-1 lost; vm-2 lost; ${rest}; on 0,1,2`);
    // The primary survives, so detection takes 18 s, preparation 10 s and the start 60 s.
    expect(at(timeline, T + 60)).toBe(`${hosts}; vm-1 starting; vm-2 starting; ${rest}; on 2,2,2`);
    expect(at(timeline, T + 1800)).toBe(`${hosts}; rack-1 down; on 2,2,2`);
    expect(at(timeline, T + 3660)).toBe("host-01 booting; host-02 booting; on 2,2,2");
  });

  it("shows a host without its switch, and that host's instance, as cut off", () => {
    const timeline = createTimeline([{ at: "3d", fail: "net-3", for: "1h" }]).runUntil(0);
    expect(at(timeline, T + 5)).toBe("host-03 cut-off; vm-3 cut-off; net-3 down; on 0,1,2");
  });

  it("does not change the rest of the timeline", () => {
    const script = [{ at: "3d", fail: "rack-1", for: "1h" }];
    const inspected = createTimeline(script).runUntil(T + 30);
    inspected.simulation.moment();
    inspected.simulation.advance(10 * DAY);
    expect(inspected.happened).toEqual(createTimeline(script).runUntil(10 * DAY).happened);
  });
});
