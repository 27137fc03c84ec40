/** Tests each check of vSphere alone. The right answers follow from the faults that its table names. */
import { describe, expect, test } from "vitest";
import { whatif, whatifTable } from "../../../src/api/whatif.ts";
import { useImport } from "../../unit/import/imported.ts";
import { checksWith, expectAnswer, reportOf, textsOf } from "./support.ts";
import { datastore, rvtools, vm } from "./vsphere-export.ts";

const { write, imported } = useImport();
const ask = (parts, question = { drain: ["esx-1"] }, more = {}) =>
  whatif(write({ ...rvtools(parts), ...more }), question);

const LOCAL = [datastore("local1", [1])];
const IN_MAINTENANCE = { "in Maintenance Mode": "True" };
const disk = (more) => ({ VM: "app", Disk: "Hard disk 1", Path: "[san] app/app.vmdk", ...more });
const drive = (type, more) => ({ vCD: [{ VM: "app", Connected: "True", "Device Type": type, ...more }] });
const adapter = (more) => [{ VM: "app", Network: "dmz", Switch: "sw", Connected: "True", ...more }];
const portGroup = (host, name = "dmz") => ({ Host: `esx-${host}`, "Port Group": name, Switch: "sw" });
const uplink = (name) => [{ Host: "esx-1", "Network Device": "vmnic0", Speed: 10_000, Switch: name }];
const each = (column, ...values) => ({ hosts: values.map((value) => ({ [column]: value })) });
const NEWER_CPU = each("Max EVC", "intel-icelake", "intel-broadwell", "intel-broadwell");
const requiring = (mode) => ({ app: { "min Required EVC Mode Key": mode } });
const RELEASES = each("ESX Version", "VMware ESXi 8.0.2", "VMware ESXi 7.0.3", "VMware ESXi 7.0.3");
const small = (more) => ({ hosts: [{}, ...[2, 3].map(() => ({ "# Cores": 16, ...more }))] });
const ruled = (kind) => ({ "Cluster rule(s)": kind, "Cluster rule name(s)": "pair" });

const SECOND_DISK = { datastores: LOCAL, vDisk: [disk(), disk({ Path: "[local1] app/app_1.vmdk" })] };
const LOCAL_IMAGE = { datastores: LOCAL, ...drive("ISO [local1] iso/setup.iso") };

test.each([
  [
    "datastores",
    "2 other hosts lack its datastore lun7, 1 is in maintenance",
    {
      hosts: [{}, IN_MAINTENANCE, {}, {}],
      app: { Path: "[lun7] a.vmx" },
      datastores: [datastore("lun7", [1, 2])],
    },
  ],
  ["disks", "lack its datastore local1", SECOND_DISK],
  ["media", "has a connected image on local1", LOCAL_IMAGE],
  ["media", "connected to a client device", drive("Remote ATAPI")],
  ["media", "a drive of its host", drive("ATAPI CD/DVD drive 0")],
  ["media", "VMware Tools", drive("ISO [] /usr/lib/vmware/isoimages/linux.iso")],
  [
    "networks",
    "lack its port group dmz",
    { vNetwork: adapter(), vPort: [portGroup(1), portGroup(2, "lan")] },
  ],
  [
    "networks",
    "not in its distributed switch sw",
    {
      vNetwork: adapter({ Connected: "False" }),
      dvSwitch: [{ Switch: "sw", "Host members": "esx-1, esx-9" }],
    },
  ],
  [
    "uplinks",
    "whose switch has no uplink",
    { vNetwork: adapter(), vPort: [1, 2, 3].map((host) => portGroup(host)), vNIC: uplink("other") },
  ],
  ["shared-buses", "virtual bus sharing", { vDisk: [disk({ "Shared Bus": "virtualSharing" })] }],
  ["cpu", "lack the CPU features of intel-icelake", { ...NEWER_CPU, ...requiring("intel-icelake") }],
  ["cpu", "lack an Intel CPU", each("CPU Model", "Intel(R) Xeon(R)", "AMD EPYC 7543", "AMD EPYC 7543")],
  ["hardware-version", "hardware version 21", { ...RELEASES, app: { "HW version": 21 } }],
  ["migration", "on a host without vMotion support", each("VMotion support", "False", "True", "True")],
  ["migration", "no other host with vMotion support", each("VMotion support", "True", "False", "False")],
  ["width", "lack the 48 CPU threads", { ...small(), app: { CPUs: 48 } }],
  ["width", "lack the 24 CPU threads", { ...small({ "HT Active": "False" }), app: { CPUs: 24 } }],
  [
    "host-state",
    "1 other host is disconnected",
    { hosts: [{}, {}], vms: [vm("app", 1), vm("web", 2, { "Connection state": "disconnected" })] },
  ],
])("the check %s blocks a drain: %s", async (check, text, parts) => {
  const answer = await ask(parts);
  expectAnswer(answer, "unsafe", text);
  expect(textsOf(answer, "blocked")).toEqual([expect.stringMatching(/^app /)]);
  expect(checksWith(answer, "failed")).toContain(check);
});

