/**
 * OpenShift Virtualization 4.20: KubeVirt with the defaults of the HyperConverged operator. As in KubeVirt,
 * fencing is an add-on (Workload Availability: a node health check with self node remediation or fence
 * agents).
 */

import { assumed, sourced } from "../sourced-default.ts";
import { EVICTION_LOOP_TIME_LIMIT, kubevirt, maxPodsOption, NODE_GRACE_PERIOD_OPTION } from "./kubevirt.ts";
import { type Platform, platformOption } from "./platform.ts";
import { withStrengthOptions } from "./rebalancer-options.ts";
import { MIGRATION_CPU_CORES } from "./server.ts";

const OPERATOR = "kubevirt/hyperconverged-cluster-operator, api/v1beta1/hyperconverged_types.go";
const DESCHEDULER_OPERATOR = "openshift/cluster-kube-descheduler-operator";
const DESCHEDULER = "OpenShift 4.21, descheduler profile KubeVirtRelieveAndMigrate";
const CPU_AND_MEMORY = "PrometheusCPUMemoryCombinedProfile";

export const openshift: Platform = {
  ...kubevirt,
  name: "openshift",
  title: "Red Hat OpenShift Virtualization",
  cluster: {
    ...kubevirt.cluster,
    eviction: sourced("migrate", `${OPERATOR}: evictionStrategy LiveMigrate on multi-node clusters`),
  },
  hosts: {
    ...kubevirt.hosts,
    reserved: {
      cpu: assumed(2, "system reserve and 2 cores for KubeVirt on each node that runs VMs"),
      memory: assumed(
        "8GB",
        "OpenShift reserves more than upstream Kubernetes: system reserve, monitoring, networking and 360 MiB per node for KubeVirt",
      ),
    },
  },
  policies: {
    ...kubevirt.policies,
    recovery: {
      ...kubevirt.policies.recovery,
      managementGrace: sourced(
        "12s",
        "cluster-kube-controller-manager-operator 4.20, defaultconfig.yaml: leader-elect-renew-deadline",
      ),
      pausesForUpgrades: sourced(
        true,
        "medik8s/node-healthcheck-operator, troubleshooting guide: new remediations are skipped during an update, on OpenShift only",
      ),
    },
  },
  rebalancing: {
    ...kubevirt.rebalancing,
    descheduler: withStrengthOptions(
      {
        does: "The descheduler of OpenShift 4.21 evicts two instances per run from each host that is more than 10 points above the mean. A migrated VM is spared for 15 min to 6 h.",
        rebalancing: {
          enabled: sourced(true, DESCHEDULER),
          strategy: sourced(
            "above-mean",
            `${DESCHEDULER}: acts on each host whose load is far above the mean`,
          ),
          deviation: sourced("10%", `${DESCHEDULER}, devDeviationThresholds: 10 points above the mean`),
          countsThreads: sourced(
            true,
            `${DESCHEDULER_OPERATOR}, prometheusrule.yaml: the mean over logical CPUs`,
          ),
          cooldown: sourced(
            "15m",
            "openshift/descheduler, release-4.21, kubevirtmigrationaware/defaults.go: it doubles with each migration within 48 h, up to 6 h",
          ),
          loopLimit: EVICTION_LOOP_TIME_LIMIT,
          interval: sourced("30s", `${DESCHEDULER}, deschedulingIntervalSeconds in the manual's example`),
          stability: assumed("1h", "a migration must pay off within this period of stable load"),
          migrationCpu: MIGRATION_CPU_CORES,
          movesPerRun: sourced(5, `${DESCHEDULER_OPERATOR}: evictionLimits.total`),
          evictionsPerHost: sourced(2, `${DESCHEDULER_OPERATOR}: evictionLimits.node`),
          countsPendingEvictions: sourced(true, `${DESCHEDULER_OPERATOR} turns on EvictionsInBackground`),
        },
        settings: {
          devActualUtilizationProfile: platformOption(
            assumed(
              "PrometheusCPUCombined",
              `hosts are compared by CPU load, as by default up to 4.20; 4.21 ships with ${CPU_AND_MEMORY}`,
            ),
            `a host's score: its CPU load, or with ${CPU_AND_MEMORY} three times the distance by which its CPU and memory lie above their means`,
            (profile: string) => ({ rebalancing: { countsMemory: profile === CPU_AND_MEMORY } }),
            ["PrometheusCPUCombined", CPU_AND_MEMORY],
          ),
          topologySpread: platformOption(
            sourced(
              false,
              "the scheduler never violates a required rule, and violations of preferred rules are not corrected",
            ),
            "whether the descheduler also restores topology spread (RemovePodsViolatingTopologySpreadConstraint)",
            (repairsRules: boolean) => ({ rebalancing: { repairsRules } }),
          ),
        },
      },
      { policy: "deviation", meaning: "score above the mean from which instances are moved off a host" },
    ),
  },
  options: {
    // OpenShift 4.20 uses KubeVirt's migration defaults. Version 1.19 of the HyperConverged operator changes
    // those defaults to a timeout of 20 s per GiB and one migration per node.
    ...kubevirt.options,
    maxPods: maxPodsOption(sourced(250, "OpenShift docs, managing the maximum number of pods per node")),
    "node-monitor-grace-period": {
      ...NODE_GRACE_PERIOD_OPTION,
      otherwise: sourced("40s", "OpenShift 4.20, worker latency profile Default"),
    },
  },
};
