# Recordings of Nova 26.2.2, Placement 8, Masakari 14 and Watcher 9 with a fake hypervisor. Verdicts are model-labelled.
# A host is [threads, GiB] with further keys. `recorded` has the facts that a case checks:
#   down      the servers that do not run at the end, or at `until` seconds
#   hosts     the servers on each host; equal hosts that no step names are interchangeable
#   detected  the seconds until the first evacuation was accepted
#   outbound  the most migrations that left one host together
#   stuck     the servers that a drain or an evacuation left behind
# `undecidable` marks a case that the exports cannot decide, and `differs` says why quorate disagrees.
equal-hosts:
  about: Four servers are evacuated one by one to equal hosts with different loads.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128], cmp-04: [32, 128]}
  servers:
    base-a: {count: 1, cpu: 4, memory: 18GiB, in: {cmp-02: 1}}
    base-b: {count: 1, cpu: 8, memory: 44GiB, in: {cmp-03: 1}}
    base-c: {count: 1, cpu: 16, memory: 90GiB, in: {cmp-04: 1}}
    web: {count: 4, cpu: 4, memory: 16GiB, in: {cmp-01: 4}}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  recorded: {hosts: {cmp-01: [], cmp-02: [base-a, web, web, web], cmp-03: [base-b, web], cmp-04: [base-c]}}
unequal-hosts:
  about: A large half-full host competes with a small empty one.
  hosts: {cmp-01: [32, 128], cmp-02: [64, 512], cmp-03: [16, 64]}
  servers:
    base: {count: 1, cpu: 48, memory: 256GiB, in: {cmp-02: 1}}
    web: {count: 3, cpu: 2, memory: 8GiB, in: {cmp-01: 3}}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  recorded: {hosts: {cmp-01: [], cmp-02: [base, web, web, web], cmp-03: []}}
soft-anti-affinity:
  about: A member of a soft anti-affinity group chooses between an empty host with a peer and a loaded host without one.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    base: {count: 1, cpu: 24, memory: 90GiB, in: {cmp-03: 1}}
    db: {count: 2, cpu: 4, memory: 16GiB, in: {cmp-01: 1, cmp-02: 1}, spread: host}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  recorded: {hosts: {cmp-01: [], cmp-02: [db], cmp-03: [base, db]}}
masakari-spreads:
  about: Masakari evacuates six servers, three at a time, and one target is much emptier than the others.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 256], cmp-03: [32, 256], cmp-04: [32, 256]}
  servers:
    base-a: {count: 1, cpu: 16, memory: 80GiB, in: {cmp-03: 1}}
    base-b: {count: 1, cpu: 16, memory: 90GiB, in: {cmp-04: 1}}
    web: {count: 6, cpu: 2, memory: 8GiB, in: {cmp-01: 6}}
  cluster: {recovery: masakari}
  response: 1d
  script: [{at: 1h, fail: cmp-01}]
  recorded: {hosts: {cmp-01: [], cmp-02: [web, web, web, web, web, web], cmp-03: [base-a], cmp-04: [base-b]}}
watcher-balance:
  about: One host is above the 25 % threshold of workload_balance. Four audits run.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    large: {count: 1, cpu: 8, memory: 16GiB, in: {cmp-01: 1}, demand: 60%}
    medium: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-01: 1}, demand: 80%}
    small: {count: 1, cpu: 2, memory: 8GiB, in: {cmp-01: 1}, demand: 70%}
    base-a: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-02: 1}, demand: 50%}
    base-b: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-03: 1}, demand: 10%}
  cluster: {recovery: people, rebalancing: {watcher: {strategy: workload_balance}}}
  response: 10m
  recorded: {hosts: {cmp-01: [medium, small], cmp-02: [base-a], cmp-03: [base-b, large]}}
watcher-anti-affinity:
  about: The server that Watcher prefers to move has a peer on the coolest host.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    db: {count: 2, cpu: 4, memory: 16GiB, in: {cmp-01: 1, cmp-03: 1}, apart: host, demand: 80%}
    large: {count: 1, cpu: 8, memory: 16GiB, in: {cmp-01: 1}, demand: 60%}
    small: {count: 1, cpu: 2, memory: 8GiB, in: {cmp-01: 1}, demand: 70%}
    base: {count: 1, cpu: 8, memory: 16GiB, in: {cmp-02: 1}, demand: 50%}
  cluster: {recovery: people, rebalancing: {watcher: {strategy: workload_balance}}}
  response: 10m
  recorded: {hosts: {cmp-01: [db, large, small], cmp-02: [base], cmp-03: [db]}}
  differs: Watcher repeats a move that Nova refuses, whereas the model picks another.
