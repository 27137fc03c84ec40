# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From Proxmox VE: 1 cluster, 3 hosts, 6 VMs.
#
# Rounded
# - hosts of nearly one size are one group, and so are VMs (2x8: up to 2 vCPUs and 8 GiB), each with the mean size: 32
#   vCPUs and 190 GiB here, 32 and 190 in the files
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
# - guests of Proxmox have their disks on its shared storage, and Ceph runs on its nodes
# - the CPUs of a node of Proxmox, which are threads, count as cores
#
# Not in the files
# - racks, switches, feeds and arrays: until they are filled in they never fail

clusters:
  proxmox:   # 3 hosts, 6 VMs
    platform: proxmox
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 2, cpu: 32, memory: 256GiB, in: {none: [esx1, esx2]}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {none: esx3}}
    instances:
      sql-nodes_1: {count: 2, cpu: 8, memory: 64GiB, apart: host, in: {esx1: 1, esx2: 1}}   # guest-0-2, -3
      vm-8x32: {count: 1, cpu: 8, memory: 32GiB}   # guest-0-1
      vm-4x16: {count: 1, cpu: 4, memory: 16GiB}   # guest-0-0
      # guest-0-4
      vm-2x8-no-ha-evict-restart-bound: {count: 1, cpu: 2, memory: 6GiB, recovery: people, eviction: restart, in: [esx2,
          esx3]}
      vm-2x8: {count: 1, cpu: 2, memory: 8GiB}   # guest-0-5

services:
  # assumed
  proxmox-vms: {needs: all of proxmox/sql-nodes_1 + proxmox/vm-8x32 + proxmox/vm-4x16 +
      proxmox/vm-2x8-no-ha-evict-restart-bound + proxmox/vm-2x8}
