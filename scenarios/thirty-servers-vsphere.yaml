# yaml-language-server: $schema=schema.json
#
# Thirty servers host five Kubernetes clusters: development, staging, production, machine learning and data.
# The servers run vSphere. A Tanzu Supervisor manages the clusters and depends on vCenter.
#
# Question (from "Module 5.1: Private Cloud Platforms"): Which platform suits this site? That document gives
# the first three clusters 3, 5 and 9 nodes, and the sizes of the other two are assumptions. The other
# thirty-servers-*.yaml scenarios model the alternatives.
#
# Result: Each of the five APIs is down for 11 to 14 min per year, mostly because of the storage array and
# otherwise because of switch failures. Patching and rebalancing are automatic.
#
# Answer (95 % intervals of quorate run):
#   dev-api: available 99.997310 % (99.997269 to 99.997351 %)
#   staging-api: available 99.997868 % (99.997840 to 99.997895 %)
#   prod-api: available 99.997840 % (99.997820 to 99.997861 %)
#   ml-api: available 99.997861 % (99.997836 to 99.997888 %)
#   data-api: available 99.997825 % (99.997795 to 99.997858 %)
#   prod-workers: available 99.99612 % (99.99607 to 99.99617 %)
#   ml-workers: available 99.995316 % (99.995269 to 99.995367 %)
#   data-workers: available 99.995321 % (99.995278 to 99.995364 %)
#   supervisor: available 99.996313 % (99.996262 to 99.996359 %)
#   management-plane: available 99.997042 % (99.997004 to 99.997078 %)
title: Five clusters on 30 servers with vSphere
domains:
  feed: {count: 2}
  rack: {count: 3, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 3, in: rack}
  array: {}
people:
  engineers: {count: 2}
clusters:
  site:
    platform: vsphere
    storage: array
    hosts: {host: {count: 30, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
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
      # vCenter is usable 7 min 40 s after its VM restarts (VMware performance blog, March 2015).
      vcenter: {cpu: 4, memory: 21GB}
      # The Supervisor consists of three VMs on separate hosts.
      supervisor: {count: 3, cpu: 4, memory: 16GB, priority: highest, apart: host}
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
  supervisor: {needs: management-plane, quorum: {supervisor-etcd: supervisor}}
