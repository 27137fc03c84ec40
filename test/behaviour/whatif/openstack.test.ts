/**
 * Tests each check of OpenStack alone. The right answers follow from the parts of Nova that its table names.
 */
import { expect, test } from "vitest";
import { whatif } from "../../../src/api/whatif.ts";
import { useImport } from "../../unit/import/imported.ts";
import { checksWith, expectAnswer } from "./support.ts";

const { write, imported } = useImport();

/** Returns a server with 4 vCPUs and 16 GiB on the host with the number `host`. */
const server = (name, host, more = {}) => ({
  ...{ ID: name, Name: name, Status: "ACTIVE", Networks: {}, Host: `cmp-${host}`, "Flavor ID": "m" },
  ...more,
});
const flavor = (ID, VCPUs, gib, Properties = {}) => ({ ID, Name: ID, VCPUs, RAM: gib * 1024, Properties });
const group = (Policy, Members, Rules) => ({ groups: [{ ID: "g1", Name: "g1", Policy, Members, Rules }] });
const NEEDS_SSD = { specs: { "aggregate_instance_extra_specs:ssd": "true" } };
const aggregate = (Properties, Hosts = ["cmp-1"]) => ({
  aggregates: [{ Name: "fast", "Availability Zone": null, Hosts, Properties }],
});

/** Returns the lists of a cloud whose hosts have 32 threads and 256 GiB, and the columns in `hosts`. */
function cloud({ hosts = [{}, {}, {}], app = {}, servers = [server("app", 1, app)], specs, ...others }) {
  const lists = {
    hypervisors: hosts.map((more, i) => ({
      ...{ "Hypervisor Hostname": `cmp-${i + 1}`, "Hypervisor Type": "QEMU", State: "up" },
      ...{ vCPUs: 32, "Memory MB": 262_144, ...more },
    })),
    flavors: [flavor("m", 4, 16, specs), flavor("wide", 24, 8), flavor("l", 8, 64), flavor("xl", 8, 112)],
    servers,
    ...others,
  };
  return Object.fromEntries(Object.entries(lists).map(([name, list]) => [`${name}.json`, list]));
}
const ask = (parts, question = { drain: ["cmp-1"] }) => whatif(write(cloud(parts)), question);

const besideIdle = (Status) => ({
  servers: [
    server("app", 1, { "Flavor ID": "l" }),
    ...[2, 2, 3, 3].map((host, i) => server(`idle${i}`, host, { Status, "Flavor ID": "xl" })),
  ],
});
const zoned = (more) => ({
  app: { "Availability Zone": "az1", ...more },
  services: ["az1", "az2", "az2"].map((Zone, i) => ({ Binary: "nova-compute", Host: `cmp-${i + 1}`, Zone })),
});
const wideOn = (...hosts) => ({
  servers: hosts.map((host, i) => server(`vm${i}`, host, { "Flavor ID": "wide" })),
});
const PAIRS = { hosts: [{}, {}], servers: [1, 2, 1, 2].map((host, i) => server(`db${i}`, host)) };
const MEMBERS = PAIRS.servers.map(({ ID }) => ID);
const TOGETHER = { servers: [server("a", 1), server("b", 1)], ...group("affinity", ["a", "b"]) };

