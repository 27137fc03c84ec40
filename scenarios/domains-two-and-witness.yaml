# yaml-language-server: $schema=schema.json
#
# The two halls of domains-two.yaml are joined by a small site that holds only a witness (arbiter) and fails
# ten times as often as a hall. Three quorum members are placed as 1 + 1 + 1, and five as 2 + 2 + 1. The
# storage witness, which votes but holds no data, is also at the small site.
#
# Question: How much does a witness in a third failure domain help?
#
# Result: Expected downtime falls from minutes to seconds per year, as in domains-three.yaml. The witness site
# must be independent of the halls, but its own reliability matters little.
#
# Exact solution: Member i has the unavailability 1 - (1-u_i) (1-v), where u_i is the unavailability of its
# failure domain and v that of a machine. Given the states of the failure domains, the members are
# independent. The storage is solved as a Markov chain, because a hall that returns may have to wait for newer
# data in the other hall.
#
# Exact expected downtime per year (leader elections, which would add seconds, are not modeled):
#   three-members: 7.36 s
#   five-members: 666 ms
#   storage: 112 ms
#
# Answer (95 % intervals of quorate run):
#   three-members: available 99.99997688 % (99.99997653 to 99.99997715 %)
#   five-members: available 99.999997908 % (99.999997862 to 99.999997953 %)
#   storage: available 99.9999996444 % (99.9999996403 to 99.9999996486 %)
title: Quorums across two failure domains and a witness site
horizon: 50y
domains:
  # Each hall includes its power and network. The failure rate is an assumption, as in
  # openshift-foundation.yaml.
  hall: {kind: room, count: 2, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
  # A rented rack or a branch office. The failure rate is an assumption.
  small-site: {failures: {outage: {mtbf: 2y, repair: {median: 1h, p95: 8h}}}}
clusters:
  # The quorum members are machines with two failure modes: crashes that last a few minutes, and hardware
  # failures that take about a day to repair.
  three-members:
    platform: plain
    hosts:
      first: {in: hall-1, failures: hypervisor-host-default}
      second: {in: hall-2, failures: hypervisor-host-default}
      arbiter: {in: small-site, failures: hypervisor-host-default}
  five-members:
    platform: plain
    hosts:
      first: {count: 2, in: hall-1, failures: hypervisor-host-default}
      second: {count: 2, in: hall-2, failures: hypervisor-host-default}
      arbiter: {in: small-site, failures: hypervisor-host-default}
  # The storage hosts fail only when their failure domain does, which isolates the effect of the layout. I/O
  # continues without a pause when a replica or witness is lost. A replica that returns is up to date
  # immediately if another up-to-date replica is available.
  storage:
    platform: plain
    storage: {replicated: {copies: 2, witness: small-site, restore: 1d}}
    hosts: {at-1: {in: hall-1}, at-2: {in: hall-2}}
    instances: {data: {count: 2, apart: host}}
services:
  three-members: {needs: 2 of three-members}
  five-members: {needs: 3 of five-members}
  storage: {needs: 1 of data}
