/**
 * OpenStack with KVM and Ceph. Nova places instances with weighers and detects a dead compute service, but
 * restarts nothing itself. Even after their host returns, instances stay off until someone starts them.
 * Either responders evacuate them, or Masakari with Pacemaker fences the host and evacuates them through
 * Nova. All of this needs the control plane.
 *
 * Sources are paths in openstack/nova, openstack/masakari, openstack/masakari-monitors and openstack/watcher
 * unless stated otherwise.
 */

import { OPENSTACK_NEEDS, restartNeedsManagement } from "../operations.ts";
import { assumed, sourced } from "../sourced-default.ts";
import { cephDatastore, NOOUT_REBUILD_DELAY } from "./ceph.ts";
import { GUEST_DISK_TIMEOUT } from "./disk-timeout.ts";
import { type Platform, platformOption, type RecoveryOrRebalancingMethods } from "./platform.ts";
import { LIBVIRT_MIGRATION, migrationTimeoutPerGibText } from "./qemu.ts";
import { withStrengthOptions } from "./rebalancer-options.ts";
import {
  HOST_PATCHING_DEFAULTS,
  HYPERVISOR_DEFAULTS,
  MIGRATION_CPU_CORES,
  noRecovery,
  RECOVERY_BY_RESPONDERS,
  RESPONDER_TIMES,
} from "./server.ts";

const EVACUATE = "nova/doc/source/admin/evacuate.rst";
const COMPUTE = "nova/conf/compute.py";
const LIBVIRT = "nova/conf/libvirt.py";
const INVENTORY = "nova/virt/libvirt/driver.py update_provider_tree";
const ENGINE = "masakari/conf/engine.py";
const HOST_FAILURE = "masakari/engine/drivers/taskflow/host_failure.py";
const HANDLE_HOST = "masakarimonitors/hostmonitor/host_handler/handle_host.py";
const MONITOR = "masakarimonitors/conf/host.py";
const WATCHER = "watcher/decision_engine/strategy/strategies";
const NO_LIMIT = 1_000_000;
const WATCHER_THRESHOLD = sourced("10%", `${WATCHER}/workload_stabilization.py: thresholds 0.1`);

/** Masakari as kolla-ansible deploys it: nothing is fenced, and only the controllers vote in Pacemaker. */
const UNFENCED = { fencingNeedsPower: false, fencing: "0s", whenSilent: "evacuate", minHealthy: "0%" };

/** Its option `autostart` is independent of evacuation, so every kind of recovery has it. */
const NO_RECOVERY = noRecovery(`${COMPUTE} resume_guests_state_on_host_boot`);