test.each([
  [
    "a datastore that one other host mounts",
    { app: { Path: "[lun7] a.vmx" }, datastores: [datastore("lun7", [1, 3])] },
  ],
  [
    "a disconnected local image",
    { datastores: LOCAL, ...drive("ISO [local1] a.iso", { Connected: "False" }) },
  ],
  ["an image on shared storage", drive("ISO [san] a.iso")],
  ["a disconnected port group", { vNetwork: adapter({ Connected: "False" }), vPort: [portGroup(1)] }],
  [
    "a port group with an uplink",
    { vNetwork: adapter(), vPort: [portGroup(1), portGroup(3)], vNIC: uplink("sw") },
  ],
  ["physical bus sharing", { vDisk: [disk({ "Shared Bus": "physicalSharing" })] }],
  ["an old EVC mode on a new host", { ...NEWER_CPU, ...requiring("intel-haswell") }],
  ["an old hardware version on a new host", { ...RELEASES, app: { "HW version": "vmx-19" } }],
  ["more vCPUs than cores, but enough threads", { ...small(), app: { CPUs: 32 } }],
  [
    "a doubt about a VM on another host",
    { vms: [vm("app", 1), vm("web", 2, { "Fixed Passthru HotPlug": "True" })] },
  ],
])("a drain is safe with %s", async (_, parts) => {
  expectAnswer(await ask(parts), "safe");
});

test.each([
  ["vm-state", "app permits hot plugging", { app: { "Fixed Passthru HotPlug": "True" } }],
  ["usb", "app has a connected USB device", { vUSB: [{ VM: "app", Connected: "True" }] }],
  ["disks", "app has a raw device mapping", { vDisk: [disk({ Raw: "True" })] }],
  ["disks", "that the vDisk sheet omits", { app: { Disks: 1 }, vDisk: [disk({ VM: "web" })] }],
  ["networks", "that the vNetwork sheet omits", { app: { NICs: 1 }, vNetwork: adapter({ VM: "web" }) }],
  ["media", "whose medium the export does not give", drive("")],
  [
    "datastores",
    "does not say which 2 hosts mount it",
    { app: { Path: "[lun7] a.vmx" }, datastores: [datastore("lun7", [1, 2], { Hosts: "" })] },
  ],
  [
    "datastores",
    "which is not accessible",
    { app: { Path: "[nfs] a.vmx" }, datastores: [datastore("nfs", [1, 2, 3], { Accessible: "False" })] },
  ],
  ["cpu", "unless the VM uses only CPU features that those hosts have", NEWER_CPU],
  ["cpu", "the exports are inconsistent", { ...NEWER_CPU, ...requiring("intel-sapphirerapids") }],
  ["width", "unless the hosts use hyperthreading", { ...small({ "HT Active": "" }), app: { CPUs: 24 } }],
  ["host-state", "Only 2 of the 3 hosts", { cluster: { numEffectiveHosts: 2 } }],
  ["inventory", "has 4 hosts, but the export lists only 3", { cluster: { NumHosts: 4 } }],
  ["inventory", "esx-1 runs 5 VMs", each("# VMs", 5, 1, 0)],
  ["admission", "failover level", { hosts: [{}, {}], cluster: { AdmissionControlEnabled: "True" } }],
  [
    "rules",
    "dc-1 has nowhere to run: 1 other host is excluded by the rule pair, unless",
    { hosts: [{}, {}], vms: [1, 2].map((n) => vm(`dc-${n}`, n, ruled("Anti Affinity"))) },
  ],
])("the check %s is undecided: %s", async (check, text, parts) => {
  const answer = await ask(parts);
  expectAnswer(answer, "unknown", text);
  expect(checksWith(answer, "undecided")).toEqual([check]);
});

