# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# Bare metal: a server is a node, and nothing moves. The three control-plane nodes and eight workers are as large as their
# servers, so that eight workers stand for the 24 of the other platforms; the twelfth server is a spare that an operator
# provisions in place of a lost one. A node on the spare begins empty: an etcd member there joins anew. The platform is
# that of "Module 5.1: Private Cloud Platforms", bare metal with Talos or MAAS. Without an array to lose and with little
# on a server it does as well as KubeVirt without fencing.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.9998 % (99.9985 to 100.0000 %)
#   worker-capacity: available 99.9934 % (99.9898 to 99.9955 %)
#   management-plane: available 99.9998 % (99.9985 to 100.0000 %)
name: same-workload-bare-metal
title: The same workload on bare metal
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

crews:
  engineers: {size: 2}

clusters:
  prod:
    platform: bare-metal
    hosts:
      cores: 32
      memory: 512GiB
      network: 25Gbps
      failures:
        crash: {mtbf: 1y, repair: {uniform: {min: 10m, max: 15m}}}
        hardware: {afr: 8%, repair: {lognormal: {mean: 24h, p95: 3d}}, crew: engineers}
      # Each group is spread over the racks.
      groups:
        controller: {count: 3, in: [rack, {of: [feed], atLeast: 1}, tor]}
        compute: {count: 9, in: [rack, {of: [feed], atLeast: 1}, tor]}
    instances:
      control-plane: {count: 3, cpu: 32, memory: 512GiB, priority: high}
      worker: {count: 8, cpu: 32, memory: 512GiB}
    rules:
      control-plane-apart: {separate: [control-plane], strength: must, over: host}
    # The last server is kept free.
    admission: {policy: dedicated, hosts: 1}
    recovery: {method: operator}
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
    requires: [{quorum: etcd}]
