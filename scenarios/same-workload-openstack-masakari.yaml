# yaml-language-server: $schema=schema.json
#
# The same workload as in every scenario same-workload-*: twelve servers in three racks, a Kubernetes cluster of three
# control-plane and 24 worker nodes, patches every month. Only what the platform makes different differs.
#
# As same-workload-openstack, with Masakari: what ran on a lost compute is evacuated some four to six minutes after its
# death, three instances at a time, as long as most computes are there. A compute behind a lost switch is fenced first.
#
# Answer (95 % intervals from 200 simulated years):
#   kubernetes-api: available 99.99929 % (99.99866 to 99.99960 %)
#   worker-capacity: available 99.99914 % (99.99852 to 99.99945 %)
#   keystone: available 99.9999754 % (99.9999720 to 99.9999785 %)
#   nova: available 99.999936 % (99.999926 to 99.999945 %)
#   neutron: available 99.999936 % (99.999926 to 99.999945 %)
#   cinder: available 99.999936 % (99.999926 to 99.999945 %)
#   management-plane: available 99.999936 % (99.999926 to 99.999945 %)
name: same-workload-openstack-masakari
title: The same workload on OpenStack with Masakari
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
    platform: openstack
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
    recovery: {method: masakari}
    management: management-plane
    maintenance: {every: 30d, first: 15d, concurrent: 1}
  controllers:
    platform: plain
    hosts:
      count: 3
      cores: 32
      memory: 128GiB
      boot: 10m
      in: [rack, {of: [feed], atLeast: 1}, tor]
      failures:
        crash: {mtbf: 1y, repair: {uniform: {min: 10m, max: 15m}}}
        hardware: {afr: 8%, repair: {lognormal: {mean: 24h, p95: 3d}}, crew: engineers}

quorums:
  etcd:
    members: {instances: control-plane}
  # Peers are suspected after 5 s (gcomm evs.suspect_timeout); all three forming anew by themselves after a power cut, or
  # by hand, is not told apart.
  galera:
    members: {hosts: controllers}
    electionTimeout: 5s
    heartbeat: 1s
  # Raft queues elect within seconds; clients reconnect after 1 to 30 s (oslo.messaging).
  rabbitmq:
    members: {hosts: controllers}
    settle: {uniform: {min: 1s, max: 30s}}

services:
  kubernetes-api:
    requires: [{quorum: etcd}, {instances: control-plane, atLeast: 1}]
    objective: 99.95%
  worker-capacity:
    requires: [{instances: worker, atLeast: 80%}]
  # Every API asks Keystone, which needs the database; Nova, Neutron and Cinder need the messages too.
  keystone:
    requires: [{quorum: galera}, {hosts: controllers, atLeast: 1}]
  nova:
    requires: [{service: keystone}, {quorum: rabbitmq}]
  neutron:
    requires: [{service: keystone}, {quorum: rabbitmq}]
  cinder:
    requires: [{service: keystone}, {quorum: rabbitmq}]
  management-plane:
    requires: [{services: [keystone, nova, neutron, cinder]}]
