# yaml-language-server: $schema=schema.json
#
# Software aging in a hypervisor and its guest, with three ways to restart the hypervisor before it fails:
# shut the guest down (cold, the baseline), suspend it (`warm`), or live-migrate it (`migrate`). The model is
# from Machida, Kim and Trivedi, "Modeling and analysis of software rejuvenation in a server virtualized
# system with live VM migration", Performance Evaluation 70, 2013.
#
# Assumptions: The times are those assumed by Nguyen, Kim and Park (The Scientific World Journal, 2014, table
# 3). Real machines fail about a hundredth as often. Hardware and storage failures are not modeled, and
# restarts follow a fixed schedule.
#
# Question: Which method and schedule of rejuvenation gives the least downtime?
#
#     quorate compare scenarios/rejuvenation.yaml
#
# Result: Live migration has the highest estimated availability. Restarting the guest every 6 h
# (`guests-too-often`) is worse than no rejuvenation at all (`never`).
#
# Answer (95 % intervals of quorate run):
#   guest: available 99.719 % (99.706 to 99.731 %)
#     infrastructure only 99.854 % (99.843 to 99.864 %)
#   warm/guest: available 99.720 % (99.708 to 99.732 %)
#     infrastructure only 99.860 % (99.849 to 99.870 %)
#   migrate/guest: available 99.743 % (99.732 to 99.753 %)
#     infrastructure only 99.883 % (99.874 to 99.891 %)
#   guests-too-often/guest: available 99.546 % (99.529 to 99.563 %)
#     infrastructure only 99.860 % (99.843 to 99.875 %)
#   never/guest: available 99.577 % (99.561 to 99.592 %)
#     infrastructure only 99.817 % (99.804 to 99.829 %)
title: Rejuvenation of a hypervisor and its guest
clusters:
  prod:
    platform: vsphere
    management: none
    recovery: {none: {autostart: true}}
    rebalancing: none
    migration: none
    spare: 0
    hosts:
      host:
        count: 2
        failures:
          from: none
          ageing: {lifetime: {exponential: 30d}, after: {exponential: 7d}, mttr: 65m, renewed: restart}
          other: {mtbf: 2654h, mttr: 100m}
    instances:
      vm:
        start: 30s
        failures:
          stuck: none
          ageing: {lifetime: {exponential: 7d}, after: {exponential: 3d}, mttr: 35m}
          other: {mtbf: 2893h, mttr: 30m}
changes:
  hypervisors: {to: prod, every: 7d, first: 7d, takes: 2m, blocked: power-off}
  guests: {to: vm, every: 1d, takes: 30s}
services:
  guest: {needs: vm}
variants:
  # A suspended guest resumes almost immediately, but its age is not reset.
  warm:
    clusters.prod.instances.vm.start: 1s
    clusters.prod.instances.vm.failures.ageing.renewed: guests
    changes.guests.takes: 59s
  migrate: {clusters.prod.migration: null}
  guests-too-often: {changes.guests.every: 6h}
  never: {changes: null}
