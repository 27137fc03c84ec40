# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From RVTools, govc, Kubernetes nodes and places: 2 clusters, 4 hosts, 7 VMs, 3 Kubernetes nodes.
#
# To check
# - not all that runs would be let in again in 1 cluster (Prod Cluster 01); its limits are eased
#
# Left out
# - 1 rule with too few VMs that run (Licensed)
#
# Rounded
# - hosts of nearly one size are one group, and so are VMs (2x8: up to 2 vCPUs and 8 GiB), each with the mean size: 33
#   vCPUs and 192 GiB here, 33 and 192 in the files
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
# - unless govc tells otherwise, HA and DRS are on where vCluster is silent: 1 cluster (Prod Cluster 01)
# - RVTools does not tell whether a rule must hold; unless govc does, it is a wish
# - a node is the VM of its name where no VM has its providerID: 3 nodes (guest-0-0, -1, -5)
# - vCenter is one VM more, in the first cluster of vSphere
#
# Not in the files
# - arrays: until they are filled in they never fail

domains:
  site: {in: {none: hamburg}}
  rack: {in: {hamburg: [rack-1, rack-2, rack-a]}, needs: [1 of switch, 1 of feed]}
  switch: {in: {hamburg: [0-hamburg, 1-zone-b]}}
  feed: {in: {hamburg: [feed-hamburg, zone-b]}}

clusters:
  prod-cluster-01:   # 3 hosts, 6 VMs
    platform: vsphere
    spare: 2   # less than is set, with which not all VMs could start
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 2, cpu: 32, memory: 256GiB, in: {rack-1: esx1, rack-2: esx2}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {rack-a: esx3}}
    instances:
      control-plane: {count: 1, cpu: 4, memory: 16GiB, in: {esx1: 1}}   # guest-0-0
      sql-nodes_1: {count: 2, cpu: 8, memory: 64GiB, apart: host, in: {esx1: 1, esx2: 1}}   # guest-0-2, -3
      worker-8x32: {count: 1, cpu: 8, memory: 32GiB, in: {esx2: 1}}   # guest-0-1
      worker-2x8: {count: 1, cpu: 2, memory: 8GiB, in: {esx3: 1}}   # guest-0-5
      vm-2x8-high-bound: {count: 1, cpu: 2, memory: 6GiB, priority: high, in: [esx2, esx3]}   # guest-0-4
  zürich-test:   # 1 host, 1 VM
    platform: vsphere
    storage: local
    spare: 0
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {rack-1: lab101}}
    instances:
      vm-1x2-no-ha: {count: 1, cpu: 1, memory: 2GiB, recovery: people}   # guest-1-0

services:
  kubernetes-api: {quorum: {etcd: prod-cluster-01/control-plane}}   # assumed
  kubernetes-workers: {needs: 80% of prod-cluster-01/worker-8x32 + prod-cluster-01/worker-2x8}   # assumed
