# yaml-language-server: $schema=schema.json
#
# A database VM runs in five designs. Every site has the same two hosts and one array, and every design has
# the same daily backup and the same responders. All prices and failure rates are assumptions.
#
# Question: What do a second site, a witness and a third site each buy?
#
#     quorate compare scenarios/two-sites.yaml --replications 20
#
# Result: A second site prevents the week of downtime and the restore that follow a fire. Without a witness,
# and with asynchronous replication, responders must still act when site-1 or its array fails, so both designs
# miss the RTO. The witness meets both objectives at the lowest total cost. A third site saves only seconds.
# docs/guides/disaster-recovery.md explains the figures.
#
# Answer (95 % intervals of quorate run):
#   orders: available 99.998467 % (99.998439 to 99.998489 %)
#   one-site/orders: available 99.98469 % (99.98460 to 99.98478 %)
#   witness/orders: available 99.999854 % (99.999832 to 99.999861 %)
#   asynchronous/orders: available 99.998475 % (99.998450 to 99.998493 %)
#   three-sites/orders: available 99.9999237 % (99.9999230 to 99.9999245 %)
#   three-sites/etcd: available 99.9999858 % (99.9999851 to 99.9999864 %)
title: A database in one, two and three sites
people:
  operators: {count: 2, hours: Mon..Fri 08:00..18:00, response: 10m, onCall: {median: 30m, p95: 2h}}
domains:
  site:
    count: 2
    cost: 40 kEUR/y
    failures:
      outage: {mtbf: 20y, repair: {median: 4h, p95: 24h}}
      fire: {mtbf: 200y, effect: destroyed, repair: 7d}
  link: {between: site, cost: 20 kEUR/y}
  array: {per: site, cost: 100 kEUR/5y}
clusters:
  # The baseline stretches one cluster over both sites, on mirrored arrays without a witness.
  prod:
    platform: vsphere
    # vCenter and DRS are left out, because HA restarts do not need them.
    management: none
    rebalancing: none
    storage: {mirrored: {preferred: site-1}}
    hosts: {esx: {count: 2, per: site, cost: 10 kEUR/y}}
    instances: {db: {in: {esx-01: 1}}}
services:
  orders:
    needs: db
    backup: {every: 1d, restore: 4h}
    objective: [{rto: 1h}, {rpo: 15m, years: 99.9%}]
    downtime: 100 kEUR/h
variants:
  one-site:
    domains.site.count: 1
    domains.link: null
    clusters.prod.storage: array
  # The witness is in an office that fails ten times as often as a site.
  witness:
    domains.office: {cost: 3 kEUR/y, failures: {outage: {mtbf: 2y}}}
    domains.office-link: {between: [site, office], cost: 1 kEUR/y}
    clusters.prod.storage.mirrored.witness: office
  # Each site has its own cluster. The standby receives the changes every 5 minutes, and people promote it.
  asynchronous:
    clusters.prod: &first
      {platform: vsphere, management: none, rebalancing: none, storage: array-1, instances: {db: {}},
       hosts: {esx: {count: 2, in: site-1, cost: 10 kEUR/y}}}
    clusters.second: &second
      {platform: vsphere, management: none, rebalancing: none, storage: array-2, instances: {db: {}},
       hosts: {esx: {count: 2, in: site-2, cost: 10 kEUR/y}}}
    services.orders.needs: null
    services.orders.primary: [prod/db, second/db]
    services.orders.replication: {every: 5m}
    services.orders.failover: {by: operators, takes: 15m..1h, fails: 10%}
  # Each site has a synchronous copy and an etcd member, as with Patroni, and a link to each other site.
  three-sites:
    domains.site.count: 3
    clusters.prod: *first
    clusters.second: *second
    clusters.third:
      {platform: vsphere, management: none, rebalancing: none, storage: array-3, instances: {db: {}},
       hosts: {esx: {count: 2, in: site-3, cost: 10 kEUR/y}}}
    services.etcd: {quorum: {etcd: [prod/db, second/db, third/db]}}
    services.orders.needs: null
    services.orders.primary: [prod/db, second/db, third/db]
    services.orders.replication: synchronous
    services.orders.failover: {needs: etcd}
