/** Imports clusters that span two sites, and simulates the loss of their sites, links and arrays. */
import { describe, expect, test } from "vitest";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import type { Model } from "../../../src/model/model.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";
import { ciTest } from "../../support/cases.ts";
import { simulate, totals } from "../../support/simulate.ts";
import { type Files, useImport } from "./imported.ts";
import { CLAIM_TEMPLATE, object, statefulSet, ZONE } from "./manifests.ts";
import { type ExportRow, exportOf, hostsOf, table, vmsOn } from "./vsphere-export.ts";

const { imported, textOf, refusal } = useImport();

const GIB = 2 ** 30;
const HALVES = ["East", "East", "West", "West"];
const NO_FAULT_DOMAINS = Array(4).fill(undefined);
const WITNESS = { Host: "witness1", "# Cores": 2, "# Memory": 16_384 };

function located(hosts: readonly ExportRow[], names: readonly string[], level = "site"): Files {
  return { "places.csv": table(hosts.map(({ Host }, i) => ({ host: Host, [level]: names[i] }))) };
}

function linksOf({ domains }: Model): string[] {
  return domains.flatMap(
    ({ between }) =>
      between
        ?.map((site) => domains[site].name)
        .sort()
        .join(" ") ?? [],
  );
}

/**
 * Returns the minutes of downtime of the first service, if `domains` fail an hour apart for ten hours each.
 */
function minutesDown(estate: string, ...domains: string[]): number {
  const script = domains.map((fail, i) => ({ at: `${24 + i}h`, fail, for: "10h" }));
  const scenario = JSON.stringify({ include: "estate.yaml", horizon: "5d", only: "script", script });
  const model = compile(parseScenario(scenario, "s.yaml", {}, { "estate.yaml": estate }));
  return totals(simulate(model, 1), "downtime_s", 0)[0] / 60;
}

/** Checks that the loss of each of `domains` costs a restart, and not the ten hours of the outage. */
function expectFailover(estate: string, ...domains: string[]): void {
  for (const domain of domains) {
    const minutes = minutesDown(estate, domain);
    expect(minutes, domain).toBeGreaterThan(0.5);
    expect(minutes, domain).toBeLessThan(30);
  }
}

function expectEverythingUsed(estate: string): void {
  const resolved = parseScenario(estate, "estate.yaml");
  const codes = scenarioWarnings(resolved, compile(resolved)).map(({ code }) => code);
  expect(codes.filter((code) => /unused/.test(code))).toEqual([]);
}

