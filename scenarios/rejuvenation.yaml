# yaml-language-server: $schema=schema.json
#
# Software that ages, and three ways to restart a hypervisor before it fails (Machida, Kim and Trivedi, "Modeling and analysis of
# software rejuvenation in a server virtualized system with live VM migration", Performance Evaluation 70, 2013): its guest is shut
# down (cold), suspended (warm), or migrated. `quorate compare scenarios/rejuvenation.yaml` puts them beside other schedules.
#
# The times are those of Nguyen, Kim and Park (The Scientific World Journal 2014, table 3), who assume them: in the field machines
# fail a hundred times less often. Hardware and storage are left out, and restarts go by the calendar.
#
# Answer (95 % intervals of quorate run):
#   guest: available 99.722 % (99.710 to 99.734 %)
#     infrastructure alone 99.857 % (99.846 to 99.867 %)
#   warm/guest: available 99.722 % (99.708 to 99.734 %)
#     infrastructure alone 99.862 % (99.850 to 99.872 %)
#   migrate/guest: available 99.745 % (99.733 to 99.757 %)
#     infrastructure alone 99.882 % (99.870 to 99.892 %)
#   guests-too-often/guest: available 99.534 % (99.513 to 99.552 %)
#     infrastructure alone 99.851 % (99.833 to 99.867 %)
#   never/guest: available 99.587 % (99.568 to 99.603 %)
#     infrastructure alone 99.831 % (99.816 to 99.843 %)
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
  # It is back at once, and as old as it was.
  warm:
    clusters.prod.instances.vm.start: 1s
    clusters.prod.instances.vm.failures.ageing.renewed: guests
    changes.guests.takes: 59s
  migrate: {clusters.prod.migration: null}
  guests-too-often: {changes.guests.every: 6h}
  never: {changes: null}
