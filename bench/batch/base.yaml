domains:
  rack: {count: 2, failures: {outage: {mtbf: 5y, repair: 4h}}}
clusters:
  prod:
    platform: vsphere
    storage: shared
    hosts:
      hv: {count: 12, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}
    instances:
      etcd: {count: 3, cpu: 4, memory: 16GiB, apart: host, spread: rack}
      worker: {count: 30, cpu: 8, memory: 64GiB, spread: rack, demand: 20%..60%}
changes:
  patching: {to: prod, every: 30d}
services:
  api: {quorum: {etcd: etcd}, objective: 99.99%}
  capacity: {needs: 60% of worker, objective: 99.95%}
