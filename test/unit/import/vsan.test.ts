/** Imports vSAN clusters with fault domains, and checks where their replicas and witnesses are. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { cases, ciTest } from "../../support/cases.ts";
import { simulate, totals } from "../../support/simulate.ts";
import { domainsOfHost, type Files, useImport } from "./imported.ts";
import { type ExportRow, exportOf, hostsOf, table, vmsOn } from "./vsphere-export.ts";

const { imported, textOf } = useImport();

const HALVES = ["East", "East", "West", "West"];
const METRO = hostsOf("metro", HALVES);
const standalone = (Host: string, cores = 2, gib = 16) => ({
  Host,
  "# Cores": cores,
  "# Memory": gib * 1024,
});
const located = (hosts: readonly ExportRow[], columns: Record<string, readonly string[]>): Files => ({
  "places.csv": table(
    hosts.map(({ Host }, i) => ({
      host: Host,
      ...Object.fromEntries(Object.entries(columns).map(([level, names]) => [level, names[i]])),
    })),
  ),
});

/** Returns the downtime of a cluster's VMs, in minutes, if `domain` fails for ten hours. */
function minutesDown(estate: string, domain: string, cluster = "metro"): number {
  const scenario = `{include: estate.yaml, horizon: 5d, only: script, script: [{at: 1d, fail: ${domain}, for: 10h}]}`;
  const model = compile(parseScenario(scenario, "s.yaml", {}, { "estate.yaml": estate }));
  const service = model.services.findIndex(({ name }) => name === `${cluster}-vms`);
  return totals(simulate(model, 1), "downtime_s", service)[0] / 60;
}

/** Checks that the loss of each of `domains` costs a restart by HA, and not the ten hours of the outage. */
function expectRestartOnly(estate: string, domains: readonly string[], cluster?: string): void {
  for (const domain of domains) {
    const minutes = minutesDown(estate, domain, cluster);
    expect(minutes).toBeGreaterThan(0.5);
    expect(minutes).toBeLessThan(20);
  }
}

describe("a stretched cluster survives the loss of either fault domain", () => {
  test.each<[string, Files, string]>([
    ["with a witness host", exportOf([...METRO, standalone("vsan-witness.example.org")]), "vsan-witness"],
    [
      "with an appliance that has an address for a name",
      exportOf([...METRO, standalone("10.1.2.3")]),
      "10.1.2.3",
    ],
    ["with a physical witness", exportOf([...METRO, standalone("esx99", 32, 256)]), "esx99"],
    ["without a witness in the export", exportOf(METRO), "metro-witness"],
    [
      "with a witness that is listed in the cluster",
      exportOf([...METRO, { ...standalone("tie"), Cluster: "metro" }], { vInfo: vmsOn(METRO) }),
      "tie",
    ],
    [
      "with a host that runs only the appliance",
      exportOf([...METRO, standalone("witness1"), standalone("far", 16, 128)], {
        vInfo: [...vmsOn(METRO), ...vmsOn([{ Host: "far", Cluster: "" }], { VM: "Witness1", Path: "" })],
      }),
      "witness1",
    ],
    [
      "without datastore paths",
      exportOf(METRO, { vInfo: vmsOn(METRO, { Path: undefined }) }),
      "metro-witness",
    ],
    ["with two nodes", exportOf(hostsOf("metro", ["East", "West"])), "metro-witness"],
  ])("%s", async (title, files, witness) => {
    const { text, at, services, checks } = await imported(files);
    const layout =
      at("clusters.metro.hosts.host-24x384.count") === 2
        ? { apart: "rack" }
        : { apart: "site", preferred: "east" };
    expect(at("clusters.metro.storage")).toEqual({ vsan: { copies: 2, witness, ...layout } });
    expect(services).toEqual([
      "metro-vms",
      ...(title.endsWith("only the appliance") ? ["standalone-far-vms"] : []),
    ]);
    expect(checks).toContainEqual(expect.stringMatching(/\(metro\).* as (stretched|two-node) vSAN/));
    expectRestartOnly(text, ["east", "west"]);
    expect(minutesDown(text, witness)).toBeLessThan(1);
  });

  test.each<[string, Record<string, string[]>, string[]]>([
    ["sites", { site: ["n", "n", "s", "s"] }, ["site-n"]],
    ["the site of only some hosts", { site: ["north", "", "south", ""] }, ["north"]],
    ["one rack in each", { rack: ["a1", "a1", "b1", "b1"] }, ["a1"]],
    ["several racks in each", { rack: ["a1", "a2", "b1", "b2"] }, ["a1"]],
    ["the same rack names in both", { rack: ["r1", "r2", "r1", "r2"] }, ["east-r1"]],
    ["the racks of only some hosts", { rack: ["a1", "", "b1", ""] }, ["a1"]],
    [
      "sites and racks",
      { site: ["north", "north", "south", "south"], rack: ["a1", "a2", "b1", "b2"] },
      ["south"],
    ],
    ["one site for both", { site: Array(4).fill("campus"), rack: ["a1", "a2", "b1", "b2"] }, ["b2"]],
  ])("with a location table that gives %s", async (_, columns, others) => {
    const text = await textOf({ ...exportOf(METRO), ...located(METRO, columns) });
    expect(text).not.toContain("do not match");
    expectRestartOnly(text, ["east", "west", ...others]);
  });

  test("if only a minority of its VMs is on vSAN", async () => {
    const vInfo = vmsOn(METRO).map((vm, i) => (i > 0 ? { ...vm, Path: "[san] vm/vm.vmx" } : vm));
    const { at } = await imported(
      exportOf(METRO, { vInfo, vDatastore: [{ Name: "san", Type: "VMFS", "# Hosts": 4 }] }),
    );
    expect(at("clusters.metro.instances.vm-4x4-vsan.storage.vsan.witness")).toBe("metro-witness");
  });
});