const RECOVERY: RecoveryOrRebalancingMethods = {
  // Manual evacuation is the default, because OpenStack does not evacuate a failed host by itself, and real
  // operators would not wait a day for its repair.
  people: {
    ...RECOVERY_BY_RESPONDERS,
    does: "Responders are paged and evacuate the instances of a failed host.",
    settings: NO_RECOVERY.settings,
  },
  none: NO_RECOVERY,
  masakari: {
    does: "Pacemaker fences a failed host, and Masakari evacuates its instances after 4 to 6 min.",
    recovery: {
      by: sourced("automatic", HOST_FAILURE),
      remediation: sourced(
        "notification",
        `${HANDLE_HOST} reports each change once; ${HOST_FAILURE} disables the compute service, and masakari/ha/api.py refuses further reports`,
      ),
      fencingNeedsPower: sourced(
        true,
        `${HANDLE_HOST} _is_poweroff: without an answer the host status is unknown, and masakari/engine/manager.py ignores the report`,
      ),
      reportRetriesFor: sourced("120s", `${MONITOR}: api_retry_max 12, api_retry_interval 10 s`),
      enabling: assumed(
        "2m..10m",
        "a responder checks the host, ends its maintenance and enables its service",
      ),
      deadAfter: sourced(
        "5s..68s",
        "masakari-monitors, masakarimonitors/conf/host.py monitoring_interval 60 s, plus the timeouts in corosync/exec/totemconfig.c: token (3 s + 650 ms per host beyond two) and consensus (1.2 x token)",
      ),
      whenSilent: sourced("fence", "Pacemaker fences a host that leaves the cluster membership (STONITH)"),
      fencing: sourced(
        "5s..60s",
        "ClusterLabs/pacemaker stonith-timeout 60 s; the IPMI check has a 5 s timeout and 3 tries, 10 s apart (masakarimonitors/conf/host.py)",
      ),
      minHealthy: sourced(
        "51%",
        `Pacemaker does not fence without quorum, so the check in ${HANDLE_HOST} fails`,
      ),
      preparation: sourced("180s", `${ENGINE} wait_period_after_service_update, applied in ${HOST_FAILURE}`),
      attempts: sourced(
        ["240s"],
        `${ENGINE} process_unfinished_notifications_interval: retried once within 120 s, and the flow sleeps 180 s again; this applies only without failsWithoutStorage`,
      ),
      failsWithoutStorage: sourced(
        true,
        `${HOST_FAILURE}: the only retry finds the server in ERROR, so it stops the server after moving it`,
      ),
      stopsWhenHostReturns: sourced(
        true,
        "nova/compute/api.py evacuate: refused once the source's service is up, even if it is disabled",
      ),
      evacuatesStopped: sourced(
        true,
        `${HOST_FAILURE} takes all servers, newest first; the stopped ones are assumed to be the newest`,
      ),
      usesReservedHosts: sourced(
        true,
        "masakari/engine/drivers/taskflow/driver.py, the method reserved_host; the repaired host is assumed to become the next reserved host",
      ),
    },
    settings: {
      ...NO_RECOVERY.settings,
      atOnce: platformOption(
        sourced(3, `${ENGINE} host_failure_recovery_threads`),
        "maximum number of concurrent evacuations per failed host",
        (concurrencyPerLostHost: number) => ({ recovery: { concurrencyPerLostHost } }),
      ),
      disable_ipmi_check: platformOption(
        sourced(false, `${MONITOR}; kolla-ansible sets it, and turns off STONITH`),
        "whether hosts are evacuated without fencing, as with kolla-ansible, so that a host without power is evacuated too",
        (isDisabled: boolean) => (isDisabled ? { recovery: UNFENCED } : {}),
      ),
    },
  },
};

