# yaml-language-server: $schema=schema.json
#
# Every ESXi host receives a firmware update each quarter, one host at a time. The VMs are on local VMFS disks
# and cannot migrate, so they are powered off with their host and started when it returns. There are no random
# failures, which isolates the effect of the update. Compare with firmware-update-shared-storage.yaml.
#
# Question: What happens to the Kubernetes nodes on a host that must be rebooted? Both the question and the
# behavior of vSphere without shared storage are from "Module 5.1: Private Cloud Platforms".
#
# Result: Each node is down for as long as its host, about 45 min per quarter, which is no better than bare
# metal. The API stays available, because only one control plane node is down at a time. In most placements,
# some host has four of the 18 workers, so its update also takes the capacity below 80 %.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available, no outage seen (98.5 to 100.0 %)
#   every-worker: available 99.7850 % (99.7824 to 99.7870 %)
#   worker-capacity: available 99.9504 % (99.9468 to 99.9539 %)
title: Firmware update without shared storage
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 6, cpu: 32, memory: 512GiB, network: 25Gbps, failures: none}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, storage: local, apart: host}
      worker: {count: 18, cpu: 8, memory: 32GB, storage: local}
changes:
  # A firmware update takes longer than a patch, because it requires several reboots.
  patches: {to: prod, every: 90d, takes: 30m..60m, blocked: power-off}
services:
  kubernetes-api: {quorum: {etcd: control-plane}}
  every-worker: {needs: all of worker}
  worker-capacity: {needs: 80% of worker}
