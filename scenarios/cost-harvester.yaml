# yaml-language-server: $schema=schema.json
#
# Twenty hosts over three years on SUSE Harvester: what they cost, after the table "Total Cost of Ownership (3-Year, 20
# Hosts)" in "Module 5.1: Private Cloud Platforms", beside how often they are down. No licences; one and a half
# engineers, and support if wanted. What an hour without the Kubernetes API costs (10 kUSD) is an assumption.
#
# 585 kUSD, or 657 kUSD with support: the cheapest, and no worse than cost-vsphere in downtime. There it is the array and
# lost switches; here it is Longhorn's own software, after whose outages people reset one VM after the other.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99695 % (99.99683 to 99.99707 %)
#   worker-capacity: available 99.99608 % (99.99596 to 99.99619 %)
#   management-plane: available 99.9999880 % (99.9999871 to 99.9999888 %)
title: Three years of twenty hosts on SUSE Harvester
horizon: 3y
domains:
  feed: {count: 2}
  rack: {count: 4, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 4, in: rack}
  # Longhorn itself, its software, is taken to fail as often as the array of the other platforms; assumption.
  longhorn: {kind: array}
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: harvester
    # Each group is spread over the racks.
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
