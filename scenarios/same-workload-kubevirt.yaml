# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# KubeVirt as installed: three of the servers carry the control plane, which is the management plane, the other nine the
# VMs. Volumes are on an array all nodes reach. The VMs ask for live migration, as the user guide advises (the default is
# to restart them at a drain). There is no fencing, which is the default: what a dead server ran is down until it is back.
# That makes the lack of workers about six times longer than with fencing (same-workload-kubevirt-fenced): the API does
# well, for two of three control planes seldom go together.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.997 % (99.988 to 99.998 %)
#   worker-capacity: available 99.9930 % (99.9895 to 99.9951 %)
#   management-plane: available 99.9999942 % (99.9999935 to 99.9999949 %)
name: same-workload-kubevirt
title: The same workload on KubeVirt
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
