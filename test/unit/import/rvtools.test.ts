/**
 * Imports RVTools exports in all their formats, with and without govc output, and compares the result with
 * the site that they describe.
 */

import { describe, expect, test } from "vitest";
import { hostName, type SiteVm, siteSheets, siteVms } from "../../../bench/inputs/site.ts";
import { csv, type Rows, workbook } from "../../../bench/inputs/workbook.ts";
import { peakCpuOf } from "../../../src/model/overload.ts";
import { mapValues } from "../../../src/scenario/paths.ts";
import { sum } from "../../../src/statistics/sum.ts";
import { ciTest, nightlyTest } from "../../support/cases.ts";
import { totalsOf, useImport } from "./imported.ts";

const { imported, textOf, refusal } = useImport();
const SHEETS = siteSheets();
const asWorkbook = (sheets: Record<string, Rows>) => ({ "rv.xlsx": workbook(sheets) });
const withVms = (...vms: SiteVm[]) => asWorkbook(siteSheets([...siteVms(), ...vms]));

const without = (rows: Rows, ...headings: string[]) =>
  rows.map((row) => row.filter((_, i) => !headings.includes(String(rows[0][i]))));
const changed = (rows: Rows, heading: string, to: (cell: Rows[0][0], row: number) => Rows[0][0]) =>
  rows.map((row, r) => row.map((cell, i) => (r > 0 && rows[0][i] === heading ? to(cell, r) : cell)));
const withHeadings = (to: (heading: string, sheet: string) => string) =>
  mapValues(SHEETS, ([head, ...rows], sheet) => [head.map((heading) => to(String(heading), sheet)), ...rows]);
const asFiles = (text: (rows: Rows) => string | Buffer, sheets = SHEETS) =>
  Object.fromEntries(Object.values(sheets).map((rows, i) => [`export/${i}.csv`, text(rows)]));

ciTest("a workbook yields the site's hosts, cores, memory, VMs, rules, HA and DRS settings", async () => {
  const { model, at, leftOut, checks } = await imported(asWorkbook(SHEETS));
  // vCPUs: 3 x 4 + 12 x 8 + 2 x 16 + 10 x 4 + 30 x 2 + 4 + 14 x 2.
  // Memory in GiB: 48 + 384 + 256 + 160 + 232 + 21 + 56.
  expect(totalsOf(model)).toEqual({
    hosts: 8,
    cores: 256,
    hostGib: 4096,
    vms: 72,
    vcpus: 272,
    gib: 1157,
    apart: ["3 should", "2 should"],
  });
  expect(leftOut).toBe("1 placeholder, 5 powered off, 1 template");
  expect(checks).toEqual([]);
  expect(at("clusters.prod")).toMatchObject({
    recovery: { ha: { isolation: "power-off" } },
    spare: 1,
    hosts: { "host-32x512": { network: "25Gbps" } },
    instances: {
      "keep-cp-apart": { priority: "high" },
      "sql-nodes": { reserved: { memory: "128GiB" } },
      vcenter: { memory: "21GiB" },
    },
  });
  expect(at("clusters.test")).toMatchObject({ recovery: "people", spare: 0, rebalancing: "none" });
  expect(model.services.map(({ name, terms }) => [name, terms[0].need])).toEqual([
    ["prod-vms", 58],
    ["test-vms", 14],
    ["management-plane", 1],
  ]);
});