test.each([
  ["capacity", "stopped servers count", besideIdle("SHUTOFF")],
  ["capacity", "stopped servers count", besideIdle("SUSPENDED")],
  ["capacity", "too full", besideIdle("PAUSED")],
  ["capacity", "too full", { hosts: [{}, ...[2, 3].map(() => ({ "Memory MB Used": 250_000 }))] }],
  [
    "rules",
    "excluded by the rule g1",
    { ...PAIRS, ...group("anti-affinity", MEMBERS, { max_server_per_host: 2 }) },
  ],
  ["rules", "outside its affinity group g1", TOGETHER],
  [
    "rules",
    "taken by a stopped member",
    {
      hosts: [{}, {}],
      servers: [server("a", 1), server("b", 2, { Status: "SHUTOFF" })],
      ...group("anti-affinity", ["a", "b"]),
    },
  ],
  ["vm-state", "app is in the state VERIFY_RESIZE", { app: { Status: "VERIFY_RESIZE" } }],
  ["vm-state", "app is in the state RESCUE", { app: { Status: "RESCUE" } }],
  ["zones", "outside its zone az1", zoned({ "Pinned Availability Zone": "az1" })],
  ["flavors", "encrypted memory", { specs: { "hw:mem_encryption": "True" } }],
  ["flavors", "passthrough device", { specs: { "pci_passthrough:alias": "a100:1" } }],
  ["width", "lacks the 24 CPU threads", { hosts: [{}, { vCPUs: 16 }], ...wideOn(1) }],
  ["host-state", "Nova cannot live-migrate app", { hosts: [{ State: "down" }, {}, {}] }],
  [
    "capacity",
    "3 other hosts have less memory than the server",
    {
      hosts: [128, 96, 96, 96].map((gib) => ({ "Memory MB": gib * 1024 })),
      servers: ["a", "b"].map((name) => server(name, 1, { "Flavor ID": "xl" })),
    },
  ],
  ["host-state", "not of the hypervisor type QEMU", { hosts: [{}, { "Hypervisor Type": "hyperv" }] }],
])("the check %s blocks a drain: %s", async (check, text, parts) => {
  const answer = await ask(parts);
  expectAnswer(answer, "unsafe", text);
  expect(checksWith(answer, "failed")).toEqual([check]);
});

test.each([
  ["offloaded servers on the targets", besideIdle("SHELVED_OFFLOADED")],
  ["a paused server", { app: { Status: "PAUSED" } }],
  [
    "room under max_server_per_host",
    { ...PAIRS, ...group("anti-affinity", MEMBERS, { max_server_per_host: 4 }) },
  ],
  ["a soft affinity", { ...TOGETHER, ...group("soft-affinity", ["a", "b"]) }],
  ["a server that is not pinned to its zone", zoned({ "Pinned Availability Zone": null })],
  ["an aggregate without properties", aggregate({})],
  ["another host in the same aggregate", aggregate({ ssd: "true" }, ["cmp-1", "cmp-3"])],
  ["an aggregate whose property the flavor does not ask for", aggregate({ ssd: "true" })],
  [
    "another host with the property that the flavor asks for",
    { ...aggregate({ ssd: "true" }, ["cmp-1", "cmp-3"]), ...NEEDS_SSD },
  ],
  ["the ratio of vCPUs that another host has now", wideOn(1, 2, 2, 2, 3, 3)],
])("a drain is safe with %s", async (_, parts) => {
  expectAnswer(await ask(parts), "safe");
});

test.each([
  [
    "capacity",
    'above 3.75 for vCPUs, which "openstack resource provider inventory list"',
    wideOn(1, ...Array(5).fill(2), ...Array(5).fill(3)),
  ],
  [
    "capacity",
    "and 1.32 for memory",
    { servers: [1, 2, 2, 2, 3, 3, 3].map((host, i) => server(`vm${i}`, host, { "Flavor ID": "xl" })) },
  ],
  ["zones", "unless it may leave its zone", zoned()],
  ["aggregates", "not in the same host aggregates, unless", aggregate({ filter_tenant_id: "t1" })],
  ["aggregates", "lack the aggregate property ssd=true", { ...aggregate({ ssd: "true" }), ...NEEDS_SSD }],
  ["vm-state", "app is busy (image_uploading)", { app: { "Task State": "image_uploading" } }],
  ["vm-state", "app is busy (REBOOT)", { app: { Status: "REBOOT" } }],
  ["vm-state", "app is in the state ERROR", { app: { Status: "ERROR" } }],
  ["flavors", "app has a vTPM", { specs: { "hw:tpm_version": "2.0" } }],
])("the check %s is undecided: %s", async (check, text, parts) => {
  const answer = await ask(parts);
  expectAnswer(answer, "unknown", text);
  expect(checksWith(answer, "undecided")).toEqual([check]);
});

test("a soft anti-affinity that a drain breaks is named", async () => {
  const parts = {
    hosts: [{}, {}],
    servers: [server("a", 1), server("b", 2)],
    ...group("soft-anti-affinity", ["a", "b"]),
  };
  expectAnswer(await ask(parts), "safe", "The rule g1 no longer keeps a and b apart.");
});

