# yaml-language-server: $schema=schema.json
#
# Twenty hosts run OpenStack for three years, with no license fees, four engineers and their training. Costs
# are from the table "Total Cost of Ownership (3-Year, 20 Hosts)" in "Module 5.1: Private Cloud Platforms".
# The three controllers are additional machines, which that table does not include. The downtime cost of the
# Kubernetes API, 10 kUSD per hour, is an assumption.
#
# Question: What does the platform cost, and what availability does it provide?
#
# Result: The platform costs 1,610 kUSD, nearly all of it for staff.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99741 % (99.99730 to 99.99752 %)
#   worker-capacity: available 99.99125 % (99.99099 to 99.99151 %)
#   keystone: available 99.9999273 % (99.9999233 to 99.9999314 %)
#   nova: available 99.999887 % (99.999878 to 99.999895 %)
#   neutron: available 99.999887 % (99.999878 to 99.999895 %)
#   cinder: available 99.999887 % (99.999878 to 99.999895 %)
#   management-plane: available 99.999887 % (99.999878 to 99.999895 %)
title: Three-year cost of 20 hosts on OpenStack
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
    platform: openstack
    management: management-plane
    storage: array
    hosts: {host: {count: 20, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 40, cpu: 8, memory: 32GB}
    cost: {staff: 520 kUSD/y, training: 50 kUSD}
  controllers:
    platform: plain
    management: none
    hosts:
      host:
        count: 3
        cpu: 32
        memory: 128GiB
        in: rack
        start: 10m
        failures:
          crash: {mtbf: 1y, repair: 10m..15m, by: nobody}
          hardware: {afr: 8%, repair: {mean: 24h, p95: 3d}}
changes:
  patches: {to: prod, every: 30d}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%, downtime: 10 kUSD/h}
  worker-capacity: {needs: 80% of worker}
  keystone: {quorum: {galera: controllers}}
  nova: {needs: keystone, quorum: {rabbitmq: controllers}}
  neutron: {needs: [keystone, rabbitmq]}
  cinder: {needs: [keystone, rabbitmq]}
  management-plane: {needs: [keystone, nova, neutron, cinder]}
