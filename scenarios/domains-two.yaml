# yaml-language-server: $schema=schema.json
#
# Quorums and storage are placed in two failure domains (halls): three members as 2 + 1, five members as
# 3 + 2, and one replica of the data in each hall, with the storage witness in hall-1. The other
# domains-*.yaml scenarios use more failure domains. To see them side by side, run:
#
#     quorate run scenarios/domains-*.yaml
#
# Question: Do two failure domains protect a quorum?
#
# Result: No. The hall that holds the majority is a single point of failure, so two halls are no better than
# one. Outages of hall-1 cause nearly all of the downtime.
#
# Exact solution: Let u be the unavailability of a hall and v that of a machine. The storage is down whenever
# hall-1 is, so its unavailability is u. The unavailability of the three-member quorum is:
#
#     u + (1-u) (u (1 - (1-v)^2) + (1-u) (3 v^2 - 2 v^3))
#
# Exact expected downtime per year (leader elections, which would add seconds, are not modeled):
#   three-members: 6.76 min
#   five-members: 6.67 min
#   storage: 6.67 min
#
# Answer (95 % intervals of quorate run):
#   three-members: available 99.998716 % (99.998693 to 99.998737 %)
#   five-members: available 99.998729 % (99.998706 to 99.998750 %)
#   storage: available 99.998730 % (99.998708 to 99.998751 %)
title: Quorums across two failure domains
horizon: 50y
domains:
  # Each hall includes its power and network. The failure rate is an assumption, as in
  # openshift-foundation.yaml.
  hall: {kind: room, count: 2, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
clusters:
  # The quorum members are machines with two failure modes: crashes that last a few minutes, and hardware
  # failures that take about a day to repair.
  three-members:
    platform: plain
    hosts:
      first: {count: 2, in: hall-1, failures: hypervisor-host-default}
      second: {in: hall-2, failures: hypervisor-host-default}
  five-members:
    platform: plain
    hosts:
      first: {count: 3, in: hall-1, failures: hypervisor-host-default}
      second: {count: 2, in: hall-2, failures: hypervisor-host-default}
  # The storage hosts fail only when their failure domain does, which isolates the effect of the layout. I/O
  # continues without a pause when a replica or witness is lost. A replica that returns is up to date
  # immediately if another up-to-date replica is available.
  storage:
    platform: plain
    storage: {replicated: {copies: 2, witness: arbiter, restore: 1d}}
    hosts: {at-1: {in: hall-1}, at-2: {in: hall-2}, arbiter: {in: hall-1}}
    instances: {data: {count: 2, apart: host}}
services:
  three-members: {needs: 2 of three-members}
  five-members: {needs: 3 of five-members}
  storage: {needs: 1 of data}
