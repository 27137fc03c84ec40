/** Tests each check of KubeVirt and Harvester alone. */
import { describe, expect, test } from "vitest";
import { list } from "../../../bench/inputs/site.ts";
import { whatif, whatifTable } from "../../../src/api/whatif.ts";
import { ciTest } from "../../support/cases.ts";
import { useImport } from "../../unit/import/imported.ts";
import { object, REQUIRED, requesting, selecting, volume } from "../../unit/import/manifests.ts";
import { checksWith, expectAnswer, running } from "./support.ts";

const { write, imported } = useImport();

function node(number, { labels, annotations, spec, offers, memory = "250Gi" }) {
  const name = `kv-${number}`;
  return {
    kind: "Node",
    metadata: {
      name,
      annotations,
      labels: { "kubernetes.io/hostname": name, "kubevirt.io/schedulable": "true", ...labels },
    },
    spec,
    status: {
      capacity: { cpu: "32", memory: "256Gi" },
      allocatable: { cpu: "31", memory, pods: "110", ...offers },
    },
  };
}

/** Returns a VirtualMachine and its instance, with 4 vCPUs, on the node with the number `host`. */
function vm(
  name,
  host,
  { runStrategy = "Always", labels, cpu, memory = "16Gi", migratable = "True", domain, status, ...more } = {},
) {
  const metadata = { name, namespace: "vms", labels };
  const spec = {
    evictionStrategy: "LiveMigrate",
    domain: { cpu: { cores: 4, ...cpu }, memory: { guest: memory }, ...domain },
    ...more,
  };
  const conditions = [{ type: "LiveMigratable", status: migratable, reason: "DisksNotLiveMigratable" }];
  return [
    { kind: "VirtualMachine", metadata, spec: { runStrategy, template: { spec } } },
    {
      kind: "VirtualMachineInstance",
      metadata,
      spec,
      status: { phase: "Running", nodeName: `kv-${host}`, conditions, ...status },
    },
  ];
}

function exported({ nodes = [{}, {}, {}], app, vms = vm("app", 1, app), objects }) {
  return {
    "nodes.json": list(nodes.map((more, i) => node(i + 1, more))),
    "vms.json": list(vms),
    ...(objects && { "cluster.json": list(objects) }),
  };
}
const ask = (parts, question = { drain: ["kv-1"] }) => whatif(write(exported(parts)), question);

const labeled = (...keys) => ({
  labels: Object.fromEntries(keys.map((key) => [key.replace("/", ".node.kubevirt.io/"), "true"])),
});
const ICE_LAKE = labeled(
  "host-model-cpu/Icelake",
  "cpu-model/Icelake",
  "cpu-model-migration/Icelake",
  "cpu-model-migration/Broadwell",
);
const BROADWELL = labeled("host-model-cpu/Broadwell", "cpu-model-migration/Broadwell");
const NEWER_CPU = { nodes: [ICE_LAKE, BROADWELL, BROADWELL] };
const TAINTED = {
  nodes: Array(3).fill({ spec: { taints: [{ key: "dedicated", value: "vms", effect: "NoSchedule" }] } }),
};
const onEach = (more) => ({ vms: [1, 2, 3].flatMap((host) => vm(`db${host}`, host, more)) });
const ALLOCATABLE = { nodes: Array(3).fill({ memory: "200Gi" }) };
const WITH_CLAIM = { volumes: [{ name: "root", persistentVolumeClaim: { claimName: "root" } }] };
const claim = (more) => ({
  kind: "PersistentVolumeClaim",
  metadata: { name: "root", namespace: "vms" },
  spec: { accessModes: ["ReadWriteMany"], storageClassName: "single", volumeName: "pv1", ...more },
});
const nearOthers = {
  podAffinity: { [REQUIRED]: [{ topologyKey: "kubernetes.io/hostname", labelSelector: selecting("shop") }] },
};