describe("the CPU demand", () => {
  ciTest("comes from the hosts' usage: 12 % of 192 cores is a peak of 9.4 % of 244 vCPUs", async () => {
    expect((await imported(asWorkbook(SHEETS))).at("clusters.prod.demand")).toBe("7.7%..9.4%");
  });

  test("does not exceed the cores of a host that reports 113 % at turbo frequencies", async () => {
    const vHost = changed(SHEETS.vHost, "CPU usage %", () => 113);
    expect((await imported(asWorkbook({ ...SHEETS, vHost }))).at("clusters.prod.demand")).toMatch(
      /\.78\.7%$/,
    );
  });

  test("comes from the VMs' usage, 500 of 2,500 MHz, if the hosts' usage is missing", async () => {
    expect(
      (await imported(asWorkbook({ ...SHEETS, vHost: without(SHEETS.vHost, "CPU usage %") }))).at(
        "clusters.prod.demand",
      ),
    ).toBe("16.4%..20%");
  });

  test("is limited to what the hosts can serve if both usages are missing", async () => {
    const vHost = changed(without(SHEETS.vHost, "CPU usage %"), "# Cores", () => 16);
    // Half of the 96 cores is 20 % of the 244 vCPUs.
    expect((await imported(asWorkbook({ vInfo: SHEETS.vInfo, vHost }))).at("clusters.prod.demand")).toBe(
      "16.1%..19.7%",
    );
  });

  test("is that of each class of VMs, and follows an edit of the cluster's demand", async () => {
    // Of the VMs with 2 vCPUs, three are fully used. All other VMs use 20 %.
    const isBusy = (row) => row >= 31 && row <= 33;
    const vCPU = changed(SHEETS.vCPU, "Overall", (cell, row) => (isBusy(row) ? 5000 : cell));
    const { model, at } = await imported(asWorkbook({ ...SHEETS, vCPU }));
    const meanOf = (name) => model.groups.find((group) => group.name === `prod/${name}`).demand.mean;
    expect(at("clusters.prod.instances.vm-2x8-busy.count")).toBe(3);
    expect(meanOf("vm-2x8-busy") / meanOf("vm-2x8")).toBeCloseTo(5, 1);
    expect(Object.keys(at("clusters.prod.instances.vm-2x8-busy.demand"))).toEqual(["factor"]);
    // The hosts report 12 % of 192 cores.
    const peaks = model.clusters[0].instances.map((vm) => peakCpuOf(model.groups[model.instances[vm].group]));
    expect(sum(peaks)).toBeCloseTo(0.12 * 192, 0);
    expect(model.groups.map(({ demand }) => demand.noise)).not.toContain(0);
  });
});

describe("the estate is identical, byte for byte,", () => {
  const DATABASE: Record<string, string> = {
    "vHost Host": "Name",
    "vHost Speed": "CpuMhz",
    "vHost # Cores": "NumCpuCores",
    "vHost CPU usage %": "OverallCpuUsage",
    "vHost # Memory": "MemorySize",
    "vInfo In Use MiB": "InUse",
    "vInfo Cluster rule(s)": "ClusterRule",
    "vInfo Cluster rule name(s)": "ClusterRuleName",
    "vInfo VM UUID": "UUID",
    "vCluster HA enabled": "Enabled",
    "vDatastore # Hosts": "NumberofHosts",
    "vNIC Host": "HostName",
    "vNIC Network Device": "Device",
    VM: "VMName",
    "VM ID": "ObjectID",
  };
  const database = withHeadings(
    (heading, sheet) =>
      sheet + (DATABASE[`${sheet} ${heading}`] ?? DATABASE[heading] ?? heading.replaceAll(" ", "")),
  );
  const old = Object.entries(
    withHeadings((heading) => heading.replace("MiB", "MB").replace("SMBIOS UUID", "UUID")),
  );
  const grouping = (locale: string) => (rows: Rows) =>
    rows.map((row) => row.map((cell) => (typeof cell === "number" ? cell.toLocaleString(locale) : cell)));
  const german = (rows: Rows) =>
    csv(grouping("de")(rows), ";").replaceAll("True", "WAHR").replaceAll("False", "FALSCH");

  nightlyTest.each<[string, Parameters<typeof textOf>[0]]>([
    [
      "version 3: tabvInfo, MB, UUID",
      asWorkbook(Object.fromEntries(old.map(([name, rows]) => [`tab${name}`, rows]))),
    ],
    ["the names of its database", asWorkbook(database)],
    ["these as CSV", asFiles(csv, database)],
    [
      "CSV files of any name, beside others of the export",
      { ...asFiles(csv), "export/RVTools_tabvTools.csv": 'VM,Powerstate,Disk\n"broken' },
    ],
    ["CSV with 8,192 and a byte order mark", asFiles((rows) => `\uFEFF${csv(grouping("en")(rows))}`)],
    ["CSV that a German Excel saved", asFiles(german)],
    ["UTF-16 with tabs", asFiles((rows) => Buffer.from(`\uFEFF${csv(rows, "\t")}`, "utf16le"))],
    ["CSV below a title", asFiles((rows) => `sep=,\nExported on Friday, by night\n\n${csv(rows)}`)],
    [
      "sheets below a title, with empty rows",
      asWorkbook(mapValues(SHEETS, (rows) => [["Inventory", "2026"], [], ...rows, [], [""]])),
    ],
    [
      "rows and columns in another order",
      asWorkbook(
        mapValues(SHEETS, ([head, ...rows]) => [head, ...rows.toReversed()].map((row) => row.toReversed())),
      ),
    ],
    [
      "hosts in other spellings",
      asWorkbook({
        ...SHEETS,
        vInfo: changed(SHEETS.vInfo, "Host", (host, row) =>
          row % 2 ? String(host).toUpperCase() : String(host).slice(0, 5),
        ),
      }),
    ],
    [
      "blanks of other kinds",
      asWorkbook({
        ...SHEETS,
        vInfo: changed(
          SHEETS.vInfo,
          "Cluster rule name(s)",
          (name, row) => name && String(name).replace(" ", row % 2 ? "\u00a0" : "  "),
        ),
      }),
    ],
    ["the same workbook twice", { ...asWorkbook(SHEETS), "copy.xlsx": workbook(SHEETS) }],
  ])("when imported from %s", async (_, files) => {
    expect(await textOf(files)).toBe(await textOf(asWorkbook(SHEETS)));
  });
});