drain-two-hosts-one-group:
  about: Two hosts are drained at once, each with a member of one anti-affinity group. Two hosts are free.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128], cmp-04: [32, 256], cmp-05: [32, 128]}
  servers:
    db: {count: 3, cpu: 4, memory: 16GiB, in: {cmp-01: 1, cmp-02: 1, cmp-03: 1}, apart: host}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, maintain: [cmp-01, cmp-02], for: 1d}]
  recorded: {hosts: {cmp-01: [db], cmp-02: [], cmp-03: [db], cmp-04: [db], cmp-05: []}}
  differs: The recording has no retry, whereas the model's operator repeats the failed migration.
drain-three-at-once/placement:
  about: A drain with max_concurrent_live_migrations = 3.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    web: {count: 5, cpu: 2, memory: 8GiB, in: {cmp-01: 5}}
  cluster: {platform: {openstack: {max_concurrent_live_migrations: 3}}, recovery: people}
  response: 10m
  script: [{at: 1h, maintain: cmp-01, for: 1d}]
  recorded: {hosts: {cmp-01: [], cmp-02: [web, web, web, web, web], cmp-03: []}}
  differs: Nova's weighers do not see queued migrations.
anti-affinity-no-host:
  about: A member of an anti-affinity group has no free host. Its host returns later.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    db: {count: 3, cpu: 4, memory: 16GiB, in: {cmp-01: 1, cmp-02: 1, cmp-03: 1}, apart: host}
    web: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-01: 1}}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01, for: 5h}]
  until: 21660
  recorded: {hosts: {cmp-01: [], cmp-02: [db, web], cmp-03: [db]}}
wider-than-host:
  about: A server has more vCPUs than the other hosts have threads, but fits their ratio.
  hosts: {cmp-01: [64, 256], cmp-02: [16, 256], cmp-03: [16, 256]}
  servers:
    wide: {count: 1, cpu: 24, memory: 32GiB, in: {cmp-01: 1}}
    web: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-01: 1}}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  recorded: {down: [wide]}
local-disk-full:
  about: The targets lack local disk for a server booted from an image. One booted from a volume needs none.
  hosts: {cmp-01: [32, 128, {disk: 1000GiB}], cmp-02: [32, 128, {disk: 1000GiB}], cmp-03: [32, 128, {disk: 1000GiB}]}
  servers:
    base: {count: 2, cpu: 4, memory: 16GiB, in: {cmp-02: 1, cmp-03: 1}, disk: 800GiB}
    local: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-01: 1}, disk: 400GiB}
    volume: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-01: 1}, disk: 400GiB, storage: shared}
  cluster: {recovery: people, storage: empty}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  recorded: {down: [local]}
newest-first:
  about: Masakari takes the newest servers first, so small ones use the only room of an old large one.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    base-a: {count: 1, cpu: 4, memory: 60GiB, in: {cmp-02: 1}}
    base-b: {count: 1, cpu: 4, memory: 76GiB, in: {cmp-03: 1}}
    db: {count: 1, cpu: 8, memory: 64GiB, in: {cmp-01: 1}}
    web: {count: 4, cpu: 2, memory: 8GiB, in: {cmp-01: 4}}
  cluster: {recovery: masakari}
  response: 1d
  script: [{at: 1h, fail: cmp-01}]
  recorded: {down: [db]}
room-appears-later:
  about: An evacuation finds no host, and a disabled host is enabled afterward.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128, {joins: 5h}]}
  servers:
    base: {count: 1, cpu: 4, memory: 100GiB, in: {cmp-02: 1}}
    app: {count: 1, cpu: 4, memory: 64GiB, in: {cmp-01: 1}}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  until: 18100
  recorded: {down: [app]}
masakari-retry:
  about: Storage is down during Masakari's first attempt and back for the second.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    app: {count: 2, cpu: 4, memory: 16GiB, in: {cmp-01: 2}}
  cluster: {recovery: masakari, storage: array}
  response: 1d
  domains: {array: {}}
  script: [{at: 1h, fail: cmp-01}, {at: 1h, fail: array, for: 5m}]
  recorded: {down: [app, app]}
masakari-race:
  about: Two hosts fail together, each with a member of one anti-affinity group. Two hosts are free.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128], cmp-04: [32, 256], cmp-05: [32, 128]}
  servers:
    db: {count: 3, cpu: 4, memory: 16GiB, in: {cmp-01: 1, cmp-02: 1, cmp-03: 1}, apart: host}
  cluster: {recovery: masakari}
  response: 1d
  script: [{at: 1h, fail: [cmp-01, cmp-02]}]
  recorded: {down: [db, db]}
host-returns-midway:
  about: The host comes back while Masakari is evacuating the first three of its six servers.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    web: {count: 6, cpu: 2, memory: 8GiB, in: {cmp-01: 6}}
  cluster: {recovery: masakari}
  response: 1d
  script: [{at: 1h, fail: cmp-01, for: 255s}]
  recorded: {down: [web, web, web]}
