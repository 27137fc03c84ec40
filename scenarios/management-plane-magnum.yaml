# yaml-language-server: $schema=schema.json
#
# Magnum on OpenStack: one service on three controllers makes and mends Kubernetes clusters in VMs, here two of three masters
# and six workers each, their APIs behind a load balancer that is two VMs (Octavia). Magnum needs Heat, Heat needs Nova, all of
# them the database and the messages on the same three controllers: a failure domain of its own, larger than any cluster.
#
# Running clusters do without it: their control planes and pods go on, and Kubernetes in them puts pods of a lost node on
# others. What waits for it is `magnum` (making, scaling, healing of nodes), and with it the VMs of a lost server, which
# Masakari restarts through Nova. So a cluster suffers from the controllers only where a server dies meanwhile.
#
# Answer (95 % intervals of quorate run):
#   nova: available 99.97458 % (99.97415 to 99.97504 %)
#     infrastructure alone 99.9999204 % (99.9999189 to 99.9999218 %)
#   magnum: available 99.97458 % (99.97415 to 99.97504 %)
#     infrastructure alone 99.9999204 % (99.9999189 to 99.9999218 %)
#   a-etcd: available 99.9999582 % (99.9999564 to 99.9999599 %)
#   b-etcd: available 99.9999577 % (99.9999556 to 99.9999594 %)
#   a-api: available 99.9999571 % (99.9999554 to 99.9999588 %)
#   b-api: available 99.9999535 % (99.9999515 to 99.9999553 %)
#   a-workload: available 99.999787 % (99.999777 to 99.999796 %)
#   all-apis: available 99.9999498 % (99.9999475 to 99.9999516 %)
title: Magnum over Kubernetes clusters on OpenStack
domains:
  rack: {count: 3}
  # Releases, certificates, full disks of what runs on all controllers; assumption.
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
    # Pods of a node that has not answered for 300 s are replaced on others.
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
  # Heat and Magnum run on the same controllers and ask for the same.
  magnum: {needs: [nova, 1 of controllers], objective: 99.9%}
  a-etcd: {quorum: {a-etcd: kube-a/master}}
  b-etcd: {quorum: {b-etcd: kube-b/master}}
  a-api: {needs: [a-etcd, 1 of a-balancer], objective: 99.95%}
  b-api: {needs: [b-etcd, 1 of b-balancer], objective: 99.95%}
  a-workload: {needs: 80% of kube-a/pod}
  all-apis: {needs: [a-api, b-api]}