export const openstack: Platform = {
  name: "openstack",
  title: "OpenStack with KVM and Ceph",
  needs: OPENSTACK_NEEDS,
  ...HYPERVISOR_DEFAULTS,
  cluster: {
    ...HYPERVISOR_DEFAULTS.cluster,
    storage: sourced(
      "shared",
      `${EVACUATE}: evacuation preserves volumes and shared storage, but not local disks`,
    ),
    overcommit: {
      cpu: sourced(
        1.5,
        `Reference Architecture: Hypervisor, 1.5; ${COMPUTE} initial_cpu_allocation_ratio 4.0`,
      ),
      memory: sourced(1, `Reference Architecture: Hypervisor, 1.0; ${COMPUTE} initial_ram_allocation_ratio`),
    },
  },
  hosts: {
    ...HYPERVISOR_DEFAULTS.hosts,
    reserved: { memory: sourced("512MiB", `${COMPUTE} reserved_host_memory_mb`) },
  },
  policies: {
    recovery: {
      detection: sourced(
        "management",
        "nova/servicegroup/drivers/db.py: compute services report their state to the database",
      ),
      managementBackAfter: assumed(
        "10s..40s",
        "compute services reconnect after 1 to 30 s (oslo.messaging, impl_rabbit.py) and report every 10 s",
      ),
      ...RESPONDER_TIMES,
      handling: assumed(
        "10s..60s",
        `scheduling, volume attachment and port binding for one evacuation, which times out after 90 s (${ENGINE} wait_period_after_evacuation)`,
      ),
      concurrencyPerHost: sourced(
        10_000,
        "nova/compute/manager.py: max_concurrent_builds limits new builds, but not evacuations",
      ),
      diskTimeout: GUEST_DISK_TIMEOUT,
      whenNoRoom: sourced(
        "operator",
        "nova/conductor/manager.py rebuild_instance: NoValidHost puts the instance in the ERROR state",
      ),
      needsManagement: restartNeedsManagement(OPENSTACK_NEEDS),
      restartOnReturn: sourced(false, `${COMPUTE} resume_guests_state_on_host_boot false`),
    },
    placement: {
      strategy: sourced("weighers", "nova/weights.py, nova/conf/scheduler.py"),
      countsStoppedMembers: sourced(
        true,
        "nova/scheduler/filters/affinity_filter.py ignores the power state",
      ),
      needsZones: sourced(
        true,
        "nova/scheduler/weights/affinity.py counts a group's members on one host; availability-zones.rst: a host has one zone, and unforced moves keep a pinned server in it",
      ),
      needsHostThreads: sourced(true, `${INVENTORY}: max_unit of VCPU`),
      needsHostMemory: sourced(true, `${INVENTORY}: max_unit of MEMORY_MB`),
      affinity: sourced(
        "fixed-host",
        "nova/scheduler/filters/affinity_filter.py: only the hosts of the server group pass, even if they are down",
      ),
      lateCheckAfter: assumed(
        "2s",
        "nova/compute/manager.py _validate_instance_group_policy; two recorded evacuations reached their host after 1.3 s and 2 s",
      ),
      claimsLocalDisk: sourced(
        true,
        `nova/scheduler/utils.py: a server without a boot volume requests DISK_GB; ${COMPUTE} initial_disk_allocation_ratio 1.0`,
      ),
    },
    migration: {
      ...LIBVIRT_MIGRATION,
      enabled: sourced(true, "nova/doc/source/admin/live-migration-usage.rst"),
      streamBandwidth: sourced("unlimited", `${LIBVIRT} live_migration_bandwidth 0`),
      diskBandwidth: assumed(
        "850MB/s",
        "Nova selects block migration by itself; the rate is fitted to osic/benchmarking_live-migration (2017)",
      ),
      networkGap: assumed(
        "0s..200ms",
        "as in Kube-OVN, because OVN binds the port to both hosts and a RARP activates it",
      ),
      overhead: assumed("10s..30s", "checks on both compute hosts, volume attachments and port bindings"),
      whenNotConverging: sourced("go-on", `${LIBVIRT} live_migration_permit_auto_converge false`),
      timeoutLeastMemory: sourced("2GiB", `${LIBVIRT} live_migration_completion_timeout: at least 2 GiB`),
    },
    maintenance: HOST_PATCHING_DEFAULTS,
  },
  recovery: RECOVERY,
  rebalancing: {
    none: {
      does: "Instances are not rebalanced automatically; Watcher is optional and applies its plans only with auto_trigger.",
    },
    watcher: withStrengthOptions({
      does: "A continuous audit of Watcher 17 periodically migrates instances to balance load.",
      rebalancing: {
        enabled: sourced(true, "Watcher with auto_trigger"),
        deviation: WATCHER_THRESHOLD,
        countsThreads: sourced(
          true,
          `${WATCHER}/workload_balance.py: usage is a share of the hypervisor's vcpus`,
        ),
        movesAtOnce: sourced(2, "watcher/decision_engine/planner/weight.py: parallelization of migrate"),
        above: sourced("25%", `${WATCHER}/workload_balance.py: threshold 25 %`),
        interval: assumed("1h", "interval of a continuous audit, which the operator chooses"),
        stability: assumed("1h", "a migration must pay off within this period of stable load"),
        migrationCpu: MIGRATION_CPU_CORES,
      },
      settings: {
        strategy: platformOption(
          assumed(
            "workload_stabilization",
            "the operator chooses the strategy, and this one balances the whole cluster",
          ),
          "audit strategy: workload_stabilization evens out host loads; workload_balance moves one instance per audit off a host above the threshold",
          (strategy: string) => ({
            rebalancing:
              strategy === "workload_balance"
                ? { strategy: "overload", movesPerRun: 1 }
                : { strategy: "deviation", movesPerRun: NO_LIMIT },
          }),
          ["workload_stabilization", "workload_balance"],
        ),
        threshold: {
          type: "share",
          ...platformOption(
            WATCHER_THRESHOLD,
            "standard deviation of host loads above which Watcher acts; for workload_balance, a host's load, by default 25%",
            (share: number, _, isWritten) => ({
              rebalancing: { deviation: `${share * 100}%`, ...(isWritten && { above: `${share * 100}%` }) },
            }),
          ),
        },
        moves: {
          type: "limit",
          ...platformOption(
            sourced(
              NO_LIMIT,
              `${WATCHER}/workload_stabilization.py: a plan grows until the threshold is met`,
            ),
            "most instances that one audit moves; by default as many as it needs, or 1 for workload_balance",
            (movesPerRun: number, _, isWritten) => (isWritten ? { rebalancing: { movesPerRun } } : {}),
          ),
        },
      },
    }),
  },
  storage: {
    ceph: cephDatastore(
      sourced(
        "when-whole",
        "Red Hat OpenStack Platform 16.1, Rebooting a Ceph Storage cluster: reboot the next host when all placement groups are active+clean",
      ),
      NOOUT_REBUILD_DELAY,
    ),
  },
  options: {
    service_down_time: platformOption(
      sourced("60s", "nova/conf/service.py: service_down_time 60 s, report_interval 10 s"),
      "time without a report after which a compute service is considered down",
      (stated: number) => {
        // Nova replaces a time of at most one report interval with 2.5 intervals (nova/servicegroup/api.py).
        const seconds = stated <= 10 ? 25 : stated;
        return { recovery: { deadAfter: `${seconds - 10}s..${seconds}s`, managementGrace: `${seconds}s` } };
      },
    ),
    max_concurrent_live_migrations: platformOption(
      sourced(1, COMPUTE),
      "maximum number of concurrent outbound migrations per host; 0 means 1,000, as under Eventlet",
      (limit: number) => ({ migration: { outboundPerHost: limit === 0 ? 1000 : limit } }),
    ),
    live_migration_completion_timeout: platformOption(
      sourced("800s", LIBVIRT),
      "migration timeout per GiB of memory",
      (seconds: number) => ({ migration: { timeoutPerByte: migrationTimeoutPerGibText(seconds) } }),
    ),
    live_migration_timeout_action: platformOption(
      sourced("abort", LIBVIRT),
      "whether a migration that times out aborts, or is forced to complete by post-copy if permitted, and otherwise by a pause",
      (action: string) => ({ migration: { timeoutAction: action === "abort" ? "abort" : "pause" } }),
      ["abort", "force_complete"],
    ),
    live_migration_permit_auto_converge: platformOption(
      sourced(false, LIBVIRT),
      "whether QEMU throttles a guest whose migration does not converge; post-copy overrides this",
      (isPermitted: boolean) => (isPermitted ? { migration: { whenNotConverging: "throttle" } } : {}),
    ),
    live_migration_permit_post_copy: platformOption(
      sourced(false, LIBVIRT),
      "whether force_complete switches to post-copy instead of pausing the instance",
      (isPermitted: boolean, tuned) => {
        if (!isPermitted) return {};
        const isForced = String(tuned.live_migration_timeout_action) === "force_complete";
        return { migration: { whenNotConverging: "go-on", ...(isForced && { timeoutAction: "post-copy" }) } };
      },
    ),
    live_migration_downtime: {
      ...platformOption(
        sourced("500ms", LIBVIRT),
        "longest switchover pause, to which the downtime limit rises in steps",
        (seconds: number) => ({ migration: { downtimeTarget: `${seconds}s` } }),
      ),
      usualUnit: "ms",
    },
    live_migration_downtime_steps: platformOption(
      sourced(10, LIBVIRT),
      "number of steps of the downtime limit; with ten, it starts at a tenth of the longest pause",
      (downtimeSteps: number) => ({ migration: { downtimeSteps } }),
    ),
    live_migration_downtime_delay: platformOption(
      sourced("75s", LIBVIRT),
      "time between the steps of the downtime limit, per GiB of memory",
      (seconds: number) => ({ migration: { downtimeStepPerByte: `${seconds}s/GiB` } }),
    ),
    hw_watchdog_action: platformOption(
      sourced(
        "disabled",
        "glance, metadefs/compute-watchdog.json: disabled by default; the Linux i6300esb driver has a 30 s timeout",
      ),
      "whether a crashed guest is reset automatically after 30s instead of by a responder",
      (action: string) => ({ recovery: { resetsAfter: action === "reset" ? "30s" : "never" } }),
      ["disabled", "reset"],
    ),
  },
  management: {
    isShared: true,
    controllers: "apart",
    quorum: {
      galera: "Nova, Neutron, Cinder and Keystone store their state in the Galera database",
      rabbitmq: "Nova, Neutron and Cinder communicate through RabbitMQ",
    },
  },
};
