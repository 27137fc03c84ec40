/**
 * Tests outage attribution when several components are down at once, or one is down for several reasons:
 * which recovery phase gets the time, and which incidents are reported.
 */
import { describe, expect, it } from "vitest";
import { chainsOf, phasesOf, type Tables } from "./outage-summaries.ts";
import { crashing, type Fragment, failure, vms, vsphere, withDefaults } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const HOUR = 3600;

/** Runs `script` on plain hosts, of which a service needs `need`, and returns the result tables. */
function runScript(
  need: number,
  hosts: Fragment,
  script: readonly Fragment[],
  domains: Fragment = {},
): Tables {
  return new TestTimeline({
    horizon: "3d",
    only: "script",
    domains,
    clusters: { site: { platform: "plain", hosts } },
    services: { up: { needs: `${need} of site` } },
    script,
  })
    .run()
    .tables();
}

describe("downtime is attributed to the phase nearest to recovery", () => {
  it("so a booting host counts rather than a host under repair, if either host would suffice", () => {
    const tables = runScript(
      1,
      { host: { count: 2, start: "30m", needs: "feed" } },
      [
        { at: "1h", fail: "feed", for: "1h" },
        { at: "1h", fail: "site/host-01", for: "10h" },
      ],
      { feed: {} },
    );
    expect(phasesOf(tables)).toEqual({ repair: HOUR, boot: 0.5 * HOUR });
  });

  it("so a booting host counts rather than the pending detection of its loss", () => {
    const tables = new TestTimeline({
      horizon: "11d",
      domains: { feed: { failures: { loss: failure("10d", "5s") } } },
      clusters: {
        prod: vsphere({
          hosts: withDefaults({ start: "10s" }, { a: { count: 1, needs: "feed" }, b: { count: 2 } }),
          instances: { vm: vms(1) },
        }),
      },
      services: { up: { needs: "vm" } },
    })
      .run()
      .tables();
    // The host has no power for 5 s of the 28 s that detection and preparation would take. It then boots in
    // 10 s, and the VM starts in 60 s.
    expect(phasesOf(tables)).toEqual({ detection: 5, boot: 10 + 60 });
  });
});

it("a lost instance that no host accepts because its volume is down is in the storage phase, not the capacity phase", () => {
  const store = { replicas: 3, witnesses: 0, need: 2, pause: "0s", rebuildAfter: "never", resync: "0s" };
  const tables = new TestTimeline({
    horizon: "11d",
    domains: { feed: { failures: { loss: failure("10d", "1h") } } },
    clusters: {
      prod: vsphere({
        hosts: { a: { count: 2, needs: "feed" }, b: { count: 1 } },
        instances: { vm: vms(1) },
        storage: "vsan",
        policies: { store },
      }),
    },
    services: { up: { needs: "vm" } },
  })
    .run()
    .tables();
  // Detection takes 15 s without heartbeat datastores, and preparation 10 s. Two of three replicas are
  // missing until their hosts regain power after 1 h and have booted for 10 min.
  expect(phasesOf(tables)).toEqual({ detection: 25, storage: HOUR + 600 - 25, boot: 60 });
});

describe("the contributing incidents omit", () => {
  const domains = { tor: { kind: "switch" } };

  it("an old host failure if a switch alone takes down enough hosts", () => {
    const hosts = { a: { count: 1 }, b: { count: 3, needs: "tor" } };
    const script = [
      { at: "1h", fail: "site/a-01", for: "2d" },
      { at: "1d", fail: "tor", for: "1h" },
    ];
    const tables = runScript(2, hosts, script, domains);
    expect(chainsOf(tables)).toEqual(["script tor: tor > b-01 > up"]);
    expect(tables.outages).toMatchObject([{ contributing: 1, start_s: DAY, duration_s: HOUR }]);
  });

  it("the earlier of two host failures if either would suffice together with the switch", () => {
    const hosts = { a: { count: 2 }, b: { count: 3, needs: "tor" }, c: { count: 1 } };
    const script = [
      { at: "1h", fail: "site/a-02", for: "2d" },
      { at: "2h", fail: "site/a-01", for: "2d" },
      { at: "1d", fail: "tor", for: "1h" },
    ];
    // The service needs three of six hosts. The switch leaves three, so one more must be down, and two are.
    const tables = runScript(3, hosts, script, domains);
    expect(chainsOf(tables)).toEqual(["script site/a-01: a-01 > up", "script tor: tor > b-01 > up"]);
    expect(tables.outages).toMatchObject([{ contributing: 2, start_s: DAY, duration_s: HOUR }]);
  });

  it("the later, smaller failure if only the earlier one suffices together with the switch", () => {
    const hosts = {
      a: { count: 2, needs: "feed" },
      b: { count: 1 },
      c: { count: 3, needs: "tor" },
      d: { count: 2 },
    };
    const script = [
      { at: "1h", fail: "feed", for: "2d" },
      { at: "2h", fail: "site/b-01", for: "2d" },
      { at: "1d", fail: "tor", for: "1h" },
    ];
    // The service needs four of eight hosts. The switch leaves five. The host failure takes one, which can be
    // spared, and the feed takes two.
    const tables = runScript(4, hosts, script, { ...domains, feed: {} });
    expect(chainsOf(tables)).toEqual(["script feed: feed > a-01 > up", "script tor: tor > c-01 > up"]);
  });

  it("a second failure at the same instant if the first one suffices", () => {
    const script = [
      { at: "1d", fail: "tor", for: "1h" },
      { at: "1d", fail: "feed", for: "1h" },
    ];
    const hosts = { host: { count: 2, needs: ["feed", "tor"] } };
    const tables = runScript(1, hosts, script, { ...domains, feed: {} });
    expect(chainsOf(tables)).toEqual(["script tor: tor > host-01 > up"]);
  });
});

it("the outage of a quorum that only lacks a leader is attributed to the member that was lost", () => {
  const tables = new TestTimeline({
    horizon: "11d",
    clusters: {
      prod: vsphere({
        hosts: { a: crashing(1, "10d", "1h"), b: { count: 2 } },
        instances: { etcd: vms(3, { apart: "host" }) },
      }),
    },
    policies: { quorum: { electionTimeout: "1s", heartbeat: "100ms", settle: "0s", voteWindow: "0s" } },
    services: { api: { quorum: { etcd: "etcd" } } },
  })
    .run()
    .tables();
  expect(chainsOf(tables)).toEqual(["host crash: a-01 > etcd-1 > etcd > api"]);
  expect(Object.keys(phasesOf(tables))).toEqual(["election"]);
});
