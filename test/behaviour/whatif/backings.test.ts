/** Checks that storage fails with whatever serves it, both in whatif and in a drill of the estate. */
import { describe, expect, test } from "vitest";
import { CONTROL } from "../../../bench/inputs/site.ts";
import { HOUR } from "../../support/drill.ts";
import { object, ZONE } from "../../unit/import/manifests.ts";
import {
  claimed,
  client,
  cluster,
  csi,
  FAILURE_HOURS,
  filerPod,
  mounting,
  nfs,
  numberedNode,
  useSites,
} from "./storage-sites.ts";
import { expectAnswer, running } from "./support.ts";
import { datastore, rvtools, vm } from "./vsphere-export.ts";

const { ask, drill, imported } = useSites();
const WHOLE = FAILURE_HOURS * HOUR;
const wiki = (source, parameters = undefined) => client("wiki", ["n2", "n3"], source, parameters);

describe("a volume that a node serves", () => {
  test.each([
    ["an NFS volume, by address", wiki(nfs("192.0.2.1"))],
    ["an NFS volume, by name", wiki(nfs("N1.example.org"))],
    ["the NFS driver", wiki(csi("nfs.csi.k8s.io", { server: "192.0.2.1" }))],
    ["the class of the NFS driver", wiki(csi("nfs.csi.k8s.io"), { server: "n1" }).toSpliced(-2, 1)],
    ["the SMB driver", wiki(csi("smb.csi.k8s.io", { source: "//n1/share" }))],
    ["an iSCSI volume", wiki({ iscsi: { targetPortal: "192.0.2.1:3260" } })],
    [
      "a pod's own volume",
      running("wiki", ["n2", "n3"], { volumes: [{ name: "data", ...nfs("192.0.2.1") }] }),
    ],
    [
      "a second volume, beside one on an array",
      [
        ...running("wiki", ["n2", "n3"], mounting("a", "b")),
        ...claimed("a", csi("pure-csi")),
        ...claimed("b", nfs("n1")),
      ],
    ],
  ])("stops with that node, if it is named in %s", async (_, items) => {
    const files = cluster(items);
    expectAnswer(await ask(files, { fail: ["n1"] }), "unsafe", "default/wiki stays down");
    expectAnswer(await ask(files, { reboot: ["n1"] }), "unsafe", "default/wiki is down");
    expectAnswer(await ask(files, { drain: ["n1"] }), "safe");
    expectAnswer(await ask(files, { fail: ["n4"] }), "safe");
    expect((await drill(files, "n1")).wiki).toBeGreaterThanOrEqual(WHOLE);
    expect((await drill(files, "n4")).wiki).toBe(0);
  });
});

describe("a volume that a pod serves", () => {
  test.each(["10.96.7.7", "198.51.100.7", "filer.default.svc.cluster.local"])(
    "stops with the pod behind %s, even if that pod is ignored",
    async (address) => {
      const files = cluster([...wiki(nfs(address)), ...filerPod("n1")]);
      const answer = await ask(files, { fail: ["n1"], ignore: ["default/filer"] });
      expectAnswer(answer, "unsafe", "default/wiki stays down without the storage of default/filer");
      expect((await drill(files, "n1")).wiki).toBeGreaterThanOrEqual(WHOLE);
    },
  );

  test.each(["10.96.7.7", "filer.default.svc"])(
    "may be on any node if the Service at %s is absent",
    async (address) => {
      expectAnswer(
        await ask(cluster(wiki(nfs(address))), { fail: ["n4"] }),
        "unknown",
        `--ignore ${address}`,
      );
    },
  );

  const onHostPath = (name, mountPath, ports = []) =>
    running(name, ["n1"], {
      containers: [{ ports, volumeMounts: [{ name: "files", mountPath }] }],
      volumes: [{ name: "files", hostPath: { path: "/srv" } }],
    });

  test.each([
    ["/export", []],
    ["/shares", [{ containerPort: 2049 }]],
  ])("cannot move with its server, if that mounts a host path at %s", async (path, ports) => {
    const files = cluster([
      ...wiki(nfs("10.96.7.7")),
      ...onHostPath("filer", path, ports),
      filerPod("n1").at(-1),
    ]);
    expectAnswer(await ask(files, { fail: ["n1"], tolerate: HOUR }), "unsafe", "default/wiki stays down");
    expect((await drill(files, "n1")).wiki).toBeGreaterThanOrEqual(WHOLE);
  });

  test("is in doubt if any other pod writes to a host path", async () => {
    const question = { drain: ["n1"], tolerate: HOUR };
    expectAnswer(
      await ask(cluster(onHostPath("app", "/uploads")), question),
      "unknown",
      "--ignore host-paths",
    );
    expectAnswer(await ask(cluster(onHostPath("app", "/var/log/app")), question), "safe");
  });

  test("can be mounted by its own server", async () => {
    const [exposed] = filerPod("n1").slice(-1);
    const { checks } = await imported(cluster([...client("filer", ["n1"], nfs("10.96.7.7")), exposed]));
    expect(checks.join()).toContain("1 storage server (filer) on storage that it provides");
  });
});

