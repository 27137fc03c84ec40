/** Ordinary Kubernetes objects, each with something that a careless patch would destroy. */

const SIZE = { cpu: "16", memory: "64Gi", pods: "110" };
const ZONE = "topology.kubernetes.io/zone";
const DEDICATED = { key: "dedicated", value: "pci", effect: "NoSchedule" };

export const NODES = [1, 2, 3, 4, 5, 6, 7, 8].map((number) => {
  const name = `n${number}.example.com`;
  const labels = {
    "kubernetes.io/hostname": name,
    [ZONE]: `Zone-${number % 2}`,
    ...(number > 6 && { pool: "pci" }),
  };
  return {
    apiVersion: "v1",
    kind: "Node",
    metadata: { name, labels },
    spec: { taints: number > 6 ? [DEDICATED] : [] },
    status: { capacity: SIZE, allocatable: SIZE },
  };
});

/** No node has a label for its rack. */
export const RACKS = `host,rack\n${NODES.map(({ metadata }, i) => `${metadata.name},R${i % 4}\n`).join("")}`;

export const NAMESPACES = ["shop", "staging", "longhorn-system"].map((name) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
}));

function workload(name, labels, { pod = {}, namespace = "shop", kind = "Deployment", ...spec } = {}) {
  const containers = [
    { name: "app", image: "app:1", resources: { requests: { cpu: "100m", memory: "1Gi" } } },
  ];
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace, labels: { team: "a" } },
    spec: {
      replicas: 4,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers, ...pod } },
      ...spec,
    },
  };
}

function budget(name, matchLabels, limits) {
  const metadata = { name, namespace: "shop" };
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata,
    spec: { selector: { matchLabels }, ...limits },
  };
}

const CART = { "app.kubernetes.io/name": "cart" };
const UNREACHABLE = { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" };
const BY_NODE = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: CART } };

export const OBJECTS = [
  workload(
    "pay",
    { app: "pay" },
    { strategy: { type: "Recreate" }, pod: { nodeSelector: { pool: "pci" }, tolerations: [DEDICATED] } },
  ),
  // This budget has the name of a workload that it does not select.
  budget("pay", { app: "retired" }, { minAvailable: 1 }),
  workload(
    "web",
    { app: "web" },
    { pod: { tolerations: [DEDICATED, { ...UNREACHABLE, tolerationSeconds: 600 }] } },
  ),
  budget("web-pdb", { app: "web" }, { maxUnavailable: 2, unhealthyPodEvictionPolicy: "AlwaysAllow" }),
  workload("web", { app: "web" }, { namespace: "staging", pod: { tolerations: [{ operator: "Exists" }] } }),
  workload("cart", CART, {
    pod: {
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [BY_NODE] } },
      topologySpreadConstraints: ["DoNotSchedule", "ScheduleAnyway"].map((whenUnsatisfiable) => ({
        ...BY_NODE,
        maxSkew: 2,
        whenUnsatisfiable,
      })),
    },
  }),
  budget("cart", CART, { minAvailable: "25%" }),
  ...["blue", "green"].map((color) =>
    workload(`api-${color}`, { app: "api", color }, { selector: { matchLabels: { color } } }),
  ),
  budget("api", { app: "api" }, { maxUnavailable: 3 }),
  workload(
    "queue",
    { role: "on" },
    {
      kind: "StatefulSet",
      volumeClaimTemplates: [
        {
          metadata: { name: "data" },
          spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
        },
      ],
      selector: { matchExpressions: [{ key: "role", operator: "In", values: ["on"] }] },
    },
  ),
];

/** Returns the ReplicaSets that the Deployment controller would have left after rolling out `images`. */
export function revisionsOf({ apiVersion, kind, metadata: { name, namespace, uid }, spec }, images) {
  return images.map((image, i) => ({
    apiVersion,
    kind: "ReplicaSet",
    metadata: {
      name: `${name}-${i}`,
      namespace,
      labels: spec.template.metadata.labels,
      annotations: { "deployment.kubernetes.io/revision": `${i + 1}` },
      ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
    },
    spec: {
      selector: spec.selector,
      template: JSON.parse(JSON.stringify(spec.template).replace("app:1", image)),
    },
  }));
}

/** Resource definitions with the products' names and scopes, which accept any fields. */
export const DEFINITIONS = [
  ["remediation.medik8s.io", "v1alpha1", "NodeHealthCheck", "Cluster"],
  ["fence-agents-remediation.medik8s.io", "v1alpha1", "FenceAgentsRemediationTemplate", "Namespaced"],
  ["longhorn.io", "v1beta2", "Setting", "Namespaced"],
].map(([group, name, kind, scope]) => {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope,
      names: { kind, plural },
      versions: [{ name, served: true, storage: true, schema }],
    },
  };
});

export const CUSTOM_OBJECTS = [
  {
    apiVersion: "fence-agents-remediation.medik8s.io/v1alpha1",
    kind: "FenceAgentsRemediationTemplate",
    metadata: { name: "ipmi", namespace: "shop" },
  },
  {
    apiVersion: "longhorn.io/v1beta2",
    kind: "Setting",
    metadata: { name: "node-down-pod-deletion-policy", namespace: "longhorn-system" },
    value: "do-nothing",
  },
];
