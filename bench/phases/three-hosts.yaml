# The vSphere starter, reduced to three hosts.
platformSoftware: true
domains:
  site: {failures: uptime-survey-2024}
  uplink: {failures: network-2011}
  rack: {count: 3, in: site, needs: switch}
  switch: {count: 3, in: rack}
  array: {in: site}
clusters:
  prod:
    platform: vsphere
    storage: array
    hosts: {host: {count: 3, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack}}
    instances:
      control-plane: {count: 3, cpu: 8, memory: 16GB, priority: high, apart: host, failures: software-default}
      worker: {count: 6, cpu: 8, memory: 32GB, failures: software-default}
people: {engineers: {count: 2, hours: Mon..Fri 08:00..18:00, response: 10m, onCall: {median: 30m, p95: 4h}}}
changes:
  patches: {to: prod, every: 30d, hours: Mon..Fri 22:00..04:00}
  upgrades: {to: kubernetes-api, every: 14d, hours: Tue..Thu 10:00..16:00, failures: software-default}
services:
  kubernetes-api: {quorum: {etcd: control-plane}, needs: uplink, objective: 99.9%, failures: software-default}
  capacity: {needs: [80% of worker, uplink]}