describe.each([
  ["with", running("web", ["n3", "n4"])],
  ["without", []],
])("the disk of a KubeVirt VM in an export %s pods", (_, pods) => {
  const spec = {
    domain: { memory: { guest: "1Gi" } },
    evictionStrategy: "LiveMigrate",
    volumes: [{ persistentVolumeClaim: { claimName: "root" } }],
  };
  const status = {
    phase: "Running",
    nodeName: "n2",
    conditions: [{ type: "LiveMigratable", status: "True" }],
  };

  test.each([
    [nfs("192.0.2.1"), "unsafe"],
    [csi("disks.example.com"), "unknown"],
    [csi("pure-csi"), "safe"],
  ])("on %j survives a drain of another node, and its reboot is %s", async (source, verdict) => {
    const files = cluster([
      object("VirtualMachineInstance", "erp", { spec, status }),
      ...claimed("root", source),
      ...pods,
    ]);
    expectAnswer(await ask(files, { drain: ["n1"] }), "safe");
    expectAnswer(await ask(files, { reboot: ["n1"] }), verdict);
    expectAnswer(await ask(files, { fail: ["n1"] }), verdict);
  });
});

test("a server that matches nothing is outside the site, and the answer says so", async () => {
  const answer = await ask(cluster(wiki(nfs("203.0.113.5"))), { fail: ["n1"], strict: true });
  expectAnswer(answer, "safe");
  expect(answer.premises).toContain("storage that matches no exported machine is outside them");
});

describe("a driver", () => {
  test.each([
    ["io.openebs.csi-mayastor", { repl: "1" }, "unknown", "unknown"],
    ["io.openebs.csi-mayastor", { repl: "3" }, "safe", "unknown"],
    ["pxd.portworx.com", { repl: "2" }, "safe", "unknown"],
    ["pxd.portworx.com", {}, "unknown", "unknown"],
    ["linstor.csi.linbit.com", { "linstor.csi.linbit.com/placementCount": "2" }, "safe", "unknown"],
    ["disks.example.com", { repl: "3" }, "unknown", "unknown"],
    ["csi.trident.netapp.io", {}, "safe", "safe"],
    ["csi-powerstore.dellemc.com", {}, "safe", "safe"],
    ["efs.csi.aws.com", {}, "safe", "safe"],
    ["csi.vsphere.vmware.com", {}, "safe", "safe"],
  ])("%s with %j is %s without one node, and %s without two", async (driver, parameters, one, two) => {
    const files = cluster(wiki(csi(driver), parameters));
    expectAnswer(await ask(files, { reboot: ["n4"] }), one);
    expectAnswer(await ask(files, { fail: ["n1", "n4"] }), two);
    expectAnswer(await ask(files, { fail: ["n1", "n4"], ignore: two === "safe" ? [] : [driver] }), "safe");
    expectAnswer(await ask(files, { drain: ["n4"] }), "safe");
    expect((await drill(files, "n1")).wiki >= WHOLE).toBe(one === "unknown");
  });

  test("that is ignored does not hide another harm", async () => {
    const files = cluster([...wiki(csi("disks.example.com")), ...filerPod("n1")]);
    expectAnswer(
      await ask(files, { fail: ["n1"], ignore: ["disks.example.com"] }),
      "unsafe",
      "default/filer",
    );
  });
});

