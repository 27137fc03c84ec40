/**
 * KubeVirt 1.8 on Kubernetes 1.35: VMs are pods, and the control plane runs on the same bare hosts. Without etcd nothing
 * is noticed, restarted or migrated. A VM on a lost node is not started elsewhere until its pod is surely gone: by
 * default that is when the node is back; who makes it sure earlier is a choice of recovery.
 *
 * Sources are paths in kubernetes/kubernetes, kubevirt/kubevirt and the repositories of medik8s unless named otherwise.
 */
import { assumed, type Fact, fact } from "../fact.ts";
import { ROOK } from "./ceph.ts";
import { LONGHORN } from "./longhorn.ts";
import { type Choices, type Management, type Options, option, type Platform } from "./platform.ts";
import {
  guestCheck,
  HYPERVISOR,
  MOVE_COST,
  NO_DISK_TIMEOUT,
  NONE,
  PAGED,
  PATCHING,
  PEOPLE,
} from "./server.ts";

const VIRT_CONFIG = "kubevirt, pkg/virt-config/virt-config.go";
const NODE_HEALTH_CHECK = "medik8s/node-healthcheck-operator, api/v1alpha1/nodehealthcheck_types.go";
const GRACE = "node-monitor-grace-period";
/** How the controllers of Kubernetes see nodes. */
export const CONTROLLERS = {
  managementGrace: fact(
    "10s",
    "--leader-elect-renew-deadline 10 s: a controller that cannot reach etcd for longer gives up leadership",
  ),
  managementBackAfter: fact(
    "2s..17s",
    "--leader-elect-lease-duration and --leader-elect-retry-period: a standby controller retries every 2 s and takes over 15 s after the last renewal; the node grace period then restarts",
  ),
  agentIsHeartbeat: fact(
    true,
    "Kubernetes docs: a node becomes NotReady when its kubelet stops renewing the node lease",
  ),
};
const TOLERATION = fact("300s", "Kubernetes docs, taint-based evictions: the default toleration is 300 s");
const BACKOFF =
  "kubevirt, pkg/virt-controller/watch/vm/vm.go calculateStartBackoffTime: retry n waits 10 s x n x n plus up to 50 %, at most 300 s, and retries never stop";

/** Up to 10 s of the grace period had passed at the death of the node, and the controller looks every 5 s. */
const notReady = (grace: number, later = 0) => `${grace - 10 + later}s..${grace + 5 + later}s`;

export const GRACE_PERIOD = option(
  fact("50s", "kubernetes issues 121793, 127352; node-monitor-period 5 s"),
  "time without a lease renewal after which a node is NotReady",
  (grace: number) => ({ recovery: { deadAfter: notReady(grace) } }),
);

/** So long after a node is not ready it is given up. */
export const notReadyFor = (otherwise: Fact, meaning: string) =>
  option(otherwise, meaning, (seconds: number, tuned) => ({
    recovery: { deadAfter: notReady(tuned[GRACE], seconds) },
  }));

/** `done` is what becomes of lost nodes: "fenced". */
export const healthCheck = (done: string, after: Fact, minHealthy: Fact): Options => ({
  after: notReadyFor(after, `how long a node must be NotReady before it is ${done}`),
  minHealthy: option(
    minHealthy,
    `minimum percentage of healthy nodes; below it, no node is ${done}`,
    (share: number) => ({ recovery: { minHealthy: `${share * 100}%` } }),
  ),
});

const HEALTH_CHECK = healthCheck(
  "fenced",
  fact("300s", `${NODE_HEALTH_CHECK}: the Ready condition is Unknown for 300 s`),
  fact("51%", `${NODE_HEALTH_CHECK}: minHealthy`),
);

const FENCED = {
  by: fact("automatic", NODE_HEALTH_CHECK),
  whenSilent: fact(
    "fence",
    `${NODE_HEALTH_CHECK}: a node whose Ready condition is Unknown is unhealthy, even if it is still running`,
  ),
};

