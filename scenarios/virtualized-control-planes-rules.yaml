# yaml-language-server: $schema=schema.json
#
# One OpenShift Virtualization hosting cluster runs the control plane VMs of four target clusters, each with
# a different placement rule across racks: required anti-affinity (`required`), preferred anti-affinity
# (`preferred`), a topology spread constraint with a maximum skew of 1 (`spread`), and a node selector for
# one rack on each VM (`pinned`). The first three follow "Understanding virtualized control planes". Five
# nodes in three racks run the VMs, so the third rack has only one. The workers of the target clusters and the
# shared storage are not modeled.
#
# Question: Which placement rule protects a control plane best?
#
# Result:
# - With `required`, a member whose rack fails waits for the rack to return, and the other two continue
#   without redundancy. No member can migrate, because its own pod excludes its rack and the other racks are
#   taken. Every patch rollout therefore skips their three nodes.
# - With `preferred`, a failure or a live migration moves a member to a rack that already holds another. The
#   descheduler does not move it back. That rack is then a single point of failure, and the downtime is dozens
#   of times that of `required`.
# - `spread` is no better, although it is strict. The scheduler counts the old pod of a migrating member, so
#   all racks tie.
# - `pinned` keeps the members apart, and lets each migrate within its rack. It loses about a second a year.
#
# Answer (95 % intervals of quorate run):
#   required-api: available 99.9999978 % (99.9999940 to 99.9999982 %)
#   preferred-api: available 99.99987 % (99.99980 to 99.99991 %)
#   spread-api: available 99.99987 % (99.99970 to 99.99991 %)
#   pinned-api: available 99.9999981 % (99.9999944 to 99.9999984 %)
#   hosting-management: available 99.9999899 % (99.9999875 to 99.9999915 %)
title: Required and preferred anti-affinity, and topology spread
domains:
  rack: {count: 3}
people:
  engineers: {count: 2}
clusters:
  hosting:
    platform: openshift
    management: hosting-management
    recovery: self-remediation
    hosts:
      controller: {count: 3, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}
      compute: {count: 5, cpu: 32, memory: 256GiB, network: 25Gbps, in: rack}
    instances:
      required: {count: 3, cpu: 8, memory: 32GB, priority: high, apart: rack, in: compute}
      preferred: {count: 3, cpu: 8, memory: 32GB, priority: high, spread: rack, in: compute}
      spread:
        count: 3
        cpu: 8
        memory: 32GB
        priority: high
        spread: {over: rack, skew: 1, strict: true}
        in: compute
      pinned: {count: 3, cpu: 8, memory: 32GB, priority: high, spread: {over: rack, pinned: true}, in: compute}
changes:
  patches: {to: hosting, every: 30d}
services:
  required-api: {quorum: {required: required}, election-timeout: 1s, objective: 99.95%}
  preferred-api: {quorum: {preferred: preferred}, election-timeout: 1s, objective: 99.95%}
  spread-api: {quorum: {spread: spread}, election-timeout: 1s, objective: 99.95%}
  pinned-api: {quorum: {pinned: pinned}, election-timeout: 1s, objective: 99.95%}
  hosting-management: {quorum: {hosting-etcd: controller}}
