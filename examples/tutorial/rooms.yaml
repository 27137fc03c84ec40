# The scenario of docs/tutorial.md: a shop in two rooms, and whether a third is worth its rent.
title: A shop in two rooms
domains:
  # Power or cooling is lost: for two hours as a rule, for eight in one case of twenty. Nobody knows how often.
  room:
    count: 2
    cost: 200 kEUR/y
    failures: {outage: {mtbf: {unknown: 2y..15y}, repair: {median: 2h, p95: 8h}}}
  array: {in: room-1, failures: {outage: {mtbf: {unknown: 10y..40y}}}}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {esx: {count: 6, cpu: 32, memory: 256GiB, network: 25Gbps, in: room, cost: 18 kEUR/5y}}
    instances:
      # On the disks of their servers, as etcd likes it: not restarted elsewhere.
      control-plane: {count: 3, cpu: 4, memory: 16GiB, storage: local, apart: host, spread: room}
      worker: {count: 6, cpu: 8, memory: 64GiB}
  office:
    platform: vsphere
    management: none
    storage: array
    hosts: {small: {count: 2, cpu: 16, memory: 128GiB, network: 25Gbps, in: room-1}}
    instances: {books: {count: 2, cpu: 4, memory: 16GiB, spread: host}}
services:
  shop:
    quorum: {etcd: control-plane}
    needs: 3 of worker
    objective: [99.95%, {longest: 1h, years: 97%}]
    downtime: 100 kEUR/h
  accounting: {needs: 1 of books, downtime: 2 kEUR/h}
variants:
  # The same six servers, two in each room.
  third-room:
    domains.room.count: 3
  # A corner in another building with one small server, which holds nothing but a voter.
  witness:
    domains.corner: {kind: room, failures: {outage: {mtbf: 2y, repair: {median: 2h, p95: 8h}}}, cost: 6 kEUR/y}
    clusters.prod.hosts.lone: {count: 1, cpu: 8, memory: 32GiB, in: corner}
