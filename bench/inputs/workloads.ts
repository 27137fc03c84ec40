/** Synthetic Kubernetes workloads, as kubectl exports them. */

/** The workloads of one application, which call each other in a chain behind a load balancer. */
const PER_NAMESPACE = 10;

/** Returns workload number `i` with its Service, budget and two pods, on nodes named node0 and up. */
export function objectsOf(i: number, nodes: number): object[] {
  const position = i % PER_NAMESPACE;
  const metadata = { name: `part${position}`, namespace: `team${Math.floor(i / PER_NAMESPACE)}` };
  const labels = { app: metadata.name };
  const selector = { matchLabels: labels };
  const spec = {
    containers: [
      {
        env: [{ name: "NEXT", value: `http://part${position + 1}:80` }],
        resources: { requests: { cpu: "100m", memory: "128Mi" } },
      },
    ],
    topologySpreadConstraints: [{ topologyKey: "kubernetes.io/hostname", labelSelector: selector }],
  };
  const ownerReferences = [{ kind: "ReplicaSet", name: `${metadata.name}-abc` }];
  return [
    {
      kind: "Deployment",
      metadata,
      spec: { replicas: 2, selector, template: { metadata: { labels }, spec } },
    },
    {
      kind: "Service",
      metadata,
      spec: { selector: labels, type: position === 0 ? "LoadBalancer" : "ClusterIP" },
    },
    { kind: "PodDisruptionBudget", metadata, spec: { selector, maxUnavailable: 1 } },
    ...[0, 1].map((n) => ({
      kind: "Pod",
      metadata: { ...metadata, name: `${metadata.name}-abc-${n}`, labels, ownerReferences },
      spec: { ...spec, nodeName: `node${(2 * i + n) % nodes}` },
      status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
    })),
  ];
}
