# yaml-language-server: $schema=schema.json
#
# vCenter without any high availability: one VM on the disks of one host, after the common mistake "Skipping HA for
# vCenter/Keystone" in "Module 5.1: Private Cloud Platforms". VMs run on and HA restarts them without vCenter; what
# stops is everything else: migration, balancing, patching, new VMs. Compare vcenter-without-ha with vcenter-with-ha;
# in same-workload.yaml HA restarts a single vCenter.
#
# The VM goes off with its host, at every patch too; the clusters it manages do not notice, but for hours a year
# nothing can be changed in them.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.999999028 % (99.999999016 to 99.999999040 %)
#   worker-capacity: available 99.9999999996 % (99.9999999996 to 99.9999999997 %)
#   management-plane: available 99.9161 % (99.9156 to 99.9167 %)
title: vCenter without high availability
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: vsphere
    hosts: {host: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 24, cpu: 8, memory: 32GB}
      # On the disks of one host: HA cannot restart it.
      vcenter: {cpu: 4, memory: 21GB, storage: local}
changes:
  patches: {to: prod, every: 30d, blocked: power-off}
# No VM is made, moved or patched, and no volume attached, while this is down.
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
