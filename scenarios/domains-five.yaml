# yaml-language-server: $schema=schema.json
#
# A five-member quorum has one member in each of five failure domains (halls). For comparison, a three-member
# quorum and three replicas of the data use three of the halls.
#
# Question: What do five failure domains add to the three of domains-three.yaml?
#
# Result: The five-member quorum is lost only after three simultaneous failures, of halls or of machines. With
# a 2 + 2 + 1 layout in three halls, two failures are enough: one hall, and one machine in another hall.
#
# Exact expected downtime per year (leader elections, which would add seconds, are not modeled):
#   three-members: 5.61 s
#   five-members: 4.55 ms
#   storage: 15.2 ms
#
# Answer (95 % intervals of quorate run):
#   three-members: available 99.99998236 % (99.99998199 to 99.99998274 %)
#   five-members: available 99.9999999856 % (99.9999999852 to 99.9999999861 %)
#   storage: available 99.9999999516 % (99.9999999513 to 99.9999999519 %)
title: Quorums across five failure domains
horizon: 50y
domains:
  # Each hall includes its power and network. The failure rate is an assumption, as in
  # openshift-foundation.yaml.
  hall: {kind: room, count: 5, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
clusters:
  # The quorum members are machines with two failure modes: crashes that last a few minutes, and hardware
  # failures that take about a day to repair.
  three-members:
    platform: plain
    hosts:
      first: {in: hall-1, failures: hypervisor-host-default}
      second: {in: hall-2, failures: hypervisor-host-default}
      third: {in: hall-3, failures: hypervisor-host-default}
  five-members:
    platform: plain
    hosts:
      first: {in: hall-1, failures: hypervisor-host-default}
      second: {in: hall-2, failures: hypervisor-host-default}
      third: {in: hall-3, failures: hypervisor-host-default}
      fourth: {in: hall-4, failures: hypervisor-host-default}
      fifth: {in: hall-5, failures: hypervisor-host-default}
  # The storage hosts fail only when their failure domain does, which isolates the effect of the layout. I/O
  # continues without a pause when a replica or witness is lost. A replica that returns is up to date
  # immediately if another up-to-date replica is available.
  storage:
    platform: plain
    storage: {replicated: {copies: 3, restore: 1d}}
    hosts: {at-1: {in: hall-1}, at-2: {in: hall-2}, at-3: {in: hall-3}}
    instances: {data: {count: 3, apart: host}}
services:
  three-members: {needs: 2 of three-members}
  five-members: {needs: 3 of five-members}
  storage: {needs: 1 of data}
