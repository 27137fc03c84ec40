/**
 * Estates with more groups or longer names than a line of a scenario holds, and estates that are over a
 * limit.
 */
import { expect, test } from "vitest";
import {
  CONTROL,
  hostName,
  list,
  node,
  type SiteVm,
  siteSheets,
  uuidOf,
} from "../../../bench/inputs/site.ts";
import { workbook } from "../../../bench/inputs/workbook.ts";
import type { Model } from "../../../src/model/model.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { ciTest, nightlyTest } from "../../support/cases.ts";
import { domainsOfHost, useImport } from "./imported.ts";
import { exportOf, hostsOf, table, vmsOn } from "./vsphere-export.ts";

const { imported, refusal, textOf } = useImport();

const CLUSTER = "Production Cluster Frankfurt 01";

/** 25 VMs of 25 sizes. */
const SIZES: SiteVm[] = [1, 2, 4, 8, 16].flatMap((cpu, i) =>
  [1, 2, 4, 8, 16].map((gib) => ({ name: `vm${cpu}x${gib}`, host: 1 + (i % 3), cpu, gib })),
);

const rvtools = (vms: SiteVm[], hosts = 3) => workbook(siteSheets(vms, hosts, () => CLUSTER));

/** Returns the terms of a service, each formatted as "k of n". */
function termsOf({ services }: Model, service: string): string[] {
  const { terms = [] } = services.find(({ name }) => name === service) ?? {};
  return terms.map(({ need, parts }) => `${need} of ${parts.length}`);
}

test("the service of a cluster with many groups needs all its VMs, and an overlay can replace that", async () => {
  const { model, text } = await imported({ "rvtools.xlsx": rvtools(SIZES) });
  const service = "production-cluster-frankfurt-01-vms";
  expect(termsOf(model, service)).toEqual(["25 of 25"]);
  const overlay = `{include: estate.yaml, services: {${service}: {needs: {1 of: [vm-1x1, vm-1x2]}}}}`;
  expect(termsOf(compile(parseScenario(overlay, "s.yaml", {}, { "estate.yaml": text })), service)).toEqual([
    "1 of 2",
  ]);
});

test("the requirement of 80% of the workers applies to all their groups together", async () => {
  const nodes = list(SIZES.map(({ name }, i) => node(name, {}, `vsphere://${uuidOf(i)}`)));
  const { model } = await imported({ "rvtools.xlsx": rvtools(SIZES), "nodes.json": nodes });
  expect(termsOf(model, "kubernetes-workers")).toEqual(["20 of 25"]);
});

test("the API needs a quorum and any one of its servers, however many groups they form", async () => {
  const servers = Array.from({ length: 30 }, (_, i) =>
    node(`api${i}`, CONTROL, undefined, [`${8 + i}`, "64Gi"]),
  );
  const etcd = node("etcd1", { "node-role.kubernetes.io/etcd": "" });
  const { model } = await imported({ "nodes.json": list([etcd, ...servers]) });
  expect(termsOf(model, "kubernetes-api")).toEqual(["1 of 1", "1 of 30"]);
});

test("a host needs any one of its switches, however long their names are", async () => {
  const switches = Array.from(
    { length: 12 },
    (_, i) => `leaf-${i}-in-the-first-hall-of-the-frankfurt-data-centre`,
  );
  const places = `host,switches\n${hostName(1)},${switches.join(";")}\n`;
  const { model } = await imported({ "rvtools.xlsx": rvtools(SIZES.slice(0, 2)), "places.csv": places });
  expect(domainsOfHost(model, "esx01")).toEqual([`1 of ${switches.toSorted().join(" + ")}`]);
});

test("a group whose name would be too long gets a shorter one", async () => {
  // Each of these letters counts as two characters.
  const long = "𠀀".repeat(60);
  const vms = SIZES.slice(0, 4).map(
    (vm, i): SiteVm => ({ ...vm, rule: ["Anti Affinity", `${long}${i % 2}`] }),
  );
  const nodes = vms.map(({ name }, i) => node(name, {}, `vsphere://${uuidOf(i)}`));
  const annotations = { "cluster.x-k8s.io/cluster-name": long };
  const text = await textOf({
    "rvtools.xlsx": rvtools(vms),
    "a.json": list(nodes.map((item) => ({ ...item, metadata: { ...item.metadata, annotations } }))),
    "b.json": list([node("other")]),
  });
  const { groups } = compile(parseScenario(text, "estate.yaml"));
  expect(groups.filter(({ name }) => name.includes("𠀀"))).toHaveLength(2);
});

ciTest("an estate over a limit is rejected with its size and the limit", async () => {
  const hosts = Array.from({ length: 1001 }, (_, i) => `esx${i},8,65536`);
  const files = {
    "RVTools_tabvInfo.csv": "VM,Powerstate,CPUs,Memory,Host\nvm,poweredOn,1,1024,esx1\n",
    "RVTools_tabvHost.csv": `Host,# Cores,# Memory\n${hosts.join("\n")}\n`,
  };
  expect(await refusal(files)).toBe(
    "the files list 1,001 clusters, but a scenario may have at most 1,000; split the inventory and import each part separately",
  );
});

test("reservations that exceed the hosts' capacity are rejected with a hint about missing hosts", async () => {
  const vms = SIZES.slice(0, 3).map((vm) => ({ ...vm, host: 1, gib: 400, reservedMib: 400 * 1024 }));
  expect(await refusal({ "rvtools.xlsx": rvtools(vms, 1) })).toMatch(
    /are reserved, but the cluster has .*; check that the files list all hosts of the cluster$/,
  );
});

nightlyTest.each([
  [35, 1000],
  [500, 10_000],
])(
  "%i hosts and %i VMs with 200 sizes, long names, rules and Kubernetes roles are imported",
  async (hostCount, vmCount) => {
    const long = "-in-the-second-hall-of-the-frankfurt-data-center".repeat(3);
    const hosts = hostsOf(`cluster${long}`, Array(hostCount).fill(undefined)).map((host, i) => ({
      ...host,
      Host: `esx${i}${long}`,
      "# Cores": 64 + (i % 30),
      "# Memory": 2 ** 21,
    }));
    const vInfo = Array.from({ length: vmCount }, (_, i) => ({
      ...vmsOn([hosts[i % hostCount]])[0],
      VM: `vm${i}`,
      CPUs: 1 + (i % 10),
      Memory: 3072 * (1 + (Math.floor(i / 10) % 20)),
      "HA Restart Priority": ["high", "medium", "low"][i % 3],
      "Cluster rule(s)": i < vmCount / 2 ? "Anti Affinity" : "",
      "Cluster rule name(s)": i < vmCount / 2 ? `rule${long}${Math.floor(i / 2)}` : "",
    }));
    const nodes = vInfo.slice(0, 0.7 * vmCount).map(({ VM }, i) => node(VM, i < 101 ? CONTROL : {}));
    const places = hosts.map(({ Host }, i) => ({
      host: Host,
      rack: `rack${long}${i >> 2}`,
      switches: `a${i >> 3};b${i >> 3}`,
    }));
    const files = { ...exportOf(hosts, { vInfo }), "nodes.json": list(nodes), "places.csv": table(places) };
    const model = compile(parseScenario(await textOf(files), "estate.yaml"));
    expect([model.hosts.length, model.instances.length]).toEqual([hostCount, vmCount + 1]);
    expect(model.quorums[0].members).toHaveLength(101);
    const workers = nodes.length - 101;
    expect(termsOf(model, "kubernetes-workers")).toEqual([`${Math.ceil(0.8 * workers)} of ${workers}`]);
  },
);
