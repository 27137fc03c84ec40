/** Checks that each setting of a Deployment or StatefulSet is either modeled or named in estate.yaml. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { useImport } from "./imported.ts";
import {
  budget,
  CLAIM_TEMPLATE,
  deployment,
  HOST,
  NODES,
  object,
  PREFERRED,
  pod,
  REQUIRED,
  requesting,
  selecting,
  statefulSet,
  volume,
  ZONE,
} from "./manifests.ts";

const { textOf } = useImport();

/** Imports `items` onto `nodes`. The import compiles its result, so that is known to load. */
async function estateOf(items: readonly object[], nodes: readonly object[] = NODES) {
  const text = await textOf({ "nodes.json": list(nodes), "workloads.json": list(items) });
  const { clusters, services } = parse(text);
  return { ...clusters.metal, services, notes: text.replace(/\n#\s+(?!- )/g, " ") };
}

const webOf = async (...items: object[]) => (await estateOf(items)).instances.web;
const sidecar = (cpu: number) => ({ ...requesting(cpu), restartPolicy: "Always" });

describe("the requests of a pod", () => {
  test.each<[string, object, number]>([
    ["add up over containers", { containers: [requesting("250m"), requesting(0.5)] }, 0.75],
    ["are at least those of an init container", { initContainers: [requesting(2), requesting(1)] }, 2],
    ["include sidecars", { initContainers: [sidecar(1)] }, 1.5],
    [
      "include the sidecars before an init container",
      { initContainers: [sidecar(1), requesting(2), sidecar(0.5)] },
      3,
    ],
    ["include the overhead", { overhead: { cpu: "250m" } }, 0.75],
    ["fall back to limits", { containers: [{ resources: { limits: { cpu: 2 } } }] }, 2],
    [
      "stay zero despite a limit",
      { containers: [{ resources: { requests: { cpu: "0" }, limits: { cpu: 2 } } }] },
      0.001,
    ],
    ["can be set for the whole pod", requesting(3), 3],
    ["can be missing", { containers: [{ resources: null }] }, 0.001],
  ])("%s", async (_, spec, cpu) => {
    expect((await webOf(deployment("web", spec))).cpu).toBe(cpu);
  });

  test.each([
    [".5", "1.5Gi", 0.5, "1536MiB"],
    ["1e-1", "129e6", 0.1, "129MB"],
    ["+1.", "1G", 1, "1GB"],
    ["1500u", "1024000m", 0.002, "1024B"],
    ["70m", 1048576, 0.07, "1MiB"],
  ])("may be written as %s and %s", async (cpuText, memoryText, cpu, memory) => {
    const web = await webOf(deployment("web", { containers: [requesting(cpuText, memoryText)] }));
    expect(web).toMatchObject({ cpu, memory });
  });

  test("include a sidecar that only the live pods have", async () => {
    const spec = { nodeName: "n1", containers: [requesting("500m"), requesting("100m")] };
    expect((await webOf(deployment("web"), pod("web-x", "n1", {}, { spec }))).cpu).toBe(0.6);
  });
});

describe("the settings of a workload", () => {
  const UNREACHABLE = { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" };
  const term = (topologyKey: string) => ({ topologyKey, labelSelector: selecting("web") });
  const BASE = { runs: "worker", count: 2, cpu: 0.5, memory: "1GiB" };

  test.each<[object, object]>([
    [{ tolerations: [{ ...UNREACHABLE, tolerationSeconds: 30 }] }, { tolerationSeconds: 30 }],
    [{ tolerations: [{ ...UNREACHABLE, tolerationSeconds: -1 }] }, { tolerationSeconds: 0 }],
    [{ tolerations: [UNREACHABLE] }, { tolerationSeconds: "never" }],
    [{ tolerations: [{ operator: "Exists" }] }, { tolerationSeconds: "never" }],
    [{ tolerations: [{ operator: "Exists", effect: "NoSchedule" }] }, {}],
    [{ tolerations: [{ ...UNREACHABLE, key: "node.kubernetes.io/not-ready" }] }, {}],
    [{ priorityClassName: "system-node-critical" }, { priority: 2_000_001_000 }],
    [
      { affinity: { podAntiAffinity: { [REQUIRED]: [term(HOST), term(ZONE)] } } },
      { apart: ["host", "zone"] },
    ],
    [
      {
        affinity: {
          podAntiAffinity: { [PREFERRED]: [{ weight: 5, podAffinityTerm: term("example.com/chassis") }] },
        },
      },
      { preferApart: "chassis" },
    ],
    [
      { topologySpreadConstraints: [{ ...term(ZONE), whenUnsatisfiable: "ScheduleAnyway" }] },
      { spread: "zone" },
    ],
    [
      {
        topologySpreadConstraints: [
          { ...term(HOST), maxSkew: 2, whenUnsatisfiable: "DoNotSchedule", nodeTaintsPolicy: "Honor" },
        ],
      },
      { spread: { over: "host", skew: 2, strict: true, nodeTaintsPolicy: "Honor" } },
    ],
    [{ containers: [{ ...requesting(0.5), ports: [{ hostPort: 443 }] }] }, { apart: "host" }],
    [{ containers: [{ ...requesting(0.5), readinessProbe: { initialDelaySeconds: 90 } }] }, { start: "90s" }],
    [{ containers: [{ ...requesting(0.5), readinessProbe: { initialDelaySeconds: 5 } }] }, {}],
    [{ nodeSelector: { [ZONE]: "west" } }, { in: ["n3", "n4"] }],
    [{ nodeSelector: { [ZONE]: "west", pool: "gpu" } }, { in: ["n3", "n4"] }],
    [{ nodeSelector: { [HOST]: "n2" } }, { in: "n2" }],
  ])("in the pod template %j become %j", async (spec, keys) => {
    expect(await webOf(deployment("web", spec))).toEqual({ ...BASE, ...keys });
  });

  test.each<[object, object]>([
    [{ replicas: undefined }, { count: 1 }],
    [{ strategy: { type: "Recreate" } }, { strategy: "Recreate" }],
    [
      { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: "50%" } } },
      { maxSurge: 0, maxUnavailable: "50%" },
    ],
    [{ strategy: { rollingUpdate: { maxSurge: "200%", maxUnavailable: "25%" } } }, { maxSurge: 4 }],
    [
      { strategy: { rollingUpdate: { maxSurge: "0%", maxUnavailable: 0 } } },
      { maxSurge: 0, maxUnavailable: 1 },
    ],
  ])("in the spec %j become %j", async (spec, keys) => {
    expect(await webOf(deployment("web", {}, spec))).toEqual({ ...BASE, ...keys });
  });

  test("include the priority of its class, or of the global default", async () => {
    const { instances } = await estateOf([
      deployment("web", { priorityClassName: "patient" }),
      deployment("other"),
      object("PriorityClass", "patient", { value: 900, preemptionPolicy: "Never" }),
      object("PriorityClass", "usual", { value: -5, globalDefault: true }),
    ]);
    expect(instances).toEqual({
      web: { ...BASE, priority: 900, preemptionPolicy: "Never" },
      other: { ...BASE, priority: -5 },
    });
  });

  test("keep an unmatched affinity term from widening the others", async () => {
    const nodeSelectorTerms = [
      ["pool", "gpu"],
      [ZONE, "east"],
    ].map(([key, value]) => ({ matchExpressions: [{ key, operator: "In", values: [value] }] }));
    const affinity = { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms } } };
    expect((await webOf(deployment("web", { affinity }))).in).toEqual(["n1", "n2"]);
  });

  test.each<[string, object[]]>([
    ["1 zero-replica workload (idle)", [deployment("idle", {}, { replicas: 0 })]],
    [
      "2 object types (CronJob, VerticalPodAutoscaler)",
      ["CronJob", "VerticalPodAutoscaler", "Service"].map((kind) => object(kind, "x")),
    ],
    [
      "1 other pod controller (Job sync)",
      [pod("sync-x", "n1", { labels: { app: "web" }, ownerReferences: [{ kind: "Job", name: "sync" }] })],
    ],
    [
      "1 preferred pod affinity rule (near)",
      [
        deployment("near", {
          affinity: { podAffinity: { [PREFERRED]: [{ weight: 1, podAffinityTerm: term(HOST) }] } },
        }),
      ],
    ],
    [
      "1 unmatched placement rule (other/far)",
      [
        deployment("other/far", {
          affinity: {
            podAntiAffinity: { [REQUIRED]: [{ topologyKey: HOST, labelSelector: selecting("gone") }] },
          },
        }),
      ],
    ],
    [
      "1 shared claim (files)",
      [deployment("two", { volumes: [{ persistentVolumeClaim: { claimName: "files" } }] })],
    ],
    ["spec.minReadySeconds", [deployment("slow", {}, { minReadySeconds: 60 })]],
    [
      "1 unoffered resource (example.com/gpu)",
      [deployment("ml", { containers: [{ resources: { limits: { "example.com/gpu": 1 } } }] })],
    ],
    ["tolerations of 1 workload (lost)", [deployment("lost", { nodeSelector: { region: "moon" } })]],
    ["priority class of 1 workload (vip)", [deployment("vip", { priorityClassName: "gold" })]],
  ])("that are not modeled are noted: %s", async (note, items) => {
    expect((await estateOf([deployment("web"), ...items])).notes).toContain(note);
  });
});