describe("stretched vSAN", () => {
  const stretched = (names = HALVES, columns: ExportRow = {}): Files =>
    exportOf([...hostsOf("metro", names, columns), WITNESS]);

  ciTest("has two sites, a witness and three links, and survives the loss of any one", async () => {
    const { text, model, comments } = await imported(stretched());
    expect(model.domains.filter(({ level }) => level === "site").map(({ name }) => name)).toEqual([
      "east",
      "west",
      "witness1",
    ]);
    expect(linksOf(model)).toEqual(["east west", "east witness1", "west witness1"]);
    expectEverythingUsed(text);
    expectFailover(text, "east", "west", "east-west-link");
    for (const domain of ["witness1", "east-witness1-link", "west-witness1-link"])
      expect(minutesDown(text, domain)).toBeLessThan(0.5);
    // Without the witness, neither side has a majority during the nine hours in which both are down.
    expect(minutesDown(text, "witness1", "east-west-link")).toBeGreaterThanOrEqual(9 * 60);
    expect(comments).toMatch(/each pair has one link\. For redundant links, set "count"/);
  });

  test.each([
    ["Preferred", "Secondary", "preferred", true],
    ["Zurich Primary", "Bern", "zurich-primary", true],
    ["A-Secondary", "Zug", "zug", true],
    ["Non-Preferred", "Preferred", "preferred", true],
    ["West", "East", "east", false],
    ["Primary2", "Primary1", "primary1", false],
  ])("of %s and %s prefers %s", async (a, b, preferred, isEvident) => {
    const { at, checks, comments } = await imported(stretched([a, a, b, b]));
    expect(at("clusters.metro.storage.vsan.preferred")).toBe(preferred);
    expect(checks.some((check) => check.includes("do not give the preferred site"))).toBe(!isEvident);
    expect(comments).toContain('"preferred" under "storage"');
  });

  test("prefers the site that holds the fault domain named Preferred", async () => {
    const hosts = hostsOf("metro", ["Secondary", "Secondary", "Preferred", "Preferred"]);
    const { at } = await imported({ ...exportOf(hosts), ...located(hosts, ["ams", "ams", "utr", "utr"]) });
    expect(at("clusters.metro.storage.vsan")).toMatchObject({ apart: "site", preferred: "utr" });
  });

  test.each([
    ["VMware ESXi 6.7.0 build-17700523", false],
    ["VMware ESXi 7.0.2 build-17867351", false],
    ["VMware ESXi 7.0.3 build-20328353", undefined],
    ["7.0 U3", undefined],
    ["7.0 Update 1", false],
    ["VMware ESXi 8.0.0 build-20513097", undefined],
    ["VMware ESXi 9.0.1.0101 build-12345678", undefined],
    ["unknown", undefined],
  ])("on %s has adaptiveQuorum %s", async (version, adaptiveQuorum) => {
    const { at, comments } = await imported(stretched(HALVES, { "ESX Version": version }));
    expect(at("clusters.metro.storage.vsan.adaptiveQuorum")).toBe(adaptiveQuorum);
    expect(comments.includes("no ESXi version")).toBe(version === "unknown");
  });

  test("survives losing the witness after a site only if every host has 7.0 U3", async () => {
    const upgraded = hostsOf("metro", HALVES, { "ESX Version": "VMware ESXi 7.0.3 build-1" });
    const mixed = upgraded.with(3, { ...upgraded[3], "ESX Version": "VMware ESXi 7.0.2 build-1" });
    expect(minutesDown(await textOf(exportOf([...upgraded, WITNESS])), "east", "witness1")).toBeLessThan(30);
    expect(
      minutesDown(await textOf(exportOf([...mixed, WITNESS])), "east", "witness1"),
    ).toBeGreaterThanOrEqual(9 * 60);
  });

  test("needs no link to a witness at one of its own sites", async () => {
    const hosts = [...hostsOf("metro", HALVES), WITNESS];
    const { model } = await imported({ ...exportOf(hosts), ...located(hosts, [...HALVES, "East"]) });
    expect(linksOf(model)).toEqual(["east west"]);
  });

  test("links the rooms of one campus", async () => {
    const hosts = hostsOf("metro", HALVES);
    const { text, model } = await imported({
      ...exportOf(hosts),
      ...located(hosts, Array(4).fill("campus")),
    });
    expect(linksOf(model)).toEqual(["east west", "east metro-witness", "metro-witness west"]);
    expectFailover(text, "east-west-link");
  });

  test("shares the link between the sites with a second cluster", async () => {
    const { model } = await imported(
      exportOf([...hostsOf("metro", HALVES), ...hostsOf("sql", HALVES), WITNESS]),
    );
    expect(linksOf(model)).toHaveLength(3);
  });

  ciTest("names the clusters whose links would exceed the limit of a scenario", async () => {
    const hosts = [..."abcdefghijk"].flatMap((name) => hostsOf(name, HALVES, { Datacenter: `dc-${name}` }));
    const { model, checks } = await imported(exportOf(hosts));
    expect(linksOf(model)).toHaveLength(30);
    expect(checks).toContainEqual(expect.stringMatching(/No links .* of 1 cluster \(k\)/));
  });

  test("keeps the racks that an overlay for an earlier release refers to", async () => {
    const overlay =
      "{include: estate.yaml, domains: {rack: {needs: 1 of switch}, switch: {count: 2, per: rack}}}";
    const model = compile(parseScenario(overlay, "s.yaml", {}, { "estate.yaml": await textOf(stretched()) }));
    expect(
      model.hosts.map(({ requirements }) => requirements.filter(({ effect }) => effect === "cut-off").length),
    ).toEqual([1, 1, 1, 1]);
    expect(model.domains.filter(({ level }) => level === "switch")).toHaveLength(4);
  });
});

