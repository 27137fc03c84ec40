/** Tests that the estate and whatif get the same OSD hosts, monitors and CRUSH rules from an export. */
import { describe, expect, test } from "vitest";
import { whatif } from "../../../src/api/whatif.ts";
import {
  daemons,
  monitorMap,
  novaSite,
  osdTree,
  pool,
  rook,
  rookSite,
  storageClass,
} from "../../support/rook-sites.ts";
import { useImport } from "../../unit/import/imported.ts";
import { exportOf, hostsOf, vmsOn } from "../../unit/import/vsphere-export.ts";
import { expectAnswer } from "./support.ts";

const { write, imported } = useImport();

const NODES = ["n1", "n2", "n3", "n4", "n5", "n6"];
const THREE = NODES.slice(0, 3);
const copies = (size, more = {}) => ({ replicated: { size, ...more } });
const shards = (more) => ({ erasureCoded: { dataChunks: 4, codingChunks: 2, ...more } });
const inRacks = (count) => (name) => ({
  "topology.rook.io/rack": `r${Math.max(0, NODES.indexOf(name)) % count}`,
});

async function storageOf(files) {
  const { at, model, text } = await imported(files);
  const cluster = `clusters.${model.clusters[0].name}`;
  return { storage: at(`${cluster}.instances.files.storage`) ?? at(`${cluster}.storage`), text };
}

describe("the rule of a pool", () => {
  test.each([
    [copies(2, { hybridStorage: { primaryDeviceClass: "ssd" } }), 3, { copies: 1 }],
    [copies(3, { hybridStorage: { primaryDeviceClass: "ssd" } }), 3, { copies: 2, minSize: 2 }],
    [copies(4, { replicasPerFailureDomain: 2, subFailureDomain: "osd" }), 3, { copies: 2 }],
    [shards({ crushOSDsPerFailureDomain: 2 }), 3, { copies: 2, minSize: 2 }],
    [shards({ crushNumFailureDomains: 3 }), 3, { copies: 2, minSize: 2 }],
    [{ failureDomain: "rack", ...copies(3) }, 3, { copies: 3, apart: "rack" }],
    [{ failureDomain: "rack", ...copies(3) }, 2, { copies: 2, minSize: 2, apart: "rack" }],
    [{ failureDomain: "rack", ...shards({}) }, 5, { erasure: "4+1", minSize: 5, apart: "rack" }],
    [{ failureDomain: "rack", ...shards({}) }, 3, { copies: 1, apart: "rack" }],
    [
      { failureDomain: "rack", ...copies(4, { replicasPerFailureDomain: 2 }) },
      2,
      { copies: 4, apart: "rack" },
    ],
    [
      { failureDomain: "rack", ...copies(4, { replicasPerFailureDomain: 2 }) },
      4,
      { copies: 2, apart: "rack" },
    ],
  ])("%j in %d racks is written as %j", async (spec, racks, ceph) => {
    expect((await storageOf(rookSite(NODES, pool(spec), inRacks(racks)))).storage).toEqual({ ceph });
  });

  test.each([
    [copies(2, { hybridStorage: { primaryDeviceClass: "ssd" } }), ["n1"], "unknown"],
    [shards({ crushOSDsPerFailureDomain: 2 }), ["n1"], "unknown"],
    [shards({}), ["n1"], "safe"],
    [copies(4, { replicasPerFailureDomain: 2, subFailureDomain: "osd" }), ["n1", "n2"], "unknown"],
    [copies(4), ["n1", "n2"], "safe"],
    [copies(3, { future: 2 }), ["n1"], "unknown"],
    [shards({ algorithm: "lrc" }), ["n1"], "unknown"],
    [{ ...copies(3), crushRoot: "fast" }, ["n1"], "unknown"],
    [{ ...copies(3), parameters: { crush_rule: "mine" } }, ["n1"], "unknown"],
    [{ ...copies(3), deviceClass: "hdd" }, ["n1"], "unknown"],
    [
      { ...copies(3), deviceClass: "ssd", crushRoot: "default", parameters: { pg_num: "32" } },
      ["n1"],
      "safe",
    ],
    [{ ...copies(3, { targetSizeRatio: 0.5 }), mirroring: { enabled: true }, future: "" }, ["n1"], "safe"],
  ])("%j without %j is %s", async (spec, fail, verdict) => {
    const files = write({
      ...rookSite(NODES, pool(spec)),
      "tree.json": osdTree(NODES),
      "mon.json": monitorMap(NODES.slice(3)),
    });
    expectAnswer(await whatif(files, { ignore: ["missing-control-plane"], fail, tolerate: "1m" }), verdict);
  });

  test.each([
    ["rook-ceph", "ceph"],
    ["scratch", { ceph: { copies: 1 } }],
    [undefined, { ceph: { copies: 1 } }],
    ["0123456789abcdef0123456789abcdef", { ceph: { copies: 1 } }],
  ])("the clusterID %s selects %j", async (clusterID, expected) => {
    const pools = [rook("CephBlockPool", "p", copies(3)), rook("CephBlockPool", "p", copies(1), "scratch")];
    const { storage } = await storageOf(rookSite(NODES, [storageClass({ clusterID, pool: "p" }), ...pools]));
    expect(storage).toEqual(expected);
  });
});

