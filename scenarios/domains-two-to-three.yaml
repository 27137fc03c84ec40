# yaml-language-server: $schema=schema.json
#
# A running cluster grows from two failure domains (halls) to three, as in "Red Hat OpenShift Virtualization
# High-Level Design". The foundation cluster, which hosts the control plane, spans three halls from the start.
# The workloads start in two, and are "converted to a three failure-domain model through scaling operations
# rather than redeployment". Here the servers of the third hall join after half a year.
#
# A database runs as three VMs and requires two of them. A topology spread constraint with a maximum skew of 1
# allows the placement 2 + 1. When the third hall joins, 2 + 1 + 0 violates the constraint, and the
# descheduler moves one member.
#
# Question: What is the risk before the expansion, and what does the expansion itself cost?
#
# Result: The expansion costs one live migration, a few minutes after the servers join. The constraint is
# violated during those minutes. Before the expansion, the database is down for the whole of any outage of the
# hall with two members: half of the nodes are then unhealthy, so the node health check does not remediate
# them (minHealthy is 51 %). After the expansion, an outage requires two halls to fail at once, except when
# patching has broken the spread and the descheduler has not yet restored it.
#
# To simulate only the first half of the year, run the following command. For the second half, also add
# `warmUp: 183d` to this file.
#
#     quorate run scenarios/domains-two-to-three.yaml --horizon 182d
#
# Answer (95 % intervals of quorate run):
#   foundation-management: available 99.9999918 % (99.9999902 to 99.9999930 %)
#   hosted-control-plane: available 99.9999918 % (99.9999902 to 99.9999930 %)
#   three-members: available 99.999726 % (99.999710 to 99.999740 %)
title: A database that grows from two failure domains to three
domains:
  # Each hall includes its power and network. The failure rate is an assumption, as in
  # openshift-foundation.yaml.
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
    # Node health check and self node remediation, from the Workload Availability operators.
    recovery: self-remediation
    # The descheduler profiles SoftTopologyAndDuplicates and KubeVirtRelieveAndMigrate correct violations of
    # topology spread constraints, including soft ones.
    rebalancing: {descheduler: {topologySpread: true}}
    hosts:
      in-hall-1: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-1}
      in-hall-2: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-2}
      in-hall-3: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: hall-3, joins: 182d}
    # The disks are on mirrored arrays that all halls can reach, so a member can move to another hall.
    storage: shared
    # The topologySpreadConstraints use ScheduleAnyway, because DoNotSchedule would prevent the members of a
    # failed hall from restarting.
    instances:
      member: {count: 3, cpu: 8, memory: 64GB, priority: high, spread: {over: hall, skew: 1}, apart: host}
      application: {count: 8, cpu: 4, memory: 16GB}
changes:
  patches: {to: workloads, every: 90d, first: 15d}
services:
  foundation-management: {quorum: {foundation-etcd: foundation/controller}}
  # The etcd and API server pods of the hosted control plane run on the foundation cluster and are not
  # modeled.
  hosted-control-plane: {needs: foundation-management}
  three-members: {needs: 2 of workloads/member, objective: 99.99%}
