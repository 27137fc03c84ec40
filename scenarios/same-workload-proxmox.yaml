# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# Proxmox VE with all guests given to the HA manager. The management plane is the corosync majority of the twelve hosts;
# a host that is out of it for 60 s is reset by its watchdog. A dead host costs some three minutes, and so does a lost
# switch, as hosts that are cut off reset themselves and the others start their guests.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.99932 % (99.99869 to 99.99963 %)
#   worker-capacity: available 99.99923 % (99.99860 to 99.99954 %)
#   management-plane: available 99.9999942 % (99.9999933 to 99.9999950 %)
name: same-workload-proxmox
title: The same workload on Proxmox VE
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
    platform: proxmox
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
    rules:
      control-plane-apart: {separate: [control-plane], strength: must, over: host}
    management: management-plane
    maintenance: {every: 30d, first: 15d, concurrent: 1}

quorums:
  etcd:
    members: {instances: control-plane}
  # Its leader stands for the host whose HA manager is the master: when that dies another one first gives the lost host its
  # 60 s again.
  corosync:
    members: {hosts: prod}

services:
  kubernetes-api:
    requires: [{quorum: etcd}, {instances: control-plane, atLeast: 1}]
    objective: 99.95%
  worker-capacity:
    requires: [{instances: worker, atLeast: 80%}]
  management-plane:
    requires: [{quorum: corosync}]