test("a witness at one of the two sites makes that site a single point of failure", async () => {
  const hosts = [...METRO, standalone("witness1")];
  const text = await textOf({
    ...exportOf(hosts),
    ...located(hosts, { site: ["north", "north", "south", "south", "north"] }),
  });
  expect(minutesDown(text, "north")).toBeGreaterThanOrEqual(600);
  expectRestartOnly(text, ["south"]);
});

test("a two-node cluster in one rack and without fault domain names has a replica on each host", async () => {
  const hosts = hostsOf("shop", [undefined, undefined]);
  const { text, at } = await imported({ ...exportOf(hosts), ...located(hosts, { rack: ["r1", "r1"] }) });
  expect(at("clusters.shop.storage.vsan")).toEqual({ copies: 2, apart: "host", witness: "shop-witness" });
  expectRestartOnly(text, ["shop1", "shop2"], "shop");
});

test("two-node clusters share a witness, but not their fault domains", async () => {
  const hosts = ["kiel", "ulm"].flatMap((name) => hostsOf(name, ["Preferred", "Secondary"]));
  const { model, at, checks } = await imported(exportOf([...hosts, standalone("witness1")]));
  expect(["kiel", "ulm"].map((name) => at(`clusters.${name}.storage.vsan.witness`))).toEqual([
    "witness1",
    "witness1",
  ]);
  expect(["kiel1", "ulm1"].map((host) => domainsOfHost(model, host))).toEqual([
    ["kiel-preferred"],
    ["ulm-preferred"],
  ]);
  expect(checks).toContain("Assumed that 2 clusters (kiel, ulm) share one vSAN witness.");
});

test("stretched clusters take the witnesses named after them, and a spare host stays a host", async () => {
  const others = [standalone("a-witness-sql"), standalone("b-witness-metro"), standalone("spare")];
  const { text, at, services, checks } = await imported(
    exportOf([...METRO, ...hostsOf("sql", HALVES), ...others]),
  );
  expect(at("clusters.sql.storage.vsan.witness")).toBe("a-witness-sql");
  expect(services).toEqual(["metro-vms", "sql-vms", "standalone-spare-hosts"]);
  expect(checks).toContainEqual(expect.stringMatching(/use 2 fault domain names \(East, West\)/));
  expectRestartOnly(text, ["east"], "sql");
});

test("a witness without a stretched cluster is reported", async () => {
  const { checks } = await imported(
    exportOf([...hostsOf("metro", Array(4).fill(undefined)), standalone("witness1")]),
  );
  expect(checks).toEqual([expect.stringMatching(/\(witness1\) named like a vSAN witness, but no cluster/)]);
});

test("an anonymous import does not name the witness or the fault domains", async () => {
  expect(await textOf(exportOf([...METRO, standalone("witness-zurich")]), true)).not.toMatch(
    /zurich|east|metro/i,
  );
});

