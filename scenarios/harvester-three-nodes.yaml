# yaml-language-server: $schema=schema.json
#
# Harvester runs three Kubernetes clusters on three servers with 64 GB of memory each.
#
# Question (from "Module 5.1: Private Cloud Platforms"): How many Kubernetes clusters fit on these servers?
# That document does not specify CPUs or the network, so 16 cores and 10 Gb/s are assumed.
#
# Result: The platform reserves 8 GB per server, which leaves 168 GB for VMs. The three clusters from the
# document use 68 GB. With three replicas on three servers, every host crash stalls all volumes for 8 s, which
# is long enough for etcd to lose its leader.
#
# Answer (95 % intervals of quorate run):
#   production-api: available 99.9999777 % (99.9999769 to 99.9999784 %)
#   production-workers: available 99.999801 % (99.999795 to 99.999806 %)
#   staging-api: available 99.999749 % (99.999738 to 99.999759 %)
#   dev-api: available 99.999740 % (99.999729 to 99.999751 %)
#   management-plane: available 99.9999885 % (99.9999822 to 99.9999896 %)
title: Harvester on three 64 GB servers
people:
  engineers: {}
clusters:
  site:
    platform: harvester
    # Assumption: 10 % of hardware failures also destroy the host's disks.
    hosts:
      host:
        count: 3
        cpu: 16
        memory: 64GB
        network: 10Gbps
        failures: {crash: {}, hardware: {effect: {90%: down, 10%: destroyed}}}
    # Control plane VMs have 4 GB and workers have 8 GB. Production has three of each, staging has one control
    # plane VM and two workers, and development has one of each.
    instances:
      # No server is free for a member, so a drain must stop it.
      production-control: {count: 3, cpu: 4, memory: 4GB, priority: high, apart: host, eviction: restart}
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
