# yaml-language-server: $schema=schema.json
#
# Databases and logs share one datastore. When the logs exhaust its capacity or its I/O queues, every VM on it
# stalls. The scenario illustrates the common mistake "No storage tiering" in "Module 5.1: Private Cloud
# Platforms".
#
# Question: How much database downtime does the shared datastore cause, compared with storage-tiering.yaml?
#
# Result: The databases stall during every log flood, which adds up to hours per year.
#
# Answer (95 % intervals of quorate run):
#   database: available 99.9579 % (99.9564 to 99.9593 %)
#   worker-capacity: available 99.9291 % (99.9269 to 99.9312 %)
#   logging: available 99.9577 % (99.9563 to 99.9590 %)
title: No storage tiering
domains:
  datastore:
    kind: array
    failures:
      from: none
      fault: {mtbf: 10y, repair: {median: 30m, p95: 3h}}
      # Logs fill the datastore or its queues until an operator intervenes. The rate of four times per year is
      # an assumption.
      log-flood: {mtbf: 90d, repair: {median: 20m, p95: 2h}}
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 8, cpu: 32, memory: 512GiB, network: 25Gbps}}
    instances:
      database: {count: 3, cpu: 8, memory: 64GB, priority: high, storage: datastore, apart: host}
      logging: {count: 3, cpu: 8, memory: 32GB, priority: low, storage: datastore}
      worker: {count: 12, cpu: 8, memory: 32GB, storage: datastore}
services:
  database: {quorum: {database-majority: database}, election-timeout: 1s, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
  logging: {needs: 2 of logging}
