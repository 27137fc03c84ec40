# Drains recorded with kubectl on a Kubernetes 1.34.3 control plane, with stand-ins for the kubelets and a timeout of 40 s.
# drain-exports.json.gz has the export taken before each. The states named "random" were drawn from seeds.
# Each workload has its ready pods before the drain, at their fewest, and at the end.
# "strands" says that more pods were Pending at the end than before, and "interrupts" that a workload other than a Job lost all ready pods.
# random-17 was watched for 30 s after its last change, because a Job waits before it replaces evicted pods.
all-crashing: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {web: [0, 0, 0]}}
always-allow: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {gateway: [0, 0, 1]}}
bare-pod: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {web: [3, 3, 3], debug: [1, 1, 1]}}
budget-zero: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {gateway: [1, 1, 1], web: [3, 2, 3]}}
cordoned-spare: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {web: [3, 2, 2]}}
crashloop-elsewhere: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {web: [2, 2, 2]}}
gpu: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {inference: [1, 0, 0], trainer: [1, 1, 1]}}
host-port: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {edge: [3, 2, 2]}}
job-holds-room: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {api: [1, 0, 0], report: [2, 2, 2]}}
local-volume: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {store: [1, 0, 0]}}
max-pods: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {api: [1, 0, 0], web: [6, 6, 6]}}
no-memory: {drain: [worker-1], finishes: false, strands: true, interrupts: false, ready: {api: [6, 5, 5]}}
not-ready-node: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {web: [2, 2, 2]}}
ok-single-emptydir: {drain: [worker-1], finishes: true, strands: false, interrupts: true, ready: {wiki: [1, 0, 1], web: [2, 2, 2]}}
ok-spread: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {web: [3, 2, 3]}}
ok-two-nodes: {drain: [worker-1, worker-2], finishes: true, strands: false, interrupts: false, ready: {web: [4, 3, 4]}}
ok-two-on-node: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {web: [3, 2, 3]}}
ok-zonal-volume: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {store: [2, 1, 2]}}
pending-replica: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {web: [3, 3, 3]}}
pod-affinity: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {store: [1, 0, 0], indexer: [1, 0, 0]}}
preemption: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {api: [1, 0, 1], reports: [1, 0, 0]}}
two-budgets: {drain: [worker-1], finishes: false, strands: false, interrupts: false, ready: {web: [3, 3, 3]}}
random-01: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [3, 2, 2], app1: [1, 1, 1], app2: [3, 1, 3], app3: [4, 3, 4]}}
random-02: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {app0: [2, 1, 2], app1: [1, 1, 1], app2: [4, 3, 4], app3: [4, 3, 4]}}
random-03: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {app0: [3, 1, 3], app1: [4, 4, 4], app2: [2, 1, 2], app3: [4, 4, 4]}}
random-04: {drain: [worker-1, worker-2], finishes: true, strands: true, interrupts: false, ready: {app0: [2, 2, 2], app1: [3, 2, 2], app2: [3, 2, 3]}}
random-05: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [4, 3, 3], app1: [4, 3, 3], app2: [4, 3, 3]}}
random-06: {drain: [worker-1, worker-2], finishes: false, strands: true, interrupts: false, ready: {app0: [4, 3, 3], app1: [2, 2, 2], app2: [4, 4, 4]}}
random-07: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [3, 2, 2], app1: [3, 2, 2], app2: [3, 2, 2]}}
random-08: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [4, 2, 4], app1: [2, 2, 2], app2: [2, 1, 1]}}
random-09: {drain: [worker-1, worker-2], finishes: true, strands: false, interrupts: false, ready: {app0: [2, 1, 2], app1: [4, 3, 4], app2: [2, 1, 2]}}
random-10: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [4, 3, 4], app1: [3, 2, 2], app2: [3, 2, 2], app3: [2, 1, 1], app4: [4, 3, 3]}}
random-11: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {app0: [1, 1, 1], app1: [4, 3, 4], app2: [2, 2, 2]}}
random-12: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {app0: [2, 0, 0], app1: [4, 3, 4], app2: [2, 2, 2], app3: [3, 3, 3], app4: [3, 3, 3]}}
random-13: {drain: [worker-1], finishes: true, strands: true, interrupts: true, ready: {app0: [2, 1, 2], app1: [4, 3, 4], app2: [4, 4, 4], app3: [1, 0, 0]}}
random-14: {drain: [worker-1, worker-2], finishes: true, strands: true, interrupts: false, ready: {app0: [3, 2, 3], app1: [3, 2, 2], app2: [2, 1, 1], app3: [2, 2, 2], app4: [4, 2, 4]}}
random-15: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [3, 2, 3], app1: [3, 2, 2], app2: [3, 1, 3], app3: [2, 1, 1]}}
random-16: {drain: [worker-1], finishes: false, strands: true, interrupts: false, ready: {app0: [3, 2, 2], app1: [3, 2, 4], app2: [2, 2, 2]}}
random-17: {drain: [worker-1], finishes: true, strands: false, interrupts: false, ready: {app0: [1, 1, 1], app1: [4, 3, 4], app2: [2, 0, 2], app3: [2, 2, 2], app4: [2, 2, 2]}}
random-18: {drain: [worker-1, worker-2], finishes: false, strands: true, interrupts: false, ready: {app0: [4, 2, 2], app1: [4, 3, 3]}}
random-19: {drain: [worker-1, worker-2], finishes: false, strands: false, interrupts: false, ready: {app0: [2, 2, 2], app1: [3, 2, 3], app2: [1, 1, 1]}}
random-20: {drain: [worker-1], finishes: true, strands: true, interrupts: false, ready: {app0: [4, 3, 4], app1: [2, 1, 2], app2: [2, 1, 1], app3: [4, 4, 4]}}
