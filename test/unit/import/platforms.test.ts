/**
 * Imports exports of OpenStack, KubeVirt, Harvester, Proxmox and Nutanix, and compares the totals with what
 * the files list.
 */

import { describe, expect, test } from "vitest";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { whatif } from "../../../src/api/whatif.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { domainsOfHost, totalsOf, useImport } from "./imported.ts";

const { imported, textOf, refusal, write } = useImport();
const GIB = 2 ** 30;
const numbered = <T>(count: number, make: (number: number) => T) =>
  Array.from({ length: count }, (_, i) => make(i + 1));

describe("an OpenStack import", () => {
  const hypervisors = numbered(4, (n) => ({
    ID: n,
    "Hypervisor Hostname": `cmp${n}.cloud.example`,
    "Hypervisor Type": "QEMU",
    State: "up",
    vCPUs: 16,
    "Memory MB": 131_072,
  }));
  const servers = numbered(25, (n) => ({
    ID: `id-${n}`,
    Name: `vm-${n}`,
    Status: n === 25 ? "SHUTOFF" : "ACTIVE",
    Networks: {},
    "Flavor Name": n <= 3 ? "small" : "large",
    "Flavor ID": n <= 3 ? "1" : "2",
    "Availability Zone": n % 4 < 2 ? "az-a" : "az-b",
    Host: `cmp${1 + (n % 4)}`,
  }));
  const flavors = [
    { ID: "1", Name: "small", RAM: 4096, VCPUs: 2 },
    { ID: "2", Name: "large", RAM: 16_384, VCPUs: 8 },
  ];
  const groups = [
    { ID: "g1", Name: "masters", Policy: "anti-affinity", Members: ["id-1", "id-2", "id-3"] },
    { ID: "g2", Name: "web", Policy: "soft-anti-affinity", Members: ["id-4", "id-8", "id-25"] },
  ];
  const aggregates = [
    { ID: 1, Name: "a", "Availability Zone": "az-a", Hosts: ["cmp1", "cmp2"] },
    { ID: 2, Name: "b", "Availability Zone": "az-b", Hosts: ["cmp3", "cmp4"] },
    { ID: 3, Name: "gpu", "Availability Zone": null, Hosts: ["cmp4"] },
  ];
  const FILES = {
    "1.json": hypervisors,
    "2.json": servers,
    "3.json": flavors,
    "4.json": groups,
    "5.json": aggregates,
  };

  test("keeps the servers of a zone off the controller that it assumes there", async () => {
    const { model } = await imported(FILES);
    const simulation = new Simulation(model);
    const used = numbered(20, (replication) => [...simulation.place("1", replication)]).flat();
    expect([...new Set(used)].map((host) => model.hosts[host].name.split("/")[1]).sort()).toEqual(
      numbered(4, (n) => `cmp${n}`),
    );
  });

  test.each([
    [["cmp1"], "safe"],
    [["cmp1", "cmp2"], "unknown"],
  ])("a drain of %j is %s, because a server may have to stay in its zone", async (drain, verdict) => {
    const files = {
      "1.json": hypervisors,
      // The first zone then has 10 vCPUs, which fit on one host.
      "2.json": servers.slice(0, 4),
      "3.json": flavors,
      "5.json": aggregates.slice(0, 2),
    };
    expect(await whatif(write(files), { drain })).toMatchObject({ verdict });
  });

  test("reads hypervisors, servers, flavors, groups and zones, and adds three controllers", async () => {
    const { model, at, leftOut, summary } = await imported(FILES);
    expect(totalsOf(model)).toMatchObject({
      hosts: 4 + 3,
      cores: 7 * 16,
      vms: 24,
      vcpus: 3 * 2 + 21 * 8,
      gib: 3 * 4 + 21 * 16,
      apart: ["3 must", "2 should"],
    });
    expect([summary, leftOut]).toEqual(["1 cluster, 4 hosts, 24 VMs", "1 powered off"]);
    expect(domainsOfHost(model, "cmp4")).toEqual(["az-b"]);
    expect(at("clusters.cloud.instances.vm-8x16-az-b")).toMatchObject({ count: 10, in: { "az-b": 10 } });
    // A host has 48 vCPUs on 16 cores, so the overcommit ratio is 4. Half of the 64 cores is 18 % of the 174
    // vCPUs.
    expect(at("clusters.cloud")).toMatchObject({ overcommit: { cpu: 4 }, demand: "15%..18.4%" });
  });

  test("gives the same estate for the output formats of older and newer clients", async () => {
    const other = {
      ...FILES,
      "2.json": servers.map(({ "Flavor Name": Flavor, "Flavor ID": _, ...server }) => ({
        ...server,
        Flavor,
        Networks: "private=192.0.2.1",
      })),
      "4.json": groups.map(({ Policy, Members, ...group }) => ({
        ...group,
        Policies: Policy,
        Members: Members.join(", "),
      })),
    };
    expect(await textOf(other)).toBe(await textOf(FILES));
  });

  test("warns if the hypervisors use more vCPUs than the listed servers have", async () => {
    // The stopped server keeps its 8 vCPUs, so all servers have 182.
    const used = hypervisors.map((each, i) => ({ ...each, "vCPUs Used": i === 0 ? 47 : 45 }));
    const warningsWith = async (listed: object[]) =>
      (await imported({ ...FILES, "1.json": used, "2.json": listed })).checks.filter((check) =>
        check.includes("vCPUs"),
      );
    expect(await warningsWith(servers)).toEqual([]);
    expect(await warningsWith(servers.slice(0, 20))).toEqual([
      expect.stringMatching(/182 used.* 142\..*--limit -1/),
    ]);
  });

  test("explains where to get the sizes if the files lack them", async () => {
    const { checks } = await imported({
      "1.json": hypervisors.map(({ vCPUs: _, "Memory MB": __, ...hypervisor }) => hypervisor),
      "2.json": servers,
      "4.json": [],
    });
    expect(checks).toEqual([
      "Found no entries in 1 file (4.json).",
      expect.stringMatching(/24 VMs.*flavor list/),
      expect.stringMatching(/4 hosts.*version 2\.87/),
    ]);
    expect(await refusal({ "3.json": flavors })).toMatch(/add the output of "openstack hypervisor list/);
  });

  test("relaxes the overcommit limit of a completely full cloud so that all VMs fit", async () => {
    const sizes = [63, 63, 42, 42, 42];
    const full = numbered(10, (n) => ({
      ...servers[0],
      ID: n,
      "Flavor ID": n % 5,
      Host: `cmp${(n % 5 < 2 ? 1 : 3) + (n % 2)}`,
      "Availability Zone": "nova",
    }));
    const fullFlavors = sizes.map((gib, ID) => ({ ID, Name: "", RAM: gib * 1024, VCPUs: 1 }));
    const { at, checks } = await imported({ "1.json": hypervisors, "2.json": full, "3.json": fullFlavors });
    expect(at("clusters.cloud.overcommit.memory")).toBe(1.2);
    expect(checks).toEqual([
      "Relaxed the overcommit or admission control limits of 1 cluster (cloud) so that all running VMs can be placed.",
    ]);
  });

  test("lowers the active memory of a cloud whose VMs would otherwise swap from the start", async () => {
    const { at: usual } = await imported(FILES);
    expect(usual("clusters.cloud.activeMemory")).toBeUndefined();
    const crowded = numbered(20, (n) => ({ ...servers[0], ID: n, Host: `cmp${1 + (n % 4)}` }));
    const flavor = [{ ID: "1", Name: "", RAM: 64 * 1024, VCPUs: 1 }];
    const { model } = await imported({ "1.json": hypervisors, "2.json": crowded, "3.json": flavor });
    const needed = model.instances.reduce((sum, { group }) => sum + model.groups[group].neededMemory, 0);
    const used = model.hosts.slice(0, 4).reduce((sum, { memory }) => sum + memory, 0);
    // The VMs have 2.5 times the memory of their hosts, so 60 % of it would not fit.
    expect(needed / used).toBeLessThanOrEqual(1);
    expect(needed / used).toBeGreaterThan(0.9);
  });

  test("matches Kubernetes nodes to its servers", async () => {
    const nodes = list(numbered(6, (n) => node(`n${n}`, n <= 3 ? CONTROL : {}, `openstack:///id-${n}`)));
    const { model } = await imported({ ...FILES, "n.json": nodes });
    expect(model.quorums[0].members.map(({ index }) => model.instances[index].name)).toEqual(
      numbered(3, (n) => `cloud/control-plane-${n}`),
    );
  });
});

describe("a KubeVirt import", () => {
  const nodes = (labels: Record<string, string> = {}) =>
    list(
      numbered(6, (n) =>
        node(
          `metal${n}`,
          {
            "kubevirt.io/schedulable": "true",
            ...(n <= 3 && CONTROL),
            ...(n > 4 && { gpu: "yes" }),
            ...labels,
          },
          undefined,
          ["32", "256Gi"],
        ),
      ),
    );
  const term = (labelSelector: object) => ({ topologyKey: "kubernetes.io/hostname", labelSelector });
  const DB = {
    domain: { cpu: { sockets: 2, cores: 2 }, memory: { guest: "16Gi" } },
    evictionStrategy: "LiveMigrate",
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [term({ matchLabels: { app: "db" } })],
      },
    },
  };
  const metadata = (name: string, labels = {}) => ({ name, namespace: "shop", uid: `uid-${name}`, labels });
  const machine = (name: string, spec: object, more: object = {}) => ({
    kind: "VirtualMachine",
    metadata: metadata(name),
    spec: { running: true, template: { spec }, ...more },
  });
  const instance = (name: string, host: number, spec: object, labels = {}) => ({
    kind: "VirtualMachineInstance",
    metadata: metadata(name, labels),
    spec,
    status: { phase: "Running", nodeName: `metal${host}` },
  });
  const SMALL = { domain: { resources: { requests: { memory: "2Gi" } } } };
  const ITEMS = [
    ...numbered(2, (n) => [machine(`db${n}`, DB), instance(`db${n}`, 3 + n, DB, { app: "db" })]).flat(),
    machine("stopped", SMALL, { running: false }),
    instance("bare", 6, { ...SMALL, nodeSelector: { gpu: "yes" } }),
  ];

  test("merges each VM with its instance, reads sizes, eviction and rules, and keeps VMs off the control plane", async () => {
    const { model, at, leftOut } = await imported({ "v.json": list(ITEMS), "n.json": nodes() });
    expect(totalsOf(model)).toMatchObject({
      hosts: 6,
      cores: 6 * 31,
      vms: 3,
      vcpus: 9,
      gib: 34,
      apart: ["2 must"],
    });
    expect(leftOut).toBe("1 powered off");
    expect(at("clusters.kubevirt")).toMatchObject({
      hosts: { "control-32x256": { count: 3 } },
      instances: { db: { eviction: "migrate" }, "vm-1x2-bound": { in: ["metal5", "metal6", { metal6: 1 }] } },
    });
    expect(Object.keys(at("services") ?? {})).toEqual(["kubevirt-vms"]);
    expect((await imported({ "all.json": list([...ITEMS, ...nodes().items]) })).model).toEqual(model);
  });

  test("allows VMs on control plane nodes that already run some", async () => {
    const { model } = await imported({
      "v.json": list(numbered(6, (n) => instance(`db${n}`, n, DB, { app: "db" }))),
      "n.json": nodes(),
    });
    expect(totalsOf(model).apart).toEqual(["6 must"]);
    expect(model.rules.flatMap(({ allowed }) => [...allowed])).not.toContain(0);
  });

  test("infers hosts from instances if nodes are missing, and sizes from instance types if instances are missing", async () => {
    expect((await imported({ "v.json": list(ITEMS) })).checks).toEqual([
      expect.stringMatching(/size of 3 hosts.*kubectl get nodes/),
    ]);
    const type = {
      kind: "VirtualMachineClusterInstancetype",
      metadata: { name: "u1.large" },
      spec: { cpu: { guest: 2 }, memory: { guest: "8Gi" } },
    };
    const typed = list([type, machine("a", { domain: {} }, { instancetype: { name: "u1.large" } })]);
    expect(totalsOf((await imported({ "v.json": typed, "n.json": nodes() })).model)).toMatchObject({
      vms: 1,
      vcpus: 2,
      gib: 8,
    });
    expect(await refusal({ "v.json": typed })).toMatch(/^v.json: no VM in this file is assigned to a host/);
  });

  test("ignores Harvester's default soft anti-affinity, and finds a guest cluster", async () => {
    const softRule = {
      podAffinityTerm: term({ matchExpressions: [{ key: "harvesterhci.io/creator", operator: "Exists" }] }),
    };
    const spec = {
      domain: {
        resources: { limits: { cpu: "4", memory: "8Gi" }, requests: { cpu: "250m", memory: "5461Mi" } },
      },
      affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [softRule] } },
    };
    const vms = list(
      numbered(5, (n) => instance(`g${n}`, n, spec, { "harvesterhci.io/creator": "harvester" })),
    );
    const guest = list(numbered(5, (n) => node(`guest${n}`, n <= 3 ? CONTROL : {}, `harvester://uid-g${n}`)));
    const { model, at } = await imported({
      "v.json": vms,
      "n.json": nodes({ "harvesterhci.io/managed": "true" }),
      "guest.json": guest,
    });
    expect(totalsOf(model)).toMatchObject({ hosts: 6, vms: 5, vcpus: 20, gib: 40, apart: [] });
    expect(at("services.kubernetes-api")).toEqual({ quorum: { etcd: "harvester/control-plane" } });
  });
});

