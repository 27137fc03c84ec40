# yaml-language-server: $schema=schema.json
#
# A small highly available installation after "High-Availability Deployment" of Kubermatic Virtualization: three
# control-plane nodes in three racks and the least number of workers, two, of the size recommended for production (16
# cores, 32 GB), with 10 Gb/s and a dedicated migration network. etcd and the two databases of Kube-OVN each need two of the
# three control-plane nodes. Storage is external, read-write-many and redundant. Two workers can carry the VMs of one, so
# a worker may fail or be patched; the second may not.
#
# VMs are spread over both workers at first. The first round of patches empties one after the other, and nothing moves VMs
# back: from then on all are on one worker, and half of them are lost as often as all.
#
# As installed, without fencing: what a dead worker ran starts on the other when people have marked it as out of service. With
# `recovery: fence-agent` that takes minutes.
#
# Answer (95 % intervals of quorate run):
#   half-the-vms: available 99.99624 % (99.99619 to 99.99629 %)
#   all-vms: available 99.99581 % (99.99576 to 99.99588 %)
#   management-plane: available 99.99998790 % (99.99998764 to 99.99998811 %)
title: Kubermatic Virtualization, the least highly available installation
domains:
  rack: {count: 3}
  array: {}
people:
  engineers: {}
clusters:
  prod:
    platform: kubermatic
    hosts:
      controller: {count: 3, cpu: 4, memory: 16GB, network: 10Gbps, in: rack}
      worker: {count: 2, cpu: 16, memory: 32GB, network: 10Gbps, in: rack, needs: array}
    instances: {vm: {count: 4, cpu: 2, memory: 4GB, in: worker, spread: host}}
changes:
  patches: {to: prod, every: 30d}
services:
  half-the-vms: {needs: 50% of vm, objective: 99.9%}
  all-vms: {needs: all of vm}
  management-plane:
    quorum: {platform-etcd: controller, ovn-northbound: controller, ovn-southbound: controller}
