/** Each fact that an export gives about Ceph is matched to a machine or a pool, or becomes a named doubt. */

import { describe, expect, test } from "vitest";
import { list } from "../../../bench/inputs/site.ts";
import { whatif } from "../../../src/api/whatif.ts";
import { Drill } from "../../support/drill.ts";
import {
  daemons,
  monitorMap,
  osdTree,
  pool,
  rook,
  rookSite,
  storageClass,
} from "../../support/rook-sites.ts";
import { useImport } from "../../unit/import/imported.ts";
import { object } from "../../unit/import/manifests.ts";
import { cephFiles, claimOf, readyNode } from "../../validation/properties/joins/kubernetes.ts";
import { exportsOf } from "../../validation/properties/joins/platforms.ts";
import { randomSite } from "../../validation/properties/joins/site.ts";
import { checksWith, expectAnswer, reportOf, running } from "./support.ts";

const { write, imported } = useImport();
const ask = (files, question) => whatif(write(files), question);
const GIB = 2 ** 30;
const numbered = (stem, count) => Array.from({ length: count }, (_, i) => `${stem}${i + 1}`);
const [PVE, FIRST_THREE] = [numbered("pve", 5), numbered("pve", 3)];
const LOST = "The quorum of Ceph's monitors is lost";

/**
 * Returns a cluster of Proxmox VE with the VM app on its last node. `guests` maps further VMs to their nodes.
 */
function proxmox(guests = {}, plugintype = "rbd", nodes = PVE) {
  const sizes = (gib) => ({ maxcpu: gib / 8, maxmem: gib * GIB });
  return {
    "resources.json": [
      ...nodes.flatMap((node) => [
        { type: "node", node, status: "online", ...sizes(256) },
        { type: "storage", storage: "vms", node, plugintype, content: "images", shared: 1 },
      ]),
      ...Object.entries({ app: nodes.at(-1), ...guests }).map(([name, node], i) => ({
        ...{ type: "qemu", vmid: 101 + i, name, node, status: "running", hastate: "started" },
        ...sizes(32),
      })),
    ],
  };
}

/** Returns whether app still runs on a host of the imported estate two hours after `hosts` have failed. */
async function survives(files, hosts) {
  const { text, model } = await imported(files);
  const app = model.instances.find(({ realName }) => realName === "app").name;
  const drill = new Drill(text, [`{at: 1h, fail: [${hosts}], for: 1d}`]).at(3 * 3600);
  return drill.hostOf(app.split("/")[1]) !== "nowhere";
}

describe("the monitors under Proxmox VE", () => {
  const tree = { "tree.json": osdTree(PVE) };
  const outside = (quorum) => ({
    ...monitorMap(FIRST_THREE),
    mons: FIRST_THREE.map((name, rank) => ({ name, rank })),
    quorum,
  });

  test.each([
    ["mon dump", [0, 1, 2], "safe", outside],
    ["mon dump", [0, 1], "unsafe", outside],
    ["quorum_status", [0, 1, 2], "safe", (quorum) => ({ election_epoch: 2, quorum, monmap: outside() })],
    ["quorum_status", [0, 1], "unsafe", (quorum) => ({ election_epoch: 2, quorum, monmap: outside() })],
  ])("make a reboot, with a %s whose quorum is %j, %s", async (_, quorum, verdict, mapOf) => {
    const answer = await ask({ ...proxmox(), ...tree, "mons.json": mapOf(quorum) }, { reboot: ["pve1"] });
    expectAnswer(answer, verdict);
    expect(answer.already).toEqual(verdict === "safe" ? [] : ["A monitor of Ceph is down on pve3."]);
  });

  test("are listed as not checked without a map, and their state without a quorum", async () => {
    const missing = async (files) =>
      checksWith(await ask({ ...proxmox(), ...tree, ...files }, { fail: ["pve1"] }), "no input");
    expect(await missing({})).toContain("ceph-monitors");
    const withMap = await missing({ "mons.json": monitorMap(FIRST_THREE) });
    expect(withMap).toContain("ceph-quorum");
    expect(withMap).not.toContain("ceph-monitors");
  });

  test("are read from a dump that follows a shell prompt", async () => {
    const lines = FIRST_THREE.map((name, i) => `${i}: [v2:10.0.0.${i}:3300/0] mon.${name}`);
    const dump = ["root@pve1:~# ceph mon dump", "epoch 3", "fsid 0b5e", ...lines, ""].join("\n");
    expectAnswer(await ask({ ...proxmox(), "mons.txt": dump }, { fail: ["pve1", "pve2"] }), "unsafe", LOST);
  });

  test.each([
    ["hosts", {}, FIRST_THREE, ["pve1", "pve2"], ["pve1"]],
    [
      "VMs",
      { "mon-a": "pve4", "mon-b": "pve4", "mon-c": "pve3" },
      ["mon-a", "mon-b", "mon-c"],
      ["pve4"],
      ["pve3"],
    ],
  ])("on %s stall every VM once most are lost", async (_, guests, monitors, most, few) => {
    const files = { ...proxmox(guests), ...cephFiles(PVE, monitors) };
    const answer = await ask(files, { fail: most, ignore: ["mon-*"] });
    for (const text of [LOST, "app stays down, because Ceph has stopped"])
      expectAnswer(answer, "unsafe", text);
    expectAnswer(await ask(files, { fail: few, ignore: ["mon-*"] }), "safe");
    expect([await survives(files, most), await survives(files, few)]).toEqual([false, true]);
  });

  test("that match no machine make the loss of a host unknown", async () => {
    const files = { ...proxmox(), ...cephFiles(PVE, ["pve1", "other-a", "other-b"]) };
    expectAnswer(await ask(files, { fail: ["pve2"] }), "unknown", "other-a");
  });

  test("stop with the host of a node that is a VM", async () => {
    const files = { ...proxmox({ pve2: "pve1" }), ...cephFiles(PVE, FIRST_THREE) };
    expectAnswer(await ask(files, { fail: ["pve1"], ignore: ["pve2"] }), "unsafe", LOST);
    expect(await survives(files, ["pve1"])).toBe(false);
  });
});