describe("the nodes", () => {
  const taints = [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }];
  const WITH_CONTROL = [{ ...node("cp", CONTROL), spec: { taints } }, ...NODES];

  test("a tainted node counts for a strict spread, unless a selector excludes it too", async () => {
    const constraint = {
      topologyKey: HOST,
      whenUnsatisfiable: "DoNotSchedule",
      labelSelector: selecting("web"),
    };
    const taintedOf = async (spec) =>
      (
        await estateOf(
          [deployment("web", { topologySpreadConstraints: [constraint], ...spec })],
          WITH_CONTROL,
        )
      ).instances.web.spread.tainted;
    expect(await taintedOf({})).toBe("control-plane-8x31");
    expect(await taintedOf({ nodeSelector: { [ZONE]: "west" } })).toBeUndefined();
  });

  test("of the control plane serve the API, and run only the pods that tolerate their taint", async () => {
    const tolerations = [{ ...taints[0], operator: "Exists" }];
    const { management, instances } = await estateOf(
      [deployment("web"), deployment("dns", { tolerations })],
      WITH_CONTROL,
    );
    expect([management, instances.web.in, instances.dns.in]).toEqual([
      "kubernetes-api",
      "worker-4x16",
      undefined,
    ]);
  });

  test("keep their full names, and offer what is allocatable", async () => {
    const status = {
      capacity: { cpu: 8, memory: "32Gi" },
      allocatable: { cpu: "7910m", memory: "30000Mi", pods: "58" },
    };
    const { platform, hosts } = await estateOf(
      [deployment("web")],
      [{ ...node("ip-10-0-0-7.internal"), status }],
    );
    expect(platform).toEqual({ kubernetes: { maxPods: 58 } });
    expect(hosts["worker-8x32"]).toEqual({
      count: 1,
      cpu: 7.91,
      memory: "30000MiB",
      in: { none: "ip-10-0-0-7.internal" },
    });
  });

  test("are in separate zones of the node controller if their regions differ", async () => {
    const nodes = ["us", "eu"].map((region) =>
      node(region, { [ZONE]: "1", "topology.kubernetes.io/region": region }),
    );
    const { zone, hosts } = await estateOf([deployment("web")], nodes);
    expect(hosts["worker-8x31"].labels[zone]).toEqual({ "eu-1": "eu", "us-1": "us" });
  });
});

