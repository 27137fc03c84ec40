# Recordings of the controllers of KubeVirt 1.9.0 on Kubernetes 1.34.3. Verdicts are model-labelled.
# `scenario` describes a case, whose recording begins at 600 s, and `whatif` is a question about its export.
# `recorded` has the facts that a case checks, with times in seconds from the beginning:
#   down      the downtime of each VM that had any
#   off       the VMs that were still down at the end
#   drained   when the drain of each node finished, if it did
#   migrated  when each VM that migrated had arrived
#   finishes, interrupted, stayDown  the answer that whatif must give
cluster-limit:
  about: Four nodes with three VMs each are drained together.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
      n4: {cpu: 16, memory: 32GiB}
      n5: {cpu: 16, memory: 64GiB}
      n6: {cpu: 16, memory: 64GiB}
    instances:
      n1vm1: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      n1vm2: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      n1vm3: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      n2vm1: {cpu: 2, memory: 4GiB, in: {n2-01: 1}, eviction: migrate}
      n2vm2: {cpu: 2, memory: 4GiB, in: {n2-01: 1}, eviction: migrate}
      n2vm3: {cpu: 2, memory: 4GiB, in: {n2-01: 1}, eviction: migrate}
      n3vm1: {cpu: 2, memory: 4GiB, in: {n3-01: 1}, eviction: migrate}
      n3vm2: {cpu: 2, memory: 4GiB, in: {n3-01: 1}, eviction: migrate}
      n3vm3: {cpu: 2, memory: 4GiB, in: {n3-01: 1}, eviction: migrate}
      n4vm1: {cpu: 2, memory: 4GiB, in: {n4-01: 1}, eviction: migrate}
      n4vm2: {cpu: 2, memory: 4GiB, in: {n4-01: 1}, eviction: migrate}
      n4vm3: {cpu: 2, memory: 4GiB, in: {n4-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    horizon: 830s
    script: [{at: 600s, maintain: [n1, n2, n3, n4], for: 1h}]
  whatif: {drain: [cluster-limit-n1, cluster-limit-n2, cluster-limit-n3, cluster-limit-n4]}
  recorded: {down: {}, 'off': [], drained: {n1: 116, n2: 122, n3: 160, n4: 158}, migrated: [55, 57, 59, 59, 61, 102, 106, 110, 112, 112, 152, 155], finishes: [true, true, true, true], interrupted: [], stayDown: []}
cut-long:
  about: A node cannot reach the API server for 480 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, runStrategy: RerunOnFailure}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1300s
    script: [{at: 600s, fail: n1, effect: isolated, for: 480s}]
  recorded: {down: {always: 26, rerun: 220}, 'off': [rerun], migrated: []}
dead-deleted:
  about: A node dies and its Node object is deleted after 120 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rwo: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, migration: none}
    cluster: {recovery: {people: {delete-node: true}}}
    response: 73s
    horizon: 1440s
    script: [{at: 600s, fail: n1}]
  recorded: {down: {always: 183, rerun: 183, rwo: 544}, 'off': [], migrated: []}
dead-no-room:
  about: A node dies, is tainted after 120 s and returns after 480 s; only one of its two VMs fits elsewhere.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 8GiB}
    instances:
      a: {cpu: 2, memory: 12GiB, in: {n1-01: 1}, eviction: restart}
      b: {cpu: 2, memory: 12GiB, in: {n1-01: 1}, eviction: restart}
      other: {cpu: 2, memory: 12GiB, in: {n2-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 73s
    horizon: 1240s
    script: [{at: 600s, fail: n1, for: 480s}]
  interchangeable: [a, b]
  whatif: {fail: [dead-no-room-n1]}
  recorded: {down: {a: 153, b: 494}, 'off': [], migrated: [], finishes: [], interrupted: [a, b], stayDown: [b]}
dead-preemption:
  about: A node dies and is tainted after 120 s. Its VM has a higher priority class than the VM that fills the other node.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 8GiB}
    instances:
      gold: {cpu: 2, memory: 20GiB, in: {n1-01: 1}, eviction: restart, priority: highest}
      bronze: {cpu: 2, memory: 20GiB, in: {n2-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 73s
    horizon: 1100s
    script: [{at: 600s, fail: n1}]
  whatif: {fail: [dead-preemption-n1]}
  recorded: {down: {bronze: 361, gold: 163}, 'off': [bronze], migrated: [], finishes: [], interrupted: [bronze, gold], stayDown: [bronze]}
dead-tainted:
  about: A node dies and is tainted out of service after 120 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      manual: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, recovery: none}
      once: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, recovery: none}
      rwo: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, migration: none}
    cluster: {recovery: people}
    response: 73s
    horizon: 1000s
    script: [{at: 600s, fail: n1}]
  whatif: {fail: [dead-tainted-n1]}
  recorded: {down: {always: 145, manual: 400, once: 400, rerun: 145, rwo: 147}, 'off': [manual, once], migrated: [], finishes: [], interrupted: [always, manual, once, rerun, rwo], stayDown: [manual, once]}