describe("an NFS datastore", () => {
  const local = { Path: "[disk1] filer/filer.vmx" };
  const site = (filer, Address = "192.0.2.50 /tank", more = {}) =>
    rvtools({
      vms: [
        vm("filer", 1, { ...local, ...filer }),
        vm("erp", 2, { Path: "[tank] erp/erp.vmx", "Primary IP Address": "192.0.2.60" }),
      ],
      datastores: [datastore("disk1", [1]), datastore("tank", [1, 2, 3], { Type: "NFS", Address })],
      ...more,
    });
  const question = { fail: ["esx-1"], ignore: ["filer"] };
  const adapter = { VM: "filer", "VM ID": "filer", Network: "nfs", Connected: "True" };

  test.each([
    ["its primary address", site({ "Primary IP Address": "192.0.2.50" })],
    ["its DNS name", site({ "DNS Name": "nas.example.org" }, "nas:/tank")],
    [
      "another adapter",
      site({}, "192.0.2.50", { vNetwork: [{ ...adapter, "IPv4 Address": "10.0.0.1, 192.0.2.50" }] }),
    ],
  ])("stops with the VM that has %s", async (_, files) => {
    expectAnswer(await ask(files, question), "unsafe", "erp stays down without the storage of filer");
    const { model } = await imported(files);
    const [{ parts }] = model.domains.find(({ name }) => name === "filer-storage").backedBy;
    expect(model.groups[model.instances[parts[0].index].group].storage).toBe("local");
  });

  test("may be served by a VM that has a local disk and no address", async () => {
    expectAnswer(await ask(site({}), question), "unknown", "--ignore 192.0.2.50");
  });

  test("is outside the site if all VMs have other addresses", async () => {
    expectAnswer(await ask(site({ "Primary IP Address": "192.0.2.51" }), question), "safe");
  });

  test("cannot hold its own server", async () => {
    const files = site({ "Primary IP Address": "192.0.2.50", Path: "[tank] filer/filer.vmx" });
    expect((await imported(files)).checks.join()).toContain("(filer) on storage that it provides");
    expectAnswer(await ask(files, question), "unsafe", "erp stays down");
  });
});

describe("storage of unknown location", () => {
  const vsphere = (level) => ({
    ...rvtools({ hosts: [{}, {}, {}, {}], vms: [vm("erp", 2)] }),
    "places.csv": `host,${level}\nesx-1,east\nesx-2,middle\nesx-3,west\nesx-4,middle\n`,
  });

  test.each(["room", "site"])("may be lost with any %s", async (level) => {
    for (const fail of ["east", "west"]) {
      expectAnswer(await ask(vsphere(level), { fail: [fail] }), "unknown", "--ignore prod-assumed-array");
      expectAnswer(await ask(vsphere(level), { fail: [fail], ignore: ["prod-assumed-array"] }), "safe");
    }
    expect((await drill(vsphere(level), "east"))["prod-vms"]).toBeGreaterThanOrEqual(WHOLE);
  });

  test.each([
    ["san", "shared"],
    ["disk1", "undescribed"],
  ])("of the hypervisor's driver, with one node on %s, is %s", async (store, storage) => {
    const vms = [vm("n1", 1, { Path: `[${store}] n1/n1.vmx` }), vm("n2", 2)];
    const { at } = await imported({
      ...rvtools({ vms, datastores: [datastore("disk1", [1])] }),
      ...cluster(client("wiki", ["n1"], csi("csi.vsphere.vmware.com")), [numberedNode(1), numberedNode(2)]),
    });
    expect(at("clusters.kubernetes.instances.wiki.storage")).toBe(storage);
  });

  test("is in no rack", async () => {
    expectAnswer(await ask(vsphere("rack"), { fail: ["east"] }), "safe");
  });

  test.each([
    ["csi.trident.netapp.io", "unknown"],
    ["csi.vsphere.vmware.com", "unknown"],
    ["disks.example.com", "unknown"],
    ["efs.csi.aws.com", "safe"],
  ])("of %s makes the loss of another zone %s", async (driver, verdict) => {
    const nodes = [
      numberedNode(1, { [ZONE]: "a" }),
      numberedNode(2, { [ZONE]: "b" }),
      numberedNode(3, { [ZONE]: "b", ...CONTROL }),
    ];
    const files = cluster(client("wiki", ["n2"], csi(driver)), nodes);
    expectAnswer(await ask(files, { fail: ["a"] }), verdict);
    expectAnswer(await ask(files, { fail: ["a"], ignore: [driver] }), verdict);
    expect((await drill(files, "zone-a")).wiki >= WHOLE).toBe(verdict === "unknown");
  });
});

