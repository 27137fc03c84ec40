/**
 * VMware vSphere 7 and 8. HA restarts VMs, DRS rebalances them with vMotion, and Lifecycle Manager patches
 * hosts. Everything except HA needs vCenter.
 *
 * Timings come from the HA deep dive by Epping and Denneman (repository equelin/vsphere-ha-deepdive, written
 * for 6.0 U2; later posts on yellow-bricks.com keep them). "Terraform provider" means
 * docs/resources/compute_cluster.md in hashicorp/terraform-provider-vsphere, and "vSphere API" means
 * vim25/types in vmware/govmomi.
 */

import { majoritySize } from "../../model/structure/terms.ts";
import { VSPHERE_NEEDS } from "../operations.ts";
import { assumed, sourced } from "../sourced-default.ts";
import { GUEST_DISK_TIMEOUT } from "./disk-timeout.ts";
import {
  type Platform,
  type PlatformDatastore,
  platformOption,
  type RecoveryOrRebalancingMethods,
} from "./platform.ts";
import { withStrengthOptions } from "./rebalancer-options.ts";
import {
  BACKUP_RESTORE_TIME,
  HOST_PATCHING_DEFAULTS,
  HYPERVISOR_DEFAULTS,
  MIGRATION_CPU_CORES,
  noRecovery,
  RECOVERY_BY_RESPONDERS,
  RESPONDER_TIMES,
} from "./server.ts";
import { GRAY_FAILURE_POLICY, VOLUME_SALVAGE_DEFAULTS } from "./storage-faults.ts";
import { VSAN_STRETCHED_VOTING_RULES } from "./stretched.ts";

const BOOK = "vSphere HA deep dive";
const RESTARTING = `${BOOK}, restarting_virtual_machines.md`;
const SETTINGS = `${BOOK}, advanced_settings.md`;
const CONCEPTS = `${BOOK}, fundamental_concepts.md`;
const VSAN = `${BOOK}, virtual_san_and_virtual_volumes_specifics.md`;
const TERRAFORM = "Terraform provider for vSphere";
const AUTOSTART = "vSphere 8.0 GUID-E90B8A4A: VM autostart is disabled on hosts in an HA cluster";
const LIMITS = "vCenter and host management 6.7, GUID-25EA5833 (limits on simultaneous migrations)";

const DETECTION = sourced("primary", CONCEPTS);

const RECOVERY: RecoveryOrRebalancingMethods = {
  ha: {
    does: "vSphere HA restarts the VMs of a failed host on other hosts after about 30 s. It does not depend on vCenter.",
    recovery: {
      detection: DETECTION,
      by: sourced("automatic", CONCEPTS),
      locksExpire: sourced(
        true,
        "vSphere 7.0 GUID-0502B198: a host without datastore heartbeats counts as failed",
      ),
      restartOnReturn: sourced(
        true,
        "yellow-bricks.com: after a power outage, HA restarts VMs that were not shut down gracefully",
      ),
      restartsShutDown: sourced(
        false,
        "yellow-bricks.com: VMs that were shut down gracefully stay off; UPS software can start them (PowerChute, VM Startup)",
      ),
      deadAfter: sourced(
        "18s",
        `${RESTARTING}: T18 (18 s after the failure) with heartbeat datastores, 15 s without`,
      ),
      primaryLostAfter: sourced(
        "35s",
        `${RESTARTING}: the election runs from 10 to 25 s after the failure, and restarts begin at 35 s`,
      ),
      preparation: sourced("10s..15s", "yellow-bricks.com/category/bcdr: 10 to 15 s, sometimes more"),
      isolatedAfter: sourced("30s", `${RESTARTING}: a secondary host declares itself isolated after 30 s`),
      primaryIsolatedAfter: sourced(
        "5s",
        `${RESTARTING}: the primary host declares itself isolated after 5 s; KB 322784`,
      ),
      shutDown: assumed(
        "30s..120s",
        "typical guest shutdown; HA forces a power-off after 300 s (das.isolationShutdownTimeout)",
      ),
      storageLossAfter: sourced(
        "320s",
        "vSphere 6.0 availability guide, page 50: 140 s APD (all paths down) timeout plus a 180 s response delay",
      ),
    },
    settings: {
      isolation: platformOption(
        sourced("leave", `${TERRAFORM}, ha_host_isolation_response none`),
        "what a host does with its VMs when it is isolated from the management network",
        (isolationResponse: string) => ({ recovery: { isolationResponse } }),
        ["leave", "power-off", "shut-down"],
      ),
      storageLoss: platformOption(
        sourced(
          "wait",
          "vSphere API, ClusterDasConfigInfo.vmComponentProtecting: responses are disabled by default",
        ),
        "VM Component Protection: whether VMs on a host that loses its storage wait or restart on another host",
        (storageLoss: string) => ({ recovery: { storageLoss } }),
        ["wait", "restart"],
      ),
      monitoring: platformOption(
        sourced(false, "vSphere API, ClusterDasConfigInfo.vmMonitoring: vmMonitoringDisabled"),
        "VM Monitoring: whether HA resets a hung VM instead of a responder",
        // HA resets a VM that sends no heartbeat and does no I/O for 120 s (das.iostatsInterval), checked
        // every 20 s (vSphere HA Deepdive 6.0).
        (monitorsGuests: boolean) => ({
          recovery: { monitorsGuests, resetsAfter: monitorsGuests ? "120s..140s" : "never" },
        }),
      ),
      keepApart: platformOption(
        sourced(
          true,
          "vSphere 8.0 HA advanced options, das.respectVmVmAntiAffinityRules, as quoted by third parties; it was false in 6.0",
        ),
        "whether HA leaves a VM down if restarting it would violate an anti-affinity rule",
        (respectSeparation: boolean) => ({ recovery: { respectSeparation } }),
      ),
    },
  },
  people: {
    ...RECOVERY_BY_RESPONDERS,
    recovery: { ...RECOVERY_BY_RESPONDERS.recovery, detection: DETECTION },
  },
  none: noRecovery(AUTOSTART),
};

