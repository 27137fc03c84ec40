# yaml-language-server: $schema=schema.json
#
# A Kubernetes platform on VMware vSphere as in "Reference Architecture: Hypervisor" of openCenter: HA with one host
# reserved by admission control, DRS fully automated at threshold 3, EVC at the lowest CPU generation, resource pools
# with the shares and reservations of that document, three control-plane VMs on separate hosts with a stacked etcd,
# patching one host at a time while VMs migrate to the others.
#
# The document does not say how many hosts there are or where they stand; taken here: 20 ESXi hosts in 4 racks, two
# power feeds of which a host needs one, a top-of-rack switch per rack, and one external storage array.
# `quorate explain` tells for every number whether it is set here, a default of vSphere, or an assumption.
#
# Answer (95 % intervals of quorate run):
#   kubernetes-api: available 99.9552 % (99.9535 to 99.9569 %)
#     infrastructure alone 99.99782 % (99.99773 to 99.99790 %)
#   worker-capacity: available 99.9476 % (99.9453 to 99.9499 %)
#     infrastructure alone 99.99366 % (99.99351 to 99.99378 %)
#   management-plane: available 99.99580 % (99.99568 to 99.99592 %)
#     infrastructure alone 99.99699 % (99.99687 to 99.99710 %)
title: openCenter reference architecture on vSphere
# Some five years between feed failures, an hour to a working day to repair: an assumption to be replaced by the
# site's own record.
domains:
  feed: {count: 2}
  # 20 rack failures a year among some 50 racks, 1 to 6 h (Dean, LADIS 2009), are those of a large young cluster; a
  # rack with few hosts in a managed room is taken to fail ten times less often.
  rack: {count: 4, needs: [1 of feed, tor]}
  # About 5 % of top-of-rack switches fail in a year; short median, long tail (Gill, Jain and Nagappan, SIGCOMM 2011).
  tor: {kind: switch, count: 4, in: rack}
  # A dual-controller array with "five nines": about 5 min a year; assumption.
  array: {}
people:
  # Half an hour by night is what Google agrees with those on call for less urgent systems; the tails are an assumption.
  engineers:
    count: 2
    hours: Mon..Fri 08:00..18:00
    response: {median: 10m, p95: 1h}
    onCall: {median: 30m, p95: 4h}
clusters:
  # Monthly patches, one host after the other.
  prod:
    platform: vsphere
    storage: array
    pools:
      k8s-control-plane: {shares: high, reserved: {cpu: 9.6, memory: 48GB}}
      k8s-workers: {}
      infrastructure: {reserved: {cpu: 1.6, memory: 8GB}}
    hosts: {host: {count: 20, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, pool: k8s-control-plane, priority: high, apart: host, failures: software-default}
      worker: {count: 60, cpu: 8, memory: 32GB, pool: k8s-workers, failures: software-default}
      infrastructure: {count: 6, cpu: 4, memory: 16GB, pool: infrastructure, priority: low}
      # 7 min 40 s from the restart of its VM until vCenter is usable (VMware performance blog, March 2015).
      vcenter: {cpu: 4, memory: 21GB, pool: infrastructure, failures: software-default}
changes:
  patches: {to: prod, every: 30d, hours: Mon..Fri 22:00..04:00}
  # What is known of software is known of whole platforms with a change a week (quorate field-data software-default); here the API
  # and the workers have half each. "only: infrastructure" takes all of it away.
  api-change: {to: kubernetes-api, every: 14d, first: 1d, hours: Tue 10:00..16:00, failures: software-default}
  node-change: {to: worker-capacity, every: 14d, first: 8d, hours: Tue 10:00..16:00, failures: software-default}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, objective: 99.9%, failures: 0.5x software-default}
  worker-capacity: {needs: 80% of worker, failures: 0.5x software-default}