dead-untouched:
  about: A node dies and nobody acts.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
    cluster: {recovery: none}
    horizon: 1440s
    script: [{at: 600s, fail: n1}]
  recorded: {down: {always: 840, rerun: 840}, 'off': [always, rerun], migrated: []}
drain-apart-live:
  about: Three LiveMigrate VMs must be apart on three nodes, and one node is drained.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      db: {count: 3, apart: host, cpu: 2, memory: 4GiB, in: {n1-01: 1, n2-01: 1, n3-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1300s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-apart-live-n1]}
  recorded: {down: {}, 'off': [], drained: {}, migrated: [], finishes: [false], interrupted: [], stayDown: []}
drain-apart-zones:
  about: Two LiveMigrate VMs must be in different zones. The zone of the drained node has a second, empty node.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB, in: zone-1}
      n2: {cpu: 16, memory: 32GiB, in: zone-1}
      n3: {cpu: 16, memory: 32GiB, in: zone-2}
      n4: {cpu: 16, memory: 32GiB, in: zone-2}
    instances:
      db: {count: 2, apart: zone, cpu: 2, memory: 4GiB, in: {n1-01: 1, n3-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    domains: {zone: 2}
    horizon: 960s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-apart-zones-n1]}
  recorded: {down: {}, 'off': [], drained: {}, migrated: [], finishes: [false], interrupted: [], stayDown: []}
drain-blocked:
  about: A drain meets a LiveMigrate VM with a ReadWriteOnce disk, and two others.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      rwo: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate, migration: none}
      live: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      none: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1020s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-blocked-n1]}
  recorded: {down: {none: 26}, 'off': [], drained: {}, migrated: [48], finishes: [false], interrupted: [none], stayDown: []}
drain-budget-restart:
  about: A budget that allows no disruption selects the pod of a VM that does not migrate.
  whatif: {drain: [drain-budget-restart-n1]}
  recorded: {finishes: [false], interrupted: [], stayDown: []}
drain-external:
  about: A VM has the eviction strategy External, and nothing moves it.
  whatif: {drain: [drain-external-n1]}
  mayBeUndecided: true
  recorded: {finishes: [false], interrupted: [], stayDown: []}
drain-no-room:
  about: The target pod of a migration fits nowhere.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 8GiB}
    instances:
      big: {cpu: 2, memory: 20GiB, in: {n1-01: 1}, eviction: migrate}
      other: {cpu: 2, memory: 20GiB, in: {n2-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1280s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-no-room-n1]}
  recorded: {down: {}, 'off': [], drained: {}, migrated: [], finishes: [false], interrupted: [], stayDown: []}
drain-node-limit:
  about: A drain migrates six VMs from one node.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      vm1: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      vm2: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      vm3: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      vm4: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      vm5: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      vm6: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    horizon: 900s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-node-limit-n1]}
  recorded: {down: {}, 'off': [], drained: {n1: 146}, migrated: [45, 46, 94, 96, 139, 141], finishes: [true], interrupted: [], stayDown: []}
drain-quota:
  about: The quota of the namespace has no room for the second pod that a migration needs.
  whatif: {drain: [drain-quota-n1]}
  recorded: {finishes: [false], interrupted: [], stayDown: []}
drain-restart-no-room:
  about: A drain evicts a VM that does not migrate and fits nowhere else; the node is uncordoned after 300 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 8GiB}
    instances:
      big: {cpu: 2, memory: 20GiB, in: {n1-01: 1}, eviction: restart}
      other: {cpu: 2, memory: 20GiB, in: {n2-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1020s
    script: [{at: 600s, maintain: n1, for: 285s}]
  whatif: {drain: [drain-restart-no-room-n1]}
  recorded: {down: {big: 296}, 'off': [], drained: {n1: 34}, migrated: [], finishes: [true], interrupted: [big], stayDown: [big]}
drain-run-strategies:
  about: A drain evicts VMs of each run strategy without migration; the node is uncordoned after 300 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, runStrategy: RerunOnFailure}
      manual: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, recovery: people}
      once: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, recovery: people}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1020s
    script: [{at: 600s, maintain: n1, for: 285s}]
  whatif: {drain: [drain-run-strategies-n1]}
  recorded: {down: {always: 29, manual: 419, once: 419, rerun: 419}, 'off': [manual, once, rerun], drained: {n1: 15}, migrated: [], finishes: [true], interrupted: [always, manual, once, rerun], stayDown: [manual, once, rerun]}
