# yaml-language-server: $schema=schema.json
#
# Databases use a fast datastore, and logs use a separate bulk datastore. When the logs exhaust the capacity
# or I/O queues of their datastore, every VM on it stalls. This design avoids the common mistake "No storage
# tiering" in "Module 5.1: Private Cloud Platforms".
#
# Question: How much database downtime does tiering prevent, compared with no-storage-tiering.yaml?
#
# Result: The databases are down for minutes per year, a reduction by a factor of about 30. The downtime of
# the logging service is about the same.
#
# Answer (95 % intervals of quorate run):
#   database: available 99.998555 % (99.998525 to 99.998583 %)
#   worker-capacity: available 99.997809 % (99.997771 to 99.997849 %)
#   logging: available 99.9548 % (99.9510 to 99.9577 %)
title: Storage tiering
# The databases are on NVMe and the logs are on bulk disks. The logs can still fill their own datastore.
domains:
  fast-array: {failures: {from: none, fault: {mtbf: 10y, repair: {median: 30m, p95: 3h}}}}
  bulk-array:
    failures:
      from: none
      fault: {mtbf: 10y, repair: {median: 30m, p95: 3h}}
      log-flood: {mtbf: 90d, repair: {median: 20m, p95: 2h}}
people:
  engineers: {count: 2}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 8, cpu: 32, memory: 512GiB, network: 25Gbps}}
    instances:
      database: {count: 3, cpu: 8, memory: 64GB, priority: high, storage: fast-array, apart: host}
      logging: {count: 3, cpu: 8, memory: 32GB, priority: low, storage: bulk-array}
      worker: {count: 12, cpu: 8, memory: 32GB, storage: fast-array}
services:
  database: {quorum: {database-majority: database}, election-timeout: 1s, objective: 99.95%}
  worker-capacity: {needs: 80% of worker}
  logging: {needs: 2 of logging}
