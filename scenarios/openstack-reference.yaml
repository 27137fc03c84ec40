# yaml-language-server: $schema=schema.json
#
# Kubernetes on OpenStack that follows openCenter's "Reference Architecture: Hypervisor":
# - A CPU overcommit ratio of 1.5, and no memory overcommit.
# - Huge pages of 2 MB, and NUMA topology exposed to guests.
# - The flavors oc.cp.* and oc.worker.*, with their dedicated CPUs and huge pages.
# - A server group with anti-affinity for the control plane.
#
# Assumptions: The document does not specify the number or location of the compute hosts. This scenario has 20
# in 4 racks, two redundant power feeds, one top-of-rack switch per rack, three controllers, and Ceph on the
# compute hosts. Every VM is assumed to have data on every Ceph host. The document also does not say how the
# instances of a failed host are restarted, so the default applies: on-call engineers evacuate them.
#
# Question: How available are the Kubernetes APIs, and what causes their downtime?
#
# Result: There are two main causes. Ceph pauses I/O for 20 to 25 s whenever one of its 20 hosts fails, about
# four times per year. Instances also stay down until an engineer evacuates them, mostly after the failure of
# a rack or its switch. The OpenStack control plane is down for only seconds per year.
#
# Answer (95 % intervals of quorate run):
#   small-api: available 99.99840 % (99.99821 to 99.99856 %)
#   medium-api: available 99.99834 % (99.99816 to 99.99852 %)
#   large-api: available 99.99818 % (99.99801 to 99.99835 %)
#   worker-capacity: available 99.99415 % (99.99391 to 99.99438 %)
#   keystone: available 99.999928 % (99.999922 to 99.999936 %)
#   nova: available 99.999885 % (99.999866 to 99.999902 %)
#   neutron: available 99.999885 % (99.999866 to 99.999902 %)
#   cinder: available 99.999885 % (99.999866 to 99.999902 %)
#   management-plane: available 99.999885 % (99.999866 to 99.999902 %)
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
    storage: {ceph: {apart: rack, monitors: 3}}
    hosts:
      host:
        count: 20
        cpu: 32
        memory: 512GiB
        network: 25Gbps
        in: rack
        numa: 2
        # Three quarters of the memory is in 2 MB huge pages. The flavor oc.worker.compute uses the rest.
        hugePages: 384GiB
        # Assumption: 10 % of hardware failures also destroy the host's disks.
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