describe("a Proxmox import", () => {
  const guest = (vmid: number, more: object = {}) => ({
    type: "qemu",
    vmid,
    name: `g${vmid}`,
    node: `pve${1 + (vmid % 3)}`,
    status: "running",
    template: 0,
    maxcpu: 4,
    maxmem: 8 * GIB,
    cpu: 0.1,
    hastate: "started",
    ...more,
  });
  const RESOURCES = [
    { type: "pool", pool: "p" },
    ...numbered(3, (n) => ({
      type: "node",
      node: `pve${n}`,
      maxcpu: 48,
      maxmem: 256 * GIB,
      status: "online",
    })),
    { type: "storage", node: "pve1", plugintype: "rbd", content: "images,rootdir", shared: 1 },
    ...numbered(4, (n) => guest(100 + n)),
    guest(105, { type: "lxc", hastate: undefined }),
    guest(106, { status: "stopped" }),
    guest(107, { status: "stopped", template: 1 }),
  ];

  test("leaves out a rule with errors, and names it in a gap", async () => {
    const rule = {
      type: "resource-affinity",
      rule: "db-apart",
      affinity: "negative",
      resources: "vm:101,vm:102",
    };
    const importWith = (errors) => imported({ "a.json": RESOURCES, "b.json": [{ ...rule, errors }] });
    const { model, at } = await importWith({ resources: ["more resources than nodes"] });
    expect(totalsOf(model).apart).toEqual([]);
    expect(at("gaps.ha-rules-with-errors.text")).toContain("1 HA rule (db-apart)");
    expect(totalsOf((await importWith({})).model).apart).toEqual(["2 must"]);
  });

  test("reads nodes, guests, HA, Ceph and rules, from either pvesh or the HTTP API", async () => {
    const rules = [
      { type: "resource-affinity", rule: "apart", affinity: "negative", resources: "vm:101,vm:102" },
      { type: "node-affinity", rule: "near", strict: 1, nodes: "pve1:2,pve2", resources: "vm:103" },
      { type: "node-affinity", rule: "off", strict: 1, nodes: "pve3", resources: "vm:104", disable: 1 },
    ];
    const { model, at, leftOut, text } = await imported({ "a.json": RESOURCES, "b.json": rules });
    expect(totalsOf(model)).toEqual({
      hosts: 3,
      cores: 144,
      hostGib: 3 * 254,
      vms: 5,
      vcpus: 20,
      gib: 40,
      apart: ["2 must"],
    });
    expect(leftOut).toBe("1 powered off, 1 template");
    expect(at("clusters.proxmox")).toMatchObject({
      storage: "ceph",
      demand: "8.2%..10%",
      instances: {
        "vm-4x8-bound": { count: 1, in: ["pve1", "pve2", { pve2: 1 }] },
        "vm-4x8-no-ha-evict-restart": { recovery: "people" },
      },
    });
    expect(await textOf({ "a.json": { data: RESOURCES }, "b.json": { data: rules } })).toBe(text);
  });

  test("gives an offline node the size of the other nodes", async () => {
    const { model, checks } = await imported({
      "a.json": [...RESOURCES, { type: "node", node: "pve4", status: "offline" }],
    });
    expect(totalsOf(model)).toMatchObject({ hosts: 4, cores: 192 });
    expect(checks).toEqual([expect.stringMatching(/size of 1 host \(pve4\)/)]);
  });
});

