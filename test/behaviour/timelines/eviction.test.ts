/** What maintenance does with instances that cannot, or are not to, be migrated. */
import { describe, expect, it } from "vitest";
import { DAY, History } from "./history.ts";
import { crashing, type Part, vms, vsphere } from "./story.ts";

const T = 10 * DAY;

/** Host a is emptied at 10 d; the rest are never reached within the horizon. */
function story(instances: Record<string, Part>, more: Part = {}): History {
  return new History({
    horizon: "11d",
    clusters: {
      prod: vsphere({
        hosts: { a: { count: 1 }, b: { count: 2 } },
        instances,
        ...more,
        policies: {
          migration: { overhead: "5s", downtimeTarget: "1s" },
          maintenance: { retryAfter: "5m", retries: 2 },
        },
      }),
    },
    changes: { patches: { to: "prod", first: "10d", every: "100d", takes: "20d" } },
  }).run();
}

/** With memory of 1 byte a copy takes no time worth mentioning. */
const TINY = { memory: "1B", dirtyRate: "0B/s" };
const A = /a-01|vm-1 (lost|starts|runs)/;

describe("an instance on a host to be emptied", () => {
  it("migrates if it can, whatever else it might do", () => {
    for (const eviction of ["migrate", "migrate-if-possible"]) {
      const history = story({ vm: vms(1, { ...TINY, eviction }) });
      expect(history.since(T, A)).toEqual(["0 incident of a-01", "0 maintenance of a-01"]);
      expect(history.hostOf("vm-1")).toBe("b-01");
    }
  });

  it("that cannot migrate and must: it stays, and the host is left out of the round", () => {
    const history = story({ vm: vms(1, { ...TINY, migration: "none" }) });
    expect(history.since(T, A)).toEqual(["0 incident of a-01", "0 maintenance of a-01"]);
    expect(history.hostOf("vm-1")).toBe("a-01");
    // Two further tries, five minutes apart, then the next host has its turn.
    expect(history.since(T, /maintenance/)).toEqual(["0 maintenance of a-01", "900 maintenance of b-01"]);
  });

  it("that cannot migrate is restarted elsewhere if it may be", () => {
    const history = story({ vm: vms(1, { ...TINY, migration: "none", eviction: "migrate-if-possible" }) });
    expect(history.since(T, A)).toEqual([
      "0 incident of a-01",
      "0 maintenance of a-01",
      "0 vm-1 lost",
      "0 vm-1 starts on b-01",
      "60 vm-1 runs",
    ]);
  });

  it("is restarted elsewhere though it could migrate where the platform does so", () => {
    const history = story({ vm: vms(1, { ...TINY, eviction: "restart" }) });
    expect(history.since(T, /vm-1 (lost|starts|runs)/)).toEqual([
      "0 vm-1 lost",
      "0 vm-1 starts on b-01",
      "60 vm-1 runs",
    ]);
    expect(history.tables().activity.migrations).toBe(0);
  });

  it("with its disks in the host stays there, evicted or not", () => {
    const history = story({ vm: vms(1, { ...TINY, storage: "local", eviction: "restart" }) });
    expect(history.hostOf("vm-1")).toBe("a-01");
    expect(history.since(T, /vm-1 (lost|starts|runs)/)).toEqual([]);
  });

  it("with a disk that is made anew loses what was on it, and with it its vote until it is replaced", () => {
    const lossOfMajority = (crash: string) =>
      new History({
        horizon: "11d",
        clusters: {
          prod: vsphere({
            hosts: { a: { count: 1 }, b: crashing(1, crash, "1m"), c: { count: 2 } },
            instances: { etcd: vms(3, { ...TINY, storage: "empty", eviction: "restart", apart: "host" }) },
            recovery: { ha: { keepApart: true } },
          }),
        },
        changes: { patches: { to: "prod", first: "10d", every: "100d", takes: "20d" } },
        policies: { quorum: { replacement: "30m", settle: "200ms" } },
        services: { api: { quorum: { etcd: "etcd" } } },
      })
        .run()
        .times(/majority/)
        .map((time) => time - T);
    // etcd-1 runs again after a minute and is a member again after half an hour. b loses etcd-2 before that, or after.
    expect(lossOfMajority("864600s")).toEqual([600]);
    expect(lossOfMajority("866400s")).toEqual([]);
  });
});

describe("the leader of a quorum on a host to be emptied", () => {
  const policies = { quorum: { settle: "200ms" } };
  const patches = { to: "prod", first: "10d", every: "100d", takes: "1h" };
  const leader = (more: Part, changes: Part = { patches: { ...patches, takes: "20d" } }) =>
    new History({
      horizon: "11d",
      clusters: {
        prod: vsphere({
          hosts: { host: { count: 3 } },
          // The first member leads; host 1 is the first to be emptied.
          instances: { etcd: vms(3, { ...TINY, eviction: "restart" }) },
          ...more,
        }),
      },
      changes,
      policies,
      services: { api: { quorum: { etcd: "etcd" } } },
    }).run();

  it("hands over before it is shut down, which nobody notices", () => {
    const history = leader({});
    expect(history.since(T, /etcd-1 (lost|runs)|api/)).toEqual(["0 etcd-1 lost", "60 etcd-1 runs"]);
  });

  it("hands over when its host itself is taken out of service", () => {
    const history = new History({
      horizon: "11d",
      clusters: { prod: vsphere({ hosts: { host: { count: 3 } } }) },
      changes: { patches },
      policies,
      services: { api: { quorum: { etcd: "prod" } } },
    }).run();
    // Each of the three is out for an hour; whoever leads then hands over.
    expect(history.since(T, /maintenance/).length).toBe(3);
    expect(history.since(T, /api|elects/)).toEqual([]);
  });

  it("cannot when it is killed: the others elect", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 2 } };
    const history = leader({ hosts }, {});
    expect(history.since(T, /api/).length).toBe(2);
  });
});
