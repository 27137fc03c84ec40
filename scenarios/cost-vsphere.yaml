# yaml-language-server: $schema=schema.json
#
# Twenty hosts over three years on VMware vSphere: what they cost, after the table "Total Cost of Ownership (3-Year, 20
# Hosts)" in "Module 5.1: Private Cloud Platforms", beside how often they are down. Licences, one and a half
# administrators, support. What an hour without the Kubernetes API costs (10 kUSD) is an assumption.
#
# 1,233 kUSD, most of it staff and licences; what the downtime costs is small beside them.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99638 % (99.99626 to 99.99651 %)
#   worker-capacity: available 99.99274 % (99.99260 to 99.99288 %)
#   management-plane: available 99.99558 % (99.99545 to 99.99571 %)
title: Three years of twenty hosts on VMware vSphere
horizon: 3y
domains:
  feed: {count: 2}
  rack: {count: 4, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 4, in: rack}
  array: {}
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: vsphere
    storage: array
    hosts: {host: {count: 20, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 40, cpu: 8, memory: 32GB}
    cost: {licences: 180 kUSD/y, staff: 195 kUSD/y, support: 36 kUSD/y}
changes:
  patches: {to: prod, every: 30d}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%, downtime: 10 kUSD/h}
  worker-capacity: {needs: 80% of worker}
