# yaml-language-server: $schema=schema.json
#
# vCenter runs with vCenter High Availability, as three nodes on three hosts. While vCenter is down, VMs keep
# running and vSphere HA still restarts them, but migration, rebalancing, patching and the creation of VMs
# stop.
#
# Question: How available is a redundant vCenter? Compare with vcenter-without-ha.yaml, which shows the common
# mistake "Skipping HA for vCenter/Keystone" from "Module 5.1: Private Cloud Platforms". In
# same-workload.yaml, vSphere HA restarts a single vCenter VM.
#
# Result: A failover causes about 3 min of downtime once in five years. That reduces downtime by a
# factor of several hundred, compared with no high availability.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99999906 % (99.99999888 to 99.99999914 %)
#   worker-capacity: available 100.00000000 % (99.99999981 to 100.00000000 %)
#   management-plane: available 99.999894 % (99.999882 to 99.999902 %)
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
      # vCenter High Availability has an active, a passive and a witness node on separate hosts.
      vcenter: {count: 3, cpu: 4, memory: 21GB, priority: highest, start: 460s, apart: host}
changes:
  patches: {to: prod, every: 30d}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
  # While this service is down, no VM can be created, migrated or patched, and no volume can be attached. A
  # failover takes 2 min for the API and 4 min for the client (VMware performance blog, November 2016).
  management-plane: {quorum: {vcha: vcenter}}