drain-silent-handler:
  about: virt-handler stops, and its node is drained 400 s later.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      vm: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1440s
    script: [{at: 600s, fail: n1, effect: {unmanaged: virt-handler}}, {at: 1000s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-silent-handler-n1]}
  recorded: {down: {}, 'off': [], drained: {}, migrated: [], finishes: [false], interrupted: [], stayDown: []}
drain-slots-held:
  about: Two VMs that fit nowhere share a drained node with four small ones that do.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 64GiB}
      n2: {cpu: 16, memory: 18GiB}
      n3: {cpu: 16, memory: 18GiB}
    instances:
      big1: {cpu: 2, memory: 20GiB, in: {n1-01: 1}, eviction: migrate}
      big2: {cpu: 2, memory: 20GiB, in: {n1-01: 1}, eviction: migrate}
      small1: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      small2: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      small3: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      small4: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1440s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-slots-held-n1]}
  recorded: {down: {}, 'off': [], drained: {}, migrated: [93, 137, 379, 482], finishes: [false], interrupted: [], stayDown: []}
drain-strategies:
  about: A drain with each eviction strategy that lets it finish.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      live: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate}
      possible: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate-if-possible}
      possible-rwo: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: migrate-if-possible, migration: none}
      none: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 36000s
    horizon: 840s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-strategies-n1]}
  recorded: {down: {none: 28, possible-rwo: 29}, 'off': [], drained: {n1: 54}, migrated: [50, 52], finishes: [true], interrupted: [none, possible-rwo], stayDown: []}
drain-tight-fit:
  about: The only target has 308 MiB more than the guest memory of the VM.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 8500MiB}
    instances:
      vm: {cpu: 2, memory: 8GiB, in: {n1-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 36000s
    horizon: 840s
    script: [{at: 600s, maintain: n1, for: 1h}]
  whatif: {drain: [drain-tight-fit-n1]}
  recorded: {down: {}, 'off': [], drained: {}, migrated: [], finishes: [false], interrupted: [], stayDown: []}
handler-silent:
  about: virt-handler stops for 600 s while the kubelet lives.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1380s
    script: [{at: 600s, fail: n1, effect: {unmanaged: virt-handler}, for: 600s}]
  recorded: {down: {}, 'off': [], migrated: []}
qemu-dies:
  about: QEMU dies three times, 60 s apart.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
    cluster: {recovery: people}
    response: 36000s
    horizon: 900s
    script: [{at: 600s, fail: always}, {at: 600s, fail: rerun}, {at: 660s, fail: always}, {at: 660s, fail: rerun}, {at: 720s, fail: always}, {at: 720s, fail: rerun}]
  recorded: {down: {always: 57, rerun: 56}, 'off': [], migrated: []}
reboot-short:
  about: A node crashes and is back after 200 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      always: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      rerun: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      manual: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, recovery: people}
      once: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart, recovery: people}
    cluster: {recovery: people}
    response: 36000s
    horizon: 1000s
    script: [{at: 600s, fail: n1, for: 200s}]
  recorded: {down: {always: 216, manual: 400, once: 400, rerun: 216}, 'off': [manual, once], migrated: []}
source-dies:
  about: The source node dies 20 s into a migration, and is tainted out of service 120 s later.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      vm: {cpu: 2, memory: 8GiB, in: {n1-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 73s
    horizon: 1000s
    script: [{at: 600s, maintain: n1, for: 1h}, {at: 630s, fail: n1}]
  recorded: {down: {vm: 144}, 'off': [], migrated: []}
start-backoff:
  about: QEMU dies, and every start fails for 400 s.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      a: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      b: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
      c: {cpu: 2, memory: 4GiB, in: {n1-01: 1}, eviction: restart}
    cluster: {recovery: people, storage: array}
    response: 36000s
    domains: {array: {}}
    horizon: 1440s
    script: [{at: 600s, fail: array, for: 400s}, {at: 601s, fail: [a, b, c]}]
  recorded: {down: {a: 464, b: 488, c: 480}, 'off': [], migrated: []}
target-dies:
  about: The target node dies 20 s into a migration, and is tainted out of service 500 s later.
  scenario:
    hosts:
      n1: {cpu: 16, memory: 32GiB}
      n2: {cpu: 16, memory: 32GiB, joins: 670s}
      n3: {cpu: 16, memory: 32GiB}
    instances:
      vm: {cpu: 2, memory: 8GiB, in: {n1-01: 1}, eviction: migrate}
    cluster: {recovery: people}
    response: 453s
    horizon: 1360s
    script: [{at: 657s, maintain: n1, for: 1h}, {at: 690s, fail: n3}]
  recorded: {down: {}, 'off': [], drained: {n1: 678}, migrated: [676]}