test("a drain that may be blocked is not said to finish", async () => {
  for (const parts of [NEWER_CPU, { vDisk: [disk({ Raw: "True" })] }])
    expect((await ask(parts)).drains).toMatchObject([{ finishes: false, undecided: true, duration_s: null }]);
});

describe("an overcommitted cluster", () => {
  /** Nine VMs of 64 GiB, which use `gib` each. The two remaining hosts have 512 GiB. */
  const vms = Array.from({ length: 9 }, (_, i) => vm(`vm${i}`, 1 + (i % 3), { Memory: 65_536 }));
  const consuming = (gib) => ({
    vms,
    vMemory: vms.map(({ VM }) => ({ VM, "Size MiB": 65_536, Consumed: gib * 1024, Reservation: 0 })),
  });

  // One host gets five VMs.
  test.each([
    [16, "safe", ""],
    [45, "safe", ""],
    [48, "unknown", "unless a host may use more than 90 % of its memory"],
    [52, "unsafe", "too full by real memory use"],
  ])("whose VMs use %s GiB each is %s", async (gib, verdict, text) => {
    expectAnswer(await ask(consuming(gib)), verdict, text);
  });

  test.each([
    [22, "safe"],
    [70, "unsafe"],
  ])("whose hosts use %s percent of their memory is %s", async (percent, verdict) => {
    expectAnswer(await ask({ vms, ...each("Memory usage %", percent, percent, percent) }), verdict);
  });

  test("counts the use of a host that its listed VMs do not explain", async () => {
    expectAnswer(await ask({ app: { Memory: 65_536 }, ...each("Memory usage %", 25, 85, 85) }), "unsafe");
  });

  test("moves its largest VM first", async () => {
    const small = Array.from({ length: 8 }, (_, i) => vm(`small${i}`, 1, { Memory: 12_288 }));
    const vms = [vm("large", 1, { Memory: 120_000 }), ...small];
    const others = [2, 3].map((host) => vm(`other${host}`, host, { Memory: 120_000 }));
    expectAnswer(await ask({ vms: [...vms, ...others] }), "safe");
  });
});

describe("VMs that must stay together", () => {
  const pair = (mib) => ["app", "db"].map((name) => vm(name, 1, { ...ruled("Affinity"), Memory: mib }));

  test("move to one host", async () => {
    const lostWith = async (host) =>
      textsOf(await ask({ vms: pair(16_384) }, { drain: ["esx-1"], fail: [host] }), "interrupted").length;
    // A finding lists the VMs that any seed loses, and without the rule each seed would lose exactly one.
    for (const host of ["esx-2", "esx-3"]) expect([0, 2]).toContain(await lostWith(host));
    const withOneTarget = { vms: [...pair(16_384), vm("web", 3, { Memory: 8192 })] };
    const { findings } = await ask(withOneTarget, { drain: ["esx-1"], fail: ["esx-3"] });
    expect(findings.map(({ subject }) => subject)).toEqual(["web"]);
  });

  test("may block a drain if each fits somewhere, but not both", async () => {
    const others = [2, 3].map((host) => vm(`other${host}`, host, { Memory: 131_072 }));
    expectAnswer(await ask({ vms: [...pair(100_000), ...others] }), "unknown", "must move with");
  });
});

