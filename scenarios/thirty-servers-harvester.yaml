# yaml-language-server: $schema=schema.json
#
# Thirty servers host five Kubernetes clusters: development, staging, production, machine learning and data.
# All servers run Harvester with Longhorn volumes, and three of them also run its control plane.
#
# Question (from "Module 5.1: Private Cloud Platforms"): Which platform suits this site? That document gives
# the first three clusters 3, 5 and 9 nodes, and the sizes of the other two are assumptions. The other
# thirty-servers-*.yaml scenarios model the alternatives.
#
# Result: Each API is down for 16 to 21 min per year, about 5 min more than on vSphere, and there are no
# license fees. The downtime comes from outages of the Longhorn software, after which every VM must be reset.
# There are also more frequent, short outages, because a server failure pauses every volume with a replica on
# that server for 8 s.
#
# Answer (95 % intervals of quorate run):
#   dev-api: available 99.9963 % (99.9950 to 99.9966 %)
#   staging-api: available 99.99690 % (99.99607 to 99.99694 %)
#   prod-api: available 99.99687 % (99.99655 to 99.99692 %)
#   ml-api: available 99.99687 % (99.99641 to 99.99693 %)
#   data-api: available 99.996905 % (99.996864 to 99.996944 %)
#   prod-workers: available 99.9966 % (99.9953 to 99.9967 %)
#   ml-workers: available 99.99670 % (99.99620 to 99.99674 %)
#   data-workers: available 99.9966 % (99.9955 to 99.9967 %)
#   management-plane: available 99.9999816 % (99.9999789 to 99.9999834 %)
title: Five clusters on 30 servers with Harvester
domains:
  feed: {count: 2}
  rack: {count: 3, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 3, in: rack}
  # Assumption: the Longhorn software fails as often as the storage array of the other platforms.
  longhorn: {kind: array}
people:
  engineers: {count: 2}
clusters:
  site:
    platform: harvester
    # Each host group is distributed across the racks.
    hosts:
      controller: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: longhorn}
      compute: {count: 27, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: longhorn}
    instances:
      dev-control: {cpu: 4, memory: 8GB}
      dev-worker: {count: 2, cpu: 8, memory: 32GB}
      staging-control: {count: 3, cpu: 4, memory: 8GB, apart: host}
      staging-worker: {count: 2, cpu: 8, memory: 32GB}
      prod-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      prod-worker: {count: 6, cpu: 16, memory: 64GB, priority: high}
      ml-control: {count: 3, cpu: 4, memory: 8GB, apart: host}
      ml-worker: {count: 12, cpu: 16, memory: 128GB, priority: low}
      data-control: {count: 3, cpu: 4, memory: 8GB, apart: host}
      data-worker: {count: 12, cpu: 16, memory: 128GB}
changes:
  patches: {to: site, every: 30d}
services:
  dev-api: {needs: dev-control}
  staging-api: {quorum: {staging-etcd: staging-control}}
  prod-api: {quorum: {prod-etcd: prod-control}, objective: 99.95%}
  ml-api: {quorum: {ml-etcd: ml-control}}
  data-api: {quorum: {data-etcd: data-control}}
  prod-workers: {needs: 80% of prod-worker}
  ml-workers: {needs: 80% of ml-worker}
  data-workers: {needs: 80% of data-worker}
  management-plane: {quorum: {platform-etcd: controller}}
