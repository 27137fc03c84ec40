# yaml-language-server: $schema=schema.json
#
# The mistake that "Module 5.1: Private Cloud Platforms" warns of: Harvester on fewer than three nodes. The clusters are
# those of harvester-three-nodes on two servers of 64 GB. Longhorn can place two replicas only. Harvester makes the second
# node a management node only when a third joins, so etcd has one member: while the first server is down nothing is noticed
# and nothing is restarted. Two of the three production control planes share a server.
#
# Production API and management are down for some two and some three hours a year; on three servers it is seconds.
#
# Answer (95 % intervals of quorate run):
#   production-api: available 99.97939 % (99.97918 to 99.97981 %)
#   production-workers: available 99.97990 % (99.97972 to 99.98031 %)
#   staging-api: available 99.97701 % (99.97683 to 99.97745 %)
#   dev-api: available 99.97988 % (99.97969 to 99.98029 %)
#   management-plane: available 99.9624 % (99.9618 to 99.9632 %)
title: Harvester on two servers, the documented mistake
people:
  engineers: {}
clusters:
  site:
    platform: harvester
    # One in ten hardware failures takes the disks along; assumption.
    hosts:
      management:
        cpu: 16
        memory: 64GB
        network: 10Gbps
        failures: {crash: {}, hardware: {effect: {90%: down, 10%: destroyed}}}
      worker:
        cpu: 16
        memory: 64GB
        network: 10Gbps
        failures: {crash: {}, hardware: {effect: {90%: down, 10%: destroyed}}}
    # Production: three control-plane VMs of 4 GB and three workers of 8 GB; staging: one and two; development: one and one.
    instances:
      production-control: {count: 3, cpu: 4, memory: 4GB, priority: high, spread: host}
      production-worker: {count: 3, cpu: 4, memory: 8GB, spread: host}
      staging-control: {cpu: 4, memory: 4GB, priority: low}
      staging-worker: {count: 2, cpu: 4, memory: 8GB, priority: low}
      dev-control: {cpu: 4, memory: 4GB, priority: low}
      dev-worker: {cpu: 4, memory: 8GB, priority: low}
changes:
  patches: {to: site, every: 90d}
services:
  production-api: {quorum: {production-etcd: production-control}}
  production-workers: {needs: 2 of production-worker}
  staging-api: {needs: staging-control}
  dev-api: {needs: dev-control}
  management-plane: {quorum: {platform-etcd: site/management}}
