# yaml-language-server: $schema=schema.json
#
# Rancher on Harvester: Rancher runs as pods in an RKE2 cluster whose nodes are VMs on Harvester, and manages, besides
# Harvester itself, the guest clusters in VMs beside it: a management plane nested in what it manages. Harvester does not
# need Rancher to restart VMs, only its own control plane on three of the servers, so there is no circle either: Rancher
# comes back by itself, and while it is away guest clusters run on and mend themselves (`guest-api`, `guest-workload`).
# What cannot be done meanwhile is `rancher`: make, scale, upgrade clusters; log in through it.
#
# Rancher is above three layers, each with clocks of its own: Harvester gives a server up after 4 min and starts the VMs
# anew, Kubernetes in them would replace pods after 5.5 min. So a dead server with one of Rancher's pods costs nothing
# as long as one of three pods and two of three nodes are left.
#
# Answer (95 % intervals of quorate run):
#   harvester-control-plane: available 99.99999040 % (99.99999005 to 99.99999073 %)
#   rancher-etcd: available 99.9999755 % (99.9999745 to 99.9999760 %)
#   rancher: available 99.9999755 % (99.9999745 to 99.9999760 %)
#   guest-api: available 99.9999806 % (99.9999794 to 99.9999813 %)
#   guest-workload: available 99.999329 % (99.999321 to 99.999339 %)
title: Rancher in VMs on Harvester, which it manages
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
    # Pods of a node that has not answered for 300 s are replaced on others.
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
