/** Tests VM-VM affinity. The right answers follow from the source of each platform's policy `affinity`. */
import { describe, expect, test } from "vitest";
import { useImport } from "../../unit/import/imported.ts";
import { rvtools, vm } from "../whatif/vsphere-export.ts";
import { DRAIN, FAIL, hostsAtEnd, replayOf, site, unplacedWarningOf } from "./support.ts";

const { imported } = useImport();

/** The VMs app and db have 40 GiB each. `others` gives the GiB of a VM on each of the hosts b and d. */
function pair(platform, script, others = [1, 1], { db, ...cluster } = {}) {
  const member = { memory: "40GiB", together: "erp" };
  const filler = (on, gib) => ({ on, in: on, memory: `${gib}GiB` });
  const instances = {
    app: member,
    db: { ...member, ...db },
    x: filler("b", others[0]),
    y: filler("d", others[1]),
  };
  const usual = { hosts: { a: {}, b: {}, d: {} }, overcommit: { memory: 1 }, eviction: "migrate" };
  return site(platform, { ...usual, instances, ...cluster }, script);
}
const hostsOfPair = (scenario, replication) => {
  const hosts = hostsAtEnd(scenario, replication);
  return `${hosts["app-1"]} ${hosts["db-1"]}`;
};

describe.each(["vsphere", "proxmox"])("a drain on %s", (platform) => {
  test("moves the VMs to the one host that has room for both", () => {
    expect(hostsOfPair(pair(platform, DRAIN, [60, 40]))).toBe("d d");
    expect(hostsOfPair(pair(platform, DRAIN, [40, 60]))).toBe("b b");
  });

  test("is blocked if each fits somewhere, but not both", () => {
    const scenario = pair(platform, DRAIN, [60, 60]);
    expect(hostsOfPair(scenario)).toBe("a a");
    expect(replayOf(scenario)).toContain("cannot run all VMs that must stay together");
  });

  test("obeys the host affinity of either VM, and moves neither if one cannot migrate", () => {
    expect(hostsOfPair(pair(platform, DRAIN, [1, 20], { db: { in: ["a", "d", { a: 1 }] } }))).toBe("d d");
    expect(hostsOfPair(pair(platform, DRAIN, [1, 1], { db: { migration: "none" } }))).toBe("a a");
  });
});

test("a drain moves the pair before a single VM can take its room", () => {
  const scenario = pair("vsphere", DRAIN, [40, 100]);
  scenario.clusters.c.instances.single = { memory: "20GiB", in: { a: 1 } };
  expect(hostsAtEnd(scenario)).toMatchObject({ "app-1": "b", "db-1": "b", "single-1": "d" });
});

test("a container that a drain restarts follows the VM that migrates", () => {
  expect(hostsOfPair(pair("proxmox", DRAIN, [60, 40], { db: { eviction: "restart" } }))).toBe("d d");
});

test("vSphere HA separates the VMs, and DRS joins them again", () => {
  expect(hostsOfPair(pair("vsphere", FAIL))).toMatch(/^(b d|d b)$/);
  expect(hostsOfPair(pair("vsphere", FAIL, [1, 1], { rebalancing: "drs" }))).toMatch(/^(b b|d d)$/);
  expect(hostsOfPair(pair("vsphere", FAIL, [60, 60], { rebalancing: "drs" }))).toMatch(/^(b d|d b)$/);
});

test.each(["proxmox", "kubevirt"])("after a failure on %s, the second VM follows the first", (platform) => {
  expect(hostsOfPair(pair(platform, FAIL))).toMatch(/^(b b|d d)$/);
  expect(hostsOfPair(pair(platform, FAIL, [60, 60]))).toMatch(/^(undefined [bd]|[bd] undefined)$/);
});

test("on KubeVirt, only a restarting drain moves the VMs", () => {
  expect(hostsOfPair(pair("kubevirt", DRAIN))).toBe("a a");
  expect(hostsOfPair(pair("kubevirt", DRAIN, [1, 1], { eviction: "restart" }))).toMatch(/^(b b|d d)$/);
});

test("on OpenStack, the VMs stay with their host", () => {
  expect(hostsOfPair(pair("openstack", DRAIN))).toBe("a a");
  expect(hostsOfPair(pair("openstack", FAIL))).toBe("undefined undefined");
  expect(hostsOfPair(pair("openstack", [{ ...FAIL[0], for: "2h" }]))).toBe("a a");
});

test("every initial placement puts the VMs on one host", () => {
  const scenario = pair("vsphere", [], [60, 1]);
  for (const name of ["app", "db"]) scenario.clusters.c.instances[name].in = "c";
  const placements = [1, 2, 3, 4, 5, 6, 7, 8].map((replication) => hostsOfPair(scenario, replication));
  expect([...new Set(placements)].sort()).toEqual(["a a", "d d"]);
});

test("VMs that fit no host together get a warning, and a contradiction an error", () => {
  expect(unplacedWarningOf(pair("vsphere", [], [1, 1], { db: { memory: "100GiB" } })).message).toContain(
    "must stay together",
  );
  expect(() => hostsAtEnd(pair("vsphere", [], [1, 1], { db: { count: 2, apart: "host" } }))).toThrow(
    'which "apart" forbids',
  );
});

test("an import omits the affinity of a VM that also has anti-affinity, and says so", async () => {
  const ruled = (name, host, kinds, names) =>
    vm(name, host, { "Cluster rule(s)": kinds, "Cluster rule name(s)": names });
  const app = ruled("app", 1, "Affinity", "erp");
  const plain = await imported(rvtools({ vms: [app, ruled("db", 1, "Affinity", "erp"), vm("web", 2)] }));
  expect(plain.at("clusters.prod.instances.vm-4x16-erp")).toMatchObject({ count: 2, together: "erp" });
  expect(plain.at("gaps.affinity-rules")).toBeUndefined();
  const both = [
    app,
    ruled("db", 1, "Affinity, Anti Affinity", "erp, dbs"),
    ruled("db2", 2, "Anti Affinity", "dbs"),
  ];
  const { model, at } = await imported(rvtools({ vms: both }));
  expect(model.affinityGroups).toBeUndefined();
  expect(at("gaps.affinity-rules")).toBeDefined();
});