test("a failure says that nothing is known to evacuate the server", async () => {
  expectAnswer(await ask({}, { fail: ["cmp-1"] }), "unsafe", "do not show Masakari");
});

test("the assumed places of the controllers do not make the loss of a zone unsafe", async () => {
  const services = ["az1", "az2", "az2"].map((Zone, i) => ({
    Binary: "nova-compute",
    Host: `cmp-${i + 1}`,
    Zone,
  }));
  const answer = await ask({ services, servers: [server("app", 2)] }, { fail: ["az1"] });
  expectAnswer(answer, "unknown", "unless the controllers are elsewhere than assumed");
});

test("an empty list counts as the input of a check if its name says what it lists", async () => {
  const missing = async (parts) => checksWith(await ask(parts), "no input").includes("rules");
  expect([await missing({}), await missing({ groups: [] })]).toEqual([true, false]);
});

test("the estate confines an affinity group to its host, and an unpinned server to no zone", async () => {
  expect((await imported(cloud(TOGETHER))).at("clusters.cloud.instances.vm-4x16.in.0")).toBe("cmp-1");
  const zoneOf = async (pinned) =>
    (await imported(cloud(zoned({ "Pinned Availability Zone": pinned })))).at(
      "clusters.cloud.instances.vm-4x16-az1",
    );
  expect([(await zoneOf("az1")).in, (await zoneOf(null)).in]).toEqual(["az1", { az1: 1 }]);
});

test("a stopped server stays on its host, and is listed", async () => {
  expectAnswer(
    await ask({ servers: [server("app", 2), server("idle", 1, { Status: "SUSPENDED" })] }),
    "safe",
    "nobody can start idle",
  );
});

test.each([
  ["first", "second"],
  ["second", "first"],
])("the outcome for a large server %s and a small one %s depends on their order", async (large, small) => {
  // The small server can take the only room for the large one.
  const parts = {
    hosts: [{}, ...[120, 70].map((gib) => ({ "Memory MB": 1024 * gib }))],
    servers: [server(large, 1, { "Flavor ID": "xl" }), server(small, 1, { "Flavor ID": "l" })],
  };
  expectAnswer(await ask(parts), "unknown", "unless the VMs that fit on the fewest hosts move first");
  const { findings } = await ask(parts, { fail: ["cmp-1"] });
  expect(findings.filter(({ kind }) => kind === "stranded")).toMatchObject([
    { subject: large, sometimes: true },
  ]);
});

// The form is that of ListInventory in osc-placement.
const inventory = (cpuRatio, { memoryRatio = 1, reservedCpu = 0, reservedMib = 512 } = {}) =>
  [
    { resource_class: "VCPU", allocation_ratio: cpuRatio, reserved: reservedCpu, total: 32 },
    { resource_class: "MEMORY_MB", allocation_ratio: memoryRatio, reserved: reservedMib, total: 262_144 },
  ].map((row) => ({ ...row, min_unit: 1, max_unit: row.total, step_size: 1 }));
const TWO_WIDE = { hosts: [{}, {}], ...wideOn(1, 2) };
const THREE_LARGE = {
  hosts: [{}, {}],
  servers: [1, 2, 2].map((host, i) => server(`vm${i}`, host, { "Flavor ID": "xl" })),
};

