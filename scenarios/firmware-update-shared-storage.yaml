# yaml-language-server: $schema=schema.json
#
# A firmware update of every ESXi host each quarter, one host after the other, after the question in "Module 5.1:
# Private Cloud Platforms" what happens to the Kubernetes nodes on a host that has to be rebooted. Every VM is on
# storage all hosts reach, so that vMotion empties each host first. Nothing fails, so that the update alone is seen.
# Compare firmware-update-shared-storage with firmware-update-local-storage.
#
# Nobody notices the update.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99999994 % (99.99999959 to 100.00000000 %)
#   every-worker: available, no outage seen (98.5 to 100.0 %)
#   worker-capacity: available, no outage seen (98.5 to 100.0 %)
title: Firmware update with shared storage
clusters:
  # Firmware takes longer than a patch: several reboots.
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 6, cpu: 32, memory: 512GiB, network: 25Gbps, failures: none}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 18, cpu: 8, memory: 32GB}
changes:
  patches: {to: prod, every: 90d, takes: 30m..60m}
services:
  kubernetes-api: {quorum: {etcd: control-plane}}
  every-worker: {needs: all of worker}
  worker-capacity: {needs: 80% of worker}
