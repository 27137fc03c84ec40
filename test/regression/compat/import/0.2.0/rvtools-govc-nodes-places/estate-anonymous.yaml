# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From RVTools, govc, Kubernetes nodes and places: 2 clusters, 4 hosts, 7 VMs, 3 Kubernetes nodes.
#
# To check
# - not all that runs would be let in again in 1 cluster; its limits are eased
#
# Left out
# - 1 rule with too few VMs that run
#
# Rounded
# - hosts of nearly one size are one group, and so are VMs (2x8: up to 2 vCPUs and 8 GiB), each with the mean size: 33
#   vCPUs and 192 GiB here, 33 and 192 in the files
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
# - unless govc tells otherwise, HA and DRS are on where vCluster is silent: 1 cluster
# - RVTools does not tell whether a rule must hold; unless govc does, it is a wish
# - a node is the VM of its name where no VM has its providerID: 3 nodes
# - vCenter is one VM more, in the first cluster of vSphere
#
# Not in the files
# - arrays: until they are filled in they never fail

domains:
  site: {in: {none: site-1}}
  rack: {in: {site-1: rack-1..rack-3}, needs: [1 of switch, 1 of feed]}
  switch: {in: {site-1: [switch-1, switch-2]}}
  feed: {in: {site-1: [feed-1, feed-2]}}

clusters:
  cluster-1:   # 3 hosts, 6 VMs
    platform: vsphere
    spare: 2   # less than is set, with which not all VMs could start
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 2, cpu: 32, memory: 256GiB, in: {rack-2: host-01, rack-3: host-02}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {rack-1: host-03}}
    instances:
      control-plane: {count: 1, cpu: 4, memory: 16GiB, in: {host-01: 1}}
      rule_1: {count: 2, cpu: 8, memory: 64GiB, apart: host, in: {host-01: 1, host-02: 1}}
      worker-8x32: {count: 1, cpu: 8, memory: 32GiB, in: {host-02: 1}}
      worker-2x8: {count: 1, cpu: 2, memory: 8GiB, in: {host-03: 1}}
      vm-2x8-high-bound: {count: 1, cpu: 2, memory: 6GiB, priority: high, in: [host-02, host-03]}
  cluster-2:   # 1 host, 1 VM
    platform: vsphere
    storage: local
    spare: 0
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {rack-2: host-04}}
    instances:
      vm-1x2-no-ha: {count: 1, cpu: 1, memory: 2GiB, recovery: people}

services:
  kubernetes-api: {quorum: {etcd: cluster-1/control-plane}}   # assumed
  kubernetes-workers: {needs: 80% of cluster-1/worker-8x32 + cluster-1/worker-2x8}   # assumed