describe("in stretch mode", () => {
  const NODES = numbered("pve", 6);
  const siteOf = (name) => (name <= "pve3" ? "east" : "west");
  const stretched = (guests, tiebreaker) => {
    const mons = [
      ...["pve1", "pve2", "pve4", "pve5"].map((name) => [name, siteOf(name)]),
      [tiebreaker, "third"],
    ];
    return {
      ...proxmox(guests, "rbd", NODES),
      "places.csv": `host,site\n${NODES.map((name) => `${name},${siteOf(name)}\n`).join("")}`,
      "mons.json": {
        ...{ fsid: "0", stretch_mode: true, tiebreaker_mon: tiebreaker },
        mons: mons.map(([name, site]) => ({ name, crush_location: `{datacenter=${site}}` })),
      },
    };
  };

  test("three lost monitors of five stop Ceph", async () => {
    const files = stretched({}, "arbiter");
    expectAnswer(await ask(files, { fail: ["pve1", "pve2", "pve4"], tolerate: "1h" }), "unsafe", LOST);
  });

  test("whatif does not count on a QDevice", async () => {
    expectAnswer(
      await ask(stretched({}, "arbiter"), { fail: ["east"], tolerate: "1h" }),
      "unknown",
      "QDevice",
    );
  });

  test("the estate misses no QDevice if the tiebreaker is a VM of the cluster", async () => {
    expect((await imported(stretched({}, "arbiter"))).text).toContain("assumed-qdevice");
    expect((await imported(stretched({ arbiter: "pve3" }, "arbiter"))).text).not.toContain("assumed-qdevice");
  });
});

test("a service stays down with its callers once its Longhorn volume has no replica", async () => {
  const pods = { web: ["w3", "w4"], db: ["w4"], zookeeper: ["w2", "w3", "w4"] };
  const site = { ...randomSite("vsphere", "longhorn", 0), pods, osds: ["w1", "w2"], copies: 2 };
  const report = reportOf(await ask(exportsOf(site), { fail: ["w1", "w2"] }));
  expect(report).toContain("default/db stays down");
  expect(report).toContain("default/web stays down, through default/db");
  expect(reportOf(await ask(exportsOf(site), { fail: ["w1"] }))).not.toContain("default/db");
});

describe("a Ceph cluster in VMs", () => {
  const OSDS = numbered("osd", 3);
  const volumes = [{ name: "data", persistentVolumeClaim: { claimName: "data" } }];
  const site = {
    ...proxmox({ osd1: "pve1", osd2: "pve1", osd3: "pve2" }, "nfs"),
    "cluster.json": list([
      readyNode("app"),
      ...running("files", ["app"], { volumes }),
      ...claimOf("data", "rbd.csi.ceph.com", undefined, { csi: { driver: "rbd.csi.ceph.com" } }),
    ]),
  };
  const question = (host) => ({ fail: [host], ignore: ["osd*"] });

  test("stops with the host of most of its OSDs", async () => {
    const files = { ...site, "tree.json": osdTree(OSDS) };
    expectAnswer(await ask(files, question("pve1")), "unsafe", "Ceph stops its I/O");
    expectAnswer(await ask(files, question("pve2")), "safe");
  });

  test("names the workloads whose volumes it may hold", async () => {
    const files = { ...site, "tree.json": osdTree(OSDS) };
    expectAnswer(await ask(files, question("pve1")), "unsafe", "files stays down with its callers, unless");
  });

  test("is listed as not checked without its files", async () => {
    const missing = checksWith(await ask(site, question("pve1")), "no input");
    expect(missing).toEqual(expect.arrayContaining(["data-copies", "ceph-monitors"]));
  });

  const outagesWithout = async (files, ...hosts) => {
    const script = [`{at: 1h, fail: [${hosts}], for: 4h}`];
    return new Drill(`${(await imported(files)).text}\nhorizon: 12h`, script).durations("files");
  };

  test("is a service of the estate, with which the volumes stop", async () => {
    const files = { ...site, "tree.json": osdTree(OSDS) };
    const [outage] = await outagesWithout(files, "pve1");
    // HA restarts the two VMs with OSDs, which takes minutes.
    expect(outage).toBeGreaterThan(120);
    expect(await outagesWithout(files, "pve2")).toEqual([]);
    expect((await imported(files)).at("services.files.calls")).toEqual({ "external-ceph": "assumed" });
  });

  test("stops in the estate without a majority of its monitors", async () => {
    const files = { ...site, "monitors.json": monitorMap(OSDS) };
    expect(await outagesWithout(files, "pve1")).toHaveLength(1);
    expect(await outagesWithout(files, "pve2")).toEqual([]);
  });

  test("is no service of the estate without its files", async () => {
    expect((await imported(site)).at("services.external-ceph")).toBeUndefined();
  });
});