test.each([
  ["no inventory", "unknown", TWO_WIDE],
  ["a ratio of 1.5", "safe", { ...TWO_WIDE, "inventory-cmp-2": inventory(1.5) }],
  ["a ratio of 1.4", "unsafe", { ...TWO_WIDE, "inventory-cmp-2": inventory(1.4), "cmp-1": inventory(16) }],
  ["a reserved thread", "unsafe", { ...TWO_WIDE, "cmp-2": inventory(1.5, { reservedCpu: 1 }) }],
  ["only the source's inventory", "unknown", { ...TWO_WIDE, "cmp-1": inventory(16) }],
  ["the inventory of another host", "unknown", { ...TWO_WIDE, "cmp-22": inventory(16) }],
  ["equal inventories for all hosts", "safe", { ...TWO_WIDE, all: [...inventory(2), ...inventory(2)] }],
  ["unequal inventories without names", "unknown", { ...TWO_WIDE, all: [...inventory(2), ...inventory(1)] }],
  [
    "a file with the provider's ID",
    "safe",
    { ...TWO_WIDE, hosts: [{}, { ID: "ab-12" }], "ab-12": inventory(2) },
  ],
  ["no sign of memory overcommitment", "unsafe", THREE_LARGE],
  ["a memory ratio of 1.5", "safe", { ...THREE_LARGE, "cmp-2": inventory(1, { memoryRatio: 1.5 }) }],
  [
    "a memory ratio and a large reserve",
    "unsafe",
    { ...THREE_LARGE, "cmp-2": inventory(1, { memoryRatio: 1.5, reservedMib: 33_000 }) },
  ],
])("a drain that needs overcommitment, with %s, is %s", async (_, verdict, parts) => {
  expectAnswer(await ask(parts), verdict);
});

test.each([
  [1, 20, "safe"],
  [1, 19, "unsafe"],
  [2, 40, "safe"],
  [2, 39, "unknown"],
])("a drain of %i servers of 20 GiB to a host with %i GiB of DISK_GB is %s", async (count, free, verdict) => {
  const row = { resource_class: "DISK_GB", allocation_ratio: 2, reserved: 10, total: 110, used: 200 - free };
  const parts = {
    hosts: [{}, {}],
    servers: Array.from({ length: count }, (_, i) => server(`vm${i}`, 1, { "Image ID": "debian" })),
    flavors: [{ ...flavor("m", 4, 16), Disk: 20 }],
    "cmp-2": [...inventory(1), row],
  };
  expectAnswer(await ask(parts), verdict, verdict === "safe" ? "" : "short of DISK_GB");
});

test("an import takes the ratios and the reserves from the inventories", async () => {
  const each = inventory(3, { memoryRatio: 1.2, reservedCpu: 2, reservedMib: 8192 });
  const { at } = await imported(cloud({ ...TWO_WIDE, "cmp-1": each, "cmp-2": each }));
  expect(at("clusters.cloud.overcommit")).toEqual({ cpu: 3, memory: 1.2 });
  expect(at("clusters.cloud.hosts.host-32x256.reserved")).toEqual({ cpu: 2, memory: "8GiB" });
});

test("a slow response is a long outage, and the answer states the assumed response time", async () => {
  const { findings } = await ask({}, { fail: ["cmp-1"] });
  expect(findings).toMatchObject([{ subject: "app", text: expect.stringContaining("is 1 h, or over 8 h") }]);
  expect(findings[0].down_max_s).toBeGreaterThan(6 * 3600);
});

test.each([
  ["State", { hosts: [{}, { State: "degraded" }, {}] }],
  ["Policy", { servers: [server("a", 1), server("b", 2)], ...group("rack-anti-affinity", ["a", "b"]) }],
])("an unknown %s makes a drain unknown", async (field, parts) => {
  expectAnswer(await ask(parts), "unknown", `in "${field}"`);
});

test("a lack of memory at an assumed ratio names the export that has the ratio", async () => {
  const { findings } = await ask(THREE_LARGE);
  expect(findings[0].text).toContain('not overcommitted, which "openstack resource provider inventory list"');
});

test.each([
  ["booted from a volume", "N/A (booted from volume)", false, "safe"],
  ["booted from an image", "debian", false, "unknown"],
  ["a worker node that was booted from an image", "debian", true, "safe"],
])("a server that is %s may lose its disk with its host: %#", async (_, Image, isNode, verdict) => {
  const files = cloud({ app: { Image }, flavors: [{ ...flavor("m", 4, 16), Disk: 40 }] });
  const nodes = isNode && { "nodes.json": { kind: "Node", metadata: { name: "app" } } };
  const answer = await whatif(write({ ...files, ...nodes }), { fail: ["cmp-1"], tolerate: "100h" });
  expectAnswer(answer, verdict, verdict === "safe" ? "" : "--ignore assumed-shared-disks");
});
