/**
 * Proxmox VE 9. The hosts form a corosync quorum, which shares the configuration and serves as the management
 * plane. The HA manager restarts the guests that are configured for HA. A host that runs such guests and
 * loses quorum is reset by its watchdog. Once that host's lock expires, the other hosts take the lock and
 * start the guests. If the whole cluster loses quorum, every host with HA guests resets itself.
 *
 * Sources are paths in proxmox/pve-ha-manager, proxmox/pve-docs, proxmox/pve-cluster (pmxcfs),
 * proxmox/qemu-server and ceph/ceph.
 */

import { PROXMOX_NEEDS, restartNeedsManagement } from "../operations.ts";
import { assumed, sourced } from "../sourced-default.ts";
import { cephDatastore, NOOUT_REBUILD_DELAY } from "./ceph.ts";
import { GUEST_DISK_TIMEOUT } from "./disk-timeout.ts";
import { type Platform, type PlatformOption, platformOption } from "./platform.ts";
import { QEMU_MIGRATION } from "./qemu.ts";
import { withStrengthOptions } from "./rebalancer-options.ts";
import {
  guestHealthCheckOption,
  HOST_PATCHING_DEFAULTS,
  HYPERVISOR_DEFAULTS,
  MIGRATION_CPU_CORES,
  noRecovery,
  RECOVERY_BY_RESPONDERS,
  RESPONDER_TIMES,
} from "./server.ts";

const DOCS = "pve-docs/ha-manager.adoc";
const NODE_STATUS = "pve-ha-manager/src/PVE/HA/NodeStatus.pm";
const MANAGER = "pve-ha-manager/src/PVE/HA/Manager.pm";
const QEMU_SERVER = "qemu-server/PVE/QemuServer.pm";
const ONBOOT =
  "pve-docs/qm.adoc: a guest starts with its host only if onboot is set, which is off by default";
const DETECTION = sourced(
  "management",
  `${DOCS}: a node that leaves the quorum is marked unknown and then fenced`,
);

/** The effects of each value of `crs` (load_balance in Manager.pm, and Env/PVE2.pm). */
const SCHEDULERS: Readonly<Record<string, ReturnType<PlatformOption["sets"]>>> = {
  basic: { recovery: { choosesHost: "fewest-guests" }, rebalancing: { enabled: false } },
  static: { recovery: { choosesHost: "by-placement" }, rebalancing: { countsAllocation: true } },
  dynamic: { recovery: { choosesHost: "by-placement" } },
};

