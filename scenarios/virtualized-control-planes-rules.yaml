# yaml-language-server: $schema=schema.json
#
# Three ways to keep the control-plane VMs of a target cluster apart, side by side on one hosting cluster with OpenShift
# Virtualization: required anti-affinity over racks (`required`), preferred (`preferred`), and a topology spread with
# a skew of one at most (`spread`). Five nodes for VMs in three racks, as in "Understanding virtualized control planes": the
# third rack has one. The workers of the targets are elsewhere, and storage that takes all targets at once is left out.
#
# Required: a member whose rack is gone waits for it, its two neighbours go on, and there is no redundancy until then.
# Preferred: it goes to another rack and shares it with a second member, and when the rack is back nobody moves it
# back (the descheduler repairs required rules only). One round of patches is enough: the only node of the third rack is
# emptied into the others. So two members are in one rack for most of the year, as the report says ("share of the time in
# which a placement rule is broken"), and that rack or node then takes the majority: some forty times the downtime of
# required, which pays otherwise: its node in the third rack cannot be emptied and is left out of every round. A topology
# spread with a skew of one is, for three members over three racks, the same as required.
#
# Answer (95 % intervals of quorate run):
#   required-api: available 99.999997854 % (99.999997835 to 99.999997872 %)
#   preferred-api: available 99.999922 % (99.999914 to 99.999925 %)
#   spread-api: available 99.999997851 % (99.999997833 to 99.999997869 %)
#   hosting-management: available 99.99999073 % (99.99999061 to 99.99999086 %)
title: Control-plane VMs kept apart as required, as preferred, as spread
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
changes:
  patches: {to: hosting, every: 30d}
services:
  required-api: {quorum: {required: required}, objective: 99.95%}
  preferred-api: {quorum: {preferred: preferred}, objective: 99.95%}
  spread-api: {quorum: {spread: spread}, objective: 99.95%}
  hosting-management: {quorum: {hosting-etcd: controller}}