test.each([
  ["cpu", "uses the CPU of its node (Icelake)", NEWER_CPU],
  [
    "cpu",
    "uses the CPU of its node (Icelake)",
    { ...NEWER_CPU, app: { evictionStrategy: "LiveMigrateIfPossible" } },
  ],
  [
    "cpu",
    "lack the label cpu-model.node.kubevirt.io/Icelake",
    { ...NEWER_CPU, app: { cpu: { model: "Icelake" } } },
  ],
  [
    "cpu",
    "uses the CPU of its node (Intel)",
    { nodes: ["Intel", "AMD", "AMD"].map((name) => labeled(`cpu-vendor/${name}`)) },
  ],
  ["capacity", "2 other hosts are too full", { ...ALLOCATABLE, ...onEach({ memory: "110Gi" }) }],
  [
    "capacity",
    "2 other hosts are too full",
    { objects: running("cache", ["kv-2", "kv-3"], { containers: [requesting("1", "240Gi")] }) },
  ],
  ["host-state", "2 other hosts are tainted against it", TAINTED],
  [
    "host-state",
    "lack the label kubevirt.io/schedulable",
    { nodes: [{}, ...Array(2).fill({ labels: { "kubevirt.io/schedulable": undefined } })] },
  ],
  ["migration", "cannot be live-migrated (DisksNotLiveMigratable)", { app: { migratable: "False" } }],
  ["migration", "It has no eviction strategy that migrates it", { app: { evictionStrategy: "None" } }],
  [
    "automation",
    "stays down, because its run strategy is Once",
    { app: { evictionStrategy: "None", runStrategy: "Once" } },
  ],
  [
    "automation",
    "RerunOnFailure restarts it only if",
    { app: { evictionStrategy: "None", runStrategy: "RerunOnFailure" } },
  ],
  [
    "rules",
    "none can move first",
    { vms: ["a", "b"].flatMap((name) => vm(name, 1, { labels: { app: "shop" }, affinity: nearOthers })) },
  ],
  [
    "disks",
    "which is not ReadWriteMany",
    { app: { ...WITH_CLAIM, migratable: "Unknown" }, objects: [claim({ accessModes: ["ReadWriteOnce"] })] },
  ],
  [
    "disks",
    "out of the reach of its volume",
    { app: WITH_CLAIM, objects: [claim({ storageClassName: "local-path" })] },
  ],
])("the check %s makes a drain unsafe: %s", async (check, text, parts) => {
  const answer = await ask(parts);
  expectAnswer(answer, "unsafe", text);
  expect(checksWith(answer, "failed")).toEqual([check]);
});

test.each([
  [
    "a tolerated taint",
    "safe",
    { ...TAINTED, app: { tolerations: [{ key: "dedicated", operator: "Exists" }] } },
  ],
  ["a newer CPU on the targets", "safe", { nodes: [BROADWELL, ICE_LAKE, ICE_LAKE] }],
  [
    "requests below the guests' memory",
    "safe",
    {
      ...ALLOCATABLE,
      ...onEach({ memory: "110Gi", domain: { resources: { requests: { memory: "80Gi" } } } }),
    },
  ],
  ["a VM that runs once, but migrates", "safe", { app: { runStrategy: "Once" } }],
  [
    "host-passthrough on unlike CPUs",
    "unknown",
    { ...NEWER_CPU, app: { cpu: { model: "host-passthrough" } } },
  ],
  [
    "room only without the assumed reserve",
    "unknown",
    { nodes: Array(3).fill({ memory: "256Gi" }), ...onEach({ memory: "126Gi" }) },
  ],
])("a drain with %s is %s", async (_, verdict, parts) => {
  expectAnswer(await ask(parts), verdict);
});

test("after a failure, a VM restarts on an older CPU, unless it runs only once", async () => {
  expectAnswer(await ask(NEWER_CPU, { fail: ["kv-1"] }), "unsafe", "vms/app is down for about");
  expectAnswer(
    await ask({ app: { runStrategy: "Once" } }, { fail: ["kv-1"] }),
    "unsafe",
    "vms/app stays down, because",
  );
});

