# yaml-language-server: $schema=schema.json
#
# Thirty servers host five Kubernetes clusters: development, staging, production, machine learning and data.
# The servers run OpenStack, with three additional controllers. Nova does not restart the instances of a
# failed host automatically.
#
# Question (from "Module 5.1: Private Cloud Platforms"): Which platform suits this site? That document gives
# the first three clusters 3, 5 and 9 nodes, and the sizes of the other two are assumptions. The other
# thirty-servers-*.yaml scenarios model the alternatives.
#
# Result: Control planes with three nodes survive the failure of a compute host. The single control plane node
# of the development cluster stays down until an on-call engineer evacuates it. That takes about an hour but
# is rare, and adds about 30 min of downtime per year.
#
# Answer (95 % intervals of quorate run):
#   dev-api: available 99.9909 % (99.9893 to 99.9923 %)
#   staging-api: available 99.99697 % (99.99676 to 99.99717 %)
#   prod-api: available 99.99716 % (99.99693 to 99.99737 %)
#   ml-api: available 99.99714 % (99.99693 to 99.99733 %)
#   data-api: available 99.99708 % (99.99686 to 99.99730 %)
#   prod-workers: available 99.9927 % (99.9915 to 99.9935 %)
#   ml-workers: available 99.99262 % (99.99237 to 99.99289 %)
#   data-workers: available 99.99254 % (99.99229 to 99.99282 %)
#   keystone: available 99.999920 % (99.999914 to 99.999926 %)
#   nova: available 99.999881 % (99.999863 to 99.999896 %)
#   neutron: available 99.999881 % (99.999863 to 99.999896 %)
#   cinder: available 99.999881 % (99.999863 to 99.999896 %)
#   management-plane: available 99.999881 % (99.999863 to 99.999896 %)
title: Five clusters on 30 servers with OpenStack
domains:
  feed: {count: 2}
  rack: {count: 3, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 3, in: rack}
  array: {}
people:
  engineers: {count: 2}
clusters:
  site:
    platform: openstack
    management: management-plane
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
  keystone: {quorum: {galera: controllers}}
  nova: {needs: keystone, quorum: {rabbitmq: controllers}}
  neutron: {needs: [keystone, rabbitmq]}
  cinder: {needs: [keystone, rabbitmq]}
  management-plane: {needs: [keystone, nova, neutron, cinder]}
