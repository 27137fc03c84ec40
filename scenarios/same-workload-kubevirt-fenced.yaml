# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# As same-workload-kubevirt, with a node health check and self node remediation (medik8s): a server that is not ready for
# five minutes is reset, and what it ran is restarted elsewhere some ten minutes after its death, as long as most servers
# are healthy.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.99920 % (99.99858 to 99.99952 %)
#   worker-capacity: available 99.99901 % (99.99841 to 99.99934 %)
#   management-plane: available 99.9999942 % (99.9999935 to 99.9999949 %)
name: same-workload-kubevirt-fenced
title: The same workload on KubeVirt with self remediation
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
    platform: kubevirt
    hosts:
      cores: 32
      memory: 512GiB
      network: 25Gbps
      failures:
        crash: {mtbf: 1y, repair: {uniform: {min: 10m, max: 15m}}}
        hardware: {afr: 8%, repair: {lognormal: {mean: 24h, p95: 3d}}, crew: engineers}
      # Each group is spread over the racks.
      groups:
        controller: {count: 3, in: [rack, {of: [feed], atLeast: 1}, tor, array]}
        compute: {count: 9, in: [rack, {of: [feed], atLeast: 1}, tor, array]}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, eviction: migrate}
      worker: {count: 24, cpu: 8, memory: 32GB, eviction: migrate}
    rules:
      control-plane-apart: {separate: [control-plane], strength: must, over: host}
      # The nodes of the platform's own control plane take no VMs.
      vms-on-compute: {pin: [control-plane, worker], to: [compute]}
    recovery: {method: self-remediation}
    management: management-plane
    maintenance: {every: 30d, first: 15d, concurrent: 1}

quorums:
  etcd:
    members: {instances: control-plane}
  platform-etcd:
    members: {hosts: prod/controller}

services:
  kubernetes-api:
    requires: [{quorum: etcd}, {instances: control-plane, atLeast: 1}]
    objective: 99.95%
  worker-capacity:
    requires: [{instances: worker, atLeast: 80%}]
  management-plane:
    requires: [{quorum: platform-etcd}]