test("a vSAN witness that is a VM of a data host loses its vote with that host", async () => {
  const small = { Cluster: "", Host: "witness.example.org", "# Cores": 2, "# Memory": 16_384 };
  const files = rvtools({
    hosts: [{}, {}, small],
    cluster: { NumHosts: 2 },
    vms: [vm("witness", 1, { Path: "[disk1] w/w.vmx" }), vm("erp", 2, { Path: "[vsan] erp/erp.vmx" })],
    datastores: [datastore("disk1", [1]), datastore("vsan", [1, 2], { Type: "vsan" })],
  });
  expectAnswer(await ask(files, { fail: ["esx-1"], ignore: ["witness"] }), "unsafe", "erp stays down");
  expect((await imported(files)).at("domains.witness")).toEqual({ kind: "rack", backedBy: "witness-vm" });
});

describe("a datastore that the vDatastore sheet omits", () => {
  const on = (...hosts) =>
    rvtools({ vms: hosts.map((host) => vm(`app${host}`, host, { Path: "[other] a/a.vmx" })) });

  test("may be local", async () => {
    expectAnswer(await ask(on(1), { drain: ["esx-1"] }), "unknown", "unless its datastore other is shared");
    expectAnswer(await ask(on(1), { fail: ["esx-1"], tolerate: HOUR }), "unknown");
    expect((await drill(on(1), "esx-1"))["prod-vms"]).toBeGreaterThanOrEqual(WHOLE);
  });

  test("may be served by a VM with a local disk", async () => {
    const clients = [2, 3].map((host) => vm(`app${host}`, host, { Path: "[other] a/a.vmx" }));
    const files = rvtools({
      vms: [vm("filer", 1, { Path: "[disk1] f/f.vmx" }), ...clients],
      datastores: [datastore("disk1", [1])],
    });
    expectAnswer(
      await ask(files, { fail: ["esx-1"], ignore: ["filer"] }),
      "unknown",
      "unless no VM serves other",
    );
  });

  test("may hold a second disk that cannot move", async () => {
    const vDisk = [{ VM: "app", "VM ID": "app", Disk: "Hard disk 2", Path: "[other] app/b.vmdk" }];
    expectAnswer(await ask(rvtools({ vDisk }), { drain: ["esx-1"] }), "unknown", "has a disk on other");
  });

  test("is shared if VMs on several hosts use it", async () => {
    expectAnswer(await ask(on(1, 2), { drain: ["esx-1"] }), "safe");
  });
});

describe("a Proxmox guest", () => {
  const GIB = 2 ** 30;
  const site = (localBytes, sharedBytes, content = undefined) => ({
    "resources.json": [
      ...["p1", "p2", "p3"].flatMap((node) => [
        { type: "node", node, status: "online", maxcpu: 16, maxmem: 64 * GIB },
        { type: "storage", node, storage: "lvm", shared: 0, disk: localBytes },
        { type: "storage", node, storage: "nas", shared: 1, plugintype: "nfs", disk: sharedBytes },
      ]),
      {
        type: "qemu",
        vmid: 7,
        name: "erp",
        node: "p1",
        status: "running",
        hastate: "started",
        maxcpu: 2,
        maxmem: GIB,
      },
    ],
    ...(content && {
      "content.json": [{ volid: `lvm:vm-${content}-disk-0`, vmid: content, content: "images" }],
    }),
  });
  const withNeighbor = (files) => {
    files["resources.json"].push({ ...files["resources.json"].at(-1), vmid: 8, name: "lab" });
    return files;
  };

  test.each([
    ["only the shared storage holds data", site(0, 50 * GIB), "safe"],
    ["the shared storage is nearly empty", site(50 * GIB, 4096), "unsafe"],
    ["the shared storage is not measured", site(50 * GIB, 0), "unknown"],
    ["both storages hold data", site(50 * GIB, 50 * GIB), "unknown"],
    ["the local storage lists its disk", site(50 * GIB, 50 * GIB, 7), "unsafe"],
  ])("restarts elsewhere if %s: %#", async (_, files, verdict) => {
    expectAnswer(await ask(files, { fail: ["p1"], tolerate: HOUR }), verdict);
    expect((await drill(files, "p1"))["proxmox-vms"] >= WHOLE).toBe(verdict !== "safe");
  });

  test("is on shared storage if the local storage lists only the disk of another", async () => {
    const files = withNeighbor(site(50 * GIB, 50 * GIB, 8));
    expectAnswer(await ask(files, { fail: ["p1"], tolerate: HOUR, ignore: ["lab"] }), "safe");
  });
});

