# yaml-language-server: $schema=schema.json
#
# One OpenShift Virtualization hosting cluster runs the control plane VMs of four target clusters, as in
# "Understanding virtualized control planes" (OpenShift). Each target has three VMs, with required
# anti-affinity across nodes. The workers of the target clusters run elsewhere and are not modeled.
#
# Assumptions: The document gives no sizes. The hosting cluster has three control plane nodes and five nodes
# for VMs, in three racks.
#
# Question: What is the risk of consolidating control planes? One incident in the hosting cluster can affect
# all four targets. The service `all-apis` requires all of them.
#
# Result: Anti-affinity across nodes allows two VMs of one target to share a rack, so rack outages cause
# about a fifth of each API's downtime. The shared storage array causes the rest.
#
# Answer (95 % intervals of quorate run):
#   api-a: available 99.99817 % (99.99803 to 99.99830 %)
#   api-b: available 99.99802 % (99.99784 to 99.99820 %)
#   api-c: available 99.99810 % (99.99798 to 99.99822 %)
#   api-d: available 99.99799 % (99.99778 to 99.99818 %)
#   all-apis: available 99.99698 % (99.99677 to 99.99718 %)
#   hosting-management: available 99.9999910 % (99.9999882 to 99.9999928 %)
title: Control plane VMs of four clusters on one hosting cluster
domains:
  rack: {count: 3}
  array: {}
people:
  engineers: {count: 2}
clusters:
  hosting:
    platform: openshift
    management: hosting-management
    storage: array
    hosts:
      controller: {count: 3, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}
      compute: {count: 5, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}
    instances:
      control-plane-a: {count: 3, cpu: 8, memory: 32GB, priority: high, apart: host, in: compute}
      control-plane-b: {count: 3, cpu: 8, memory: 32GB, priority: high, apart: host, in: compute}
      control-plane-c: {count: 3, cpu: 8, memory: 32GB, priority: high, apart: host, in: compute}
      control-plane-d: {count: 3, cpu: 8, memory: 32GB, priority: high, apart: host, in: compute}
changes:
  patches: {to: hosting, every: 30d}
services:
  api-a: {quorum: {etcd-a: control-plane-a}, objective: 99.95%}
  api-b: {quorum: {etcd-b: control-plane-b}, objective: 99.95%}
  api-c: {quorum: {etcd-c: control-plane-c}, objective: 99.95%}
  api-d: {quorum: {etcd-d: control-plane-d}, objective: 99.95%}
  all-apis: {needs: [api-a, api-b, api-c, api-d]}
  hosting-management: {quorum: {hosting-etcd: hosting/controller}}
