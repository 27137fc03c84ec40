# yaml-language-server: $schema=schema.json
#
# Forty stores share one vCenter and one pipeline of upgrades. A small store has two vSAN hosts with a witness
# in the hub. A large store has three Harvester hosts and a UPS. All rates and prices are assumptions.
# Answer (95 % intervals of quorate run):
#   vcenter: available 99.99880 % (99.99862 to 99.99896 %)
#   payments: available 99.99894 % (99.99877 to 99.99908 %)
#   store-1: available 99.921 % (99.888 to 99.945 %)
#   management-plane-1: available 99.965 % (99.950 to 99.976 %)
#   vcenter-from-small-1: available 99.9789 % (99.9770 to 99.9806 %)
title: A fleet of 40 stores
people:
  noc: {count: 2, response: 15m}
  tech: {per: region, hours: Mon..Sat 08:00..18:00, response: 4h}
domains:
  hub: {kind: room}
  region: {kind: zone, count: 4, failures: none}
  small: {kind: site, per: region, count: 8, needs: mains, failures: none}
  large: {kind: site, per: region, count: 2, needs: 1 of mains + ups, failures: none}
  ups: {kind: battery, per: large, lasts: 30m}
  mains:
    kind: feed
    per: site
    failures:
      outage: {mtbf: {unknown: 60d..180d}, repair: 10m..1h}
      storm: {mtbf: never, repair: 2h..12h}
  wan: {between: [hub, site]}
hazards:
  storm: {per: region, mtbf: 2y, fail: mains, mode: storm, chance: 50%}
clusters:
  core:
    platform: vsphere
    management: vcenter
    hosts: {node: {count: 4, in: hub}}
    instances: {vc: {}, pay: {count: 2, apart: host}}
  pair:
    per: small
    platform: vsphere
    management: vcenter
    spare: 0
    storage: {vsan: {witness: hub}}
    hosts: {host: {count: 2, failures: &parts {hardware: {mtbf: 5y, repair: 2d, by: tech}}}}
    instances: {pos: {}}
  trio:
    per: large
    platform: harvester
    hosts: {host: {count: 3, failures: *parts}}
    instances: {pos: {}}
changes:
  upgrade:
    to: [pair-1 + trio-1, 25% of pair + trio, pair + trio]
    every: 30d
    pause: 1d
    failures: {bug: {chance: 5%, noticed: 1h, repair: 2h}}
services:
  vcenter: {needs: vc}
  payments: {needs: 1 of pay}
  store: {per: site, needs: pos, calls: {payments: required}, downtime: 1 kEUR/h}
