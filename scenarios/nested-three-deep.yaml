# yaml-language-server: $schema=schema.json
#
# Three clusters are nested, as in labs and hosted private clouds. Servers run vSphere, whose VMs are the
# nodes of an OpenShift Virtualization cluster. The VMs of that cluster are the nodes of a tenant's Kubernetes
# cluster, which runs the pods of an application. Each host of an inner cluster is an instance of the outer
# cluster. Every layer has its own anti-affinity rules, and detects failures and restarts instances with the
# timeouts of its own platform.
#
# Question: How much downtime does each layer add?
#
# Result: Each of the two etcd clusters loses its quorum when two of its three nodes are down, whichever layer
# below caused that. Nearly all of their downtime follows outages of the storage array that they share. Each
# layer adds a chance that its guests have damaged files, or that its management plane fails to start.
#
# After a server failure, vSphere HA has a VM running again in 1 to 3 min. The two Kubernetes layers would act
# only after 5.5 min, so usually neither does, and VMs and pods restart on their original nodes when those
# return. Each layer adds its startup time: an outage of the application, which requires seven of its eight
# pods, lasts about 3 min when the layer below recovers in 2 min.
#
# Answer (95 % intervals of quorate run):
#   servers: available 99.9999948 % (99.9999904 to 99.9999974 %)
#   platform-etcd: available 99.998381 % (99.998334 to 99.998423 %)
#   tenant-etcd: available 99.99788 % (99.99779 to 99.99796 %)
#   application: available 99.99761 % (99.99751 to 99.99769 %)
title: Three nested clusters, from servers to pods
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
    # Kubernetes reschedules the pods of a node that has been unreachable for 300 s.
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
