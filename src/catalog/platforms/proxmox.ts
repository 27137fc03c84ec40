/**
 * Proxmox VE 9: hosts vote in a corosync quorum, the configuration is shared among those that have it, and the HA manager
 * restarts the guests given to it. A host that loses the quorum and runs such guests is reset by its watchdog; the
 * others take its lock when that has expired and start its guests. If the quorum itself is lost every host with HA
 * guests resets itself. The management plane is that quorum.
 *
 * Sources are paths in the repositories proxmox/pve-ha-manager, proxmox/pve-docs, proxmox/pve-cluster (pmxcfs),
 * proxmox/qemu-server and ceph/ceph.
 */
import { assumed, fact } from "../fact.ts";
import { cephWorkedOn, NO_OUT } from "./ceph.ts";
import { option, type Platform } from "./platform.ts";
import {
  guestCheck,
  HYPERVISOR,
  MOVE_COST,
  NO_DISK_TIMEOUT,
  notStarted,
  PAGED,
  PATCHING,
  PEOPLE,
} from "./server.ts";

const DOCS = "pve-docs/ha-manager.adoc";
const NODE_STATUS = "pve-ha-manager/src/PVE/HA/NodeStatus.pm";
const QEMU_SERVER = "qemu-server/PVE/QemuServer.pm";
const ONBOOT =
  "pve-docs/qm.adoc: a guest starts with its host only if onboot is set, which is off by default";
const WATCHING = fact(
  "management",
  `${DOCS}: a node that leaves the quorum is marked unknown and then fenced`,
);

export const proxmox: Platform = {
  name: "proxmox",
  title: "Proxmox VE with its HA manager",
  ...HYPERVISOR,
  cluster: { ...HYPERVISOR.cluster, storage: fact("shared", `${DOCS}, requirements: shared storage`) },
  hosts: {
    ...HYPERVISOR.hosts,
    reserved: {
      memory: fact("2GiB", "pve-docs/pve-installation.adoc: at least 2 GB for the OS and its services"),
    },
  },
  policies: {
    recovery: {
      managementBackAfter: fact(
        "60s..80s",
        `${NODE_STATUS}: a new master waits 60 s (fence_delay) for each unreachable host, and runs every 10 s`,
      ),
      handling: assumed("2s..5s", "time to attach volumes and start QEMU"),
      attempts: fact(
        ["10s", "20s", "30s"],
        `${DOCS}, start failure policy: max_restart 1 and max_relocate 1 allow two attempts on each of two nodes, 10 s apart; the guest then enters the error state`,
      ),
      ...PAGED,
      diskTimeout: NO_DISK_TIMEOUT,
      needsManagement: fact(true, "pve-docs/pvecm.adoc: without quorum no guest can be started"),
      restartOnReturn: fact(false, ONBOOT),
    },
    placement: {
      strategy: fact(
        "most-free",
        `${DOCS}: selects the node with the fewest services, modeled as the node with the most free capacity`,
      ),
    },
    migration: {
      enabled: fact(true, "pve-docs/qm.adoc: online migration"),
      streamBandwidth: fact("unlimited", `${QEMU_SERVER} migrate_speed 0`),
      downtimeTarget: fact(
        "100ms",
        `${QEMU_SERVER} migrate_downtime 0.1 s, raised until the migration converges`,
      ),
      overhead: assumed("5s..10s", "time to start QEMU on the target and open the SSH tunnel"),
      whenNotConverging: fact("throttle", "qemu-server QMPHelpers, set_migration_caps: auto-converge 1"),
    },
    maintenance: {
      ...PATCHING,
      whenBlocked: fact("wait", `${DOCS}, maintenance mode: waits until all active services have moved`),
    },
  },
  recovery: {
    "ha-manager": {
      does: "The HA manager restarts the guests of a failed host on other hosts after about 2 min. A host that loses quorum resets itself.",
      recovery: {
        detection: WATCHING,
        by: fact("automatic", `${DOCS}: services of a fenced node are recovered`),
        deadAfter: fact(
          "110s..130s",
          `pve-cluster, pmxcfs/memdb.c CFS_LOCK_TIMEOUT: a host's lock expires 120 s after its last renewal, and is renewed and polled every 10 s; fencing waits at least 60 s (${NODE_STATUS} fence_delay)`,
        ),
        preparation: fact("0s..20s", "one 10 s cycle of the HA manager and one of the host's agent"),
        agentIsHeartbeat: fact(
          true,
          "pve-ha-manager, watchdog-mux.c: the watchdog fires when the agent stops",
        ),
        whenSilent: fact("fence", `${DOCS}: an unreachable node is reset by its watchdog`),
        restartOnReturn: fact(true, `${DOCS}: a service starts when its node is back and has quorum`),
        selfFenceAfter: fact("60s", `${DOCS}: the watchdog fires after 60 s without quorum`),
      },
    },
    none: notStarted(ONBOOT),
    people: { ...PEOPLE, recovery: { ...PEOPLE.recovery, detection: WATCHING } },
  },
  rebalancing: {
    none: {
      does: "Guests are not rebalanced automatically; ha-auto-rebalance (since 9.2) is off by default.",
    },
    "ha-auto-rebalance": {
      does: "The HA manager migrates one guest at a time while the load imbalance exceeds the threshold.",
      rebalancing: {
        enabled: fact(true, `${DOCS}, CRS`),
        strategy: assumed(
          "deviation",
          "Proxmox VE acts on a relative imbalance, modeled as the standard deviation of host loads",
        ),
        interval: fact("30s", "ha-auto-rebalance-hold-duration: 3 cycles of 10 s"),
        stability: assumed("1h", "a migration must pay off within this period of stable load"),
        migrationCpu: MOVE_COST,
        movesPerRun: fact(
          1,
          "pve-ha-manager/src/PVE/HA/Manager.pm: load is evaluated again after each migration",
        ),
      },
      settings: {
        threshold: option(
          fact("30%", "pve-manager, cluster resource scheduling: ha-auto-rebalance-threshold 0.3"),
          "load imbalance above which guests are migrated",
          (share: number) => ({ rebalancing: { deviation: `${share * 100}%` } }),
        ),
      },
    },
  },
  storage: {
    ceph: cephWorkedOn(
      assumed(
        "while-available",
        "Proxmox VE does not wait for Ceph (pve-docs/pveceph.adoc), but operators check its health before patching",
      ),
      NO_OUT,
    ),
  },
  options: {
    max_workers: option(
      fact(4, "pve-ha-manager/src/PVE/HA/Env/PVE2.pm get_max_workers: max_workers of datacenter.cfg"),
      "maximum number of concurrent starts and outbound migrations per host",
      (workers: number) => ({
        recovery: { concurrencyPerHost: workers },
        migration: { outboundPerHost: workers },
      }),
    ),
    watchdog: guestCheck(
      "qm.conf: no watchdog by default; the Linux i6300esb driver has a 30 s timeout",
      "30s",
    ),
  },
  management: {
    quorum: { corosync: "pve-docs/pvecm.adoc: all hosts vote, and no guest starts without quorum" },
  },
};