describe("an irregular export still yields a scenario, with a note where needed,", () => {
  test("if host names are anonymized in only one sheet", async () => {
    const vHost = changed(
      changed(SHEETS.vHost, "Host", (_, row) => `10.0.0.${row}`),
      "Datacenter",
      () => "dc-x",
    );
    const { checks, model } = await imported(asWorkbook({ ...SHEETS, vHost }));
    expect(checks).toEqual([
      expect.stringMatching(/^The hosts of 72 VMs .* are missing from the vHost sheet, .*by cluster\.$/),
      expect.stringMatching(/^Ignored the rows of 8 hosts /),
    ]);
    expect(model.clusters.map(({ hosts, instances }) => [hosts.length, instances.length])).toEqual([
      [6, 58],
      [2, 14],
    ]);
  });

  ciTest("if the vHost sheet lacks memory and clusters, or is missing", async () => {
    const partial = await imported(
      asWorkbook({ vInfo: SHEETS.vInfo, vHost: without(SHEETS.vHost, "# Memory", "Cluster") }),
    );
    expect(partial.checks).toEqual([
      expect.stringMatching(
        /^The exports do not give the memory of 8 hosts .*"# Memory" to the vHost sheet\.$/,
      ),
    ]);
    expect(partial.model.clusters.map(({ hosts }) => hosts.length)).toEqual([6, 2]);
    const none = await imported({ "vms.csv": csv(SHEETS.vInfo) });
    expect(none.checks).toEqual([expect.stringMatching(/^The exports do not give the size of 8 hosts/)]);
    expect(totalsOf(none.model)).toMatchObject({ hosts: 8, vms: 72 });
  });

  test("if it has duplicate rows, VMs without a size and vCLS agents", async () => {
    const { vInfo } = siteSheets([
      ...siteVms(),
      { name: "vCLS-1", host: 1, cpu: 1, gib: 1 },
      { name: "orphan", host: 1, cpu: 0, gib: 0 },
    ]);
    const { checks, leftOut, model } = await imported(
      asWorkbook({ ...SHEETS, vInfo: [...vInfo, vInfo[20]] }),
    );
    expect(checks).toEqual(["Ignored 1 duplicate row (app3) in the vInfo sheet."]);
    expect(leftOut).toContain("1 vCLS agent, 1 without a size");
    expect(model.instances).toHaveLength(72);
  });

  test("if it has an oversized VM, local disks, a VM without HA and an affinity rule", async () => {
    const { at, comments } = await imported(
      withVms(
        { name: "giant", host: 1, cpu: 48, gib: 64 },
        { name: "cache", host: 1, cpu: 1, gib: 1, datastore: "scratch", priority: "disabled" },
        ...["x", "y"].map((name): SiteVm => ({ name, host: 2, cpu: 1, gib: 2, rule: ["Affinity", "pair"] })),
      ),
    );
    expect(at("clusters.prod.instances")).toMatchObject({
      "vm-64x64": { cpu: 32 },
      "vm-1x1-local-no-ha": { storage: "local", recovery: "people" },
      "vm-1x2": { count: 2, together: "pair" },
    });
    expect(comments).toMatch(/Reduced the size of 1 VM \(giant\) to fit on a host/);
  });

  test("if the vInfo sheet lacks power states and rule names", async () => {
    const { checks } = await imported(
      asWorkbook({ ...SHEETS, vInfo: without(SHEETS.vInfo, "Powerstate", "Cluster rule name(s)") }),
    );
    expect(checks).toEqual([
      expect.stringMatching(/no Powerstate for 77 VMs/),
      expect.stringMatching(/^Ignored the cluster rules of 5 VMs/),
    ]);
  });

  test("if a VM is subject to two rules", async () => {
    const twice: SiteVm = {
      name: "both",
      host: 6,
      cpu: 4,
      gib: 16,
      rule: ["Anti Affinity, Anti Affinity", "keep-cp-apart, SQL nodes"],
    };
    const { model, comments } = await imported(withVms(twice));
    expect(totalsOf(model).apart).toEqual(["4 should", "2 should"]);
    expect(comments).toMatch(/Applied 1 rule \(SQL nodes\) only partially/);
  });

  test("if hosts are outside any cluster, and two vCenters use the same cluster name", async () => {
    const other = mapValues(SHEETS, (rows) =>
      changed(
        changed(rows, "VI SDK Server", () => "vc02"),
        "Host",
        (host) => `b-${host}`,
      ),
    );
    const merged = mapValues(SHEETS, (rows, name) => [
      ...changed(rows, "Cluster", (cluster) => (cluster === "Test" ? undefined : cluster)),
      ...other[name].slice(1),
    ]);
    const { model } = await imported(asWorkbook(merged));
    expect(model.clusters.map(({ hosts, instances }) => `${hosts.length} ${instances.length}`)).toEqual([
      "6 58",
      "6 58",
      "2 14",
      "1 7",
      "1 7",
    ]);
  });

  test("if it has vSAN fault domains", async () => {
    const sheets = siteSheets(siteVms().map((vm) => ({ ...vm, datastore: "hci" })));
    const vHost = sheets.vHost.map((row, i) => [
      ...row,
      i === 0 ? "vSAN Fault Domain Name" : `fd${Math.ceil(i / 2)}`,
    ]);
    const { at, model } = await imported(asWorkbook({ ...sheets, vHost }));
    expect(at("clusters.prod")).toMatchObject({
      storage: { vsan: { apart: "rack" } },
      instances: { "vm-4x16": { disk: "50GiB" } },
    });
    expect(model.stores).toMatchObject([{ places: 3 }]);
  });
});

