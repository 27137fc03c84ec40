# yaml-language-server: $schema=schema.json
#
# Twenty hosts run VMware vSphere for three years, with licenses, 1.5 administrators and support. Costs are
# from the table "Total Cost of Ownership (3-Year, 20 Hosts)" in "Module 5.1: Private Cloud Platforms". The
# downtime cost of the Kubernetes API, 10 kUSD per hour, is an assumption.
#
# Question: What does the platform cost, and what availability does it provide?
#
# Result: The platform costs 1,233 kUSD, mostly for staff and licenses. The expected downtime cost is small in
# comparison.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99801 % (99.99795 to 99.99807 %)
#   worker-capacity: available 99.99435 % (99.99395 to 99.99466 %)
#   management-plane: available 99.99698 % (99.99690 to 99.99706 %)
title: Three-year cost of 20 hosts on VMware vSphere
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
