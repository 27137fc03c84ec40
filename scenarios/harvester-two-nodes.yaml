# yaml-language-server: $schema=schema.json
#
# The Kubernetes clusters of harvester-three-nodes.yaml run on only two 64 GB servers. "Module 5.1: Private
# Cloud Platforms" warns against running Harvester on fewer than three nodes.
#
# Longhorn can place only two replicas. Harvester promotes the second node to a management node only when a
# third node joins, so the platform's etcd has one member. While the first server is down, no failure is
# detected and no VM is restarted. Two of the three production control plane VMs share a server.
#
# Question: How much downtime does the missing third server cause?
#
# Result: The production API is down for about 15 min per year, and the management plane for over 3 h. On
# three servers, both are down for seconds per year. One server alone is also overloaded at the daily peak, so
# operators move VMs back after each failure and patch.
#
# Answer (95 % intervals of quorate run):
#   production-api: available 99.99700 % (99.99684 to 99.99715 %)
#   production-workers: available 99.9883 % (99.9877 to 99.9888 %)
#   staging-api: available 99.9877 % (99.9871 to 99.9882 %)
#   dev-api: available 99.9884 % (99.9879 to 99.9890 %)
#   management-plane: available 99.96221 % (99.96189 to 99.96253 %)
title: Harvester on two servers, a known design mistake
people:
  engineers: {}
clusters:
  site:
    platform: harvester
    # Assumption: 10 % of hardware failures also destroy the host's disks.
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
    # Control plane VMs have 4 GB and workers have 8 GB. Production has three of each, staging has one control
    # plane VM and two workers, and development has one of each.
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