export const FENCING: Choices = {
  "self-remediation": {
    does: "A failed or unreachable node reboots itself, and its VMs restart on other nodes after about 9 min.",
    recovery: {
      ...FENCED,
      fencing: fact(
        "180s",
        "medik8s/self-node-remediation, internal/reboot/calculator.go: (15 s + 5 s) x 3 + 30 s for peer checks + 60 s for the watchdog + 30 s",
      ),
    },
    settings: HEALTH_CHECK,
  },
  "fence-agent": {
    does: "A fence agent power-cycles a failed or unreachable node, and its VMs restart on other nodes after about 7 min.",
    recovery: {
      ...FENCED,
      fencing: assumed(
        "10s..60s",
        "duration of an IPMI power cycle; each attempt of medik8s/fence-agents-remediation times out after 60 s",
      ),
    },
    settings: HEALTH_CHECK,
  },
  reschedule: {
    does: "For pods rather than VMs: Kubernetes recreates them on other nodes after about 6 min, without fencing.",
    recovery: {
      by: fact("automatic", "pkg/controller/nodelifecycle: pods on a NotReady node are evicted"),
      preparation: fact("0s", "replacement pods are created immediately"),
      handling: fact("0s", "a pod starts as soon as it is scheduled"),
      tolerates: fact(
        "0s",
        "the detection time already includes tolerationSeconds; a NotReady node loses its pods even if it is still running",
      ),
    },
    settings: {
      tolerationSeconds: notReadyFor(
        TOLERATION,
        "how long a pod stays on a NotReady node before it is evicted",
      ),
    },
  },
};

/** Nobody leaves the VMs of a dead server off for the day its repair takes. */
export const BY_HAND = {
  ...PEOPLE,
  does: "Responders are paged and mark a failed node as out of service, so that its VMs restart on other nodes.",
};

export const ETCD: Management = {
  controllers: "apart",
  quorum: { "platform-etcd": "Kubernetes stores its state in etcd on three hosts" },
};

