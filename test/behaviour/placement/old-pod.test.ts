/** Tests that a migrating VM's old pod counts. The right answers follow from KubeVirt's drain-apart-zones. */
import { expect, test } from "vitest";
import { DRAIN, FAIL, hostsAtEnd, replayOf, site } from "./support.ts";

/** Hosts a and b are in zone 1, d is in zone 2, and the hosts in `more` are in zone 3. */
function zoned(platform, db, script, more = {}) {
  const hosts = { a: { in: "zone-1" }, b: { in: "zone-1" }, d: { in: "zone-2" }, ...more };
  const instances = { db: { count: 2, in: { a: 1, d: 1 }, eviction: "migrate", ...db } };
  return site(platform, { hosts, instances }, script, { domains: { zone: 3 } });
}
const APART = { apart: "zone" };

test.each(["kubevirt", "openshift", "kubermatic"])(
  "on %s, a VM cannot migrate within its zone",
  (platform) => {
    const scenario = zoned(platform, APART, DRAIN);
    expect(hostsAtEnd(scenario)["db-1"]).toBe("a");
    expect(replayOf(scenario)).toContain("anti-affinity with the VM's own pod");
  },
);

test("a VM migrates to a zone without any member", () => {
  expect(hostsAtEnd(zoned("kubevirt", APART, DRAIN, { e: { in: "zone-3" } }))["db-1"]).toBe("e");
});

test.each([
  ["a restart after a failure", "kubevirt", APART, FAIL],
  ["a restart by a drain", "kubevirt", { ...APART, eviction: "restart" }, DRAIN],
  ["a migration under a spread rule", "kubevirt", { spread: { over: "zone", strict: true } }, DRAIN],
  ["a migration on OpenStack", "openstack", APART, DRAIN],
])("%s stays within the zone", (_, platform, db, script) => {
  expect(hostsAtEnd(zoned(platform, db, script))["db-1"]).toBe("b");
});

/** Each zone has one member. Host b, the only other host of zone 1, is the busiest. */
function tied(spread) {
  const zones = { a: 1, b: 1, d: 2, e: 2, f: 3, g: 3 };
  const hosts = Object.fromEntries(Object.entries(zones).map(([host, n]) => [host, { in: `zone-${n}` }]));
  const instances = {
    db: { count: 3, in: { a: 1, d: 1, f: 1 }, spread: { over: "zone", ...spread } },
    other: { on: "b", cpu: 8, memory: "64GiB" },
  };
  return site("openshift", { hosts, instances }, DRAIN, { domains: { zone: 3 } });
}

test.each([
  [{}, /[eg]/],
  [{ skew: 1 }, /[eg]/],
  [{ skew: 1, strict: true }, /[eg]/],
  [{ pinned: true }, /b/],
  [{ excludesSelf: true }, /b/],
  [{ strict: true, nodeTaintsPolicy: "Honor" }, /b/],
])("a member with the spread %j migrates to %s", (spread, host) => {
  expect(hostsAtEnd(tied(spread))["db-1"]).toMatch(host);
});