describe("with the cluster's pods", () => {
  const portal = running("portal", ["kv-2", "kv-3"]);
  const launcher = (memory) => ({
    kind: "Pod",
    metadata: {
      name: "virt-launcher-app",
      namespace: "vms",
      ownerReferences: [{ kind: "VirtualMachineInstance", name: "app" }],
    },
    spec: { nodeName: "kv-1", containers: [requesting("400m", memory)] },
    status: { phase: "Running" },
  });
  const budget = object("PodDisruptionBudget", "portal", {
    spec: { minAvailable: 2, selector: selecting("portal") },
  });

  test.each([
    ["kv-1", "safe", "", [...portal, launcher("17Gi")]],
    ["kv-2", "safe", "", portal],
    ["kv-2", "unsafe", "The budget default/portal keeps", [...portal, budget]],
    ["kv-2", "unsafe", "default/portal is down for about", running("portal", ["kv-2"])],
    [
      "kv-1",
      "unsafe",
      "too full",
      [...running("big", ["kv-2", "kv-3"], { containers: [requesting("1", "200Gi")] }), launcher("60Gi")],
    ],
  ])("the drain of %s is %s: %s", async (name, verdict, text, objects) => {
    expectAnswer(await ask({ objects }, { drain: [name] }), verdict, text);
  });

  test("a VM and a pod cannot both take the last free memory", async () => {
    const objects = running("big", ["kv-1", "kv-2"], { containers: [requesting("1", "100Gi")] });
    const answer = await ask({ nodes: [{}, {}], app: { memory: "100Gi" }, objects });
    expectAnswer(answer, "unknown", "kv-2 has room for its new VMs or its new pods, but not for both.");
  });

  ciTest("each machine has one row", async () => {
    const { rows } = await whatifTable(write(exported({ objects: portal })));
    expect(rows.map(({ name }) => name).sort()).toEqual(["kv-1", "kv-2", "kv-3"]);
  });
});

describe("on Harvester", () => {
  const MANAGED = {
    labels: { "harvesterhci.io/managed": "true", "node-role.kubernetes.io/control-plane": "true" },
  };
  const IN_MAINTENANCE = {
    ...MANAGED,
    annotations: { "harvesterhci.io/maintain-status": "completed" },
    spec: { unschedulable: true },
  };
  const askHarvester = (parts, question) => ask({ nodes: Array(3).fill(MANAGED), ...parts }, question);
  const strategy = (name) => ({ app: { labels: { "harvesterhci.io/maintain-mode-strategy": name } } });
  const SINGLE = {
    kind: "StorageClass",
    metadata: { name: "single" },
    provisioner: "driver.longhorn.io",
    parameters: { numberOfReplicas: "1" },
  };
  const replica = (host, more) => ({
    ...{ apiVersion: "longhorn.io/v1beta2", kind: "Replica", metadata: { name: `r${host}` } },
    spec: { volumeName: "pv1", nodeID: `kv-${host}`, ...more },
  });
  const withReplicas = (...replicas) => ({
    vms: vm("web", 2, WITH_CLAIM),
    objects: [SINGLE, claim(), ...replicas],
  });

  test.each([
    ["the strategy Shutdown", "unsafe", "vms/app is shut down and stays off", strategy("Shutdown")],
    [
      "a restart after maintenance begins",
      "unsafe",
      "so the drain restarts it",
      strategy("ShutdownAndRestartAfterEnable"),
    ],
    ["the strategy Migrate", "safe", "", strategy("Migrate")],
    [
      "another node in maintenance",
      "unsafe",
      "while another control plane node is in it",
      { nodes: [MANAGED, MANAGED, IN_MAINTENANCE] },
    ],
    [
      "a VM that cannot migrate",
      "unsafe",
      "blocked: vms/app cannot be",
      { app: { evictionStrategy: "LiveMigrateIfPossible", migratable: "False" } },
    ],
    ["a CD drive", "unknown", "has a CD drive", { app: { domain: { devices: { disks: [{ cdrom: {} }] } } } }],
    [
      "a last replica",
      "unsafe",
      "vms/web has the last healthy replica of its volume root on kv-1",
      withReplicas(replica(1)),
    ],
    [
      "a last healthy replica",
      "unsafe",
      "last healthy replica",
      withReplicas(replica(1), replica(3, { failedAt: "2026-01-01T00:00:00Z" })),
    ],
    ["a second replica", "safe", "", withReplicas(replica(1), replica(3))],
    ["a single replica elsewhere", "safe", "", withReplicas(replica(3))],
    ["a single replica that is not listed", "unknown", "which node has the only replica", withReplicas()],
  ])("a drain with %s is %s", async (_, verdict, text, parts) => {
    expectAnswer(await askHarvester(parts), verdict, text);
  });

  test("a VM stays down if the node with its only replica fails", async () => {
    expectAnswer(
      await askHarvester(withReplicas(replica(1)), { fail: ["kv-1"] }),
      "unsafe",
      "has no replica left",
    );
  });
});

