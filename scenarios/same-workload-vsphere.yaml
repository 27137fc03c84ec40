# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# vSphere with HA and DRS at their defaults: one host's worth of reservations kept free, HA restarts without vCenter, DRS
# balances every minute while vCenter is there. vCenter is a VM on the same cluster, restarted first. A dead host costs a
# minute or two; most downtime is that of a lost top-of-rack switch, as isolated hosts leave their VMs on by default and
# nobody restarts them elsewhere.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.9979 % (99.9912 to 99.9991 %)
#   worker-capacity: available 99.9970 % (99.9890 to 99.9984 %)
#   management-plane: available 99.9973 % (99.9967 to 99.9978 %)
name: same-workload-vsphere
title: The same workload on VMware vSphere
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
  array:
    level: storage-backend
    failures:
      outage: {mtbf: 10y, repair: {lognormal: {median: 30m, p95: 3h}}}

crews:
  engineers: {size: 2}

clusters:
  prod:
    platform: vsphere
    hosts:
      count: 12
      cores: 32
      memory: 512GiB
      network: 25Gbps
      in: [rack, {of: [feed], atLeast: 1}, tor, array]
      failures:
        crash: {mtbf: 1y, repair: {uniform: {min: 10m, max: 15m}}}
        hardware: {afr: 8%, repair: {lognormal: {mean: 24h, p95: 3d}}, crew: engineers}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB}
      worker: {count: 24, cpu: 8, memory: 32GB}
      # 7 min 40 s from the restart of its VM until vCenter is usable (VMware performance blog, March 2015).
      vcenter: {count: 1, cpu: 4, memory: 21GB, priority: highest, start: 460s}
    rules:
      control-plane-apart: {separate: [control-plane], strength: must, over: host}
    management: management-plane
    maintenance: {every: 30d, first: 15d, concurrent: 1}

quorums:
  etcd:
    members: {instances: control-plane}

services:
  kubernetes-api:
    requires: [{quorum: etcd}, {instances: control-plane, atLeast: 1}]
    objective: 99.95%
  worker-capacity:
    requires: [{instances: worker, atLeast: 80%}]
  management-plane:
    requires: [{instances: vcenter}]
