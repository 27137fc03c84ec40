# yaml-language-server: $schema=schema.json
#
# Keystone and everything else of the control plane on one controller, after the common mistake "Skipping HA for
# vCenter/Keystone" in "Module 5.1: Private Cloud Platforms". VMs run on without Keystone, but no request is answered:
# Masakari cannot evacuate what a lost compute ran, either. Compare keystone-without-ha with keystone-with-ha.
#
# The control plane is away for a couple of hours a year instead of some twenty seconds. The Kubernetes API does not
# notice; evacuations wait only when a compute dies meanwhile, which is rare.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99999896 % (99.99999880 to 99.99999899 %)
#   worker-capacity: available 99.99999950 % (99.99999937 to 99.99999958 %)
#   every-worker: available 99.996311 % (99.996265 to 99.996355 %)
#   keystone: available 99.97485 % (99.97476 to 99.97494 %)
#   nova: available 99.97485 % (99.97476 to 99.97494 %)
#   management-plane: available 99.97485 % (99.97476 to 99.97494 %)
title: Keystone without high availability
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: openstack
    management: management-plane
    recovery: masakari
    hosts: {host: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, apart: host}
      worker: {count: 24, cpu: 8, memory: 32GB}
  controllers:
    platform: plain
    management: none
    hosts:
      host:
        cpu: 32
        memory: 128GiB
        start: 10m
        failures:
          crash: {mtbf: 1y, repair: 10m..15m, by: nobody}
          hardware: {afr: 8%, repair: {mean: 24h, p95: 3d}}
changes:
  patches: {to: prod, every: 30d}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
  # For a pipeline that needs all nodes at once the wait for an evacuation is an outage.
  every-worker: {needs: all of worker}
  keystone: {needs: controllers}
  nova: {needs: keystone}
  management-plane: {needs: [keystone, nova]}
