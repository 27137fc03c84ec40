# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From RVTools: 2 clusters, 4 hosts, 7 VMs.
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
# - vCenter is one VM more, in the first cluster of vSphere
#
# Not in the files
# - racks, switches, feeds and arrays: until they are filled in they never fail

clusters:
  prod-cluster-01:   # 3 hosts, 6 VMs
    platform: vsphere
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 2, cpu: 32, memory: 256GiB, in: {none: [esx1, esx2]}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {none: esx3}}
    instances:
      sql-nodes_1: {count: 2, cpu: 8, memory: 64GiB, spread: host, in: {esx1: 1, esx2: 1}}   # guest-0-2, -3
      vm-8x32: {count: 1, cpu: 8, memory: 32GiB}   # guest-0-1
      vm-4x16: {count: 1, cpu: 4, memory: 16GiB}   # guest-0-0
      vm-2x8-high: {count: 1, cpu: 2, memory: 6GiB, priority: high}   # guest-0-4
      vm-2x8: {count: 1, cpu: 2, memory: 8GiB}   # guest-0-5
  zürich-test:   # 1 host, 1 VM
    platform: vsphere
    storage: local
    spare: 0
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {none: lab101}}
    instances:
      vm-1x2-no-ha: {count: 1, cpu: 1, memory: 2GiB, recovery: people}   # guest-1-0

services:
  # assumed
  prod-cluster-01-vms: {needs: all of prod-cluster-01/sql-nodes_1 + prod-cluster-01/vm-8x32 + prod-cluster-01/vm-4x16 +
      prod-cluster-01/vm-2x8-high + prod-cluster-01/vm-2x8}
  zürich-test-vms: {needs: all of zürich-test/vm-1x2-no-ha}   # assumed
