/** Follows RVTools exports to designs that were calculated by hand. */

import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/index.ts";
import { useImport } from "../../unit/import/imported.ts";
import { exportOf, hostsOf } from "../../unit/import/vsphere-export.ts";
import { designOf, rolesOf } from "./designs.ts";

const { textOf, write } = useImport();
const [MIB, GIB] = [2 ** 20, 2 ** 30];
const hosts = (count, columns = {}, cluster = "prod") =>
  hostsOf(cluster, new Array(count).fill(undefined), {
    "# Cores": 32,
    "# Memory": 524_288,
    "CPU usage %": 15,
    ...columns,
  });
const vms = (length, columns = {}, name = "app") =>
  Array.from({ length }, (_, i) => ({
    VM: length > 1 ? name + i : name,
    Powerstate: "poweredOn",
    CPUs: 4,
    Memory: 32_768,
    "In Use MiB": 102_400,
    Path: "[store] a/a.vmx",
    Cluster: "prod",
    Host: `prod${1 + (i % 4)}`,
    ...columns,
  }));
const estateOf = (vHost, vInfo, store = {}) =>
  textOf(
    exportOf(vHost, {
      vInfo: vInfo.flat(),
      vDatastore: [{ Name: "store", Type: "VMFS", "# Hosts": 4, ...store }],
    }),
  );
const rowOf = ({ accounts }, fate, item) => accounts.find((row) => row.fate === fate && row.item === item);

const LARGE = { "In Use MiB": 4_096_000 };

test.each([
  ["Ceph: 85.9 x 3 / 0.85 / 30 is 10.1", "proxmox", { storage: "own" }, 12],
  ["AOS, which is the default: 85.9 x 2 / 0.9 / 30 is 6.4", "nutanix", {}, 8],
  ["the array", "nutanix", { storage: "keep" }, 3],
  [
    "Ceph, without the stopped half",
    "proxmox",
    { storage: "own", changes: { "exported.prod.stopped.keep": false } },
    7,
  ],
])("85.9 TB of running and stopped VMs on %s", async (_, platform, inputs, count) => {
  const text = await estateOf(hosts(4), [
    vms(10, LARGE),
    vms(10, { ...LARGE, Powerstate: "poweredOff" }, "old"),
  ]);
  expect((await designOf(text, platform, { host: { disk: "30TB" }, ...inputs })).hosts).toBe(count);
});

const VSAN = { Type: "vsan", "Capacity MiB": 122_880_000 };
const USED = { "In Use MiB": 3_686_400 };
const MIRRORED = { ...USED, "Total disk capacity MiB": 1_843_200, "Provisioned MiB": 3_686_400 };

test.each([
  ["the provisioned space", MIRRORED, {}],
  ["the provisioned space with snapshots", { ...MIRRORED, "Provisioned MiB": 7_400_000 }, {}],
  ["the datastore's use", USED, { "In Use MiB": 73_728_000 }],
])("vSAN's copies count once if %s shows them", async (_, columns, store) => {
  const text = await estateOf(hosts(6), [vms(20, columns)], { ...VSAN, ...store });
  expect(await designOf(text, "vsphere")).toMatchObject({ hosts: 6, todayFails: [] });
  expect((await designOf(text, "proxmox")).hosts).toBe(8);
});

test("without evidence of copies, today's estate fails the disk check", async () => {
  const { todayFails } = await designOf(await estateOf(hosts(6), [vms(20, USED)], VSAN), "vsphere");
  expect(todayFails).toMatchObject([{ check: "disk", suspect: expect.stringContaining('"disk"') }]);
});

test.each([
  ["True", 7],
  ["False", 10],
])("with HT Active %s, 320 vCPUs need %i OpenStack hosts", async (active, count) => {
  const text = await estateOf(hosts(4, { "# Cores": 16, "HT Active": active }), [
    vms(40, { CPUs: 8, Memory: 8192 }),
  ]);
  expect((await designOf(text, "openstack", { vcpuRatio: 4 })).hosts).toBe(count);
});