describe("with Rook", () => {
  const NODES = numbered("n", 3);
  const sized = (size) => ({ replicated: { size } });
  const withPools = (objects) => ({ ...rookSite(NODES, objects), "tree.json": osdTree(NODES) });
  const TWO_POOLS = [rook("CephBlockPool", "p", sized(3)), rook("CephBlockPool", "single", sized(1))];
  const USUAL = { clusterID: "rook-ceph", pool: "p" };
  const volumeIn = (name) =>
    object("PersistentVolume", "pv", {
      spec: {
        claimRef: { name: "root" },
        csi: { driver: "rook-ceph.rbd.csi.ceph.com", volumeAttributes: { ...USUAL, pool: name } },
      },
    });
  const topologyConstrainedPools = JSON.stringify([{ poolName: "single", domainSegments: [] }]);

  test.each([
    ["its class", [storageClass(USUAL), ...TWO_POOLS], "safe"],
    ["its attributes", [storageClass(USUAL), volumeIn("single"), ...TWO_POOLS], "unknown"],
    [
      "its attributes, against its class",
      [storageClass({ ...USUAL, pool: "single" }), volumeIn("p"), ...TWO_POOLS],
      "safe",
    ],
    ["its topology", [storageClass({ ...USUAL, topologyConstrainedPools }), ...TWO_POOLS], "unknown"],
    [
      "its class, and not by a namesake",
      [storageClass(USUAL), rook("CephBlockPool", "p", sized(3), "other")],
      "unknown",
    ],
  ])("the pool of a volume is chosen by %s", async (_, objects, verdict) => {
    expectAnswer(await ask(withPools(objects), { fail: ["n1"], tolerate: "5m" }), verdict);
  });

  test("a tree matches nodes whose dots it writes as dashes", async () => {
    const tree = osdTree(NODES.map((name) => `${name}-example-com`));
    tree.nodes.at(-1).status = "down";
    const files = {
      ...rookSite(
        NODES.map((name) => `${name}.example.com`),
        pool(sized(3)),
      ),
      "tree.json": tree,
    };
    expectAnswer(await ask(files, { reboot: ["n1.example.com"] }), "unsafe", "Ceph stops its I/O");
  });

  test("a tree that matches no node makes the verdict unknown", async () => {
    const files = { ...rookSite(NODES, pool(sized(3))), "tree.json": osdTree(numbered("other", 3)) };
    expectAnswer(await ask(files, { fail: ["n1"], tolerate: "5m" }), "unknown", "tree.json match no host");
  });

  test("each of two clusters has its own OSDs", async () => {
    const others = numbered("m", 3);
    const second = daemons("osd", others);
    for (const { metadata } of second) metadata.namespace = "second";
    const files = rookSite([...NODES, ...others], [...pool(sized(3)), ...daemons("osd", NODES), ...second]);
    const ignore = ["rook-ceph", "second", "missing-control-plane"];
    expectAnswer(await ask(files, { fail: ["n1", "n2"], ignore }), "unsafe", "Ceph stops its I/O");
    const answer = await ask(files, { fail: ["m1", "m2"], ignore });
    expect(answer.verdict, reportOf(answer)).toBe("safe");
  });

  test.each([
    [
      "OpenShift Data Foundation are only buckets",
      { "cluster.ocs.openshift.io/openshift-storage": "" },
      true,
    ],
    ["plain Rook are locations", {}, false],
  ])("the racks of %s", async (_, labels, areInvented) => {
    const rackOf = (name) => `rack${NODES.indexOf(name) + 1}`;
    const objects = [...pool({ ...sized(3), failureDomain: "rack" }), ...daemons("osd", NODES)];
    const files = rookSite(NODES, objects, (name) => ({ ...labels, "topology.rook.io/rack": rackOf(name) }));
    const { text } = await imported(files);
    expect(["missing-racks:", "buckets:"].map((key) => text.includes(key))).toEqual([
      areInvented,
      areInvented,
    ]);
  });
});