describe("the hosts with OSDs", () => {
  const objects = pool(copies(3));

  test.each([
    ["a tree", [], THREE, { hosts: THREE }],
    ["pods", THREE, undefined, { hosts: THREE }],
    ["both", THREE, THREE, { hosts: THREE }],
    ["lists that disagree", NODES.slice(1, 4), THREE, { hosts: NODES.slice(0, 4), rebuildDelay: "never" }],
    ["too few hosts", [], ["n1", "n2"], { copies: 2, minSize: 2, hosts: ["n1", "n2"] }],
  ])("follow from %s", async (_, ofPods, ofTree, keys) => {
    const site = rookSite(NODES, [...objects, ...daemons("osd", ofPods)]);
    const { storage, text } = await storageOf({ ...site, ...(ofTree && { "tree.json": osdTree(ofTree) }) });
    expect(storage).toEqual({ ceph: { copies: 3, ...keys } });
    expect(text.includes("disputed-osd-hosts")).toBe("rebuildDelay" in keys);
    expect(text.includes("degraded-ceph-pools")).toBe("minSize" in keys);
  });

  test.each([
    [THREE, { ceph: { copies: 3, hosts: THREE } }, false],
    [[...THREE, "store1"], { ceph: { copies: 3, hosts: THREE } }, true],
    [["n1", "store1", "store2"], undefined, true],
    [["store1", "store2", "store3"], undefined, false],
  ])("of a cloud with the tree %j give %j", async (hosts, expected, isNoted) => {
    const { storage, text } = await storageOf({ ...novaSite(NODES), "tree.json": osdTree(hosts) });
    expect([storage, text.includes("unlisted-osd-hosts")]).toEqual([expected, isNoted]);
  });
});

describe("monitors", () => {
  const site = (nodes) =>
    rookSite(NODES, [...pool(copies(3)), ...daemons("mon", nodes), ...daemons("osd", NODES.slice(3))]);

  test.each([
    [THREE, THREE],
    [["n2", "n1", "n2"], ["n2"]],
    [["n1", "n1", "n2", "n2", "n3"], THREE],
  ])("on %j are written as %j", async (nodes, monitors) => {
    const { storage } = await storageOf(site(nodes));
    expect(storage.ceph.monitors).toEqual(monitors);
  });

  test.each([
    [{ fail: ["n1"] }, "safe", ""],
    [{ fail: ["n4"] }, "unknown", "unless its placement groups avoid the lost OSDs"],
    [{ fail: ["n4"], tolerate: "1m" }, "safe", ""],
    [{ fail: ["n1", "n2"] }, "unsafe", "files stays down"],
    [{ fail: ["n1", "n2"], ignore: ["rook-ceph"], tolerate: "1h" }, "unsafe", "files stays down"],
    [{ fail: ["n1"], drain: ["n2"], ignore: ["rook-ceph"] }, "unsafe", "monitors is lost"],
  ])("make %j %s", async (question, verdict, text) => {
    expectAnswer(await whatif(write(site(THREE)), question), verdict, text);
  });

  test("on VMs that share a hypervisor stall the volumes until HA restarts them", async () => {
    const hosts = hostsOf("esx", Array(6).fill(undefined));
    const vms = vmsOn(hosts, { CPUs: 8, Memory: 16_384 });
    const vInfo = [...NODES, "app"].map((VM, i) => ({ ...vms[Math.max(0, i - 1)], VM, "VM ID": VM }));
    const files = write({ ...site(THREE), ...exportOf(hosts, { vInfo }) });
    const ask = (host) => whatif(files, { fail: [host], ignore: ["rook-ceph"] });
    expectAnswer(await ask("esx1"), "unsafe", "files is down");
    expectAnswer(await ask("esx2"), "safe");
  });

  const json = JSON.stringify(monitorMap(THREE));
  const plain = THREE.map((name, i) => `${i}: [v2:192.0.2.${i}:3300/0,v1:192.0.2.${i}:6789/0] mon.${name}\n`);

  test.each([
    `\n${json}\ndumped monmap epoch 1\n`,
    `${json}dumped monmap epoch 12`,
    `dumped monmap epoch 1\r\n${json}`,
    `epoch 3 \r\nfsid 0\nelection_strategy: 1\n${plain.join("")}dumped monmap epoch 3\n`,
  ])("are read from a dump with its closing line (%#)", async (dump) => {
    const { storage } = await storageOf({ ...novaSite(NODES), "mons.json": dump });
    expect(storage).toEqual({ ceph: { copies: 3, monitors: THREE } });
  });

  test("on machines that no export lists still vote", async () => {
    const { model } = await imported({ ...novaSite(NODES), "mons.json": monitorMap(["n1", "n2", "admin"]) });
    expect(model.stores[0].arbitration.monitors.map(({ kind }) => kind)).toEqual(["domain", "host", "host"]);
  });
});