describe("the initial placement", () => {
  const labeled = { labels: { app: "web" } };
  const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name }] });

  test("comes from pods matched by labels or owner, except finished and terminating ones", async () => {
    const web = await webOf(
      deployment("web", {}, { replicas: 4 }),
      pod("a", "n3", labeled),
      pod("b", "n1", ownedBy("ReplicaSet", "web-5f7d9")),
      pod("c", "n3", { ...labeled, namespace: "release" }),
      pod("d", "n2", labeled, { status: { phase: "Failed" } }),
      pod("e", "n2", { ...labeled, deletionTimestamp: "2026-01-01T00:00:00Z" }),
      pod("f", "n2", { labels: { app: "other" } }),
    );
    expect(web.in).toEqual({ n1: 1, n3: 2 });
  });

  test("follows the ordinals of a StatefulSet, with gaps", async () => {
    const pods = Object.entries({ 11: "n2", 8: "n2", 9: "n1", 12: "n2" }).map(([n, at]) =>
      pod(`web-${n}`, at, ownedBy("StatefulSet", "web")),
    );
    const web = await webOf(statefulSet("web", {}, { replicas: 6, ordinals: { start: 8 } }), ...pods);
    expect(web.in).toEqual([{ n2: 1, n1: 1, metal: 1 }, { n2: 2 }]);
  });
});

describe("a disruption budget", () => {
  const five = deployment("web", {}, { replicas: 5 });
  const any = { matchExpressions: [{ key: "app", operator: "Exists" }] };

  test.each<object>([
    { minAvailable: 4 },
    { minAvailable: "50%" },
    { maxUnavailable: "30%" },
    { maxUnavailable: 5, unhealthyPodEvictionPolicy: "AlwaysAllow" },
    { minAvailable: 9 },
  ])("%j does not change what the service needs", async (spec) => {
    const { instances, services } = await estateOf([five, budget("web", spec)]);
    expect([instances.web.disruptionBudget, services.web.needs]).toEqual([spec, "1 of metal/web"]);
  });

  test("applies only in its namespace", async () => {
    expect(
      (await webOf(deployment("a/web"), budget("b/web", { minAvailable: 1 }))).disruptionBudget,
    ).toBeUndefined();
  });

  test("that spans workloads is shared by them", async () => {
    const { instances } = await estateOf([
      five,
      deployment("api"),
      budget("all", { selector: any, minAvailable: 6 }),
    ]);
    const shared = { tags: "api-pods", disruptionBudget: { minAvailable: 6, among: "api-pods" } };
    expect(instances).toMatchObject({ web: shared, api: shared });
  });

  test("blocks evictions if another selects the same pods", async () => {
    const web = await webOf(
      five,
      budget("web", { minAvailable: 1 }),
      budget("all", { selector: any, minAvailable: 1 }),
    );
    expect(web.disruptionBudget).toEqual({ maxUnavailable: 0 });
  });
});