reserved-host-used-up:
  about: The reserved host has been used, and a second host fails. Ordinary hosts have room.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128], cmp-04: [32, 128]}
  servers:
    first: {count: 1, cpu: 4, memory: 32GiB, in: {cmp-01: 1}}
    second: {count: 1, cpu: 4, memory: 32GiB, in: {cmp-02: 1}}
    base: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-03: 1}}
  cluster: {recovery: masakari, spare: {dedicated: 1}}
  response: 1d
  script: [{at: 1h, fail: cmp-01}, {at: 3h, fail: cmp-02}]
  recorded: {down: [second]}
reboot-leaves-off:
  about: A host reboots before anyone evacuates it.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128]}
  servers:
    app: {count: 2, cpu: 4, memory: 16GiB, in: {cmp-01: 2}}
  cluster: {recovery: people}
  response: 1d
  script: [{at: 1h, fail: cmp-01, for: 10m}]
  recorded: {down: [app, app]}
service-down:
  about: Evacuation is refused until the service counts as down. All timers have their defaults.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128]}
  servers:
    app: {count: 1, cpu: 4, memory: 16GiB, in: {cmp-01: 1}}
  cluster: {recovery: people}
  response: 10m
  script: [{at: 1h, fail: cmp-01}]
  recorded: {detected: 57}
drain-three-at-once:
  about: A drain with max_concurrent_live_migrations = 3.
  hosts: {cmp-01: [32, 128], cmp-02: [32, 128], cmp-03: [32, 128]}
  servers:
    web: {count: 5, cpu: 2, memory: 8GiB, in: {cmp-01: 5}}
  cluster: {platform: {openstack: {max_concurrent_live_migrations: 3}}, recovery: people}
  response: 10m
  script: [{at: 1h, maintain: cmp-01, for: 1d}]
  recorded: {outbound: 3}
drain-anti-affinity:
  about: A drain of one of three hosts that each hold a member of an anti-affinity group.
  whatif: {drain: [cmp-01]}
  recorded: {stuck: [db-1]}
drain-two-per-host:
  about: An anti-affinity group allows two servers per host.
  whatif: {drain: [cmp-01]}
  undecidable: true
  recorded: {stuck: []}
drain-soft-groups:
  about: A drain with soft groups that cannot be honored.
  whatif: {drain: [cmp-01]}
  recorded: {stuck: []}
zone-not-pinned:
  about: Only another zone has room, and the server was created without a zone.
  whatif: {drain: [cmp-01]}
  undecidable: true
  recorded: {stuck: []}
aggregate-required:
  about: The flavor requires an aggregate whose other host is full.
  whatif: {drain: [cmp-01]}
  undecidable: true
  recorded: {stuck: [app]}
disabled-target:
  about: The only host with room is disabled.
  whatif: {drain: [cmp-01]}
  recorded: {stuck: [app]}
stopped-holds-room:
  about: A stopped server holds the room on the only target.
  whatif: {drain: [cmp-01]}
  recorded: {stuck: [app]}
drain-paused:
  about: A drain of a running and a paused server.
  whatif: {drain: [cmp-01]}
  recorded: {stuck: []}
drain-error-state:
  about: A drain of a server whose status is ERROR although its guest runs.
  whatif: {drain: [cmp-01]}
  undecidable: true
  recorded: {stuck: [flagged]}
drain-reserved-memory:
  about: The target reserves 16 GiB for itself, which the export shows as used memory.
  whatif: {drain: [cmp-01]}
  recorded: {stuck: [app]}
drain-cpu-ratio:
  about: The cloud has a CPU ratio of 1.5, as quorate's own OpenStack default has.
  whatif: {drain: [cmp-01]}
  undecidable: true
  recorded: {stuck: [app]}
drain-retired-flavor:
  about: The flavor of a large server has been deleted. No host has room for the server.
  whatif: {drain: [cmp-01]}
  undecidable: true
  recorded: {stuck: [db]}
fail-affinity:
  about: A failure of a host with both members of an affinity group.
  whatif: {fail: [cmp-01]}
  recorded: {stuck: [pair-1, pair-2]}
stopped-takes-room:
  about: Masakari also evacuates a stopped server, which takes the only room of a running one.
  whatif: {fail: [cmp-01]}
  undecidable: true
  recorded: {stuck: [app]}
import-reserved-memory:
  about: The only target reserves 16 GiB for itself, which the export shows as used memory.
  import: [cmp-01]
  recorded: {down: [app]}
import-zone-not-pinned:
  about: Both hosts of a zone fail. The servers were created without a zone.
  import: [cmp-01, cmp-02]
  recorded: {down: []}
fail-affinity/import:
  about: A failure of a host with both members of an affinity group.
  import: [cmp-01]
  recorded: {down: [pair-1, pair-2]}
