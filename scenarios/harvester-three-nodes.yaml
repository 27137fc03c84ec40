# yaml-language-server: $schema=schema.json
#
# Harvester on three servers of 64 GB, after the question in "Module 5.1: Private Cloud Platforms" how many Kubernetes
# clusters fit: 8 GB of each server are the platform's, 168 GB are left for VMs, and the three clusters named there take
# 68 GB. That document does not name processors or network; 16 cores and 10 Gb/s are taken here. With three replicas on
# three servers each crash makes all volumes hang for eight seconds, long enough for etcd to lose its leader.
#
# Answer (95 % intervals of quorate run):
#   production-api: available 99.99997901 % (99.99997890 to 99.99997911 %)
#   production-workers: available 99.9998227 % (99.9998214 to 99.9998239 %)
#   staging-api: available 99.999743 % (99.999732 to 99.999752 %)
#   dev-api: available 99.999744 % (99.999734 to 99.999753 %)
#   management-plane: available 99.99999368 % (99.99999358 to 99.99999379 %)
title: Harvester on three servers of 64 GB
people:
  engineers: {}
clusters:
  site:
    platform: harvester
    # One in ten hardware failures takes the disks along; assumption.
    hosts:
      host:
        count: 3
        cpu: 16
        memory: 64GB
        network: 10Gbps
        failures: {crash: {}, hardware: {effect: {90%: down, 10%: destroyed}}}
    # Production: three control-plane VMs of 4 GB and three workers of 8 GB; staging: one and two; development: one and one.
    instances:
      production-control: {count: 3, cpu: 4, memory: 4GB, priority: high, apart: host}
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