describe("three or more fault domains keep the replicas apart", () => {
  const hosts = hostsOf("metro", ["fa", "fa", "fb", "fb", "fc", "fc"]);

  test("if each has several racks", async () => {
    const { model, text } = await imported({
      ...exportOf(hosts),
      ...located(hosts, { rack: ["r1", "r2", "r3", "r4", "r5", "r6"] }),
    });
    expect(model.stores).toMatchObject([{ places: 3 }]);
    expectRestartOnly(text, ["row-fa"]);
  });

  test("if a host is in none, and so is its own", async () => {
    const { model, checks } = await imported(exportOf(hostsOf("metro", [...HALVES, undefined])));
    expect(model.stores).toMatchObject([{ places: 3, witnesses: 1 }]);
    expect(checks).toEqual([expect.stringMatching(/no vSAN fault domain for 1 host \(metro5\)/)]);
  });

  test("or a note says that the locations contradict them", async () => {
    const { checks } = await imported({
      ...exportOf(hosts),
      ...located(hosts, { rack: Array(6).fill("r1") }),
    });
    expect(checks).toEqual([expect.stringMatching(/do not match the hosts' locations.*different hosts/)]);
  });
});

describe("fault domains with the same name are different racks", () => {
  const cluster = (name: string, columns?: ExportRow) => hostsOf(name, ["FD1", "FD2", "FD3"], columns);
  test.each<[string, Files, string[]]>([
    [
      "in two datacenters",
      exportOf([...cluster("a", { Datacenter: "Oslo" }), ...cluster("b", { Datacenter: "Lima" })]),
      ["oslo-fd1", "lima-fd1"],
    ],
    [
      "in two vCenters",
      exportOf(
        ["a", "b"].flatMap((name) => cluster(name, { Datacenter: "DC", "VI SDK Server": `vc-${name}` })),
      ),
      ["a-fd1", "b-fd1"],
    ],
    [
      "in two exports",
      { ...exportOf(cluster("a"), {}, "one"), ...exportOf(cluster("b"), {}, "two") },
      ["a-fd1", "b-fd1"],
    ],
  ])("%s", async (_, files, racks) => {
    const { model, checks } = await imported(files);
    expect(["a1", "b1"].flatMap((host) => domainsOfHost(model, host))).toEqual(racks);
    expect(checks).toEqual([]);
  });
});

test("hosts that lack a level that other hosts have are counted and named", async () => {
  const hosts = hostsOf("esx", Array(4).fill(undefined));
  const columns = {
    room: ["h1", "h1", "h1", ""],
    rack: ["r1", "r2", "", ""],
    switches: ["s1", "s2", "", ""],
  };
  expect((await imported({ ...exportOf(hosts), ...located(hosts, columns) })).checks).toEqual([
    expect.stringMatching(/no room for 1 host \(esx4\) out of 4/),
    expect.stringMatching(/no rack or switch for 2 hosts \(esx3, esx4\) out of 4/),
  ]);
});

ciTest("any mixture of fault domains and locations yields a valid estate", async () => {
  const pick = (...names: string[]) => fc.constantFrom("", ...names);
  const host = fc.tuple(
    fc.constantFrom("p", "q"),
    pick("x1", "x1", "x2", "x2", "x3"),
    pick("s1", "s2"),
    pick("z1", "z2"),
    pick("x1", "r1", "r2"),
  );
  await fc.assert(
    fc.property(fc.array(host, { minLength: 2, maxLength: 8 }), async (rows) => {
      const hosts = [
        ...rows.flatMap(([name, domain], i) => hostsOf(name, [domain], { Host: `esx${i}` })),
        standalone("witness1"),
      ];
      const column = (index: number) => [...rows, rows[0]].map((row) => row[index]);
      const text = await textOf({
        ...exportOf(hosts),
        ...located(hosts, { site: column(2), zone: column(3), rack: column(4) }),
      });
      expect(compile(parseScenario(text, "estate.yaml")).instances.length).toBeGreaterThanOrEqual(
        rows.length,
      );
    }),
    { numRuns: cases(20), seed: 1 },
  );
});

test("a datastore that only some hosts mount becomes an array with mountedBy", async () => {
  const hosts = hostsOf("esx", Array(4).fill(undefined));
  const vInfo = vmsOn(hosts).map((vm, i) => ({ ...vm, Path: `[${i < 2 ? "left" : "all"}] vm/vm.vmx` }));
  const vDatastore = [
    { Name: "left", Type: "VMFS", "# Hosts": 2, Hosts: "esx1, esx2" },
    { Name: "all", Type: "VMFS", "# Hosts": 4, Hosts: "esx1, esx2, esx3, esx4" },
  ];
  const { at, model } = await imported(exportOf(hosts, { vInfo, vDatastore }));
  expect(at("domains.left")).toEqual({ kind: "array", mountedBy: ["esx1", "esx2"] });
  expect(Object.values(at("clusters.esx.instances")).filter(({ storage }) => storage)).toMatchObject([
    { count: 2, storage: "left", in: { esx1: 1, esx2: 1 } },
  ]);
  expect(model.rules.map(({ allowed }) => [...allowed])).toEqual([[1, 1, 0, 0]]);
});
