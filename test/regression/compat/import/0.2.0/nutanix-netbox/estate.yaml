# Written by quorate import, and anew by every import: what you add belongs in the scenario that includes it.
# From Nutanix and NetBox: 2 clusters, 4 hosts, 7 VMs.
#
# Rounded
# - hosts of nearly one size are one group, and so are VMs (2x8: up to 2 vCPUs and 8 GiB), each with the mean size: 33
#   vCPUs and 192 GiB here, 33 and 192 in the files
# - too few hosts for a store on them: the disks of 1 VM are local (guest-1-0)
#
# Assumed
# - how often things fail, and how long repairs take: quorate explain lists it
#
# Not in the files
# - switches and feeds: until they are filled in they never fail

domains:
  site: {in: {none: hamburg}}
  rack: {in: {hamburg: [rack-c, rack-hamburg, zone-b]}}

clusters:
  prod-cluster-01:   # 3 hosts, 6 VMs
    platform: nutanix
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 2, cpu: 32, memory: 256GiB, in: {rack-hamburg: esx1, zone-b: esx2}}
      host-32x512: {count: 1, cpu: 32, memory: 512GiB, in: {rack-c: esx3}}
    instances:
      vm-8x64: {count: 2, cpu: 8, memory: 64GiB}   # guest-0-2, -3
      vm-8x32: {count: 1, cpu: 8, memory: 32GiB}   # guest-0-1
      vm-4x16: {count: 1, cpu: 4, memory: 16GiB}   # guest-0-0
      vm-2x8: {count: 2, cpu: 2, memory: 7GiB}   # guest-0-4, -5
  zürich-test:   # 1 host, 1 VM
    platform: nutanix
    storage: local
    demand: 30%   # assumed
    hosts:
      host-32x256: {count: 1, cpu: 32, memory: 256GiB, in: {rack-hamburg: lab101}}
    instances:
      vm-1x2: {count: 1, cpu: 1, memory: 2GiB}   # guest-1-0

services:
  # assumed
  prod-cluster-01-vms: {needs: all of prod-cluster-01/vm-8x64 + prod-cluster-01/vm-8x32 + prod-cluster-01/vm-4x16 +
      prod-cluster-01/vm-2x8}
  zürich-test-vms: {needs: all of zürich-test/vm-1x2}   # assumed
