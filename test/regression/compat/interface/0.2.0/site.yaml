# Three hosts in two racks, with a price and a variant. The name differs from that of the file.
title: Three hosts in two racks
domains:
  rack: {count: 2, failures: {outage: {mtbf: 100d, mttr: 2h}}}
clusters:
  site:
    platform: plain
    hosts: {host: {count: 3, in: rack, failures: {failure: {mtbf: 1000h, mttr: 100h}}}}
    cost: {servers: 9 kEUR}
services:
  two: {needs: 2 of site, objective: 99.999%, downtime: 100 EUR/h}
  all: {needs: 3 of site}
variants:
  faster: {clusters.site.hosts.host.failures.failure.mttr: 10h}