test.each<[string, Files]>([
  ["two-node vSAN", exportOf([...hostsOf("shop", ["Preferred", "Secondary"]), WITNESS])],
  ["vSAN with three fault domains", exportOf(hostsOf("lab", ["a", "a", "b", "b", "c", "c"]))],
  ["vSAN without fault domains", exportOf([...hostsOf("lab", NO_FAULT_DOMAINS), WITNESS])],
  [
    "a cluster without VMs",
    exportOf([...hostsOf("new", HALVES), ...hostsOf("lab", NO_FAULT_DOMAINS)], {
      vInfo: vmsOn(hostsOf("lab", NO_FAULT_DOMAINS)),
    }),
  ],
])("%s gets no links and no unused witness", async (_, files) => {
  const { model, text } = await imported(files);
  expect(linksOf(model)).toEqual([]);
  expect(text).not.toMatch(/storage: .*(preferred|mirrored)|ESXi version/);
  expectEverythingUsed(text);
});

describe("a vSphere cluster on shared storage", () => {
  const hosts = hostsOf("metro", NO_FAULT_DOMAINS);
  /** Returns an export in which the VM of each host is on the given datastore, which `mounts` describes. */
  const onDatastores = (stores: readonly string[], mounts: Record<string, string> = {}): Files =>
    exportOf(hosts, {
      vInfo: vmsOn(hosts).map((vm, i) => ({ ...vm, Path: `[${stores[i]}] vm/vm.vmx` })),
      vDatastore: [...new Set(stores)].map((Name) => ({
        Name,
        Type: "VMFS",
        "# Hosts": 2,
        Hosts: mounts[Name],
      })),
    });
  const ONE = ["lun1", "lun1", "lun1", "lun1"];
  const TWO = ["lun1", "lun1", "lun2", "lun2"];
  const EVERY_HOST = "METRO1.example.org, metro2, metro3.example.org, metro4.example.org";

  test.each<[string, Files]>([
    ["VMs of both sites share a datastore", onDatastores(ONE)],
    ["hosts of both sites mount the datastores", onDatastores(TWO, { lun1: EVERY_HOST, lun2: EVERY_HOST })],
  ])("has one array at the first site if %s", async (_, files) => {
    const { text, at, checks, missing } = await imported({ ...files, ...located(hosts, HALVES) });
    expect(at("clusters.metro.storage")).toBeUndefined();
    expect(checks).toContainEqual(expect.stringMatching(/one array at the first site is assumed/));
    expect(missing.lines).toContain("  east-west-link: {between: [east, west]}");
    expectEverythingUsed(text);
    expect(minutesDown(text, "west")).toBeLessThan(15);
    expect(minutesDown(text, "east")).toBeGreaterThan(55);
  });

  test("takes the mirror that its note proposes", async () => {
    const estate = await textOf({ ...onDatastores(ONE), ...located(hosts, HALVES) });
    const domains = "{array: {in: {east: 1, west: 1}}, link: {between: [east, west]}}";
    const overlay = `{include: estate.yaml, domains: ${domains}, clusters: {metro: {storage: mirrored}}}`;
    const model = compile(parseScenario(overlay, "s.yaml", {}, { "estate.yaml": estate }));
    expect(model.stores.map(({ kind }) => kind)).toEqual(["mirrored"]);
  });

  test("has no mirror if each site has its own datastore, and the scenario proposes the link", async () => {
    const files = onDatastores(TWO, { lun1: "metro1, metro2", lun2: "metro3, metro4" });
    const { at, checks, missing } = await imported({ ...files, ...located(hosts, HALVES) });
    expect(at("clusters.metro.storage")).toBeUndefined();
    expect(checks).toEqual([expect.stringMatching(/do not show that most VMs of 1 cluster \(metro\)/)]);
    expect(missing.lines).toContain("  east-west-link: {between: [east, west]}");
  });

  test.each<[string, Files]>([
    ["without locations", {}],
    ["in one site", located(hosts, Array(4).fill("east"))],
    ["in two racks", located(hosts, HALVES, "rack")],
    ["in three sites", located(hosts, ["a1", "b1", "c1", "c1"])],
  ])("is not stretched %s", async (_, places) => {
    const { model } = await imported({ ...onDatastores(ONE), ...places });
    expect([model.stores, linksOf(model)]).toEqual([[], []]);
  });

  test("asks for the sites if soft rules divide its hosts in two", async () => {
    const vHost = hosts.map((host, i) => ({ ...host, "Object ID": `host-${i}` }));
    const halves = [
      [0, 1],
      [2, 3],
    ];
    const val = {
      dasConfig: {},
      drsConfig: {},
      group: halves.map((half, i) => ({ name: `g${i}`, host: half.map((n) => ({ value: `host-${n}` })) })),
      rule: halves.map((_, i) => ({ name: `r${i}`, vmGroupName: "vms", affineHostGroupName: `g${i}` })),
    };
    const { checks, model } = await imported({
      ...exportOf(vHost, { vInfo: vmsOn(vHost, { Path: undefined }) }),
      "metro.json": [{ name: "configurationEx", val }],
    });
    expect(checks).toContainEqual(expect.stringMatching(/as in a metro cluster.*location table/));
    expect(linksOf(model)).toEqual([]);
  });
});

