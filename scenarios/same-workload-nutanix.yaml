# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# Nutanix AHV at its defaults: restarts as far as there is room (best effort), VMs go back when their host does, the
# dynamic scheduler looks every 15 min. Disks are on the hosts, two copies of everything on different hosts; there is no
# array, and the storage software is taken to fail as often as one. A rack holds four hosts, so that losing one makes both copies of some data unreachable, which is
# most of the downtime; `over: rack` avoids that. Losing any host pauses the disks of all VMs for some seconds.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.9920 % (99.9882 to 99.9943 %)
#   worker-capacity: available 99.9920 % (99.9882 to 99.9944 %)
#   management-plane: available 99.9999945 % (99.9999936 to 99.9999952 %)
name: same-workload-nutanix
title: The same workload on Nutanix AHV
horizon: 1y
replications: 200

domains:
  feed:
    level: power-feed
    count: 2
    failures:
      outage: {mtbf: 5y, repair: {lognormal: {median: 1h, p95: 8h}}}
  rack:
    level: rack
    count: 3
    failures:
      outage: {mtbf: 25y, repair: {uniform: {min: 1h, max: 6h}}}
  tor:
    level: switch
    count: 3
    in: [rack]
    failures:
      outage: {afr: 5%, repair: {lognormal: {median: 15m, p95: 6h}}}
  # The storage software (AOS) is taken to fail as often as the array of the other platforms; assumption.
  aos:
    level: storage-backend
    failures:
      outage: {mtbf: 10y, repair: {lognormal: {median: 30m, p95: 3h}}}

crews:
  engineers: {size: 2}

clusters:
  prod:
    platform: nutanix
    hosts:
      count: 12
      cores: 32
      memory: 512GiB
      network: 25Gbps
      in: [rack, {of: [feed], atLeast: 1}, tor, aos]
      failures:
        crash: {mtbf: 1y, repair: {uniform: {min: 10m, max: 15m}}}
        hardware: {afr: 8%, repair: {lognormal: {mean: 24h, p95: 3d}}, crew: engineers}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, storage: aos}
      worker: {count: 24, cpu: 8, memory: 32GB, storage: aos}
    rules:
      control-plane-apart: {separate: [control-plane], strength: must, over: host}
    storage:
      aos: {replicas: 2, over: host}
    management: management-plane
    maintenance: {every: 30d, first: 15d, concurrent: 1}

quorums:
  etcd:
    members: {instances: control-plane}
  prism:
    members: {hosts: prod}

services:
  kubernetes-api:
    requires: [{quorum: etcd}, {instances: control-plane, atLeast: 1}]
    objective: 99.95%
  worker-capacity:
    requires: [{instances: worker, atLeast: 80%}]
  management-plane:
    requires: [{quorum: prism}]