test("the estate has the allocatable memory, and the nodes that a VM tolerates", async () => {
  const { at } = await imported(
    exported({
      nodes: [
        { memory: "200Gi" },
        { memory: "200Gi" },
        { ...TAINTED.nodes[0], memory: "200Gi" },
        { memory: "200Gi" },
      ],
    }),
  );
  expect(at("clusters.kubevirt.hosts.host-32x256.reserved.memory")).toBe("56GiB");
  expect(at("clusters.kubevirt.instances.vm-4x16-evict-migrate.in")).toEqual([
    "kv-1",
    "kv-2",
    "kv-4",
    { "kv-1": 1 },
  ]);
});

describe("a reboot that tolerates an hour", () => {
  const reboot = { reboot: ["kv-1"], tolerate: "1h" };
  const scratch = { volumes: [{ name: "scratch", emptyDisk: { capacity: "20Gi" } }] };

  test.each([
    ["safe", "the drain restarts it", { evictionStrategy: "None" }],
    ["unsafe", "stays down", { evictionStrategy: "None", runStrategy: "Once" }],
    ["unsafe", "stays down", { evictionStrategy: "None", runStrategy: "Manual" }],
    ["unsafe", "erased: vms/app has an empty or ephemeral disk", { evictionStrategy: "None", ...scratch }],
    ["safe", "", scratch],
  ])("is %s: %s", async (verdict, text, app) => {
    expectAnswer(await ask({ app }, reboot), verdict, text);
  });
});

const KVM = "devices.kubevirt.io/kvm";
const BRIDGE = "bridge.network.kubevirt.io/br1";
const TSC = "scheduling.node.kubevirt.io/tsc-frequency-2900000000";
const SYNIC = "hyperv.node.kubevirt.io/synic";
const withLauncher = (spec, labels) => ({
  objects: [
    {
      kind: "Pod",
      metadata: {
        name: "virt-launcher-app",
        labels,
        namespace: "vms",
        ownerReferences: [{ kind: "VirtualMachineInstance", name: "app" }],
      },
      spec: { nodeName: "kv-1", containers: [requesting("1")], ...spec },
      status: { phase: "Running" },
    },
  ],
});

test.each([
  [KVM, "safe", { offers: { [KVM]: "1k" } }, {}],
  [
    TSC,
    "safe",
    { labels: { [TSC]: "true" } },
    { app: { status: { topologyHints: { tscFrequency: 2.9e9 } } } },
  ],
  [SYNIC, "safe", { labels: { [SYNIC]: "true" } }, withLauncher({ nodeSelector: { [SYNIC]: "true" } })],
  [
    BRIDGE,
    "safe",
    { offers: { [BRIDGE]: "1k" } },
    withLauncher({ containers: [{ resources: { limits: { [BRIDGE]: "1" } } }] }),
  ],
  [
    "cpumanager",
    "unknown",
    { labels: { cpumanager: "true" } },
    { app: { cpu: { dedicatedCpuPlacement: true } } },
  ],
  [
    "hugepages-1Gi",
    "unknown",
    { offers: { "hugepages-1Gi": "16Gi" } },
    { app: { domain: { memory: { guest: "16Gi", hugepages: { pageSize: "1Gi" } } } } },
  ],
])("a VM needs a target with %s, and its drain is then %s", async (name, verdict, equipped, parts) => {
  expectAnswer(await ask({ ...parts, nodes: [equipped, {}, {}] }), "unsafe", name);
  expectAnswer(await ask({ ...parts, nodes: [equipped, {}, equipped] }), verdict);
});

