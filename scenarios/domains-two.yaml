# yaml-language-server: $schema=schema.json
#
# What two failure domains cost: three voters as 2 + 1, five as 3 + 2, and data in two halls with the third piece, which only
# votes, in one of the halls. Whatever is counted by majority goes with the hall that has the majority: two halls are no
# better than one, and nearly all of the downtime is the outages of hall-1. The other files that begin with domains- have
# the same voters and storage over more places:
#
#     quorate run scenarios/domains-*.yaml
#
# With u of a hall and v of a machine as shares of the time: u + (1-u) (u (1 - (1-v)^2) + (1-u) (3 v^2 - 2 v^3)) for the three
# voters, and u for the storage, which is down while hall-1 is.
#
# Exact downtime a year (elections, seconds a year, are left out for its sake):
#   three-members: 6.76 min
#   five-members: 6.67 min
#   storage: 6.67 min
#
# Answer (95 % intervals of quorate run):
#   three-members: available 99.9987152 % (99.9987121 to 99.9987181 %)
#   five-members: available 99.9987302 % (99.9987280 to 99.9987323 %)
#   storage: available 99.9987311 % (99.9987290 to 99.9987332 %)
title: Majorities over two failure domains
horizon: 50y
domains:
  # A hall with its power and network. Assumption, as in openshift-foundation.yaml.
  hall: {kind: room, count: 2, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
clusters:
  # Machines that vote: crashes of a few minutes, and hardware that is replaced in a day.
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
  # A machine in each place that fails only with it, so that the places show. I/O goes on at once without a lost piece, and a
  # piece that is back is current at once if another is.
  storage:
    platform: plain
    storage: {replicated: {copies: 2, witness: arbiter, rebuild: 1d}}
    hosts: {at-1: {in: hall-1}, at-2: {in: hall-2}, arbiter: {in: hall-1}}
    instances: {data: {count: 2, apart: host}}
services:
  three-members: {needs: 2 of three-members}
  five-members: {needs: 3 of five-members}
  storage: {needs: 1 of data}