describe("a finding", () => {
  test.each([
    [{ "DRS enabled": "False" }, "DRS is off in prod, so the drain waits until someone migrates app."],
    [{ "DRS default VM behavior": "manual" }, "DRS is manual in prod"],
    [{ "DRS default VM behavior": "partiallyAutomated" }, "DRS is only partially automated in prod"],
  ])("says that nothing moves by itself with %j", async (cluster, text) => {
    const answer = await ask({ cluster });
    expectAnswer(answer, "safe", text);
    expect(answer.drains[0].manual).toBe(true);
  });

  test("names a VM for which DRS is off", async () => {
    const drsVmConfig = [{ key: { value: "app" }, enabled: false }];
    const val = { dasConfig: { enabled: true }, drsConfig: { enabled: true }, drsVmConfig };
    const answer = await ask({}, undefined, { "prod.json": [{ name: "configurationEx", val }] });
    expectAnswer(
      answer,
      "safe",
      "DRS is off by a VM override, so the drain waits until someone migrates app.",
    );
  });

  test.each([
    [{ cluster: { "HA enabled": "False" } }, "HA is off in its cluster"],
    [{ app: { "HA Restart Priority": "disabled" } }, "It has no HA"],
  ])("says that HA is off with %j", async (parts, text) => {
    expectAnswer(await ask(parts, { fail: ["esx-1"] }), "unsafe", text);
  });
});

describe("vSAN", () => {
  const onHosts = (count) => {
    const numbers = Array.from({ length: count }, (_, i) => i + 1);
    return {
      hosts: numbers.map(() => ({})),
      vms: numbers.flatMap((n) => ["a", "b", "c"].map((x) => vm(`vm${n}${x}`, n, { Path: "[vsan] a.vmx" }))),
      datastores: [datastore("vsan", numbers, { Type: "vsan" })],
    };
  };

  test("only pauses the VMs of the hosts that have not failed", async () => {
    const answer = await ask(onHosts(4), { fail: ["esx-1"] });
    const down = answer.findings.filter(({ kind }) => kind === "interrupted").map(({ subject }) => subject);
    expect(down.sort()).toEqual(["vm1a", "vm1b", "vm1c"]);
    expect(reportOf(answer)).toContain("The datastore pauses the disks");
  });

  // A mirror with a witness needs two of its three hosts.
  test.each([
    [6, 2, [true, true]],
    [4, 2, [true, true]],
    [3, 2, [true, false]],
    [4, 3, [true, true, false]],
  ])("on %s hosts ends %s drains as %j", async (hosts, drains, finishes) => {
    const answer = await ask(onHosts(hosts), { drain: ["esx-1", "esx-2", "esx-3"].slice(0, drains) });
    expect(answer.drains.map((drain) => drain.finishes)).toEqual(finishes);
    expectAnswer(answer, finishes.includes(false) ? "unsafe" : "safe");
  });
});

describe("a failed datastore", () => {
  test.each([
    ["san", ["app", "web"]],
    ["local1", ["app"]],
    ["spare", []],
  ])("%s stops the VMs %j", async (name, vms) => {
    const parts = { ...SECOND_DISK, datastores: [...LOCAL, datastore("spare", [1, 2, 3])] };
    const { findings } = await ask(parts, { fail: [name] });
    expect(findings.map(({ subject, down_s }) => [subject, down_s])).toEqual(vms.map((each) => [each, null]));
  });

  test("does not hide a host of the same name", async () => {
    const parts = { app: { Path: "[esx-1] a.vmx" }, datastores: [datastore("esx-1", [1])] };
    expectAnswer(await ask(parts), "unsafe", "app has a local disk");
  });
});

