# yaml-language-server: $schema=schema.json
#
# A Kind cluster on a developer's machine, with one control plane container and two worker containers.
# "Reference Architecture: Hypervisor" uses Kind for local testing.
#
# The scenario is a small example to experiment with. Kind is not designed for high availability: the machine
# is a single point of failure.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.96441 % (99.96434 to 99.96448 %)
#   workers: available 99.96395 % (99.96389 to 99.96399 %)
title: A Kind cluster on one machine
horizon: 90d
clusters:
  laptop:
    platform: kind
    management: kubernetes-api
    hosts: {host: {}}
    instances: {control-plane: {cpu: 2, memory: 4GiB}, worker: {count: 2, cpu: 2, memory: 4GiB}}
services:
  kubernetes-api: {quorum: {etcd: control-plane}}
  workers: {needs: all of worker}
