# yaml-language-server: $schema=schema.json
#
# Two vSphere clusters of the same size run etcd, one across two rooms and one across three. A room has an
# outage every 5 years, with a median duration of 2 h, and a ten-day disaster such as a fire or flood every 20
# years. The etcd members use local disks, so they cannot restart on other hosts.
#
# Question: Is a third room still worth its cost if operators can rebuild a lost quorum?
#
# Result: With two rooms, the quorum is lost whenever the room with two members fails. Operators do not know
# how long the outage will last, so they wait for 1 to 4 h and then rebuild etcd from the remaining member. A
# ten-day disaster therefore causes only hours of downtime, and most downtime comes from ordinary outages that
# are too short for a rebuild. With three rooms, no room holds a majority.
#
# Answer (95 % intervals of quorate run):
#   api-in-two-rooms: available 99.99121 % (99.99102 to 99.99141 %)
#   api-in-three-rooms: available 99.999873 % (99.999868 to 99.999879 %)
title: A Kubernetes API in two rooms or three, with manual quorum recovery
domains:
  room:
    count: 3
    failures:
      outage: {mtbf: 5y, repair: {median: 2h, p95: 8h}}
      disaster: {mtbf: 20y, repair: 10d}
clusters:
  two:
    platform: vsphere
    management: none
    hosts: {first: {count: 3, in: room-1}, second: {count: 3, in: room-2}}
    instances: {two-control: {count: 3, cpu: 4, memory: 16GiB, storage: local, apart: host, spread: room}}
  three:
    platform: vsphere
    management: none
    hosts: {host: {count: 6, in: room}}
    instances: {three-control: {count: 3, cpu: 4, memory: 16GiB, storage: local, apart: host, spread: room}}
services:
  api-in-two-rooms: {quorum: {two-etcd: two-control}}
  api-in-three-rooms: {quorum: {three-etcd: three-control}}
