# yaml-language-server: $schema=schema.json
#
# Magnum runs on three controllers, and creates and repairs Kubernetes clusters in VMs. There are two such
# clusters, each with three control plane nodes, six workers and an Octavia load balancer of two VMs in front
# of its API. Magnum depends on Heat, and Heat on Nova. All three depend on the database and message queue on
# the same controllers, which makes the controllers a failure domain that spans every cluster.
#
# Question: What does an outage of the controllers do to the Kubernetes clusters?
#
# Result: Running clusters are not affected. Their control planes and pods keep running, and Kubernetes still
# reschedules the pods of a failed node. Creating and scaling clusters and replacing nodes must wait (the
# service `magnum`), and so must the VMs of a failed server, which Masakari restarts through Nova. A cluster
# is therefore affected only if a server fails during the outage.
#
# Answer (95 % intervals of quorate run):
#   nova: available 99.974464 % (99.974431 to 99.974499 %)
#     infrastructure only 99.9998880 % (99.9998812 to 99.9998892 %)
#   magnum: available 99.974464 % (99.974431 to 99.974499 %)
#     infrastructure only 99.9998880 % (99.9998812 to 99.9998892 %)
#   a-etcd: available 99.999296 % (99.999263 to 99.999330 %)
#   b-etcd: available 99.999313 % (99.999281 to 99.999343 %)
#   a-api: available 99.999158 % (99.999119 to 99.999196 %)
#   b-api: available 99.999104 % (99.999069 to 99.999138 %)
#   a-workload: available 99.99816 % (99.99810 to 99.99821 %)
#   all-apis: available 99.99877 % (99.99872 to 99.99882 %)
title: Kubernetes clusters managed by Magnum on OpenStack
domains:
  rack: {count: 3}
  # Software failures that affect all controllers, such as bad releases, expired certificates and full disks.
  # The rate is an assumption.
  control-software: {}
people:
  engineers: {count: 2}
clusters:
  controllers:
    platform: plain
    management: none
    hosts:
      host:
        count: 3
        cpu: 32
        memory: 128GiB
        in: rack
        needs: control-software
        start: 10m
        failures:
          crash: {mtbf: 1y, repair: 10m..15m, by: nobody}
          hardware: {afr: 8%, repair: {mean: 24h, p95: 3d}}
  cloud:
    platform: openstack
    management: nova
    recovery: masakari
    hosts: {host: {count: 9, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}}
    instances:
      a-master: {count: 3, cpu: 4, memory: 16GiB, spread: host}
      a-worker: {count: 6, cpu: 8, memory: 32GiB}
      a-balancer: {count: 2, cpu: 1, memory: 1GiB, apart: host}
      b-master: {count: 3, cpu: 4, memory: 16GiB, spread: host}
      b-worker: {count: 6, cpu: 8, memory: 32GiB}
      b-balancer: {count: 2, cpu: 1, memory: 1GiB, apart: host}
  kube-a:
    platform: kubevirt
    management: a-etcd
    # Kubernetes reschedules the pods of a node that has been unreachable for 300 s.
    recovery: reschedule
    hosts:
      master: {instances: cloud/a-master, reserved: {cpu: 1, memory: 2GB}}
      worker: {instances: cloud/a-worker, reserved: {cpu: 1, memory: 2GB}}
    instances: {pod: {count: 12, cpu: 2, memory: 8GiB, start: 5s..20s, in: worker}}
  kube-b:
    platform: kubevirt
    management: b-etcd
    recovery: reschedule
    hosts:
      master: {instances: cloud/b-master, reserved: {cpu: 1, memory: 2GB}}
      worker: {instances: cloud/b-worker, reserved: {cpu: 1, memory: 2GB}}
    instances: {pod: {count: 12, cpu: 2, memory: 8GiB, start: 5s..20s, in: worker}}
changes:
  patches: {to: cloud, every: 30d}
services:
  nova: {quorum: {galera: controllers, rabbitmq: controllers}}
  # Heat and Magnum run on the same controllers as Nova and have the same dependencies.
  magnum: {needs: [nova, 1 of controllers], objective: 99.9%}
  a-etcd: {quorum: {a-etcd: kube-a/master}}
  b-etcd: {quorum: {b-etcd: kube-b/master}}
  a-api: {needs: [a-etcd, 1 of a-balancer], objective: 99.95%}
  b-api: {needs: [b-etcd, 1 of b-balancer], objective: 99.95%}
  a-workload: {needs: 80% of kube-a/pod}
  all-apis: {needs: [a-api, b-api]}
