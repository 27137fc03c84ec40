# Three hosts in two racks, with a price and a variant. The name differs from that of the file.
name: trio
title: Three hosts in two racks
horizon: 1y
replications: 6

domains:
  rack: {level: rack, count: 2, failures: {outage: {mtbf: 100d, mttr: 2h}}}

clusters:
  site:
    platform: plain
    hosts:
      count: 3
      in: [rack]
      failures:
        failure: {mtbf: 1000h, mttr: 100h}

services:
  two:
    objective: 99.999%
    requires: [{hosts: site, atLeast: 2}]
  all:
    requires: [{hosts: site, atLeast: 3}]

cost:
  period: 1y
  items:
    servers: {amount: 9 kEUR}
  downtime:
    two: 100 EUR/h

variants:
  faster:
    clusters.site.hosts.failures.failure.mttr: 10h
