# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From Kubernetes nodes and OpenStack: 1 cluster, 4 hosts, 7 VMs, 3 Kubernetes nodes.
#
# Left out
# - 2 rules with too few VMs that run (Licensed)
#
# Rounded
# - hosts of nearly one size are one group, and so are VMs (2x8: up to 2 vCPUs and 8 GiB), each with the mean size: 33
#   vCPUs and 192 GiB here, 33 and 192 in the files
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
# - the vCPUs of a hypervisor, which are threads, count as cores
# - a node is the VM of its name where no VM has its providerID: 3 nodes (guest-0-0, -1, -5)
# - OpenStack has three controllers besides its hypervisors, as far apart as these are
# - people start what a lost host ran in 1 cluster (cloud); for Masakari or fencing set recovery, see quorate platforms
#
# Not in the files
# - racks, switches, feeds and arrays: until they are filled in they never fail

domains:
  zone: {in: {none: [hamburg, zone-b]}}

clusters:
  cloud:   # 7 hosts, 7 VMs
    platform: openstack
    demand: 30%   # assumed
    hosts:
      control-32x256: {count: 3, cpu: 32, memory: 256GiB, in: {hamburg: [controller-1, controller-2],
          zone-b: controller-3}}
      host-32x256: {count: 3, cpu: 32, memory: 256GiB, in: {hamburg: [esx1, lab101], zone-b: esx2}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {hamburg: esx3}}
    instances:
      shop-control-plane: {count: 1, cpu: 4, memory: 16GiB, in: [hamburg, {esx1: 1}]}   # guest-0-0
      sql-nodes_1: {count: 2, cpu: 8, memory: 64GiB, apart: zone, in: {esx1: 1, esx2: 1}}   # guest-0-2, -3
      shop-worker-8x32-zone-b: {count: 1, cpu: 8, memory: 32GiB, in: [zone-b, {esx2: 1}]}   # guest-0-1
      blog-worker-2x8-hamburg: {count: 1, cpu: 2, memory: 8GiB, in: [hamburg, {esx3: 1}]}   # guest-0-5
      vm-2x8-hamburg: {count: 1, cpu: 2, memory: 6GiB, in: hamburg}   # guest-0-4
      vm-1x2-hamburg: {count: 1, cpu: 1, memory: 2GiB, in: hamburg}   # guest-1-0

services:
  blog-workers: {needs: 80% of cloud/blog-worker-2x8-hamburg}   # assumed
  shop-api: {quorum: {shop-etcd: cloud/shop-control-plane}}   # assumed
  shop-workers: {needs: 80% of cloud/shop-worker-8x32-zone-b}   # assumed