/**
 * The vSAN datastore. Tolerating n failures takes n + 1 replicas and n witnesses (HA deep dive, vSAN
 * specifics).
 */
const VSAN_STORE: PlatformDatastore = {
  does: "vSAN mirrors each volume on a subset of the hosts.",
  copies: sourced(2, `${VSAN}: the default policy tolerates 1 failure`),
  witnesses: (copies) => copies - 1,
  // A vSAN object, such as a virtual disk, stays available while more than half of its votes and one full
  // replica are accessible (vSAN 7.0 GUID-F4E7760E).
  need: (copies, witnesses) => majoritySize(copies + witnesses),
  // RAID-5 is 3+1, or 2+1 or 4+1 under ESA, and RAID-6 is 4+2 (vSAN 8.0 GUID-AD408FA8).
  erasure: { need: (data) => data, schemes: ["2+1", "3+1", "4+1", "4+2"] },
  stretch: VSAN_STRETCHED_VOTING_RULES,
  recovery: {
    locksExpire: sourced(
      true,
      "VSAN.AutoTerminateGhostVm stops the VMs of a site that has lost the datastore",
    ),
    usesStorageNetwork: sourced(
      true,
      "vSphere 5.5 GUID-D68890D8: with vSAN, HA's agents use the storage network",
    ),
    deadAfter: sourced(
      "15s",
      `${RESTARTING}: 15 s without heartbeat datastores, which vSAN does not provide (${VSAN})`,
    ),
  },
  store: {
    layout: sourced("volumes", "vSAN places the components of each object on a subset of the hosts"),
    hasDurabilityComponents: sourced(true, "vSAN 8.0 GUID-55A68E11; for failures since 7.0 U2"),
    votesNeedDisks: sourced(true, "vSAN 7.0 GUID-F4E7760E: the components on the disks hold the votes"),
    pause: sourced("5s..7s", "vSAN 7.0 GUID-CC944D93: I/O pauses for 5 to 7 s"),
    rebuildAfter: sourced("60m", "vSAN 7.0 GUID-CC944D93: object repair timer"),
    rebuildAfterDiskLoss: sourced(
      "0s",
      "vSAN 7.0 GUID-9A2DCE0B: degraded components are rebuilt immediately",
    ),
    rebuildBandwidth: assumed("200MB/s", "bandwidth that a host devotes to resynchronization"),
    rebuildsPerHost: assumed(50, "number of components that a host resynchronizes concurrently"),
    resync: assumed("1m..10m", "only changed data is copied"),
    restore: BACKUP_RESTORE_TIME,
    ...GRAY_FAILURE_POLICY,
    ...VOLUME_SALVAGE_DEFAULTS,
    maintenance: sourced(
      "while-available",
      "vSAN 6.5 GUID-73493C3C: the default mode is Ensure accessibility; no source confirms that the next host waits for the previous one to resynchronize",
    ),
  },
};

