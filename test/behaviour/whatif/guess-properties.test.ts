/**
 * Checks on generated sites that less input never makes a verdict safe, and that the estate agrees with it.
 */
import seedrandom from "seedrandom";
import { expect } from "vitest";
import { CONTROL } from "../../../bench/inputs/site.ts";
import { whatifTable } from "../../../src/api/whatif.ts";
import { ciTest } from "../../support/cases.ts";
import { MINUTE } from "../../support/drill.ts";
import { ZONE } from "../../unit/import/manifests.ts";
import { client, cluster, csi, filerPod, nfs, numberedNode, useSites } from "./storage-sites.ts";
import { datastore, rvtools, vm } from "./vsphere-export.ts";

const { pathsOf, drillOf } = useSites();
const TOLERATE = 15 * MINUTE;
const SEEDS = Array.from({ length: Number(process.env.QUORATE_TEST_SEEDS ?? 12) }, (_, seed) => seed);
const GIB = 2 ** 30;

function chooser(seed) {
  const random = seedrandom(seed);
  return (items) => items[Math.floor(random() * items.length)];
}

function kubernetesSite(pick) {
  const hasZones = pick([false, true]);
  const voters = pick([1, 3]);
  const nodes = [1, 2, 3, 4, 5, 6].map((n) =>
    numberedNode(n, { ...(hasZones && { [ZONE]: `zone-${"abc"[n % 3]}` }), ...(n > 6 - voters && CONTROL) }),
  );
  const volumes = [
    [nfs("192.0.2.1")],
    [nfs("10.96.7.7")],
    [nfs("203.0.113.5")],
    [csi("nfs.csi.k8s.io"), { server: "n2" }],
    [csi("io.openebs.csi-mayastor"), { repl: "1" }],
    [csi("pxd.portworx.com"), { repl: "2" }],
    [csi("csi.trident.netapp.io")],
    [csi("efs.csi.aws.com")],
  ];
  const clients = ["wiki", "shop"].flatMap((name) =>
    client(name, [pick(["n1", "n2"]), "n3"], ...pick(volumes)),
  );
  return cluster([...clients, ...filerPod(pick(["n2", "n4"]))], nodes);
}

function vsphereSite(pick) {
  const vms = [1, 2, 3, 4].map((n) => {
    // The VMs of the rule are on different hosts, because DRS would otherwise separate them before a drill.
    const host = pick([[1], [1, 2, 3, 4], [1, 2], [3, 4]][n - 1]);
    const store = n === 1 ? "disk1" : pick(["san", "san", "tank", `disk${host}`]);
    return vm(`vm${n}`, host, {
      Path: `[${store}] vm/vm.vmx`,
      "Primary IP Address": `192.0.2.${n}`,
      "HA Restart Priority": pick(["medium", "medium", "medium", "disabled"]),
      ...(n > 2 && { "Cluster rule(s)": "Anti Affinity", "Cluster rule name(s)": "pair" }),
    });
  });
  const hosts = [1, 2, 3, 4].map((n) => ({
    "# vCPUs": 4 * vms.filter(({ Host }) => Host === `esx-${n}`).length,
  }));
  const tank = datastore("tank", [1, 2, 3, 4], { Type: "NFS", Address: pick(["192.0.2.1", "203.0.113.5"]) });
  const identity = ({ VM }) => ({ VM, "VM ID": VM });
  return {
    ...rvtools({
      hosts,
      vms,
      cluster: { AdmissionControlEnabled: "False" },
      datastores: [tank, ...[1, 2, 3, 4].map((n) => datastore(`disk${n}`, [n]))],
      vDisk: vms.map((each) => ({ ...identity(each), Disk: "Hard disk 1", Path: each.Path })),
    }),
    ...pick([{}, { "places.csv": "host,room\nesx-1,east\nesx-2,east\nesx-3,west\nesx-4,west\n" }]),
  };
}