describe("a rack", () => {
  const racks = (first) => ({ "racks.csv": `host,rack\n${first},r1\nesx-2,r2\nesx-3,r1\n` });
  const vms = [vm("app", 1)];

  test("is unknown if a host has no location, and names the row that matches no host", async () => {
    const answer = await ask({ vms }, { fail: ["r1"] }, racks("esx-01"));
    expectAnswer(answer, "unknown", "no rack for esx-1, which may belong to r1. No host matches esx-01");
  });

  test("does not make a question about a host unknown", async () => {
    expectAnswer(await ask({ vms }, { drain: ["esx-1"] }, racks("esx-01")), "safe");
  });

  test("is safe to lose if the host is known to be in another room", async () => {
    const rooms = { "racks.csv": "host,room,rack\nesx-1,b,\nesx-2,a,r2\nesx-3,a,r1\n" };
    expectAnswer(await ask({ vms }, { fail: ["r1"] }, rooms), "safe");
  });
});

describe("a check without its input", () => {
  const COMPLETE = {
    hosts: [1, 2, 3].map(() => ({
      "in Maintenance Mode": "False",
      "Max EVC": "intel-icelake",
      "Memory usage %": 10,
      "VMotion support": "True",
      "ESX Version": "8.0.2",
    })),
    vms: [
      vm("app", 1, {
        "Connection state": "connected",
        "FT State": "",
        "HW version": 21,
        ...ruled(""),
        "Cluster rule name(s)": "",
      }),
    ],
    cluster: { AdmissionControlEnabled: "False" },
    vDisk: [disk({ "Shared Bus": "noSharing" })],
    ...drive("Remote ATAPI", { Connected: "False" }),
    vUSB: [],
    vNetwork: adapter(),
    dvSwitch: [{ Switch: "sw", "Host members": "esx-1, esx-2, esx-3" }],
  };
  const govc = { "prod.json": [{ name: "configurationEx", val: { dasConfig: {}, drsConfig: {} } }] };
  const strict = { drain: ["esx-1"], strict: true };

  test("leaves a verdict safe, unless the question is strict", async () => {
    const answer = await ask({});
    expect([answer.verdict, checksWith(answer, "no input")]).toEqual([
      "safe",
      expect.arrayContaining(["media"]),
    ]);
    expectAnswer(await ask({}, strict), "unknown", "The check of CD drives lacks its input (vCD).");
  });

  test("comes with both counts if a host reports more running VMs than are listed", async () => {
    const parts = {
      ...each("# VMs", 2, 0, 0),
      vms: [vm("app", 1), vm("off", 1, { Powerstate: "poweredOff" })],
    };
    expectAnswer(
      await ask(parts),
      "safe",
      "esx-1 reports 2 VMs, but the vInfo sheet lists only 1 as running",
    );
    expectAnswer(await ask(parts, strict), "unknown", "The check of unlisted VMs lacks its input");
  });

  test("does not exist in a complete export", async () => {
    const parts = { ...COMPLETE, vUSB: [{ VM: "other", Powerstate: "poweredOff", Connected: "True" }] };
    expectAnswer(await ask(parts, strict, govc), "safe");
  });

  test("does not count if it cannot change a failure", async () => {
    expect((await ask({}, { fail: ["esx-3"] })).checks.map(({ name }) => name)).not.toContain("media");
  });

  test("makes the rows of a strict table unknown", async () => {
    const { rows, checks } = await whatifTable(write(rvtools()), undefined, { strict: true });
    expect([rows.map(({ drain }) => drain.verdict), checks.length > 10]).toEqual([
      Array(3).fill("unknown"),
      true,
    ]);
  });
});

