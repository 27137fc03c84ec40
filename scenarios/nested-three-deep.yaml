# yaml-language-server: $schema=schema.json
#
# Three clusters, one inside the other: servers with vSphere, VMs on them that are the nodes of an OpenShift cluster with
# virtualization (nested virtualization, as in laboratories and on hosted private clouds), VMs in that which are the nodes
# of a tenant's Kubernetes cluster, and the pods of an application on those. A host of an inner cluster is an instance of
# the outer one; every layer keeps its members apart, notices and restarts with the clocks of its own platform.
#
# What a layer adds is seen from below: each quorum is one layer further up, and each loses its majority when two of three
# of its nodes are gone, wherever below it that began. Both do as well as the array they all share. A dead server costs its
# VM one to three minutes (vSphere HA and the start of the VM), less than the 5.5 min after which either Kubernetes above
# would act, so that mostly neither does: VMs and pods start again on the nodes they were on, once those are back. Each
# layer adds its start time: an outage of the application, which wants seven of its eight pods, takes about three minutes
# where the layer below was back after two.
#
# Answer (95 % intervals of quorate run):
#   servers: available 99.99999484 % (99.99999473 to 99.99999494 %)
#   platform-etcd: available 99.99691 % (99.99677 to 99.99706 %)
#   tenant-etcd: available 99.99683 % (99.99668 to 99.99698 %)
#   application: available 99.99637 % (99.99622 to 99.99653 %)
title: Pods on VMs on VMs on servers
domains:
  rack: {count: 3}
  array: {}
people:
  engineers: {count: 2}
clusters:
  site:
    platform: vsphere
    management: none
    storage: array
    recovery: {ha: {keepApart: true}}
    hosts: {host: {count: 6, cpu: 64, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      master: {count: 3, cpu: 8, memory: 32GiB, priority: high, apart: rack}
      node: {count: 3, cpu: 24, memory: 128GiB, apart: rack}
  platform:
    platform: openshift
    management: platform-etcd
    recovery: self-remediation
    hosts: {master: {instances: site/master}, node: {instances: site/node}}
    instances:
      control-plane: {count: 3, cpu: 4, memory: 16GiB, priority: high, eviction: restart, apart: host, in: node}
      worker: {count: 3, cpu: 8, memory: 32GiB, eviction: restart, spread: host, in: node}
  tenant:
    platform: kubevirt
    management: tenant-etcd
    # Pods of a node that has not answered for 300 s are replaced on others.
    recovery: reschedule
    hosts:
      control-plane: {instances: platform/control-plane, reserved: {cpu: 1, memory: 2GB}}
      worker: {instances: platform/worker, reserved: {cpu: 1, memory: 2GB}}
    instances: {pod: {count: 8, cpu: 1, memory: 2GiB, start: 5s..20s, in: worker}}
changes:
  patches: {to: site, every: 30d}
services:
  servers: {needs: 4 of site}
  platform-etcd: {quorum: {platform-etcd: platform/master}}
  tenant-etcd: {quorum: {tenant-etcd: tenant/control-plane}, objective: 99.95%}
  application: {needs: 7 of tenant/pod}