function proxmoxSite(pick) {
  const sharedBytes = pick([4096, 50 * GIB, 50 * GIB]);
  return {
    "resources.json": ["p1", "p2", "p3"].flatMap((node, i) => [
      { type: "node", node, status: "online", maxcpu: 16, maxmem: 64 * GIB, mem: 8 * GIB },
      {
        type: "storage",
        node,
        storage: "lvm",
        shared: 0,
        disk: pick(sharedBytes < GIB ? [50 * GIB] : [0, 0, 50 * GIB]),
      },
      { type: "storage", node, storage: "nas", shared: 1, disk: sharedBytes },
      { type: "qemu", vmid: i + 1, node, status: "running", hastate: "started", maxcpu: 2, maxmem: GIB },
    ]),
    "ha-rules.json": [],
  };
}

/** Removes a class, a volume, a Service or a label, or renames a driver. */
function damageCluster(pick, files) {
  const { items } = files["cluster.json"];
  const target = pick(
    items.filter(({ kind }) => /^(Node|StorageClass|PersistentVolume|Service)$/.test(kind)),
  );
  const driver = target.spec?.csi?.driver;
  if (target.kind === "Node") delete target.metadata.labels[pick(Object.keys(target.metadata.labels))];
  else if (driver && pick([false, true]))
    files["cluster.json"] = JSON.parse(
      JSON.stringify(files["cluster.json"]).replaceAll(driver, "new.example.com"),
    );
  else items.splice(items.indexOf(target), 1);
}

function removeRow(pick, files) {
  const name = pick(Object.keys(files).filter((each) => /vInfo|vDatastore|vDisk|places/.test(each)));
  const [header, ...rows] = files[name].trimEnd().split("\n");
  const removed = pick(rows);
  files[name] = `${[header, ...rows.filter((row) => row !== removed)].join("\n")}\n`;
}

function removeUsedBytes(pick, files) {
  delete pick(files["resources.json"].filter(({ type }) => type === "storage")).disk;
}

const PLATFORMS = [
  ["Kubernetes", kubernetesSite, damageCluster],
  ["vSphere", vsphereSite, removeRow],
  ["Proxmox VE", proxmoxSite, removeUsedBytes],
];

/** Returns each question of the table with its answer. */
async function answersOf(files, options) {
  const { rows } = await whatifTable(pathsOf(files), undefined, { tolerate: TOLERATE, ...options });
  return rows.flatMap((row) =>
    ["drain", "failure", "reboot"].flatMap((step) =>
      row[step] ? { step, name: row.name, ...row[step] } : [],
    ),
  );
}

const safeQuestions = (answers) =>
  answers.flatMap(({ step, name, verdict }) => (verdict === "safe" ? `${step} ${name}` : []));

ciTest.each(PLATFORMS)("less input never makes a verdict on %s safe", async (platform, siteOf, damage) => {
  // This RVTools export lacks sheets, so no strict verdict could be safe. Its default verdicts are compared.
  const options = platform === "vSphere" ? { ignore: ["vm1"] } : { strict: true };
  let [safe, others] = [0, 0];
  for (const seed of SEEDS) {
    const pick = chooser(`${platform} ${seed}`);
    const files = siteOf(pick);
    const whole = await answersOf(files, options);
    const before = safeQuestions(whole);
    [safe, others] = [safe + before.length, others + whole.length - before.length];
    for (let round = 0; round < 3; round++) {
      damage(pick, files);
      const turned = safeQuestions(await answersOf(files, options)).filter(
        (question) => !before.includes(question),
      );
      expect(turned, `seed ${seed}, round ${round}`).toEqual([]);
    }
  }
  expect(Math.min(safe, others)).toBeGreaterThan(SEEDS.length / 2);
});

ciTest.each(PLATFORMS)(
  "a drill of an estate on %s has no longer outage than whatif accepts",
  async (platform, siteOf) => {
    let drills = 0;
    for (const seed of SEEDS) {
      const files = siteOf(chooser(`${platform} ${seed}`));
      const drill = await drillOf(files);
      for (const { step, name, verdict } of await answersOf(files, {})) {
        if (step !== "failure" || verdict !== "safe") continue;
        // Only the estate has a service for the share of working nodes, and assumes a vCenter that no export
        // lists.
        const { "kubernetes-workers": _, "management-plane": __, ...downtimes } = drill(name);
        expect(Math.max(...Object.values(downtimes)), `seed ${seed}, ${name}`).toBeLessThanOrEqual(TOLERATE);
        drills++;
      }
    }
    expect(drills).toBeGreaterThan(SEEDS.length / 2);
  },
);
