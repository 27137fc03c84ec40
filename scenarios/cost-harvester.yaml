# yaml-language-server: $schema=schema.json
#
# Twenty hosts run SUSE Harvester for three years, with no license fees, 1.5 engineers and optional support.
# Costs are from the table "Total Cost of Ownership (3-Year, 20 Hosts)" in "Module 5.1: Private Cloud
# Platforms". The downtime cost of the Kubernetes API, 10 kUSD per hour, is an assumption.
#
# Question: What does the platform cost, and what availability does it provide?
#
# Result: The platform costs 585 kUSD, or 657 kUSD with support. It is the least expensive of the three
# cost-*.yaml scenarios. Compared with cost-vsphere.yaml, its workers have less downtime and its API has more.
# On vSphere, downtime comes from the storage array and from switch failures. Here it comes from outages of
# the Longhorn software, after which operators must restart every VM.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99687 % (99.99679 to 99.99696 %)
#   worker-capacity: available 99.99664 % (99.99656 to 99.99673 %)
#   management-plane: available 99.9999830 % (99.9999809 to 99.9999846 %)
title: Three-year cost of 20 hosts on SUSE Harvester
horizon: 3y
domains:
  feed: {count: 2}
  rack: {count: 4, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 4, in: rack}
  # Assumption: the Longhorn software fails as often as the storage array of the other platforms.
  longhorn: {kind: array}
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: harvester
    # Each host group is distributed across the racks.
    hosts:
      controller: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: longhorn}
      compute: {count: 17, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: longhorn}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      worker: {count: 40, cpu: 8, memory: 32GB}
    cost: {staff: 195 kUSD/y, suse-support: 0..24 kUSD/y}
changes:
  patches: {to: prod, every: 30d}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.95%, downtime: 10 kUSD/h}
  worker-capacity: {needs: 80% of worker}
  management-plane: {quorum: {platform-etcd: controller}}
