/** The state of everything at moments of a scripted history. Clocks of the platform as in host-failure.test.ts. */
import { describe, expect, it } from "vitest";
import { conditionOf } from "../../../src/model/moment.ts";
import { partNames } from "../../../src/model/parts.ts";
import { DAY, History } from "./history.ts";
import { type Part, vms, vsphere } from "./story.ts";

const T = 3 * DAY;

/** Two hosts in a rack and one in another, a VM on each that votes. */
function story(script: readonly Part[]): History {
  const hosts = { host: { count: 3, in: ["rack", "net"], start: "10m" } };
  return new History({
    horizon: "10d",
    only: "script",
    domains: { rack: { count: 2 }, net: { kind: "switch", count: 3 } },
    clusters: { prod: vsphere({ hosts, instances: { vm: vms(3) } }) },
    policies: { quorum: { electionTimeout: "1s", heartbeat: "100ms", settle: "0s", voteWindow: "0s" } },
    services: { api: { quorum: { etcd: "vm" } } },
    script,
  });
}

/** At a time, s: the parts that are not simply up, and the hosts of the instances. */
function at({ simulation, model }: History, time: number): string {
  simulation.advance(time);
  const moment = simulation.moment();
  const names = partNames(model).map((name) => name.replace("prod/", ""));
  const all = Array.from(moment.conditions, (_, part) => `${names[part]} ${conditionOf(moment, part)}`);
  return [
    ...all.filter((one) => !one.endsWith(" up")),
    `on ${moment.hosts.filter((host) => host >= 0)}`,
  ].join("; ");
}

describe("a moment", () => {
  it("while a rack is lost, and after it: hosts down, then booting; instances lost, starting elsewhere, running", () => {
    const history = story([{ at: "3d", fail: "rack-1", for: "1h" }]).runUntil(0);
    const [hosts, rest] = ["host-01 down; host-02 down", "rack-1 down; etcd down; api down"];
    expect(at(history, 0)).toBe("on 0,1,2");
    expect(at(history, T)).toBe(`${hosts}; vm-1 lost; vm-2 lost; ${rest}; on 0,1,2`);
    // The primary is alive: dead after 18 s, prepared after 10 more, started in 60.
    expect(at(history, T + 60)).toBe(`${hosts}; vm-1 starting; vm-2 starting; ${rest}; on 2,2,2`);
    expect(at(history, T + 1800)).toBe(`${hosts}; rack-1 down; on 2,2,2`);
    expect(at(history, T + 3660)).toBe("host-01 booting; host-02 booting; on 2,2,2");
  });

  it("while a host is cut off: it is out of reach, as is what runs on it", () => {
    const history = story([{ at: "3d", fail: "net-3", for: "1h" }]).runUntil(0);
    expect(at(history, T + 5)).toBe("host-03 cut-off; vm-3 cut-off; net-3 down; on 0,1,2");
  });

  it("does not change what follows", () => {
    const script = [{ at: "3d", fail: "rack-1", for: "1h" }];
    const looked = story(script).runUntil(T + 30);
    looked.simulation.moment();
    looked.simulation.advance(10 * DAY);
    expect(looked.happened).toEqual(story(script).runUntil(10 * DAY).happened);
  });
});
