# yaml-language-server: $schema=schema.json
#
# The quorums and storage of domains-two.yaml are placed in three identical failure domains (halls): three
# members as 1 + 1 + 1, five members as 2 + 2 + 1, and one replica of the data in each hall.
#
# Question: How much downtime remains when no hall holds a majority?
#
# Result: An outage now requires two simultaneous failures. With three members, these are more often failures
# of machines than of halls, so five members improve availability more than more reliable halls would.
#
# Exact expected downtime per year (leader elections, which would add seconds, are not modeled):
#   three-members: 5.61 s
#   five-members: 573 ms
#   storage: 15.2 ms
#
# Answer (95 % intervals of quorate run):
#   three-members: available 99.99998228 % (99.99998196 to 99.99998262 %)
#   five-members: available 99.999998185 % (99.999998139 to 99.999998233 %)
#   storage: available 99.9999999517 % (99.9999999514 to 99.9999999520 %)
title: Quorums across three failure domains
horizon: 50y
domains:
  # Each hall includes its power and network. The failure rate is an assumption, as in
  # openshift-foundation.yaml.
  hall: {kind: room, count: 3, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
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
      first: {count: 2, in: hall-1, failures: hypervisor-host-default}
      second: {count: 2, in: hall-2, failures: hypervisor-host-default}
      third: {in: hall-3, failures: hypervisor-host-default}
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