describe("the volumes of a StatefulSet", () => {
  const claims = (spec: object) =>
    [0, 1].map((n) => object("PersistentVolumeClaim", `data-web-${n}`, { spec }));
  const storageClass = (provisioner: string) => [
    ...claims({ storageClassName: "fast" }),
    object("StorageClass", "fast", { provisioner }),
  ];

  test.each<[string, object[], object]>([
    ["are undescribed by default", [], { storage: "undescribed" }],
    [
      "can be ReadWriteMany",
      claims({ accessModes: ["ReadWriteMany"] }),
      { storage: "undescribed", accessMode: "ReadWriteMany" },
    ],
    [
      "start replicas in their zones",
      [volume("data-web-0", ZONE, "west"), volume("data-web-1", ZONE, "east")],
      { storage: "shared", zonal: true, in: { n3: 1, n1: 1 } },
    ],
    [
      "start replicas on their nodes",
      [volume("data-web-0", HOST, "n4"), volume("data-web-1", HOST, "n2")],
      { storage: "local", in: { n4: 1, n2: 1 } },
    ],
    [
      "can be in several zones",
      [0, 1].map((n) => volume(`data-web-${n}`, ZONE, "east", "west")),
      { storage: "undescribed" },
    ],
    ["are zonal on cloud disks", storageClass("ebs.csi.aws.com"), { storage: "shared", zonal: true }],
    ["are local with a local provisioner", storageClass("rancher.io/local-path"), { storage: "local" }],
  ])("%s", async (_, items, keys) => {
    const {
      kind: __,
      count,
      cpu,
      memory,
      ...others
    } = await webOf(statefulSet("web", {}, CLAIM_TEMPLATE), ...items);
    expect(others).toEqual({ ...keys, runs: "writer" });
  });
});

describe("the estate loads", () => {
  test("with names that collide", async () => {
    const items = [
      "a/web",
      "b/web",
      "a/db",
      "a/redis",
      "a/redis-1",
      "a/n1",
      "a/feed",
      "a/none",
      "a/2048",
    ].map((name) => deployment(name));
    const { instances, services } = await estateOf([...items, statefulSet("a/db")]);
    const groups = [
      "a-db-deployment",
      "a-db-statefulset",
      "a-n1",
      "a-none",
      "a-web",
      "b-web",
      "feed",
      "redis",
      "redis_1",
      "workload-2048",
    ];
    expect(Object.keys(instances).sort()).toEqual(groups);
    expect(services["feed-service"]).toEqual({ needs: "1 of metal/feed" });
  });

  test("with a workload whose replicas would be named like nodes", async () => {
    const { instances, services } = await estateOf([deployment("shop/worker")], [node("worker-01")]);
    expect([Object.keys(instances), services.worker.needs]).toEqual([
      ["shop-worker"],
      "1 of metal/shop-worker",
    ]);
  });

  test("without a workload that fits on no node", async () => {
    const { instances, notes } = await estateOf([deployment("huge", { containers: [requesting(5)] })]);
    expect(instances).toBeUndefined();
    expect(notes).toContain("Excluded 1 workload (huge) whose pods fit on no node");
  });

  test("with all replicas, even if they exceed the capacity", async () => {
    const pods = (priority: number) => ({ priority, containers: [requesting(2)] });
    const { instances } = await estateOf([
      deployment("batch", pods(0), { replicas: 9 }),
      deployment("web", pods(1), { replicas: 5 }),
    ]);
    expect([instances.web.count, instances.batch.count]).toEqual([5, 9]);
  });
});

test("a preStop hook and a long grace period are named, and the default grace period is not", async () => {
  const hooked = { ...requesting(1), lifecycle: { preStop: { sleep: { seconds: 500 } } } };
  const { notes } = await estateOf([
    deployment("hooked", { containers: [hooked] }),
    deployment("patient", { terminationGracePeriodSeconds: 600 }),
    deployment("usual", { terminationGracePeriodSeconds: 30 }),
  ]);
  expect(notes).toMatch(/terminationGracePeriodSeconds of 2 workloads \(\S*hooked, \S*patient\)/);
});
