# yaml-language-server: $schema=schema.json
#
# Five voters over five failure domains, one each, beside three voters and three copies of the data in three of them: what
# five domains add to domains-three.yaml. Of five voters it takes three down at once, whatever the reason, where 2 + 2 + 1 is
# lost with one hall and one machine in another.
#
# Exact downtime a year (elections, seconds a year, are left out for its sake):
#   three-members: 5.61 s
#   five-members: 4.55 ms
#   storage: 15.2 ms
#
# Answer (95 % intervals of quorate run):
#   three-members: available 99.9999822 % (99.9999816 to 99.9999828 %)
#   five-members: available 99.9999999856 % (99.9999999848 to 99.9999999863 %)
#   storage: available 99.9999999530 % (99.9999999512 to 99.9999999547 %)
title: Majorities over five failure domains
horizon: 50y
domains:
  # A hall with its power and network. Assumption, as in openshift-foundation.yaml.
  hall: {kind: room, count: 5, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
clusters:
  # Machines that vote: crashes of a few minutes, and hardware that is replaced in a day.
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
  # A machine in each place that fails only with it, so that the places show. I/O goes on at once without a lost piece, and a
  # piece that is back is current at once if another is.
  storage:
    platform: plain
    storage: {replicated: {copies: 3, rebuild: 1d}}
    hosts: {at-1: {in: hall-1}, at-2: {in: hall-2}, at-3: {in: hall-3}}
    instances: {data: {count: 3, apart: host}}
services:
  three-members: {needs: 2 of three-members}
  five-members: {needs: 3 of five-members}
  storage: {needs: 1 of data}