export const kubevirt: Platform = {
  name: "kubevirt",
  title: "KubeVirt on Kubernetes",
  ...HYPERVISOR,
  cluster: {
    ...HYPERVISOR.cluster,
    storage: fact("shared", "CSI persistent volumes are reachable from all nodes"),
    eviction: fact(
      "restart",
      "kubevirt, pkg/virt-config/configuration.go: EvictionStrategy is None unless the VM or the cluster sets LiveMigrate",
    ),
    overcommit: {
      cpu: fact(10, `${VIRT_CONFIG} DefaultCPUAllocationRatio`),
      memory: fact(1, `${VIRT_CONFIG} DefaultMemoryOvercommit 100 %`),
    },
  },
  hosts: {
    ...HYPERVISOR.hosts,
    reserved: {
      cpu: assumed(1, "reserved for the operating system, the kubelet and virt-handler"),
      memory: fact("6GB", "reference figures: 4 GB for OS and Kubernetes, 2 GB for KubeVirt"),
    },
  },
  policies: {
    recovery: {
      detection: fact("management", "pkg/controller/nodelifecycle: node leases in etcd"),
      ...CONTROLLERS,
      preparation: fact("0s..20s", "pkg/controller/podgc: deletes pods of out-of-service nodes every 20 s"),
      handling: fact("10s..20s", "harvester issue 4049: about 15 s measured from VM down to VM running"),
      concurrencyPerHost: fact(110, "kubelet maxPods; there is no separate limit on concurrent starts"),
      attempts: fact(["10s", "50s", "140s", "300s", "550s"], BACKOFF),
      retryEvery: fact("250s..300s", BACKOFF),
      ...PAGED,
      diskTimeout: NO_DISK_TIMEOUT,
      resumedWithin: fact(
        "180s",
        "kubevirt, pkg/virt-handler/vm.go ioErrorRetryManager: a guest paused by an I/O error is resumed at growing intervals, at most 180 s",
      ),
      whenSilent: fact(
        "evict",
        "Kubernetes docs, taint-based evictions and non-graceful node shutdown: the pods of an unreachable node are marked for deletion, and its kubelet stops them when it reconnects",
      ),
      tolerates: TOLERATION,
      minHealthy: fact(
        "45%",
        "kube-controller-manager, --unhealthy-zone-threshold 0.55: evictions stop while more than 55 % of the nodes are NotReady",
      ),
      shutDown: fact("0s..30s", "kubevirt, types.go DefaultGracePeriodSeconds 30"),
      needsManagement: fact(true, "virt-controller needs etcd to create the replacement instance"),
      restartOnReturn: fact(true, "kubevirt user guide, run strategy Always"),
    },
    placement: { strategy: fact("most-free", "kube-scheduler, NodeResourcesFit LeastAllocated") },
    migration: {
      enabled: fact(true, "kubevirt user guide, live migration"),
      streamBandwidth: fact("unlimited", `${VIRT_CONFIG} BandwidthPerMigrationDefault 0 (formerly 64 MiB/s)`),
      downtimeTarget: fact("300ms", "QEMU, qapi/migration.json: downtime-limit"),
      switchoverLimit: fact(
        "never",
        "KubeVirt has no limit before 1.8, and the stall detector of 1.8 is not modeled",
      ),
      overhead: assumed("10s..20s", "startup of the target pod (as measured for a new VM) and handover"),
      whenNotConverging: fact("go-on", `${VIRT_CONFIG} MigrationAllowAutoConverge false`),
      timeoutLeastMemory: fact(
        "1GB",
        "kubevirt, pkg/virt-launcher/virtwrap/live-migration-source.go: whole gigabytes, rounded up",
      ),
    },
    maintenance: {
      ...PATCHING,
      whenBlocked: fact("wait", "a VM's pod disruption budget blocks the drain until the VM has migrated"),
      retryAfter: assumed("5m", "virt-controller backs off after each failed migration"),
      retries: assumed(96, "kubectl drain waits indefinitely; an operator intervenes after one working day"),
    },
  },
  recovery: { people: BY_HAND, none: NONE, ...FENCING },
  rebalancing: {
    none: { does: "Instances are not rebalanced automatically; the descheduler is an add-on." },
    descheduler: {
      does: "The descheduler moves instances from overutilized hosts to underutilized hosts.",
      rebalancing: {
        enabled: fact(true, "kubernetes-sigs/descheduler"),
        strategy: fact("low-utilization", "kubernetes-sigs/descheduler README, LowNodeUtilization"),
        interval: assumed("5m", "descheduler chart: every 5 min"),
        stability: assumed("1h", "a migration must pay off within this period of stable load"),
        migrationCpu: MOVE_COST,
        movesPerRun: fact(5, `${VIRT_CONFIG}: evictions beyond the limit on parallel migrations are queued`),
      },
      settings: {
        above: option(
          fact("50%", "descheduler README, example of LowNodeUtilization: targetThresholds"),
          "utilization above which instances are moved off a host",
          (share: number) => ({ rebalancing: { above: `${share * 100}%` } }),
        ),
        below: option(
          fact("20%", "descheduler README, example of LowNodeUtilization: thresholds"),
          "utilization below which a host receives instances",
          (share: number) => ({ rebalancing: { below: `${share * 100}%` } }),
        ),
      },
    },
  },
  storage: { ceph: ROOK, longhorn: LONGHORN },
  options: {
    [GRACE]: GRACE_PERIOD,
    parallelMigrationsPerCluster: option(
      fact(5, `${VIRT_CONFIG} ParallelMigrationsPerClusterDefault`),
      "maximum number of concurrent migrations in the cluster",
      (perCluster: number) => ({ migration: { perCluster } }),
    ),
    parallelOutboundMigrationsPerNode: option(
      fact(2, `${VIRT_CONFIG} ParallelOutboundMigrationsPerNodeDefault`),
      "maximum number of concurrent outbound migrations per host",
      (outboundPerHost: number) => ({ migration: { outboundPerHost } }),
    ),
    completionTimeoutPerGiB: option(
      fact("150s", `${VIRT_CONFIG} MigrationCompletionTimeoutPerGiB (800 in older versions)`),
      "migration timeout per GiB of memory",
      (seconds: number) => ({ migration: { timeoutPerByte: `${seconds}s/GiB` } }),
    ),
    allowPostCopy: option(
      fact(false, `${VIRT_CONFIG} MigrationAllowPostCopy`),
      "whether a migration that times out switches to post-copy instead of aborting",
      (isAllowed: boolean) => ({ migration: { timeoutAction: isAllowed ? "post-copy" : "abort" } }),
    ),
    livenessProbe: guestCheck(
      "kubevirt, api/core/v1/defaults.go: no probe by default; a probe has a 10 s period, a 1 s timeout and a threshold of 3 failures",
      "21s..31s",
    ),
  },
  management: ETCD,
};