test.each<[Parameters<typeof refusal>[0], string]>([
  [
    asWorkbook({ ...SHEETS, vInfo: without(SHEETS.vInfo, "Memory") }),
    'rv.xlsx: the sheet vInfo has no column "Memory"; export it with all columns',
  ],
  [
    { "RVTools_tabvInfo.csv": csv(without(SHEETS.vInfo, "CPUs")) },
    'RVTools_tabvInfo.csv: the file has no column "CPUs"; export it with all columns',
  ],
  [
    asWorkbook({ vHost: SHEETS.vHost }),
    "rv.xlsx: the RVTools export has no vInfo sheet with the columns VM, CPUs and Memory; export all sheets",
  ],
  [
    asWorkbook({
      ...SHEETS,
      vInfo: changed(SHEETS.vInfo, "CPUs", (cpu, row) => (row === 4 ? "eight" : cpu)),
    }),
    'rv.xlsx:vInfo!E5 CPUs: "eight" is not a valid number; use a value such as 4 or 8192',
  ],
  [
    { "a.csv": "Title\nVM,CPUs,Memory,Host\nweb,2,8 GB,esx1" },
    'a.csv:3:7 Memory: "8 GB" is not a valid number; use a value such as 4 or 8192',
  ],
  [
    { ...asWorkbook(SHEETS), "new.xlsx": workbook(siteSheets(siteVms([1, 2, 3]))) },
    `new.xlsx and rv.xlsx both list the host ${hostName(1)}; import only the newer export`,
  ],
])("an unusable export is rejected with one sentence (case %#)", async (files, message) => {
  expect(await refusal(files)).toBe(message);
});

