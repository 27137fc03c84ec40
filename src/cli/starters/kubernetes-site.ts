/** The body of the starter scenario for Kubernetes workloads: pods on nodes that are vSphere VMs. */

export const KUBERNETES_STARTER_BODY = `# Failure domains and shared components.
domains: {site: {failures: uptime-survey-2024}, uplink: {failures: network-2011},
  rack: {count: 3, in: site, needs: switch}, switch: {count: 3, in: rack}, array: {in: site}}
clusters:
  # The hypervisors and their VMs. Omit this cluster if the nodes are physical.
  prod:
    platform: vsphere
    storage: array
    hosts: {esx: {count: 9, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 4, memory: 16GiB, priority: high, apart: host}
      worker: {count: 6, cpu: 8, memory: 32GiB, apart: host}
  # The nodes, and the Deployments and StatefulSets that run on them.
  shop:
    platform: kubernetes
    management: kubernetes-api
    hosts: {node: {instances: prod/worker}}
    instances:
      checkout: {count: 6, cpu: 500m, memory: 1GiB, spread: host, disruptionBudget: {maxUnavailable: 1}}
      postgres: {kind: StatefulSet, count: 3, cpu: 2, memory: 8GiB, storage: array, apart: host}
# Hypervisor patches, node upgrades and releases of the application.
changes: {patches: {to: prod, every: 30d}, upgrades: {to: shop, every: 90d}, releases: {to: checkout, every: 7d}}
# Services whose availability is estimated. The key "objective" sets an SLO.
services:
  kubernetes-api: {quorum: {etcd: control-plane}}
  orders: {needs: [3 of checkout, 2 of postgres, uplink], objective: 99.9%}
# An alternative design for quorate compare.
variants: {health-check: {clusters.shop.recovery: health-check}}`;