describe.each([
  ["an image", { datastores: [datastore("iso", [1, 2])], ...drive("ISO [iso] a.iso") }],
  ["vMotion support", each("VMotion support", "True", "True", "False")],
])("a host that lacks only %s", (_, parts) => {
  test("takes no migration", async () => {
    expectAnswer(await ask(parts, { drain: ["esx-1", "esx-2"] }), "unsafe", "app has nowhere to run");
  });

  test("takes no VMs that move together", async () => {
    const vms = ["web", "app"].map((name) => vm(name, 1, ruled("Affinity")));
    expectAnswer(await ask({ ...parts, vms }, { drain: ["esx-1", "esx-2"] }), "unsafe", "blocked: ");
  });

  test("takes a restart, also in the estate", async () => {
    expectAnswer(await ask(parts, { fail: ["esx-1", "esx-2"], tolerate: 600 }), "safe");
    expect((await imported(rvtools(parts))).at("clusters.prod.instances.vm-4x16")).toEqual({
      count: 2,
      cpu: 4,
      memory: "16GiB",
    });
  });
});

test.each([
  ["safe", "", [30, 30, 30]],
  ["unknown", "dmz has another VLAN on esx-3", [30, 30, 40]],
  ["unknown", "dmz has another VLAN on esx-2", [0, 30, 0]],
])("the VLANs of a port group leave a drain %s: %s", async (verdict, text, vlans) => {
  const vPort = vlans.map((VLAN, i) => ({ ...portGroup(i + 1), VLAN }));
  expectAnswer(await ask({ vNetwork: adapter(), vPort }), verdict, text);
});

describe("a VM whose only target another VM can fill", () => {
  // Of 256 GiB, esx-2 has room for either a or z. Only a can use esx-3.
  function askWith(usedOnThird) {
    const sized = (name, host, gib, more) => vm(name, host, { Memory: gib * 1024, ...more });
    const vms = [
      sized("a", 1, 150),
      sized("z", 1, 90, { Path: "[x] z.vmx" }),
      sized("w", 2, 40),
      sized("y", 3, usedOnThird),
    ];
    const vMemory = vms.map(({ VM, Memory }) => ({
      VM,
      "Size MiB": Memory,
      Consumed: Memory,
      Reservation: 0,
    }));
    return ask({ vms, vMemory, datastores: [datastore("x", [1, 2])] });
  }

  test("may block the drain if another order succeeds", async () => {
    expectAnswer(await askWith(60), "unknown", "unless the VMs that fit on the fewest hosts move first");
  });

  test("blocks the drain if no order succeeds", async () => {
    expect(await askWith(200)).toMatchObject({ verdict: "unsafe", unknowns: [] });
  });
});

describe("the estate", () => {
  test.each([
    ["a second disk", SECOND_DISK, { in: ["esx-1", { "esx-1": 1 }] }, "vm-4x16-limited"],
    [
      "a newer CPU",
      { ...NEWER_CPU, ...requiring("intel-icelake") },
      { in: ["esx-1", { "esx-1": 1 }] },
      "vm-4x16-limited",
    ],
    ["a local image", LOCAL_IMAGE, { migration: "none", in: { "esx-1": 1 } }, "vm-4x16-fixed"],
  ])("restricts the VM with %s, and keeps the name of the others' group", async (_, parts, keys, name) => {
    const groups = (await imported(rvtools(parts))).at("clusters.prod.instances");
    expect(groups).toEqual({
      "vm-4x16": { count: 1, cpu: 4, memory: "16GiB" },
      [name]: { count: 1, cpu: 4, memory: "16GiB", ...keys },
    });
  });

  test("keeps the name of a group whose VMs are all restricted", async () => {
    const { at } = await imported(rvtools({ ...SECOND_DISK, vms: [vm("app", 1)] }));
    expect(Object.keys(at("clusters.prod.instances"))).toEqual(["vm-4x16"]);
  });

  test.each(["db [prod]", "db, old", "db{1}", "db, keep: false"])(
    "records the largest VM %s by name",
    async (name) => {
      const { at } = await imported(rvtools({ vms: [vm("app", 1, { VM: name })] }));
      expect(at("exported.prod.largest")).toEqual({ name, memory: "16384MiB" });
    },
  );

  test("omits a limit that is only assumed", async () => {
    expect((await imported(rvtools(NEWER_CPU))).at("clusters.prod.instances.vm-4x16.count")).toBe(2);
  });
});
