# yaml-language-server: $schema=schema.json
#
# The two-level design from "Red Hat OpenShift Virtualization High-Level Design". A foundation cluster spans
# three failure domains (halls) and hosts the control planes of the workload clusters, whose servers are in
# only two of the halls. The control planes do not use the workloads' storage arrays. This scenario has one
# foundation cluster and one workload cluster, which runs a pair of database VMs and an application.
#
# Assumptions: The document gives no sizes or rates. The foundation cluster has two compute servers per hall,
# the workload cluster has six servers in each of its halls, and a hall fails once in 20 years. Apart from
# etcd, the pods of a hosted control plane are stateless. They are rescheduled without fencing 5 min after
# their node becomes NotReady, so the foundation cluster uses `recovery: reschedule`.
#
# Question: How available are the control plane and the workloads when the workloads span only two halls?
#
# Result: Every service is down for under a minute per year. No rule spreads the application, so a hall
# sometimes holds more than 55 % of its VMs, and its failure then interrupts the service until they restart.
#
# Answer (95 % intervals of quorate run):
#   foundation-management: available 99.99999043 % (99.99998995 to 99.99999089 %)
#   hosted-control-plane: available 99.9999900 % (99.9999892 to 99.9999905 %)
#   database: available 99.9999999 % (99.9999972 to 100.0000000 %)
#   application-capacity: available 99.99993 % (99.99982 to 99.99998 %)
title: OpenShift Virtualization with a foundation cluster and a workload cluster
domains:
  # The document's unit of failure is a hall with its power and network. The failure rate is an assumption.
  hall: {kind: room, count: 3, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
  # Mirrored storage arrays, one for each hall that runs workloads.
  array-1: {}
  array-2: {}
people:
  engineers: {count: 2}
clusters:
  foundation:
    platform: openshift
    management: foundation-management
    recovery: reschedule
    # A drain evicts pods, which cannot migrate.
    eviction: restart
    hosts:
      controller: {count: 3, cpu: 32, memory: 256GiB, network: 25Gbps, in: hall}
      compute: {count: 6, cpu: 32, memory: 256GiB, network: 25Gbps, in: hall}
    instances:
      # etcd stores its data on local disks, so a member must wait for its node to return.
      hosted-etcd: {count: 3, cpu: 2, memory: 8GB, start: 10s..30s, storage: local, apart: hall, in: compute}
      hosted-api: {count: 3, cpu: 4, memory: 16GB, start: 20s..60s, storage: empty, spread: hall, in: compute}
  workloads:
    platform: openshift
    management: hosted-control-plane
    # Node health check and self node remediation, from the Workload Availability operators.
    recovery: self-remediation
    hosts:
      hall-1: {count: 6, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-1, needs: 1 of array-1 + array-2}
      hall-2: {count: 6, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-2, needs: 1 of array-1 + array-2}
    instances:
      # Each VM is pinned to a hall. With `apart: hall`, neither could migrate, and drains would be abandoned.
      database: {count: 2, cpu: 8, memory: 64GB, priority: high, spread: {over: hall, pinned: true}}
      application: {count: 40, cpu: 4, memory: 16GB}
changes:
  foundation-patches: {to: foundation, every: 30d, first: 10d}
  workloads-patches: {to: workloads, every: 30d}
services:
  foundation-management: {quorum: {foundation-etcd: controller}}
  hosted-control-plane: {needs: 1 of hosted-api, quorum: {hosted-etcd: hosted-etcd}, objective: 99.95%}
  database: {needs: 1 of workloads/database, objective: 99.99%}
  application-capacity: {needs: 45% of application}
