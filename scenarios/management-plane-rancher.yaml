# yaml-language-server: $schema=schema.json
#
# Rancher runs as pods in an RKE2 cluster whose nodes are VMs on Harvester. It manages both Harvester and the
# guest clusters in other VMs, so the management plane runs inside the platform that it manages. There is no
# circular dependency, because Harvester restarts VMs with its own control plane on three of the servers.
#
# Question: What fails while Rancher is down, and does Rancher survive a server failure?
#
# Result: Rancher recovers automatically. While it is down, guest clusters keep running and recover from their
# own failures (`guest-api`, `guest-workload`), but users cannot create, scale or upgrade clusters, or log in
# through Rancher (`rancher`).
#
# Rancher depends on three layers, each with its own timeouts. Harvester declares a server failed after 4 min
# and restarts its VMs, before Kubernetes inside them would reschedule pods at 5.5 min. A server failure does
# not take Rancher down as long as one of its three pods and two of its three nodes remain.
#
# Answer (95 % intervals of quorate run):
#   harvester-control-plane: available 99.9999897 % (99.9999888 to 99.9999906 %)
#   rancher-etcd: available 99.999944 % (99.999916 to 99.999949 %)
#   rancher: available 99.999943 % (99.999913 to 99.999949 %)
#   guest-api: available 99.999946 % (99.999915 to 99.999952 %)
#   guest-workload: available 99.999659 % (99.999633 to 99.999683 %)
title: Rancher in VMs on the Harvester cluster that it manages
domains:
  rack: {count: 3}
people:
  engineers: {count: 2}
clusters:
  harvester:
    platform: harvester
    management: harvester-control-plane
    hosts:
      controller: {count: 3, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}
      compute: {count: 6, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}
    instances:
      rancher-node: {count: 3, cpu: 4, memory: 16GiB, spread: rack}
      guest-control: {count: 3, cpu: 4, memory: 16GiB, spread: rack}
      guest-worker: {count: 9, cpu: 8, memory: 32GiB}
  rancher:
    platform: kubevirt
    management: rancher-etcd
    # Kubernetes reschedules the pods of a node that has been unreachable for 300 s.
    recovery: reschedule
    hosts: {host: {instances: harvester/rancher-node, reserved: {cpu: 1, memory: 2GB}}}
    instances: {rancher: {count: 3, cpu: 1, memory: 4GiB, start: 30s..90s, spread: host}}
  guest:
    platform: kubevirt
    management: guest-api
    recovery: reschedule
    hosts:
      control: {instances: harvester/guest-control, reserved: {cpu: 1, memory: 2GB}}
      worker: {instances: harvester/guest-worker, reserved: {cpu: 1, memory: 2GB}}
    instances: {pod: {count: 18, cpu: 2, memory: 8GiB, start: 5s..20s, in: worker}}
changes:
  patches: {to: harvester, every: 30d}
services:
  harvester-control-plane: {quorum: {harvester-etcd: controller}}
  rancher-etcd: {quorum: {rancher-etcd: rancher/host}}
  rancher: {needs: [rancher-etcd, 1 of rancher/rancher], objective: 99.9%}
  guest-api: {quorum: {guest-etcd: control}, objective: 99.95%}
  guest-workload: {needs: 80% of pod}
