/** What breaks on day 10 without anybody knowing, is tested every 15 days, and is needed on day 12. */
import { expect, test } from "vitest";
import { DAY, History } from "./history.ts";
import { type Part, vms, vsphere } from "./story.ts";

const broken = (tested = "15d") => ({ failures: { dead: { lifetime: "10d", tested, repair: "2h" } } });

function outagesOf(story: Part): string[] {
  const { outages } = new History({ horizon: "19d", ...story }).run().tables();
  return outages.map(
    ({ start_s, duration_s }) => `day ${Math.floor(start_s / DAY)}: ${Math.round(duration_s / 60)} min`,
  );
}

const fed = (name: string, standby: Part, script: Part = { at: "12d", fail: "feed-a", for: "5h" }) =>
  outagesOf({
    domains: { "feed-a": {}, [name]: standby },
    clusters: { c: { platform: "plain", hosts: { host: { needs: `1 of feed-a + ${name}` } } } },
    services: { shop: { needs: "host" } },
    script: [script],
  });

test("a standby feed is repaired from the need on, or from an earlier test", () => {
  expect(fed("feed-b", broken())).toEqual(["day 12: 120 min"]);
  expect(fed("feed-b", broken("11d"))).toEqual([]);
});

test("what fails while it carries the load is not hidden", () => {
  expect(fed("feed-b", broken(), { at: "9d", fail: "feed-a", for: "5d" })).toEqual(["day 10: 120 min"]);
});

test("a battery that is dead, dies meanwhile, or fails on demand, carries no longer", () => {
  const lasts = "6h";
  expect(fed("battery", { lasts })).toEqual([]);
  expect(fed("battery", { lasts, ...broken() })).toEqual(["day 12: 300 min"]);
  expect(fed("battery", { lasts, ...broken() }, { at: "9d20h", fail: "feed-a", for: "5h" })).toEqual([
    "day 10: 60 min",
  ]);
  const failures = { flat: { chance: "100%", repair: "1d" } };
  expect(fed("battery", { lasts, needs: "feed-a", failures })).toEqual(["day 12: 300 min"]);
});

test("a witness is missed with the majority", () => {
  expect(
    outagesOf({
      domains: { witness: broken() },
      clusters: { c: { platform: "plain", hosts: { host: { count: 2 } } } },
      services: { api: { quorum: { corosync: ["host", "witness"] } } },
      script: [{ at: "12d", fail: "host-01", for: "1d" }],
      policies: { quorum: { patience: "never" } },
    }),
  ).toEqual(["day 12: 120 min"]);
});

test("a spare host is missed when there is no room", () => {
  expect(
    outagesOf({
      clusters: {
        c: vsphere({
          hosts: { small: { memory: "4GiB" }, used: {}, spare: broken() },
          instances: { vm: vms(1, { reserved: { memory: "8GiB" } }) },
        }),
      },
      services: { shop: { needs: "vm" } },
      script: [{ at: "12d", fail: "used", for: "1d" }],
    }),
  ).toEqual(["day 12: 122 min"]); // Found dead in some 30 s, 2 h of repair, 1 min to start.
});

test.each([
  [{}, 30],
  [broken(), 150],
  // Tried again each hour.
  [{ failures: { dead: { ...broken().failures.dead, repair: "10m" } } }, 90],
])("a restore needs a backup that works", (backup, minutes) => {
  expect(
    outagesOf({
      domains: { backup },
      clusters: { c: { platform: "plain", hosts: { host: {} } } },
      services: { api: { quorum: { etcd: "host" }, rebuild: "30m" } },
      script: [{ at: "12d", fail: "host", for: "1m", effect: "destroyed" }],
    }),
  ).toEqual([`day 12: ${minutes} min`]);
});

test("a path for failover is down until it is tested, or a service in use misses it", () => {
  const story = (script: readonly Part[]) => ({
    clusters: { c: { platform: "plain", hosts: { here: {}, there: {} } } },
    services: {
      failover: { needs: "there", standby: true, ...broken() },
      shop: { needs: "1 of here + failover" },
    },
    script,
  });
  expect(outagesOf(story([{ at: "12d", fail: "there", for: "1d" }]))).toEqual(["day 10: 7320 min"]);
  expect(outagesOf(story([{ at: "12d", fail: "here", for: "1d" }]))).toEqual([
    "day 10: 3000 min",
    "day 12: 120 min",
  ]);
});

test("a generator that a service needs starts once, or fails to; a script can fail the service itself", () => {
  const story = (failures: Part) => ({
    domains: { feed: { count: 2 }, generator: { start: "1m", failures } },
    clusters: { c: { platform: "plain", hosts: { host: {} } } },
    services: { power: { needs: "1 of feed + generator" } },
    script: [
      { at: "1d", fail: "feed-1", for: "5h" },
      { at: "25h", fail: "feed-2", for: "5h" },
      { at: "3d", fail: "power", for: "5m" },
    ],
  });
  expect(outagesOf(story({}))).toEqual(["day 3: 5 min"]);
  expect(outagesOf(story({ dead: { chance: "100%", repair: "3h" } }))).toEqual([
    "day 1: 120 min",
    "day 3: 5 min",
  ]);
});