describe("Ceph on Proxmox VE", () => {
  const SITE_OF: Record<string, string> = {
    p1: "east",
    p2: "east",
    p3: "west",
    p4: "west",
    p5: "third",
    p6: "east",
    p7: "west",
  };
  const resources = (
    nodes: readonly string[],
    withGuests = ["p1", "p1", "p2", "p2", "p3", "p3", "p4", "p4"],
  ): object[] => [
    ...nodes.map((name) => ({ type: "node", node: name, maxcpu: 32, maxmem: 256 * GIB })),
    ...withGuests.map((name, vmid) => ({
      type: "qemu",
      vmid,
      node: name,
      status: "running",
      maxcpu: 2,
      maxmem: 4 * GIB,
      hastate: "started",
    })),
    { type: "storage", node: "p1", plugintype: "rbd", shared: 1 },
  ];
  const monitors = (isStretched = true): object => ({
    epoch: 9,
    fsid: "0b5e",
    "disallowed_leaders: ": isStretched ? "p5" : "",
    stretch_mode: isStretched,
    tiebreaker_mon: isStretched ? "p5" : "",
    mons: ["p1", "p2", "p3", "p4", "p5"].map((name, rank) => ({
      rank,
      name,
      crush_location: isStretched ? `{datacenter=${SITE_OF[name]}}` : "{}",
    })),
    quorum: [0, 1, 2, 3, 4],
  });
  const tree = {
    nodes: [
      { id: -1, name: "default", type: "root", children: [-2, -3] },
      { id: -2, name: "east", type: "datacenter", children: [-4] },
      { id: -3, name: "west", type: "datacenter", children: [-5] },
      { id: -4, name: "p6", type: "host", children: [0] },
      { id: -5, name: "p7", type: "host", children: [] },
      { id: 0, name: "osd.0", type: "osd", status: "up" },
    ],
    stray: [],
  };
  const FOUR = ["p1", "p2", "p3", "p4"];

  test.each<[string, Files, string]>([
    ["a node of the cluster", { "r.json": resources([...FOUR, "p5"]) }, "third"],
    ["outside the cluster", { "r.json": resources(FOUR) }, "p5"],
    ["beside nodes without monitors", { "r.json": resources(Object.keys(SITE_OF)), "t.json": tree }, "third"],
  ])("is in stretch mode with a tiebreaker that is %s", async (_, files, third) => {
    const { text, at, model, checks } = await imported({ ...files, "m.json": monitors() });
    expect(at("clusters.proxmox.storage")).toEqual({
      ceph: { copies: 4, apart: "site", witness: "p5", monitors: [...FOUR, "p5"] },
    });
    expect(linksOf(model)).toEqual(["east west", `east ${third}`, `${third} west`]);
    // Only a tiebreaker outside the cluster leaves corosync with an even number of votes.
    const quorumDevice = third === "p5" ? [expect.stringMatching(/show no QDevice/)] : [];
    expect(checks).toEqual([expect.stringMatching(/with Ceph in stretch mode/), ...quorumDevice]);
    expectEverythingUsed(text);
    if (third === "p5") expect(minutesDown(text, "east")).toBeGreaterThan(30);
    else expectFailover(text, "east", "west", "east-west-link");
    expect(minutesDown(text, third)).toBeLessThan(1);
  });

  test.each<[string, Files, RegExp]>([
    [
      "stretch mode is off, and the monitors are on other hosts",
      { "r.json": resources(["x1", "x2", "x3"], ["x1"]), "m.json": monitors(false) },
      /\(m\.json\) match no machine/,
    ],
    [
      "some nodes have no site",
      { "r.json": resources([...FOUR, "p6"]), "m.json": monitors() },
      /ceph osd tree/,
    ],
    [
      "two room names recur in three sites",
      {
        "r.json": resources(FOUR),
        "m.json": monitors(),
        "places.csv": "host,site,room\np1,ams,r1\np2,utr,r1\np3,rtm,r2\np4,rtm,r2\n",
      },
      /divides one of its two sites/,
    ],
    [
      "Ceph runs on other hosts",
      { "r.json": resources(["x1", "x2", "x3"], ["x1"]), "m.json": monitors() },
      /of no cluster/,
    ],
  ])("stays ordinary, with a warning, if %s", async (_, files, warning) => {
    const { text, checks } = await imported(files);
    expect(text).not.toMatch(/witness:|between:/);
    expect(checks).toContainEqual(expect.stringMatching(warning));
  });

  test("names the guests of the tiebreaker, because a witness host runs none", async () => {
    const files = { "r.json": resources([...FOUR, "p5"], ["p1", "p3", "p5"]), "m.json": monitors() };
    expect((await imported(files)).checks).toContainEqual(
      expect.stringMatching(/1 VM \(2\) on Ceph's tiebreaker/),
    );
  });

  test("rejects a monitor without a name", async () => {
    const files = { "r.json": resources(FOUR), "m.json": { fsid: "0b5e", epoch: 1, mons: [{ rank: 0 }] } };
    expect(await refusal(files)).toMatch(/^m\.json:\d+:\d+ mons\.0\.name: /);
  });

  test("is anonymous on request", async () => {
    expect(await textOf({ "r.json": resources(FOUR), "m.json": monitors() }, true)).not.toMatch(
      /east\b|west|p5|m\.json/,
    );
  });
});

describe("Rook's stretch cluster", () => {
  const ZONES = ["east", "east", "west", "west", "third"];
  const nodes = ZONES.map((zone, i) =>
    node(`n${i + 1}`, { [ZONE]: zone, ...(i % 2 === 0 && CONTROL) }, undefined, ["32", "256Gi"]),
  );
  const zones = [{ name: "third", arbiter: true }, { name: "east" }, { name: "west" }];
  const rook = object("CephCluster", "rook-ceph/rook-ceph", {
    apiVersion: "ceph.rook.io/v1",
    spec: { mon: { count: 5, stretchCluster: { zones } } },
  });
  const metadata = {
    name: "block",
    annotations: { "storageclass.kubernetes.io/is-default-class": "true" },
  };
  const storageClass = { kind: "StorageClass", metadata, provisioner: "rook-ceph.rbd.csi.ceph.com" };
  const CEPH = { ceph: { copies: 4, apart: "zone", witness: "n5" } };

  test("holds the disks of KubeVirt VMs", async () => {
    const vms = ["n2", "n4"].map((nodeName) =>
      object("VirtualMachineInstance", `vm-${nodeName}`, {
        spec: { domain: { memory: { guest: "4Gi" } } },
        status: { phase: "Running", nodeName },
      }),
    );
    const { text, at, model } = await imported({ "all.json": list([...nodes, ...vms, rook]) });
    expect(at("clusters.kubevirt.storage")).toEqual(CEPH);
    expect(linksOf(model)).toEqual(["east west", "east third", "third west"]);
    expectEverythingUsed(text);
  });

  const monitors = {
    fsid: "0b5e",
    stretch_mode: true,
    tiebreaker_mon: "a",
    mons: ZONES.toReversed().map((zone, i) => ({ name: "abcde"[i], crush_location: `{zone=${zone}}` })),
  };

  test.each<[string, (items: object[]) => Files]>([
    ["a monitor map", (items) => ({ "all.json": list([...nodes, ...items]), "mons.json": monitors })],
    ["its own file", (items) => ({ "all.json": list([...nodes, ...items]), "rook.json": rook })],
    ["one file with everything else", (items) => ({ "all.json": list([...nodes, ...items, rook]) })],
    [
      "the file of the workloads",
      (items) => ({ "nodes.json": list(nodes), "w.json": list([...items, rook]) }),
    ],
  ])("holds the volumes of its storage class, if it is in %s", async (_, filesWith) => {
    const { text, at } = await imported(filesWith([statefulSet("db", {}, CLAIM_TEMPLATE), storageClass]));
    expect(at("clusters.metal.instances.db.storage")).toEqual(CEPH);
    expect(text).not.toContain("never fails. Set");
    expectEverythingUsed(text);
  });

  test("takes the sites from the label that Rook uses", async () => {
    const failureDomainLabel = "topology.rook.io/datacenter";
    const labeled = ZONES.map((site, i) =>
      node(`n${i + 1}`, { [failureDomainLabel]: site, ...(i % 2 === 0 && CONTROL) }, undefined, [
        "32",
        "256Gi",
      ]),
    );
    const cluster = { ...rook, spec: { mon: { stretchCluster: { failureDomainLabel, zones } } } };
    const { at, model } = await imported({
      "all.json": list([...labeled, statefulSet("db", {}, CLAIM_TEMPLATE), storageClass, cluster]),
    });
    expect(at("clusters.metal.instances.db.storage")).toEqual({ ceph: { ...CEPH.ceph, apart: "site" } });
    expect(linksOf(model)).toEqual(["east west", "east third", "third west"]);
  });

  test("is reported if nothing in the exports uses it", async () => {
    const { checks } = await imported({ "nodes.json": list(nodes), "rook.json": rook });
    expect(checks).toContainEqual(expect.stringMatching(/No VM or volume of 1 cluster \(metal\)/));
  });
});

test("Nutanix VMs with a protection policy are named, because their replication is not exported", async () => {
  const vm = (name: string, protectionType: string): object => ({
    extId: name,
    name,
    cluster: { extId: "c" },
    host: { extId: "h" },
    numSockets: 2,
    memorySizeBytes: GIB,
    powerState: "ON",
    protectionType,
  });
  const { checks } = await imported({
    "vms.json": { data: [vm("erp", "RULE_PROTECTED"), vm("test", "UNPROTECTED")] },
  });
  expect(checks).toContainEqual(expect.stringMatching(/protection policies of 1 VM \(erp\)/));
});

test.each([
  ["VMware ESXi 7.0.1 build-1", false],
  ["VMware ESXi 7.0.2 build-1", undefined],
])("vSAN on %s has durability %s", async (version, durability) => {
  const { at } = await imported(exportOf(hostsOf("lab", ["a", "b", "c", "d"], { "ESX Version": version })));
  expect(at("clusters.lab.storage.vsan.durability")).toBe(durability);
});
