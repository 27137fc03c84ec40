# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From KubeVirt: 1 cluster, 3 hosts, 6 VMs.
#
# Rounded
# - hosts of nearly one size are one group, and so are VMs (2x8: up to 2 vCPUs and 8 GiB), each with the mean size: 32
#   vCPUs and 190 GiB here, 32 and 190 in the files
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
# - people start what a lost host ran in 1 cluster (kubevirt); for Masakari or fencing set recovery, see quorate
#   platforms
#
# Not in the files
# - racks, switches, feeds and arrays: until they are filled in they never fail

clusters:
  kubevirt:   # 3 hosts, 6 VMs
    platform: kubevirt
    demand: 30%   # assumed
    hosts:
      control-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {none: esx1}}
      host-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {none: esx2}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {none: esx3}}
    instances:
      # guest-0-2, -3
      sql-nodes_1: {count: 2, cpu: 8, memory: 64GiB, eviction: migrate-if-possible, apart: host, in: [kubevirt,
          {esx1: 1, esx2: 1}]}
      # guest-0-1
      vm-8x32-evict-migrate-if-possible: {count: 1, cpu: 8, memory: 32GiB, eviction: migrate-if-possible, in: kubevirt}
      # guest-0-0
      vm-4x16-evict-migrate-if-possible: {count: 1, cpu: 4, memory: 16GiB, eviction: migrate-if-possible, in: kubevirt}
      # guest-0-5
      vm-2x8-evict-migrate-if-possible: {count: 1, cpu: 2, memory: 8GiB, eviction: migrate-if-possible, in: kubevirt}
      vm-2x8-evict-restart: {count: 1, cpu: 2, memory: 6GiB, eviction: restart, in: kubevirt}   # guest-0-4

services:
  # assumed
  kubevirt-vms: {needs: all of kubevirt/sql-nodes_1 + kubevirt/vm-8x32-evict-migrate-if-possible +
      kubevirt/vm-4x16-evict-migrate-if-possible + kubevirt/vm-2x8-evict-migrate-if-possible +
      kubevirt/vm-2x8-evict-restart}