test("a scarce device of a VM's pod makes its drain unknown", async () => {
  const parts = withLauncher({ containers: [{ resources: { limits: { "example.com/vf": "1" } } }] });
  expectAnswer(
    await ask({ ...parts, nodes: Array(3).fill({ offers: { "example.com/vf": "2" } }) }),
    "unknown",
    "is not counted",
  );
});

test("the target that an earlier migration selected does not bind a VM", async () => {
  const parts = withLauncher(
    { nodeSelector: { "kubernetes.io/hostname": "kv-1" } },
    { "kubevirt.io/migrationJobUID": "1" },
  );
  expectAnswer(await ask(parts), "safe");
});

test("a VM restarts on a node with another TSC frequency", async () => {
  const parts = {
    nodes: [{ labels: { [TSC]: "true" } }, {}, {}],
    ...withLauncher({ nodeSelector: { [TSC]: "true" } }),
  };
  const { findings } = await ask(parts, { fail: ["kv-1"] });
  expect(findings.map(({ kind }) => kind)).toEqual(["interrupted"]);
});

test("an external eviction strategy may block a drain, and restarts nothing", async () => {
  expect(await ask({ app: { evictionStrategy: "External" } })).toMatchObject({
    verdict: "unknown",
    drains: [{ undecided: true }],
  });
});

describe("a VM whose anti-affinity by zone selects its own labels", () => {
  const ZONE = "topology.kubernetes.io/zone";
  const affinity = {
    podAntiAffinity: { [REQUIRED]: [{ topologyKey: ZONE, labelSelector: selecting("db") }] },
  };
  const inZones = (...zones) => ({
    nodes: zones.map((zone) => ({ labels: { [ZONE]: zone } })),
    vms: [1, 3].flatMap((host) => vm(`db${host}`, host, { labels: { app: "db" }, affinity })),
  });

  test("cannot migrate within its zone, but can restart there", async () => {
    expectAnswer(await ask(inZones("a", "a", "b")), "unsafe", "its own pod's anti-affinity");
    const { findings } = await ask(inZones("a", "a", "b"), { fail: ["kv-1"] });
    expect(findings.map(({ kind }) => kind)).toEqual(["interrupted"]);
  });

  test("migrates to a free zone", async () => {
    expectAnswer(await ask(inZones("a", "a", "b", "c", "c")), "safe");
  });
});

test("a drain is unknown if no node matches the node affinity of a VM's volume", async () => {
  const objects = [claim(), volume("root", "topology.kubernetes.io/zone", "gone")];
  expectAnswer(await ask({ app: WITH_CLAIM, objects }), "unknown", "that no node matches");
});

test("in an import, a VM whose CPU no other node offers blocks a drain, whatever its eviction strategy", async () => {
  const { model } = await imported(
    exported({ ...NEWER_CPU, app: { evictionStrategy: "LiveMigrateIfPossible" } }),
  );
  expect(model.groups[0]).toMatchObject({ migratable: false, eviction: "migrate" });
});

test.each([
  ["nothing", {}, undefined],
  [
    "an undecided CPU",
    { ...NEWER_CPU, nodes: [BROADWELL, ICE_LAKE, ICE_LAKE], app: { cpu: { model: "host-passthrough" } } },
    "CPU models",
  ],
  ["other pods", { objects: running("cache", ["kv-2"]) }, "pods"],
  [
    "a maintenance strategy",
    { app: { labels: { "harvesterhci.io/maintain-mode-strategy": "Shutdown" } } },
    "maintenance strategies",
  ],
])("an import reports %s as a check that only whatif applies", async (_, parts, topic) => {
  const text = (await imported(exported(parts))).at("gaps.unsimulated-checks.text");
  expect(text).toEqual(topic && expect.stringContaining(`restarting: ${topic}.`));
});

test.each(["runStrategy", "evictionStrategy"])("an unknown %s makes a drain unknown", async (field) => {
  expect((await ask({ app: { [field]: "Later" } })).unknowns.join()).toContain(`"Later" in "${field}"`);
});
