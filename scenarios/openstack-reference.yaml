# yaml-language-server: $schema=schema.json
#
# Kubernetes on OpenStack as in "Reference Architecture: Hypervisor" of openCenter: CPU overcommitted 1.5 times, memory
# not at all, huge pages of 2 MB, NUMA exposed, the flavors oc.cp.* and oc.worker.* with their dedicated CPUs and huge
# pages, and a server group with anti-affinity for the control plane.
#
# The document does not say how many computes there are or where they stand; taken here: 20 computes in 4 racks, two
# power feeds of which a host needs one, a top-of-rack switch per rack, three controllers, and Ceph on the computes.
# Nor does it say who restarts what a lost compute ran; by default people who are paged do.
#
# Ceph on the computes pauses I/O for 20 to 25 s whenever one of its 20 hosts is lost (the model takes every VM to
# touch what was on it), some four times a year; that, and instances that are off until somebody starts them elsewhere,
# most of them after the loss of a rack, is the downtime of the APIs. The control plane itself is away for seconds.
#
# Answer (95 % intervals of quorate run):
#   small-api: available 99.99846 % (99.99840 to 99.99853 %)
#   medium-api: available 99.99783 % (99.99778 to 99.99789 %)
#   large-api: available 99.99802 % (99.99794 to 99.99810 %)
#   worker-capacity: available 99.99516 % (99.99509 to 99.99524 %)
#   keystone: available 99.9999634 % (99.9999626 to 99.9999642 %)
#   nova: available 99.9999193 % (99.9999174 to 99.9999212 %)
#   neutron: available 99.9999193 % (99.9999174 to 99.9999212 %)
#   cinder: available 99.9999193 % (99.9999174 to 99.9999212 %)
#   management-plane: available 99.9999193 % (99.9999174 to 99.9999212 %)
title: openCenter reference architecture on OpenStack
domains:
  feed: {count: 2}
  rack: {count: 4, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 4, in: rack}
people:
  engineers: {count: 2}
clusters:
  region:
    platform: openstack
    management: management-plane
    storage: {ceph: {apart: rack}}
    # Three quarters of the memory in pages of 2 MB; the flavor oc.worker.compute uses the rest.
    # One in ten hardware failures takes the disks along; assumption.
    hosts:
      host:
        count: 20
        cpu: 32
        memory: 512GiB
        network: 25Gbps
        in: rack
        numa: 2
        hugePages: 384GiB
        failures: {crash: {}, hardware: {effect: {90%: down, 10%: destroyed}}}
    instances:
      oc-cp-small: {count: 3, cpu: 4, memory: 8GB, pinned: true, hugePages: true, apart: host}
      oc-cp-medium: {count: 3, cpu: 8, memory: 16GB, disk: 200GB, pinned: true, hugePages: true, apart: host}
      oc-cp-large: {count: 3, cpu: 16, memory: 32GB, disk: 500GB, pinned: true, hugePages: true, apart: host}
      oc-worker-general: {count: 40, cpu: 4, memory: 16GB, hugePages: true}
      oc-worker-compute: {count: 20, cpu: 8, memory: 16GB, pinned: true}
      oc-worker-memory: {count: 20, cpu: 4, memory: 32GB, hugePages: true}
  controllers:
    platform: plain
    management: none
    hosts:
      host:
        count: 3
        cpu: 32
        memory: 128GiB
        in: rack
        start: 10m
        failures:
          crash: {mtbf: 1y, repair: 10m..15m, by: nobody}
          hardware: {afr: 8%, repair: {mean: 24h, p95: 3d}}
changes:
  patches: {to: region, every: 30d}
services:
  small-api: {quorum: {small-etcd: oc-cp-small}}
  medium-api: {quorum: {medium-etcd: oc-cp-medium}, objective: 99.95%}
  large-api: {quorum: {large-etcd: oc-cp-large}}
  worker-capacity: {needs: 80% of oc-worker-general}
  keystone: {quorum: {galera: controllers}}
  nova: {needs: keystone, quorum: {rabbitmq: controllers}}
  neutron: {needs: [rabbitmq, keystone]}
  cinder: {needs: [rabbitmq, keystone]}
  management-plane: {needs: [keystone, nova, neutron, cinder]}
