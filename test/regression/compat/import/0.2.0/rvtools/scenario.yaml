# A user's overlay, which refers to the clusters, groups, hosts and services that 0.2.0 named.
include: estate.yaml
horizon: 1d
only: script
domains:
  rack: {count: 2}
clusters:
  prod-cluster-01:
    hosts:
      host-32x256: {in: {rack-1: [esx1, esx2]}}
      host-32x512: {in: {rack-2: esx3}}
    instances:
      vm-2x8-high: {priority: highest}
services:
  prod-cluster-01-vms: {objective: 99.9%}
  zürich-test-vms: none
  database: {needs: 1 of prod-cluster-01/sql-nodes_1}
  lab: {needs: zürich-test/vm-1x2-no-ha}
script:
  - {at: 1h, fail: prod-cluster-01/sql-nodes_1, for: 2h}
