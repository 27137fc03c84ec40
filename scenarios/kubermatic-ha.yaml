# yaml-language-server: $schema=schema.json
#
# A minimal installation that follows "High-Availability Deployment" in the Kubermatic Virtualization
# documentation. It has three control plane nodes in three racks and the minimum of two workers, at the size
# recommended for production (16 cores, 32 GB), with 10 Gb/s links and a dedicated migration network. etcd and
# the two Kube-OVN databases each require two of the three control plane nodes. Storage is external, redundant
# and ReadWriteMany. One worker can run all VMs, so one worker at a time may fail or be patched.
#
# There is no fencing, as in a default installation. The VMs of a failed worker restart on the other one only
# after an operator marks the node as out of service. With `recovery: {fence-agent: {minHealthy: 50%}}`,
# recovery from a crash takes minutes. The default of 51 % would never fence one of two workers.
#
# Question: Do two workers keep at least half of the VMs running?
#
# Result: The VMs start out spread across both workers. The first patch rollout drains each worker in turn,
# and nothing moves the VMs back. From then on they all share one worker, so `half-the-vms` has most of the
# downtime of `all-vms`.
#
# Answer (95 % intervals of quorate run):
#   half-the-vms: available 99.99598 % (99.99593 to 99.99604 %)
#   all-vms: available 99.99454 % (99.99447 to 99.99461 %)
#   management-plane: available 99.9999849 % (99.9999834 to 99.9999862 %)
title: Kubermatic Virtualization, minimal high-availability installation
domains:
  rack: {count: 3}
  array: {}
people:
  engineers: {}
clusters:
  prod:
    platform: kubermatic
    hosts:
      controller: {count: 3, cpu: 4, memory: 16GB, network: 10Gbps, in: rack}
      worker: {count: 2, cpu: 16, memory: 32GB, network: 10Gbps, in: rack, needs: array}
    instances: {vm: {count: 4, cpu: 2, memory: 4GB, in: worker, spread: host}}
changes:
  patches: {to: prod, every: 30d}
services:
  half-the-vms: {needs: 50% of vm, objective: 99.9%}
  all-vms: {needs: all of vm}
  management-plane:
    quorum: {platform-etcd: controller, ovn-northbound: controller, ovn-southbound: controller}
