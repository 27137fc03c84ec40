# yaml-language-server: $schema=schema.json
#
# One vCenter, with the Supervisor for Kubernetes, over three vSphere clusters: a failure domain of its own with services of
# its own. vCenter is a VM in one of the clusters it manages, the Supervisor three VMs beside it; vSphere HA, which
# needs neither, restarts all of them. So there is no circle: without vCenter VMs run on and are restarted when hosts die,
# but nothing is migrated, balanced or patched anywhere, and no Kubernetes cluster is made, scaled or mended
# (`provisioning`). A guest cluster has a control plane of its own and does without both (`guest-api`, `guest-workload`).
#
# Every failure of the one host that vCenter is on takes all three clusters' management with it: the domain is
# larger than any of its clusters, and its availability is that of one VM.
#
# Answer (95 % intervals of quorate run):
#   vcenter: available 99.9717 % (99.9704 to 99.9730 %)
#     infrastructure alone 99.9964 % (99.9951 to 99.9967 %)
#   provisioning: available 99.9717 % (99.9704 to 99.9730 %)
#     infrastructure alone 99.9964 % (99.9951 to 99.9967 %)
#   guest-api: available 99.99701 % (99.99691 to 99.99713 %)
#   guest-workload: available 99.99683 % (99.99671 to 99.99694 %)
#   work-b-vms: available 99.99590 % (99.99578 to 99.99603 %)
title: vCenter and Supervisor over three clusters, in one of them
domains:
  array: {count: 3}
  # What vCenter and the Supervisor are made of can fail without their hosts: an upgrade, a full disk, a certificate; assumption.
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
  # What vCenter is as a machine: its VM, and the software on it.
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
  # A Kubernetes cluster made by the Supervisor, in VMs of work-a.
  guest:
    platform: kubevirt
    management: guest-api
    # Pods of a node that has not answered for 300 s are replaced on others.
    recovery: reschedule
    hosts:
      control: {instances: work-a/guest-control, reserved: {cpu: 1, memory: 2GB}}
      worker: {instances: work-a/guest-worker, reserved: {cpu: 1, memory: 2GB}}
    instances: {pod: {count: 24, cpu: 2, memory: 8GiB, start: 5s..20s, in: worker}}
changes:
  patches: {to: [management, work-a, work-b], every: 30d}
services:
  vcenter: {needs: vcenter/host}
  provisioning: {needs: vcenter, quorum: {supervisor: supervisor}, objective: 99.9%}
  guest-api: {quorum: {guest-etcd: control}, objective: 99.95%}
  guest-workload: {needs: 90% of pod}
  work-b-vms: {needs: 90% of vm}
