# yaml-language-server: $schema=schema.json
#
# From two failure domains to three while everything runs, after "Red Hat OpenShift Virtualization High-Level Design": the
# foundation cluster with the hosted control plane has three halls from the beginning, workloads have two, and are
# "converted to a three failure-domain model through scaling operations rather than redeployment". Here a third hall's
# servers join after half of the year. Three members of a database that needs two of them run as VMs, spread over halls as
# far as that goes: 2 + 1, which maxSkew 1 allows, until the third hall is there, when 2 + 1 + 0 is too uneven, and the
# descheduler moves one of them.
#
# What the change itself costs is one live migration, some minutes after the servers are there: the spread is broken from the
# moment there is a third hall. Before, an outage of the hall with two members stops the database for as long as it lasts:
# half of all nodes are gone then, and the node health check leaves them alone (minHealthy 51 %). Afterwards it takes two
# halls at once. The two halves by themselves:
#
#     quorate run scenarios/domains-two-to-three.yaml --horizon 182d     (before)
#     the same with `warmUp: 183d` in the file                           (after)
#
# Answer (95 % intervals of quorate run):
#   foundation-management: available 99.99999225 % (99.99999208 to 99.99999242 %)
#   hosted-control-plane: available 99.99999225 % (99.99999208 to 99.99999242 %)
#   three-members: available 99.999717 % (99.999711 to 99.999723 %)
title: A database over two failure domains, three from the middle of the year on
# A hall with its power and network. Assumption, as in openshift-foundation.yaml.
domains:
  hall: {kind: room, count: 3, failures: {outage: {mtbf: 20y, repair: {median: 1h, p95: 8h}}}}
people:
  engineers: {count: 2}
clusters:
  foundation:
    platform: openshift
    management: foundation-management
    hosts: {controller: {count: 3, cpu: 32, memory: 256GiB, network: 25Gbps, in: hall}}
  workloads:
    platform: openshift
    management: hosted-control-plane
    # Node health check and self node remediation of the Workload Availability operators.
    recovery: self-remediation
    # The descheduler's profiles SoftTopologyAndDuplicates and KubeVirtRelieveAndMigrate: they mend spreads, soft ones too.
    rebalancing: {descheduler: {topologySpread: true}}
    hosts:
      in-hall-1: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-1}
      in-hall-2: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-2}
      in-hall-3: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-3, joins: 182d}
    # On mirrored arrays that all halls reach, so that a member can go to another hall.
    # topologySpreadConstraints with ScheduleAnyway: DoNotSchedule would keep the members of a lost hall down.
    instances:
      member: {count: 3, cpu: 8, memory: 64GB, priority: high, spread: {over: hall, skew: 1}, apart: host}
      application: {count: 8, cpu: 4, memory: 16GB}
changes:
  patches: {to: workloads, every: 90d, first: 15d}
services:
  foundation-management: {quorum: {foundation-etcd: foundation/controller}}
  # Its own etcd and API pods are on the foundation cluster and left out here.
  hosted-control-plane: {needs: foundation-management}
  three-members: {needs: 2 of workloads/member, objective: 99.99%}