export const vsphere: Platform = {
  name: "vsphere",
  title: "VMware vSphere 7 and 8",
  needs: VSPHERE_NEEDS,
  ...HYPERVISOR_DEFAULTS,
  cluster: {
    ...HYPERVISOR_DEFAULTS.cluster,
    storage: sourced("shared", "HA and DRS require shared storage"),
    spare: sourced(1, `${TERRAFORM}, ha_admission_control_host_failure_tolerance`),
    overload: {
      balloon: sourced("65%", "ESXi advanced setting Mem.CtlMaxPercent, the limit of the balloon driver"),
    },
  },
  policies: {
    recovery: {
      concurrencyPerLostHost: sourced(100_000, `${BOOK}: only the target hosts limit concurrent restarts`),
      handling: assumed("2s..5s", "duration of the power-on task of one VM; no published figure found"),
      ...RESPONDER_TIMES,
      diskTimeout: GUEST_DISK_TIMEOUT,
      whenNoRoom: sourced("wait", `${RESTARTING}: the restart stays pending until capacity is free`),
      restartOnReturn: sourced(false, AUTOSTART),
    },
    admission: {
      slotCpu: sourced(
        0.0128,
        "vSphere 8.0 GUID-FAFEFEFF: a VM without a reservation counts as 32 MHz, here of a 2.5 GHz core",
      ),
      slotMemory: sourced("100MB", `${TERRAFORM}, ha_admission_control_slot_policy_explicit_memory`),
    },
    placement: {
      strategy: sourced("most-free", "vSphere 8.0 GUID-FA8B166D: VMs are placed by free capacity"),
      countsDemand: assumed(true, "in exports of real clusters with idle CPUs, memory is spread evenly"),
      hasPreferences: sourced(true, `${BOOK}, use_case_-_stretched_clusters.md: "should run" rules`),
      needsHostThreads: sourced(true, "vSphere API, faults NotEnoughCpus and NotEnoughLogicalCpus"),
      affinity: sourced(
        "ignored-on-restart",
        "Broadcom 309866: HA does not consult affinity rules, and DRS restores them after the power-on",
      ),
    },
    migration: {
      enabled: sourced(true, "vMotion"),
      outboundPerHost: sourced(8, `${LIMITS}: a host has a cost limit of 8, and each vMotion costs 1`),
      perHost: sourced(8, `${LIMITS}: a host has a cost limit of 8, and each vMotion costs 1`),
      perNetwork: sourced(8, `${LIMITS}: 8 on 10 Gb/s or faster`),
      perCluster: sourced(128, `${LIMITS}: 128 per datastore, and the model assumes one datastore`),
      streamBandwidth: sourced(
        "unlimited",
        "nielshagoort.com 2021/03/09: since 7.0 U2, vMotion opens enough streams (15 Gb/s each) to saturate the NIC",
      ),
      downtimeTarget: sourced("500ms", "ESXi advanced setting Migrate.PreCopySwitchoverTimeGoal"),
      networkGap: assumed("0s", "switches learn the new port from a RARP as the guest resumes"),
      stallLimit: assumed(
        "20s",
        "the default of ESXi's setting Migrate.NetTimeout, whose effect is not documented",
      ),
      overhead: assumed("5s..10s", "migration setup and handover"),
      whenNotConverging: sourced(
        "slow-guest",
        "houseofbrick.com: since 5.0, Stun During Page Send slows the guest instead of aborting",
      ),
    },
    maintenance: {
      ...HOST_PATCHING_DEFAULTS,
      whenBlocked: sourced(
        "wait",
        "vSphere 8.0 GUID-14265956: maintenance mode waits while a VM cannot be migrated",
      ),
      retryAfter: assumed("300s", "SDDC manager RemediationFailureAction: 300 to 3600 s"),
      retries: assumed(3, "SDDC manager RemediationFailureAction: 3 to 100 times"),
      stopsWhenBlocked: sourced(
        true,
        "vSphere 8.0 GUID-6A5198B5, 5.5 GUID-90AA4FDB: sequential remediation stops and leaves the remaining hosts unpatched; parallel remediation continues",
      ),
    },
    proactive: {
      delay: assumed(
        "0s..5m",
        "the vendor's health provider forwards a trap to DRS; providers without traps poll hourly (Dell OMIVV)",
      ),
    },
  },
  onSlowNetwork: { migration: { perNetwork: sourced(4, `${LIMITS}: 4 on 1 Gb/s`) } },
  recovery: RECOVERY,
  rebalancing: {
    drs: withStrengthOptions({
      does: "DRS of vSphere 7 and 8 runs every minute. It migrates VMs off hosts whose load exceeds a limit if the gain outweighs the cost, and corrects violations of affinity rules.",
      rebalancing: {
        enabled: assumed(
          true,
          "fully automated DRS is believed to be the default in the vSphere Client (unverified)",
        ),
        strategy: sourced(
          "drs",
          "VMware, Load Balancing Performance of DRS in vSphere 7.0; the limits on load rest only on frankdenneman.nl 2020/05/08",
        ),
        repairsRules: sourced(
          true,
          "vSphere 6.7 resource management guide, page 101: DRS corrects rule violations first",
        ),
        interval: sourced("60s", "nielshagoort.com 2020/03/25 and KB 323462: every 60 s since 7.0"),
        stability: assumed(
          "1h",
          "a migration must pay off within this period of stable load; the DRS formula is not public",
        ),
        migrationCpu: MIGRATION_CPU_CORES,
        movesPerRun: assumed(8, "equal to the limit on concurrent migrations per host"),
      },
      settings: {
        threshold: platformOption(
          sourced(3, `${TERRAFORM}, drs_migration_threshold`),
          "DRS migration threshold: 1 moves VMs only for rules and maintenance, 2 above a CPU load of 70 %, 3 above 50 %, and 4 and 5 above 30 %. Thresholds 4 and 5 are assumed to require half and a quarter of the gain",
          (threshold: number) => ({ rebalancing: { threshold } }),
        ),
        makesRoomAfter: {
          type: "delay",
          ...platformOption(
            assumed("60s", "one DRS run; VMware documents that HA asks DRS to make room, but no delay"),
            "time until DRS moves other VMs for a restart that fits on no host, or never",
            (seconds: number) => ({
              rebalancing: { makesRoomAfter: seconds < Infinity ? `${seconds}s` : "never" },
            }),
          ),
        },
      },
    }),
    none: { does: "VMs are not rebalanced automatically." },
  },
  storage: { vsan: VSAN_STORE },
  options: {
    "das.perHostConcurrentFailoversLimit": platformOption(
      sourced(32, SETTINGS),
      "maximum number of concurrent HA restarts on one host",
      (concurrencyPerHost: number) => ({ recovery: { concurrencyPerHost } }),
    ),
    "das.config.fdm.isolationPolicyDelaySec": platformOption(
      sourced("30s", SETTINGS),
      "delay between a host declaring itself isolated and its isolation response; HA waits at least 30 s",
      (seconds: number) => ({ recovery: { isolationDelay: `${Math.max(30, seconds)}s` } }),
    ),
    "vmotion.maxSwitchoverSeconds": platformOption(
      sourced("100s", "KB 314376"),
      "maximum switchover pause; above it, the migration fails and the VM stays on the source host",
      (seconds: number) => ({ migration: { switchoverLimit: `${seconds}s` } }),
    ),
  },
  management: {
    isShared: true,
    instances: {
      vcenter: {
        count: sourced(1, "vCenter runs as a single VM"),
        cpu: sourced(4, "vCenter 8, small deployment: 4 vCPUs and 21 GB"),
        memory: sourced("21GB", "vCenter 8, small deployment: 4 vCPUs and 21 GB"),
        priority: assumed("highest", "administrators start vCenter first"),
        start: sourced(
          "460s",
          "VMware performance blog, March 2015: vCenter is usable 7 min 40 s after its VM restarts",
        ),
      },
    },
    needs: sourced("vcenter", "migration, rebalancing and patching depend on vCenter"),
  },
};
