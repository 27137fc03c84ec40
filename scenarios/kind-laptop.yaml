# yaml-language-server: $schema=schema.json
#
# A Kind cluster on a developer's machine, as "Reference Architecture: Hypervisor" keeps it for local testing: one
# control-plane and two worker containers. Try a scenario on it; it is not a platform to be available.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.964362 % (99.964355 to 99.964369 %)
#   workers: available 99.963910 % (99.963904 to 99.963916 %)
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