test("a Nutanix import reads hosts and pages of VMs, and reports missing pages", async () => {
  const page = (data: object[], totalAvailableResults: number) => ({
    data,
    metadata: { totalAvailableResults },
  });
  const hosts = page(
    numbered(3, (n) => ({
      extId: `h${n}`,
      hostName: `ahv${n}`,
      cluster: { uuid: "c", name: "Edge" },
      numberOfCpuCores: 32,
      memorySizeBytes: 512 * GIB,
    })),
    3,
  );
  const vms = numbered(5, (n) => ({
    extId: `v${n}`,
    name: `v${n}`,
    cluster: { extId: "c" },
    host: n < 5 ? { extId: `h${1 + (n % 3)}` } : null,
    powerState: n < 5 ? "ON" : "OFF",
    numSockets: 2,
    numCoresPerSocket: 2,
    memorySizeBytes: 8 * GIB,
  }));
  const files = { "h.json": hosts, "1.json": page(vms.slice(0, 3), 5) };
  const { model, leftOut, checks } = await imported({ ...files, "2.json": page(vms.slice(2), 5) });
  expect(totalsOf(model)).toMatchObject({ hosts: 3, cores: 3 * (32 - 8), vms: 4, vcpus: 16, gib: 32 });
  expect([model.hosts[0].name, leftOut, checks]).toEqual(["edge/ahv1", "1 powered off", []]);
  expect((await imported(files)).checks).toEqual([
    "The Nutanix export (1.json) has only 3 of 5 entries. Add the remaining pages.",
  ]);
});