describe("govc output", () => {
  const refs = (type: string, ...numbers: number[]) =>
    numbers.map((number) => ({ type, value: `${type}-${number}` }));
  const config = (policy: object, more: object = {}) => ({
    dasConfig: {
      enabled: true,
      vmMonitoring: "vmMonitoringOnly",
      admissionControlEnabled: true,
      admissionControlPolicy: policy,
      defaultVmSettings: { isolationResponse: "shutdown" },
    },
    dasVmConfig: [{ key: refs("vm", 17)[0], dasSettings: { restartPriority: "lowest" } }],
    drsConfig: { enabled: true, defaultVmBehavior: "fullyAutomated", vmotionRate: 4 },
    rule: [
      {
        _typeName: "ClusterAntiAffinityRuleSpec",
        name: "keep-cp-apart",
        enabled: true,
        mandatory: true,
        vm: refs("vm", 0, 1, 2),
      },
      { _typeName: "ClusterAntiAffinityRuleSpec", name: "SQL nodes", enabled: false, vm: refs("vm", 15, 16) },
      {
        _typeName: "ClusterVmHostRuleInfo",
        name: "licence",
        enabled: true,
        mandatory: true,
        vmGroupName: "sql",
        antiAffineHostGroupName: "odd",
      },
    ],
    group: [
      { name: "sql", vm: refs("vm", 15, 16) },
      { name: "odd", host: refs("host", 1, 3, 5) },
    ],
    ...more,
  });
  const govcOutput = (val: object) => [{ name: "configurationEx", op: "assign", val }];
  const files = (val: object) => ({ ...asWorkbook(SHEETS), "rules.json": govcOutput(val) });

  test("overrides the rules, HA and DRS settings of RVTools in the cluster that contains its VMs", async () => {
    const { model, at } = await imported(files(config({ failoverLevel: 2 })));
    expect(totalsOf(model)).toMatchObject({ vms: 72, apart: ["3 must"] });
    expect(at("clusters.prod")).toMatchObject({
      recovery: { ha: { isolation: "shut-down", monitoring: true } },
      rebalancing: { drs: { threshold: 2 } },
      // Slots as large as the reservation of sql1 would hold only 16 VMs, so the slot policy is not used.
      spare: 2,
      instances: {
        "vm-16x128-bound": { count: 2, in: ["esx02", "esx04", "esx06", { esx02: 1, esx04: 1 }] },
        "vm-4x16-lowest": { count: 1 },
      },
    });
    expect(at("clusters.test.recovery")).toBe("people");
  });

  test.each([
    [{ failoverLevel: 1, memoryFailoverResourcesPercent: 17, autoComputePercentages: true }, 1],
    [{ failoverLevel: 1, memoryFailoverResourcesPercent: 50, autoComputePercentages: false }, 3],
    [{ failoverLevel: 1, memoryFailoverResourcesPercent: 99 }, 5],
    [{ failoverHosts: refs("host", 6) }, { dedicated: ["esx06"] }],
  ])("converts the admission control policy %j to spare hosts", async (policy, spare) => {
    expect((await imported(files(config(policy)))).at("clusters.prod.spare")).toEqual(spare);
  });

  test("is also read in the format before version 0.32, with capitalized keys and no type names", async () => {
    const now = files(config({ failoverLevel: 1 }));
    const old = JSON.stringify(now["rules.json"])
      .replace(/"_typeName":"\w+",/g, "")
      .replace(/"(\w)(?=\w*":)/g, (key) => key.toUpperCase());
    expect(await textOf({ ...now, "rules.json": old })).toBe(await textOf(now));
  });

  test("is matched to a cluster by its file name if it names no VM", async () => {
    const bare = govcOutput(config({}, { rule: null, group: null, dasVmConfig: null }));
    expect(await refusal({ ...asWorkbook(SHEETS), "rules.json": bare })).toMatch(
      /^rules.json: cannot determine which cluster/,
    );
    expect(
      (await imported({ ...asWorkbook(SHEETS), "Test.json": bare })).at("clusters.test.rebalancing"),
    ).toEqual({
      drs: { threshold: 2 },
    });
    expect(await refusal({ "Test.json": bare })).toMatch(/add the RVTools export$/);
  });
});
