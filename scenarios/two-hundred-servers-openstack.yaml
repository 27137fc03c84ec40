# yaml-language-server: $schema=schema.json
#
# Two hundred servers host eight Kubernetes clusters, each with 3 control plane nodes and 75 workers. The
# servers are the compute hosts of one OpenStack region, which also has three controllers and a separate Ceph
# cluster. Masakari evacuates the instances of a failed host.
#
# Question (from "Module 5.1: Private Cloud Platforms"): Why would you choose OpenStack over Harvester for 200
# servers? Compare with two-hundred-servers-harvester.yaml, which has the same workload.
#
# Result: Each API is down for about 10 min per year, mostly because of the shared storage, and otherwise
# because two of its members share a rack. The region's control plane is down for seconds per year.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.99778 % (99.99755 to 99.99802 %)
#   every-kubernetes-api: available 99.9929 % (99.9919 to 99.9935 %)
#   worker-capacity: available 99.99739 % (99.99723 to 99.99754 %)
#   keystone: available 99.999925 % (99.999919 to 99.999932 %)
#   nova: available 99.999886 % (99.999872 to 99.999899 %)
#   neutron: available 99.999886 % (99.999872 to 99.999899 %)
#   cinder: available 99.999886 % (99.999872 to 99.999899 %)
#   management-plane: available 99.999886 % (99.999872 to 99.999899 %)
title: Two hundred servers on OpenStack
domains:
  feed: {count: 2}
  rack: {count: 10, needs: [1 of feed, tor]}
  tor: {kind: switch, count: 10, in: rack}
  # Assumption: Ceph is as reliable as a storage array with five nines of availability.
  ceph: {kind: array}
people:
  engineers: {count: 4}
clusters:
  region:
    platform: openstack
    storage: ceph
    management: management-plane
    # Masakari is one of the services that the team of four or five engineers operates.
    recovery: masakari
    hosts: {host: {count: 200, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      k1-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k1-worker: {count: 75, cpu: 8, memory: 32GB}
      k2-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k2-worker: {count: 75, cpu: 8, memory: 32GB}
      k3-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k3-worker: {count: 75, cpu: 8, memory: 32GB}
      k4-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k4-worker: {count: 75, cpu: 8, memory: 32GB}
      k5-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k5-worker: {count: 75, cpu: 8, memory: 32GB}
      k6-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k6-worker: {count: 75, cpu: 8, memory: 32GB}
      k7-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k7-worker: {count: 75, cpu: 8, memory: 32GB}
      k8-control: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host}
      k8-worker: {count: 75, cpu: 8, memory: 32GB}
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
  patches: {to: region, every: 30d, atOnce: 4}
services:
  # The API of one Kubernetes cluster. `every-kubernetes-api` requires the APIs of all eight.
  kubernetes-api: {quorum: {k1-etcd: k1-control}, objective: 99.95%}
  every-kubernetes-api:
    needs: k1-etcd
    quorum:
      k2-etcd: k2-control
      k3-etcd: k3-control
      k4-etcd: k4-control
      k5-etcd: k5-control
      k6-etcd: k6-control
      k7-etcd: k7-control
      k8-etcd: k8-control
  worker-capacity:
    needs:
      - 80% of k1-worker
      - 80% of k2-worker
      - 80% of k3-worker
      - 80% of k4-worker
      - 80% of k5-worker
      - 80% of k6-worker
      - 80% of k7-worker
      - 80% of k8-worker
  keystone: {quorum: {galera: controllers}}
  nova: {needs: keystone, quorum: {rabbitmq: controllers}}
  neutron: {needs: [keystone, rabbitmq]}
  cinder: {needs: [keystone, rabbitmq]}
  management-plane: {needs: [keystone, nova, neutron, cinder]}
