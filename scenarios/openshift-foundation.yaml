# yaml-language-server: $schema=schema.json
#
# The two-level design of "Red Hat OpenShift Virtualization High-Level Design": a foundation cluster over three failure
# domains carries the hosted control planes of the workload clusters, whose servers are in two of the domains only. Control
# planes are kept off the arrays the workloads use. Here: one foundation cluster, one workload cluster with VMs in pairs.
#
# The document gives no numbers: two servers of the foundation cluster and six of the workload cluster in each of their
# domains; a domain fails once in 20 years. Pods of a hosted control plane are stateless but for etcd and are started
# elsewhere five minutes after their node is not ready, without fencing, so the recovery of the foundation cluster is
# set to that of pods.
#
# Answer (95 % intervals of quorate run):
#   foundation-management: available 99.9999911 % (99.9999903 to 99.9999918 %)
#   hosted-control-plane: available 99.9999918 % (99.9999910 to 99.9999925 %)
#   database: available 99.999999930 % (99.999999921 to 99.999999937 %)
#   application-capacity: available 99.9999983 % (99.9999974 to 99.9999988 %)
title: OpenShift Virtualization, foundation cluster and workloads over two domains
# What a single point of failure is in that document: a hall with its power and network. Assumption.
domains:
  hall: {kind: room, count: 3, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
  # Mirrored arrays, one in each of the halls with workloads.
  array-1: {}
  array-2: {}
people:
  engineers: {count: 2}
clusters:
  foundation:
    platform: openshift
    management: foundation-management
    recovery: reschedule
    hosts:
      controller: {count: 3, cpu: 32, memory: 256GiB, network: 25Gbps, in: hall}
      compute: {count: 6, cpu: 32, memory: 256GiB, network: 25Gbps, in: hall}
    # etcd keeps its data on the disks of its node: it waits for the node.
    instances:
      hosted-etcd: {count: 3, cpu: 2, memory: 8GB, start: 10s..30s, storage: local, apart: hall, in: compute}
      hosted-api: {count: 3, cpu: 4, memory: 16GB, start: 20s..60s, storage: empty, spread: hall, in: compute}
  workloads:
    platform: openshift
    management: hosted-control-plane
    # The node health check and self node remediation of the Workload Availability operators.
    recovery: self-remediation
    hosts:
      hall-1: {count: 6, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-1, needs: 1 of array-1 + array-2}
      hall-2: {count: 6, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-2, needs: 1 of array-1 + array-2}
    instances:
      database: {count: 2, cpu: 8, memory: 64GB, priority: high, apart: hall}
      application: {count: 40, cpu: 4, memory: 16GB}
changes:
  foundation-patches: {to: foundation, every: 30d, first: 10d}
  workloads-patches: {to: workloads, every: 30d}
services:
  foundation-management: {quorum: {foundation-etcd: controller}}
  hosted-control-plane: {needs: 1 of hosted-api, quorum: {hosted-etcd: hosted-etcd}, objective: 99.95%}
  database: {needs: 1 of workloads/database, objective: 99.99%}
  application-capacity: {needs: 45% of application}
