# yaml-language-server: $schema=schema.json
#
# vCenter in its own high availability, three nodes on three hosts, after the common mistake "Skipping HA for
# vCenter/Keystone" in "Module 5.1: Private Cloud Platforms". VMs run on and HA restarts them without vCenter; what
# stops is everything else: migration, balancing, patching, new VMs. Compare vcenter-without-ha with vcenter-with-ha;
# in same-workload.yaml HA restarts a single vCenter.
#
# A failover costs some three minutes about every other year: nearly four hundred times less than without.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.999999037 % (99.999999026 to 99.999999048 %)
#   worker-capacity: available 99.9999999996 % (99.9999999995 to 99.9999999996 %)
#   management-plane: available 99.999781 % (99.999747 to 99.999808 %)
title: vCenter with high availability
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: vsphere
    management: management-plane
    hosts: {host: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 24, cpu: 8, memory: 32GB}
      # vCenter High Availability: active, passive and witness on three hosts.
      vcenter: {count: 3, cpu: 4, memory: 21GB, priority: highest, start: 460s, apart: host}
changes:
  patches: {to: prod, every: 30d}
# A failover takes 2 min for the API and 4 min for the client (VMware performance blog, November 2016).
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
  # No VM is made, moved or patched, and no volume attached, while this is down.
  management-plane: {quorum: {vcha: vcenter}}