describe("a Longhorn volume", () => {
  const onLonghorn = (name, nodes, copies, mode) => [
    ...running(name, nodes, mounting(name)),
    ...claimed(name, csi("driver.longhorn.io"), { numberOfReplicas: String(copies) }, mode),
  ];

  test("keeps the copies of its own class", async () => {
    const items = [
      ...onLonghorn("shop", ["n1"], 3, "ReadWriteOnce"),
      ...onLonghorn("cache", ["n2"], 1, "ReadWriteOnce"),
    ];
    const { model } = await imported(cluster(items));
    expect(
      Object.fromEntries(model.groups.map(({ name, store }) => [name, model.stores[store].replicas])),
    ).toEqual({
      "metal/shop": 3,
      "metal/cache": 1,
    });
  });

  test("stalls only with the node of its exported share manager", async () => {
    const ownerReferences = [{ kind: "ShareManager", name: "wiki", controller: true }];
    const manager = {
      ...running("share-manager", ["n1"])[1],
      metadata: { name: "share-manager-wiki", ownerReferences },
    };
    const replicas = ["n1", "n2", "n3"].map((nodeID) =>
      object("Replica", nodeID, { spec: { nodeID, volumeName: "wiki" } }),
    );
    const files = cluster([...onLonghorn("wiki", ["n2", "n3"], 3), manager, ...replicas]);
    for (const node of ["n3", "n4"]) expectAnswer(await ask(files, { drain: [node] }), "safe");
    const { findings } = await ask(files, { fail: ["n1"] });
    expect(findings.filter(({ kind }) => kind === "interrupted")).toMatchObject([
      { subject: "default/wiki", sometimes: false },
    ]);
    expect((await imported(files)).at("clusters.metal.instances.wiki.shareManager")).toBe("n1");
  });
});

test.each([
  [["n2", "n3", "n4", "n9"], "unsafe", "cannot attach its volume"],
  [["n2"], "unknown", "where the CSI driver pure-csi is not ready"],
  [[], "safe", ""],
])("a pod whose node plugin is not ready on %j has a drain that is %s", async (unready, verdict, text) => {
  const containers = [
    { name: "registrar", args: ["--kubelet-registration-path=/plugins/pure-csi/csi.sock"] },
  ];
  const plugin = running("plugin", ["n1", "n2", "n3", "n4", "n9"], { containers }, "DaemonSet");
  for (const { spec, status } of plugin)
    if (unready.includes(spec.nodeName)) status.conditions[0].status = "False";
  const files = cluster([...client("wiki", ["n1"], csi("pure-csi")), ...plugin]);
  expectAnswer(await ask(files, { drain: ["n1"], tolerate: HOUR }), verdict, text);
});

test("a disk of a node's VM stays with a failed hypervisor that keeps the VM", async () => {
  const files = {
    ...rvtools({
      vms: [vm("n1", 1, { Path: "[disk1] n1/n1.vmx" }), vm("n2", 2), vm("n9", 3)],
      datastores: [datastore("disk1", [1])],
    }),
    ...cluster(
      [
        ...running("db", ["n1"], mounting("db"), "StatefulSet"),
        ...claimed("db", csi("csi.vsphere.vmware.com"), undefined, "ReadWriteOnce"),
      ],
      [numberedNode(1), numberedNode(2), numberedNode(9, CONTROL)],
    ),
  };
  const answer = await ask(files, { fail: ["esx-1"] });
  expectAnswer(answer, "unsafe", "its volume stays attached until esx-1 returns");
  expect((await drill(files, "esx-1")).db).toBeGreaterThanOrEqual(WHOLE);
});
