# In the language of 0.1.0, for `quorate convert`.
name: shop
domains:
  hall: {level: hall, count: 2, failures: {outage: {mtbf: 7y, mttr: 3h}}}
  rack: {level: rack, count: 4, in: [hall], failures: {outage: {mtbf: 25y, repair: {uniform: {min: 1h, max: 6h}}}}}
clusters:
  prod:
    platform: vsphere
    hosts: {count: 4, cores: 16, memory: 128GiB, in: [rack], failures: {crash: {mtbf: 1y, mttr: 10m}}}
    instances:
      control-plane: {count: 3, cpu: 4, memory: 16GB}
      worker: {count: 6, cpu: 4, memory: 16GB}
    rules: {apart: {separate: [control-plane]}, halls: {separate: [worker], over: rack, strength: should}}
    maintenance: {every: 30d, work: 1h}
    rebalancing: {enabled: true, threshold: 2}
  store:
    platform: plain
    hosts: {groups: {left: {count: 2, in: [hall-1]}, right: {count: 1, in: [hall-2]}}}
crews:
  engineers: {size: 2}
quorums:
  etcd: {members: {instances: control-plane}}
services:
  api: {objective: 99.9%, requires: [{quorum: etcd}]}
  files: {requires: [{hosts: store, atLeast: 2}]}
  capacity: {requires: [{instances: worker, atLeast: 80%}]}
script: [{at: 1h, fail: rack-1}]
variants:
  other: {clusters.prod.platform: proxmox, clusters.prod.hosts.count: 6}