export const proxmox: Platform = {
  name: "proxmox",
  title: "Proxmox VE with its HA manager",
  needs: PROXMOX_NEEDS,
  ...HYPERVISOR_DEFAULTS,
  cluster: {
    ...HYPERVISOR_DEFAULTS.cluster,
    storage: sourced("shared", `${DOCS}, requirements: shared storage`),
  },
  hosts: {
    ...HYPERVISOR_DEFAULTS.hosts,
    reserved: {
      memory: sourced("2GiB", "pve-docs/pve-installation.adoc: at least 2 GB for the OS and its services"),
    },
  },
  policies: {
    recovery: {
      managementBackAfter: sourced(
        "60s..80s",
        `${NODE_STATUS}: a new master waits 60 s (fence_delay) for each unreachable host, and runs every 10 s`,
      ),
      handling: assumed("2s..5s", "time to attach volumes and start QEMU"),
      attempts: sourced(
        ["10s", "20s", "30s"],
        `${DOCS}, start failure policy: max_restart 1 and max_relocate 1 allow two attempts on each of two nodes, 10 s apart; the guest then enters the error state`,
      ),
      ...RESPONDER_TIMES,
      diskTimeout: GUEST_DISK_TIMEOUT,
      needsManagement: restartNeedsManagement(PROXMOX_NEEDS),
      restartOnReturn: sourced(false, ONBOOT),
    },
    placement: {
      strategy: assumed(
        "most-free",
        "administrators put a new guest on the node with the most free capacity",
      ),
      hasPreferences: sourced(true, "pve-ha-manager, Rules/NodeAffinity.pm: a rule that is not strict"),
      affinity: sourced("moves-together", `${MANAGER} queue_resource_motion and select_service_node`),
      needsHostThreads: sourced(
        true,
        `${QEMU_SERVER} config_to_command: a VM with more vCPUs does not start`,
      ),
    },
    migration: {
      ...QEMU_MIGRATION,
      enabled: sourced(true, "pve-docs/qm.adoc: online migration"),
      streamBandwidth: sourced("unlimited", `${QEMU_SERVER} migrate_speed 0`),
      diskBandwidth: assumed(
        "850MB/s",
        "pve-ha-manager migrates with with-local-disks; the rate is that of OpenStack, which also uses QEMU",
      ),
      downtimeTarget: sourced(
        "100ms",
        `${QEMU_SERVER} migrate_downtime 0.1 s, raised until the migration converges`,
      ),
      networkGap: assumed("0s", "switches learn the new port from a RARP as the guest resumes"),
      overhead: assumed("5s..10s", "time to start QEMU on the target and open the SSH tunnel"),
      whenNotConverging: sourced("throttle", "qemu-server QMPHelpers, set_migration_caps: auto-converge 1"),
    },
    maintenance: {
      ...HOST_PATCHING_DEFAULTS,
      whenBlocked: sourced("wait", `${DOCS}, maintenance mode: waits until all active services have moved`),
    },
  },
  recovery: {
    "ha-manager": {
      does: "The HA manager restarts the guests of a failed host on other hosts after about 2 min. A host that loses quorum resets itself.",
      recovery: {
        detection: DETECTION,
        by: sourced("automatic", `${DOCS}: services of a fenced node are recovered`),
        deadAfter: sourced(
          "110s..130s",
          `pve-cluster, pmxcfs/memdb.c CFS_LOCK_TIMEOUT: a host's lock expires 120 s after its last renewal, and is renewed and polled every 10 s; fencing waits at least 60 s (${NODE_STATUS} fence_delay)`,
        ),
        preparation: sourced("0s..20s", "one 10 s cycle of the HA manager and one of the host's agent"),
        agentIsHeartbeat: sourced(
          true,
          "pve-ha-manager, watchdog-mux.c: the watchdog fires when the agent stops",
        ),
        whenSilent: sourced("fence", `${DOCS}: an unreachable node is reset by its watchdog`),
        restartOnReturn: sourced(true, `${DOCS}: a service starts when its node is back and has quorum`),
        returnsAfterMaintenance: sourced(true, `${MANAGER} select_service_node: maintenance_node`),
        failsBackAfter: sourced("10s", `${MANAGER}: failback is on by default, and checked in each cycle`),
        selfFenceAfter: sourced("60s", `${DOCS}: the watchdog fires after 60 s without quorum`),
      },
      settings: {
        crs: platformOption(
          sourced("basic", `${DOCS}, Cluster Resource Scheduling; since 5.1.2, guests without HA count too`),
          "HA's scheduler: basic takes the node with the fewest guests, and never rebalances; static and dynamic take the one with the most free capacity, and rebalance by allocation or by usage. If you turn on ha-auto-rebalance and leave crs open, dynamic applies instead",
          (mode: string, { rebalancing }, isWritten) =>
            SCHEDULERS[isWritten || String(rebalancing) !== "ha-auto-rebalance" ? mode : "dynamic"],
          Object.keys(SCHEDULERS),
        ),
      },
    },
    none: noRecovery(ONBOOT),
    people: {
      ...RECOVERY_BY_RESPONDERS,
      recovery: { ...RECOVERY_BY_RESPONDERS.recovery, detection: DETECTION },
    },
  },
  rebalancing: {
    none: {
      does: "Guests are not rebalanced automatically; ha-auto-rebalance (since 9.2) is off by default.",
    },
    "ha-auto-rebalance": withStrengthOptions({
      does: "The HA manager (pve-ha-manager 5.2.8) migrates one guest or affinity group at a time while the load imbalance exceeds the threshold.",
      rebalancing: {
        enabled: sourced(true, `${DOCS}, CRS`),
        strategy: sourced(
          "relative-deviation",
          "proxmox-resource-scheduling, scheduler.rs calculate_node_imbalance; in the logs of pve-ha-manager/src/test, a load weighs CPU and memory equally",
        ),
        countsThreads: sourced(
          true,
          "pve-ha-manager/src/PVE/HA/Env/PVE2.pm: a node's maxcpu is its logical CPUs",
        ),
        margin: sourced("10%", `${MANAGER}: ha-auto-rebalance-margin 10`),
        interval: sourced("30s", `${MANAGER}: ha-auto-rebalance-hold-duration is 3 cycles of 10 s`),
        stability: assumed("1h", "a migration must pay off within this period of stable load"),
        migrationCpu: MIGRATION_CPU_CORES,
        movesPerRun: sourced(1, `${MANAGER}: load is evaluated again after each migration`),
      },
      settings: {
        threshold: platformOption(
          sourced("30%", `${MANAGER}: ha-auto-rebalance-threshold 30`),
          "imbalance above which guests are migrated, as Proxmox VE reports it: 0% for equal loads, and 100% if one host has all the load",
          (share: number) => ({ rebalancing: { deviation: `${share * 100}%` } }),
        ),
      },
    }),
  },
  storage: {
    ceph: cephDatastore(
      assumed(
        "while-available",
        "Proxmox VE does not wait for Ceph (pve-docs/pveceph.adoc), but operators check its health before patching",
      ),
      NOOUT_REBUILD_DELAY,
    ),
  },
  options: {
    max_workers: platformOption(
      sourced(4, "pve-ha-manager/src/PVE/HA/Env/PVE2.pm get_max_workers: max_workers of datacenter.cfg"),
      "maximum number of concurrent starts and outbound migrations per host",
      (workers: number) => ({
        recovery: { concurrencyPerHost: workers },
        migration: { outboundPerHost: workers },
      }),
    ),
    watchdog: guestHealthCheckOption(
      "qm.conf: no watchdog by default; the Linux i6300esb driver has a 30 s timeout",
      "30s",
    ),
  },
  management: {
    quorum: { corosync: "pve-docs/pvecm.adoc: all hosts vote, and no guest starts without quorum" },
  },
};