test("a standby cluster keeps its hosts, and its idle hosts are not compared", async () => {
  const placeholders = vms(18, { "SRM Placeholder": "True", "In Use MiB": 0, Cluster: "dr", Host: "dr1" });
  const text = await estateOf(
    [...hosts(4), ...hosts(4, {}, "dr")],
    [vms(18, { Memory: 65_536 }), placeholders],
  );
  const design = await designOf(text, "proxmox");
  expect([rolesOf(design), design.services]).toEqual(["4 standby, 4 hypervisor", ["prod-vms"]]);
  expect(rowOf(design, "added", "replicas").data_bytes).toBe(1800 * GIB);
});

test("only real appliances stay behind, with their own data, and licenses count real sockets", async () => {
  const business = ["SRM", "POS-NE-R1", "hcx-claims-db", "nsx-billing"].map((name) => vms(1, {}, name));
  const small = { "In Use MiB": 10_240, Memory: 20_480 };
  const appliances = [
    ...["vcsa01", "m-IX-R1", "m-NE-R1"].map((name) => vms(1, small, name)),
    vms(1, { ...small, "OS according to the VMware Tools": "VMware Photon OS" }, "vr"),
  ];
  const text = await estateOf(hosts(4, { "# CPU": 4 }), [
    ...business,
    ...appliances,
    vms(1, { Template: "True" }, "gold"),
    vms(1, { "In Use MiB": undefined, CPUs: 1 }, "new"),
  ]);
  const design = await designOf(text, "proxmox", {
    sheet: "host: 1 EUR/y\nlicenses: {proxmox: {price: 1 EUR/y, per: core, minimumPerSocket: 16}}",
  });
  expect(design.left_behind.sort()).toEqual(["m-IX-R1", "m-NE-R1", "vcsa01", "vr"]);
  expect(design.licenses).toMatchObject([{ units: 2 * 64 }]);
  expect(rowOf(design, "today", "total")).toMatchObject({
    hosts: 4,
    vms: 10,
    vcpus: 37,
    memory_bytes: 278_528 * MIB,
    data_bytes: 540 * GIB,
  });
  expect(rowOf(design, "design", "total")).toMatchObject({
    hosts: 3,
    vms: 6,
    vcpus: 17,
    memory_bytes: 160 * GIB,
    data_bytes: 500 * GIB + 100e9,
  });
  expect(rowOf(design, "adjusted", "group sizes")).toBeUndefined();
  expect(design.unknown).toMatch(/disk size of 1 VM is unknown.*one moment/);
});

test("an overlay that leaves stopped VMs behind keeps their totals", async () => {
  const [file] = write({
    "scenario.yaml": "include: estate.yaml\nexported: {prod: {stopped: {keep: false}}}",
    "estate.yaml": await estateOf(hosts(4), [vms(2), vms(3, { Powerstate: "poweredOff" }, "old")]),
  });
  expect(loadScenario(file).scenario.exported.prod.stopped).toMatchObject({ count: 3, keep: false });
});

test("the disk to buy is rounded up: 400 GiB at 85 % are 505.3 GB", async () => {
  const { clusters } = await designOf(await estateOf(hosts(4), [vms(4)]), "proxmox", { storage: "own" });
  expect(clusters[0].materials).toMatchObject([{ count: 4, disk_bytes: 506e9 }]);
});

test("a row of sums is no VM, but a VM without a cluster is carried with a warning", async () => {
  const bare = ["Total", "orphan"].map((VM) => ({ VM, CPUs: 8, Memory: 65_536 }));
  const design = await designOf(await estateOf(hosts(4), [vms(2), bare]), "proxmox");
  expect(rowOf(design, "design", "total")).toMatchObject({ vms: 3, vcpus: 16 });
  expect(design.unknown).toContain("the cluster of 1 VM");
});
