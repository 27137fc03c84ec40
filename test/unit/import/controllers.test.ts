/** Checks that an import finds everything that runs, and how many replicas each part needs. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { list } from "../../../bench/inputs/site.ts";
import { useImport } from "./imported.ts";
import {
  budget,
  deployment,
  HOST,
  labeled,
  NODES,
  object,
  pod,
  REQUIRED,
  requesting,
  selecting,
  service,
  statefulSet,
  ZONE,
} from "./manifests.ts";

const { imported, refusal } = useImport();

async function estateOf(items: readonly object[], isAnonymous = false) {
  const estate = await imported({ "cluster.json": list([...NODES, ...items]) }, isAnonymous);
  const { clusters, services } = parse(estate.text);
  return { ...estate, instances: clusters.metal.instances, services, checks: estate.checks.join("\n") };
}

const resource = (group: string, kind: string, name: string, spec: object) =>
  object(kind, name, { apiVersion: `${group}/v1`, spec });
const owned = (kind: string, name: string, labels: (i: number) => object = () => ({})) =>
  [1, 2, 3].map((i) =>
    pod(
      `${name}-${i}`,
      undefined,
      { labels: labels(i), ownerReferences: [{ kind, name }] },
      {
        spec: {
          nodeName: `n${i}`,
          containers: [requesting(1)],
          volumes: [{ persistentVolumeClaim: { claimName: `${name}-${i}` } }],
        },
      },
    ),
  );

test.each([
  ["store", { image: "example.org/tools/etcd:3.5" }, 3],
  ["zookeeper", {}, 3],
  ["cache", { name: "sentinel" }, 3],
  ["secrets", { image: "hashicorp/vault@sha256:00" }, 3],
  ["vaultwarden", {}, 1],
  ["etcd-exporter", {}, 1],
])("the StatefulSet %s with %j needs %i of 5 replicas, and says so", async (name, container, needed) => {
  const { services, checks } = await estateOf([
    statefulSet(name, { containers: [container] }, { replicas: 5 }),
  ]);
  expect(services[name].needs).toBe(`${needed} of metal/${name}`);
  expect(checks.includes(`recognized quorum (${name})`)).toBe(needed > 1);
});

test.each([
  [2, "example/store", false, 2, "holds a shard"],
  [5, "example/store", false, 5, "holds a shard"],
  [2, "example/store", true, 1, ""],
  [5, "example/store", true, 3, "majority of the replicas for 1 stateful service (store)"],
  [2, "postgres", false, 1, ""],
  [3, "postgres", false, 2, "majority of the replicas for 1 stateful service (store)"],
])(
  "%i replicas of %s with their own volumes (budget: %s) need %i",
  async (replicas, image, hasBudget, needed, text) => {
    const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: { accessModes: ["ReadWriteOnce"] } }];
    const { services, checks } = await estateOf([
      statefulSet("store", { containers: [{ image }] }, { replicas, volumeClaimTemplates }),
      ...(hasBudget ? [budget("store", { maxUnavailable: 1 })] : []),
    ]);
    expect(services.store.needs).toBe(`${needed} of metal/store`);
    expect(checks).toContain(text);
    expect(checks.includes("stateful service")).toBe(needed > 1);
  },
);

test.each([
  [undefined, 3],
  [2, 3],
  [5, 5],
])("%s replicas with minReplicas 3 become %i", async (replicas, count) => {
  const scaler = resource("autoscaling", "HorizontalPodAutoscaler", "x", {
    scaleTargetRef: { kind: "Deployment", name: "web" },
    minReplicas: 3,
  });
  expect((await estateOf([deployment("web", {}, { replicas }), scaler])).instances.web.count).toBe(count);
});

test("a DaemonSet runs on its eligible nodes, and does not rename a Deployment", async () => {
  const daemon = (name: string, zone: string) => ({
    ...deployment(name, { nodeSelector: { [ZONE]: zone } }, { replicas: undefined }),
    kind: "DaemonSet",
  });
  const { model, checks, services } = await estateOf([
    deployment("b/agent"),
    daemon("a/agent", "west"),
    daemon("idle", "moon"),
  ]);
  expect(model.instances.map(({ name, beginsOn }) => `${name} ${beginsOn ?? ""}`)).toEqual([
    "metal/a-agent-1 2",
    "metal/a-agent-2 3",
    "metal/agent-1 ",
    "metal/agent-2 ",
  ]);
  expect(services.agent.needs).toBe("1 of metal/agent");
  expect(checks).toContain("Excluded 1 DaemonSet (idle)");
});

test("the live pods of any controller form a workload with their nodes, requests and claims", async () => {
  const claim = object("PersistentVolumeClaim", "ledger-2", {
    spec: { resources: { requests: { storage: "7Gi" } } },
  });
  const { instances, realNames } = await estateOf([...owned("Ledger", "ledger"), claim]);
  expect(instances.ledger).toMatchObject({
    kind: "StatefulSet",
    count: 3,
    cpu: 1,
    disk: "7GiB",
    in: { n1: 1, n2: 1, n3: 1 },
  });
  expect(realNames?.metal.workloads?.ledger.isManaged).toBe(true);
});

describe("an operator's resource", () => {
  const cnpg = resource("postgresql.cnpg.io", "Cluster", "pg", { instances: 3 });
  const zalando = resource("acid.zalan.do", "postgresql", "pg", {
    numberOfInstances: 2,
    patroni: { synchronous_mode: true },
  });
  const kafka = (spec: object) => resource("kafka.strimzi.io", "Kafka", "bus", spec);
  const pool = (name: string, replicas: number) => ({
    ...resource("kafka.strimzi.io", "KafkaNodePool", name, { replicas, roles: [name] }),
    metadata: { name, labels: { "strimzi.io/cluster": "bus" } },
  });
  const cnpgPods = owned("Cluster", "pg", (i) => ({
    "cnpg.io/cluster": "pg",
    "cnpg.io/instanceRole": i === 2 ? "primary" : "replica",
  }));

  test.each<[string, object[], object, object]>([
    [
      "CloudNativePG",
      [cnpg],
      { pg: 3 },
      { pg: { primary: "metal/pg", failover: { manager: "cloudnative-pg" } } },
    ],
    [
      "CloudNativePG and its pods",
      [cnpg, ...cnpgPods],
      { pg: 3 },
      { pg: { primary: "metal/pg-2", standbys: "metal/pg" } },
    ],
    [
      "CloudNativePG with one instance",
      [{ ...cnpg, spec: { instances: 1 } }],
      { pg: 1 },
      { pg: { needs: "1 of metal/pg" } },
    ],
    [
      "Zalando and its StatefulSet",
      [zalando, statefulSet("pg", {}, { ...labeled({ application: "spilo" }), replicas: 2 })],
      { pg: 2 },
      { pg: { replication: "synchronous", failover: { manager: "patroni" } } },
    ],
    [
      "CloudNativePG beside a namesake",
      [cnpg, statefulSet("pg")],
      { pg: 2, "default-pg": 3 },
      { pg: { needs: "1 of metal/pg" }, "pg-service": { primary: "metal/default-pg" } },
    ],
    [
      "CloudNativePG behind a pooler",
      [
        ...cnpgPods,
        deployment("pool", {}, labeled({ "cnpg.io/cluster": "pg", "cnpg.io/poolerName": "pool" })),
        service("pg-rw", { selector: { "cnpg.io/cluster": "pg", "cnpg.io/instanceRole": "primary" } }),
      ],
      { pg: 3, pool: 1 },
      { pool: { calls: { pg: "required" } } },
    ],
    [
      "Strimzi with pools",
      [
        kafka({ kafka: { config: { "default.replication.factor": 3 } } }),
        pool("controller", 3),
        pool("broker", 5),
      ],
      { "bus-controller": 3, "bus-broker": 5 },
      { bus: { needs: "3 of metal/bus-broker", quorum: { "kafka-metadata": "metal/bus-controller" } } },
    ],
    [
      "Strimzi with ZooKeeper",
      [kafka({ kafka: { replicas: 4 }, zookeeper: { replicas: 3 } })],
      { "bus-kafka": 4, "bus-zookeeper": 3 },
      { bus: { needs: "3 of metal/bus-kafka", quorum: { "kafka-metadata": "metal/bus-zookeeper" } } },
    ],
    [
      "Prometheus",
      [resource("monitoring.coreos.com", "Prometheus", "main", { replicas: 2 })],
      { "prometheus-main": 2 },
      { "prometheus-main": { needs: "1 of metal/prometheus-main" } },
    ],
    [
      "Keycloak",
      [cnpg, resource("k8s.keycloak.org", "Keycloak", "sso", { instances: 2, db: { host: "pg-rw" } })],
      { pg: 3, sso: 2 },
      { "sso-ingress": { calls: { sso: "required" } }, sso: { calls: { pg: "required" } } },
    ],
    [
      "ECK",
      [
        resource("elasticsearch.k8s.elastic.co", "Elasticsearch", "find", {
          nodeSets: [
            { name: "m", count: 3, config: { "node.roles": ["master"] } },
            { name: "d", count: 4, config: { "node.roles": ["data_hot"] } },
          ],
        }),
      ],
      { "find-es-m": 3, "find-es-d": 4 },
      { find: { needs: ["2 of metal/find-es-m", "3 of metal/find-es-d"] } },
    ],
  ])("of %s gives its workloads and services", async (_, items, counts, expected) => {
    const { instances, services } = await estateOf([
      ...items,
      resource("cluster.x-k8s.io", "Cluster", "other", {}),
    ]);
    expect(Object.fromEntries(Object.keys(instances).map((name) => [name, instances[name].count]))).toEqual(
      counts,
    );
    expect(services).toMatchObject(expected);
  });
});

test("a rule selects other workloads, narrowed by matchLabelKeys", async () => {
  const term = (...matchLabelKeys: string[]) => ({
    topologyKey: HOST,
    labelSelector: selecting("mon"),
    matchLabelKeys,
  });
  const rules = {
    affinity: { podAntiAffinity: { [REQUIRED]: [term("set")] } },
    topologySpreadConstraints: [{ ...term("pod-template-hash"), minDomains: 3 }],
  };
  const { instances } = await estateOf(
    [..."abc"].map((name) =>
      deployment(`mon-${name}`, {}, labeled({ app: "mon", set: name === "c" }, rules)),
    ),
  );
  const shared = { tags: "mon-pods", apart: { over: "host", among: "mon-pods" } };
  expect(instances).toMatchObject({ "mon-a": shared, "mon-b": shared, "mon-c": { apart: "host" } });
  expect(instances["mon-a"].spread).toEqual({ over: "host", strict: true, perRevision: true, minDomains: 3 });
});

test.each([
  [{ provisioner: "driver.longhorn.io", parameters: { numberOfReplicas: "2" } }, { longhorn: { copies: 2 } }],
  [{ provisioner: "rook-ceph.rbd.csi.ceph.com" }, "ceph"],
  [{ provisioner: "rbd.csi.ceph.com" }, "undescribed"],
])("a volume of the class %j is on %j", async (fields, storage) => {
  const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: { storageClassName: "fast" } }];
  const { instances } = await estateOf([
    statefulSet("db", {}, { volumeClaimTemplates }),
    object("StorageClass", "fast", fields),
  ]);
  expect(instances.db.storage).toEqual(storage);
});

test.each([
  ["ec", 2, 1, { ceph: { erasure: "2+1" } }],
  ["ec", 2, 1, { ceph: { copies: 1 } }, 1],
  ["ec", 0, 0, "ceph"],
  ["ec", 8, 2, { ceph: { copies: 1 } }],
  ["other", 2, 1, "ceph"],
])(
  "a volume beside the pool %s with %i+%i shards is on %j",
  async (name, dataChunks, codingChunks, storage, size = 3) => {
    const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: { storageClassName: "cold" } }];
    const { instances } = await estateOf([
      statefulSet("db", {}, { volumeClaimTemplates }),
      object("StorageClass", "cold", {
        provisioner: "rook-ceph.rbd.csi.ceph.com",
        parameters: { pool: "meta", dataPool: "ec" },
      }),
      resource("ceph.rook.io", "CephBlockPool", "meta", { replicated: { size } }),
      resource("ceph.rook.io", "CephBlockPool", name, { erasureCoded: { dataChunks, codingChunks } }),
    ]);
    expect(instances.db.storage).toEqual(storage);
  },
);

test("the releases of Flux and Argo CD are named, with the command that exports their pods", async () => {
  const releases = [
    resource("helm.toolkit.fluxcd.io", "HelmRelease", "shop", {}),
    resource("argoproj.io", "Application", "wiki", {}),
  ];
  const expected = /releases \(shop, wiki\), whose pods are not in the files.*"kubectl get no,.* -A -o json"/;
  expect((await estateOf(releases)).checks).toMatch(expected);
  expect(await refusal({ "releases.json": list(releases) })).toMatch(expected);
});

test("the pods and budgets of Longhorn and Rook do not block drains", async () => {
  const managers = ["n1", "n2"].map((name) =>
    pod(name, name, { ownerReferences: [{ kind: "InstanceManager", name: `instance-manager-${name}` }] }),
  );
  const { instances } = await estateOf([
    ...managers,
    deployment("rook-ceph-osd"),
    budget("rook-ceph-osd", { maxUnavailable: 1 }),
  ]);
  expect(instances["instance-manager"]).toMatchObject({ kind: "DaemonSet", in: ["n1", "n2"] });
  expect(instances["rook-ceph-osd"].disruptionBudget).toBeUndefined();
});

test("a Rollout keeps its pods beside the empty Deployment that has its template", async () => {
  const pods = owned("ReplicaSet", "web-6d9f", () => ({ "rollouts-pod-template-hash": "6d9f" }));
  expect((await estateOf([...pods, deployment("web", {}, { replicas: 0 })])).instances.web.count).toBe(3);
});

test("a resource with a placeholder is skipped by name", async () => {
  const { checks } = await estateOf([
    resource("postgresql.cnpg.io", "Cluster", "pg", { instances: "$COUNT" }),
  ]);
  expect(checks).toContain("Skipped 1 object (Cluster pg)");
});

test.each([
  ["zone", { size: 2 }, { ceph: { copies: 2, apart: "zone" } }],
  ["zone", { size: 2, replicasPerFailureDomain: 2 }, { ceph: { copies: 1, apart: "zone" } }],
  ["zone", { size: 4 }, { ceph: { copies: 2, minSize: 2, apart: "zone" } }],
  ["rack", { size: 3 }, "ceph"],
  ["osd", { size: 3 }, { ceph: { copies: 1 } }],
])("a pool with the failure domain %s and %j is %j", async (failureDomain, replicated, storage) => {
  const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: { storageClassName: "block" } }];
  const { instances } = await estateOf([
    statefulSet("db", {}, { volumeClaimTemplates }),
    object("StorageClass", "block", { provisioner: "rook-ceph.rbd.csi.ceph.com", parameters: { pool: "p" } }),
    resource("ceph.rook.io", "CephBlockPool", "p", { failureDomain, replicated }),
  ]);
  expect(instances.db.storage).toEqual(storage);
});

const SAN_CLASS = object("StorageClass", "san", { provisioner: "csi.example.com" });
const OTHER_VOLUME = object("PersistentVolume", "other", { spec: { claimRef: { name: "other" } } });

test.each([
  ["kubectl get pv,storageclass -o", []],
  ["kubectl get pv -o", [SAN_CLASS]],
  ["kubectl get storageclass -o", [OTHER_VOLUME]],
  ["None of the PersistentVolumes in the files is bound", [SAN_CLASS, OTHER_VOLUME]],
])("a volume of unknown reach asks only for missing exports: %s", async (remedy, objects) => {
  const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: { storageClassName: "san" } }];
  const { text } = await estateOf([statefulSet("db", {}, { volumeClaimTemplates }), ...objects]);
  expect(text.replace(/\s+#?\s*/g, " ")).toContain(remedy);
});
