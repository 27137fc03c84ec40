/** The state a replication begins with: who is where, and who waits. */
import { describe, expect, it } from "vitest";
import { DAY, History } from "../../../../behaviour/timelines/history.ts";
import { crashing, type Part, vms, vsphere } from "../../../../behaviour/timelines/story.ts";

const HALF = { memory: "32GiB", reserved: { memory: "32GiB" } };

function story(cluster: Part, more: Part = {}): History {
  return new History({ horizon: "11d", clusters: { prod: cluster }, ...more });
}

describe("at the beginning", () => {
  it("instances go, in the scenario's order, to the host with the most room, and run", () => {
    const instances = { a: vms(2), b: vms(1, { cpu: 4 }), c: vms(3) };
    const history = story(vsphere({ hosts: { host: { count: 3 } }, instances })).runUntil(0);
    // After a-1, a-2 and b-1 the hosts have used 2, 2 and 4 of 16 cores, 8 of 64 GiB each.
    expect(history.hostsOf("")).toEqual(["host-01", "host-02", "host-03", "host-01", "host-02", "host-01"]);
    expect(history.since(0)).toEqual(
      ["a-1", "a-2", "b-1", "c-1", "c-2", "c-3"].map((vm) => `0 ${vm} available`),
    );
  });

  it("must rules are kept, should rules as far as possible", () => {
    const instances = { etcd: vms(3, { apart: "host" }), web: vms(4, { spread: "host" }) };
    const history = story(vsphere({ hosts: { host: { count: 3 } }, instances })).runUntil(0);
    expect(new Set(history.hostsOf("etcd")).size).toBe(3);
    expect(new Set(history.hostsOf("web")).size).toBe(3);
  });

  it("what finds no room is stranded, in an incident of its own cluster, until a host is empty", () => {
    const cluster = (group: string, host: Part) =>
      vsphere({
        hosts: { [`${group}-host`]: { count: 2, ...host } },
        instances: { [group]: vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } }) },
      });
    const history = new History({
      horizon: "11d",
      clusters: {
        roomy: vsphere({ hosts: { host: { count: 1 } }, instances: { ok: vms(1) } }),
        one: cluster("x", {}),
        two: cluster("y", {}),
      },
    }).run();
    expect(history.since(0, /incident|lost|stranded/)).toEqual([
      "0 incident of one",
      "0 x-3 lost",
      "0 incident of two",
      "0 y-3 lost",
      "0 x-3 stranded",
      "0 y-3 stranded",
    ]);
    const { incidents } = history.tables();
    expect(incidents.map(({ cause, part }) => `${cause} ${part}`)).toEqual([
      "not yet started one",
      "not yet started two",
    ]);
  });
});

describe("admission control at the beginning", () => {
  it("refuses what the tolerated failure would leave no room for, and goes on refusing it", () => {
    const history = story(
      vsphere({ hosts: { host: { count: 2 } }, spare: 1, instances: { vm: vms(3, HALF) } }),
    ).run();
    expect(history.since(0, /vm-3|incident/)).toEqual([
      "0 incident of prod",
      "0 vm-3 lost",
      "0 vm-3 stranded",
    ]);
    const { activity, incidents } = history.tables();
    expect(activity.stranded_instance_s).toBe(11 * DAY);
    expect(incidents).toMatchObject([{ cause: "not yet started", part: "prod", instances_lost: 1 }]);
  });

  it("does not limit restarts after a failure", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const history = story(vsphere({ hosts, spare: 1, instances: { vm: vms(2, HALF) } })).run();
    expect(history.since(10 * DAY, /starts|stranded/)).toEqual(["28 vm-1 starts on b-01"]);
  });

  it("keeps dedicated hosts empty, also for what was refused, and gives them to restarts", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const dedicated = { dedicated: 1 };
    const history = story(
      vsphere({ hosts, spare: dedicated, instances: { vm: vms(2, HALF), late: vms(1, HALF) } }),
    );
    history.runUntil(DAY);
    expect(history.hostsOf("")).toEqual(["a-01", "a-01", "nowhere"]);
    history.simulation.advance(11 * DAY);
    expect(history.since(10 * DAY, /starts/)).toEqual([
      "28 vm-2 starts on b-01",
      "28 vm-1 starts on b-01",
      "3600 late-1 starts on a-01",
    ]);
  });

  it("keeps must rules also for what waits, though a restart would bend them", () => {
    // The second host is too small for the second member, and the first has one already.
    const hosts = { a: { count: 1 }, b: { count: 1, memory: "4GiB" } };
    const instances = { etcd: vms(2, { reserved: { memory: "8GiB" }, apart: "host" }) };
    const history = story(vsphere({ hosts, instances })).run();
    expect(history.since(0, /etcd-2/)).toEqual(["0 etcd-2 lost", "0 etcd-2 stranded"]);
  });

  it("lets an instance without recovery wait for room like any other", () => {
    const instances = { x: vms(3, { ...HALF, recovery: "none" }) };
    const history = new History({
      horizon: "1d",
      clusters: {
        one: vsphere({ hosts: { host: { count: 2 } }, spare: 1, instances }),
        // The next cluster has a queue of its own.
        two: vsphere({ hosts: { b: { count: 1 } }, instances: { y: vms(1) } }),
      },
    }).run();
    expect(history.since(0, /x-3/)).toEqual(["0 x-3 lost", "0 x-3 stranded"]);
  });
});
