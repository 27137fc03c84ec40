# yaml-language-server: $schema=schema.json
#
# One vCenter and its Kubernetes Supervisor manage three vSphere clusters. vCenter is a VM in one of these
# clusters, and the Supervisor is three more VMs there. vSphere HA restarts them and depends on neither, so
# there is no circular dependency.
#
# While vCenter is down, VMs keep running and are restarted after host failures. Migration, rebalancing and
# patching stop in all clusters, and no Kubernetes cluster can be created, scaled or repaired
# (`provisioning`). A guest cluster has its own control plane, and depends on neither vCenter nor the
# Supervisor (`guest-api`, `guest-workload`).
#
# Question: What is the blast radius of a shared management plane?
#
# Result: Any failure of the host that runs vCenter interrupts the management of all three clusters. The
# management plane is a failure domain that spans every cluster, yet it has the availability of a single VM.
#
# Answer (95 % intervals of quorate run):
#   vcenter: available 99.97256 % (99.97250 to 99.97262 %)
#     infrastructure only 99.997930 % (99.997908 to 99.997956 %)
#   provisioning: available 99.97231 % (99.97224 to 99.97236 %)
#     infrastructure only 99.997676 % (99.997653 to 99.997704 %)
#   guest-api: available 99.998535 % (99.998508 to 99.998559 %)
#   guest-workload: available 99.99805 % (99.99797 to 99.99811 %)
#   work-b-vms: available 99.99734 % (99.99715 to 99.99751 %)
title: One vCenter and Supervisor that manage three clusters
domains:
  array: {count: 3}
  # The software of vCenter and the Supervisor can fail on healthy hosts, for example because of an upgrade, a
  # full disk or an expired certificate. The rate is an assumption.
  vcenter-software: {}
people:
  engineers: {count: 2}
clusters:
  management:
    platform: vsphere
    management: vcenter
    hosts: {host: {count: 4, cpu: 32, memory: 256GiB, network: 25Gbps, in: array-1}}
    instances:
      vcenter: {cpu: 8, memory: 30GiB, priority: highest, start: 5m..15m}
      supervisor: {count: 3, cpu: 4, memory: 16GiB, priority: high, apart: host}
  # vCenter is available when both its VM and its software are.
  vcenter: {platform: plain, hosts: {host: {instances: management/vcenter, needs: vcenter-software}}}
  work-a:
    platform: vsphere
    management: vcenter
    hosts: {host: {count: 12, cpu: 32, memory: 256GiB, network: 25Gbps, in: array-2}}
    instances:
      guest-control: {count: 3, cpu: 4, memory: 16GiB, priority: high, spread: host}
      guest-worker: {count: 12, cpu: 8, memory: 32GiB}
  work-b:
    platform: vsphere
    management: vcenter
    hosts: {host: {count: 12, cpu: 32, memory: 256GiB, network: 25Gbps, in: array-3}}
    instances: {vm: {count: 60, cpu: 8, memory: 32GiB}}
  # A Kubernetes cluster that the Supervisor created in VMs of work-a.
  guest:
    platform: kubevirt
    management: guest-api
    # Kubernetes reschedules the pods of a node that has been unreachable for 300 s.
    recovery: reschedule
    hosts:
      control: {instances: work-a/guest-control, reserved: {cpu: 1, memory: 2GB}}
      worker: {instances: work-a/guest-worker, reserved: {cpu: 1, memory: 2GB}}
    instances: {pod: {count: 24, cpu: 2, memory: 8GiB, start: 5s..20s, in: worker}}
changes:
  patches: {to: [management, work-a, work-b], every: 30d}
services:
  vcenter: {needs: vcenter/host}
  provisioning: {needs: vcenter, quorum: {supervisor: supervisor}, election-timeout: 1s, objective: 99.9%}
  guest-api: {quorum: {guest-etcd: control}, objective: 99.95%}
  guest-workload: {needs: 90% of pod}
  work-b-vms: {needs: 90% of vm}
