title: Checkout on two data centres and a witness (vSphere metro cluster)
domains:
  site: {count: 2}
  witness-site: {failures: {outage: {mtbf: 2y, repair: {median: 2h, p95: 8h}}}}
  rack: {count: 4, in: site, needs: 1 of switch}
  switch: {count: 8, in: rack}
  array: {count: 2, in: site, cost: 400 kEUR/5y}
people:
  sre: {count: 2, hours: Mon..Fri 08:00..18:00, response: 10m, onCall: {median: 30m, p95: 2h}}
clusters:
  prod:
    platform: vsphere
    hosts:
      esx: {count: 24, cpu: 32, memory: 512GiB, network: 25Gbps, in: rack, needs: 1 of array-1 + array-2, cost: 17 kEUR/y}
    instances:
      shop-cp: {count: 3, cpu: 4, memory: 16GiB, priority: high, apart: host, spread: site, failures: software-default}
      data-cp: {count: 3, cpu: 4, memory: 16GiB, priority: high, apart: host, spread: site, failures: software-default}
      tools-cp: {count: 3, cpu: 4, memory: 16GiB, apart: host, spread: site, failures: software-default}
      shop-worker: {count: 12, cpu: 16, memory: 64GiB, spread: site, failures: software-default}
      tools-worker: {count: 36, cpu: 16, memory: 96GiB, priority: low}
      pg: {count: 3, cpu: 16, memory: 128GiB, priority: high, apart: host, spread: site, failures: software-default}
      broker: {count: 3, cpu: 8, memory: 64GiB, priority: high, apart: host, spread: site, failures: software-default}
  shop:
    platform: kubevirt
    management: shop-api
    recovery: reschedule
    eviction: restart
    hosts: {node: {instances: prod/shop-worker, reserved: {cpu: 1, memory: 2GB}}}
    instances:
      checkout-pod: {count: 6, cpu: 2, memory: 4GiB, start: 20s..40s, spread: host}
changes:
  esxi-patches: {to: prod, every: 90d, hours: Mon..Fri 22:00..04:00}
  node-upgrades: {to: shop, every: 30d, hours: Tue..Thu 10:00..16:00}
  releases: {to: checkout, every: 7d, hours: Tue..Thu 10:00..16:00, failures: {bad: {chance: 2%, noticed: 5m, repair: {median: 15m, p95: 1h}}}}
services:
  shop-api: {quorum: {shop-etcd: shop-cp}}
  data-api: {quorum: {data-etcd: data-cp}}
  postgres: {quorum: {patroni: pg}, needs: data-api}
  kafka: {quorum: {kraft: broker}}
  checkout: {needs: [4 of checkout-pod, postgres, kafka], objective: 99.95%, downtime: 60 kEUR/h}
