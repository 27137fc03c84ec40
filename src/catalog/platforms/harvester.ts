/**
 * SUSE Harvester 1.10: KubeVirt with Longhorn on the same nodes. Harvester's controller requests the
 * migration of a node's VMs 15 s after the node becomes NotReady. After another 180 s it marks the node out
 * of service, which force-deletes the VM pods. The host is not rebooted, but a VM that still runs there loses
 * its volume to the replacement, so the model treats the host as fenced.
 *
 * Sources are paths in harvester/harvester and longhorn/longhorn-manager unless stated otherwise.
 */
import { assumed, sourced } from "../sourced-default.ts";
import { RKE2_ETCD_TIMEOUTS } from "./etcd.ts";
import {
  ETCD_MANAGEMENT_PLANE,
  KUBEVIRT_AUTO_RECOVERY_METHODS,
  KUBEVIRT_MANUAL_RECOVERY,
  KUBEVIRT_NO_RESTART_RECOVERY,
  kubevirt,
  maxPodsOption,
  notReadyTimeoutOption,
  vmPodMemoryOverheadDefaults,
} from "./kubevirt.ts";
import { longhornDatastore } from "./longhorn.ts";
import type { Platform } from "./platform.ts";

const NODE_DOWN = "pkg/controller/master/node/node_down_controller.go (pull request 9480)";

/**
 * Longhorn as Harvester runs it: an upgrade waits for all volumes to be healthy before it drains the next
 * host, and an operator must restart a VM that has lost its volume.
 */
const LONGHORN = longhornDatastore(
  sourced(
    "when-whole",
    "package/upgrade/upgrade_node.sh wait_longhorn_engines: a drain waits indefinitely until all attached volumes are healthy; node-drain-policy then protects the last replica",
  ),
  sourced(false, "deploy/charts/harvester/values.yaml: autoDeletePodWhenVolumeDetachedUnexpectedly is false"),
);

export const harvester: Platform = {
  ...kubevirt,
  name: "harvester",
  title: "SUSE Harvester 1.10: KubeVirt with Longhorn",
  cluster: {
    ...kubevirt.cluster,
    storage: sourced("longhorn", "storage class harvester-longhorn is the default"),
    eviction: sourced("migrate-if-possible", "harvester pull request 5496: LiveMigrateIfPossible"),
    overcommit: {
      cpu: sourced(10, "pkg/settings, overcommit-config: cpu 1000 % since 1.8.0"),
      memory: sourced(1.5, "pkg/settings, overcommit-config: memory 150 %"),
    },
  },
  hosts: {
    ...kubevirt.hosts,
    reserved: {
      cpu: assumed(2, "reserved for the operating system, Kubernetes, Longhorn and KubeVirt"),
      memory: sourced(
        "8GB",
        "reference figures: 4 GB for OS and Kubernetes, 2 GB for Longhorn, 2 GB for KubeVirt; 3 nodes of 64 GB leave 168 GB",
      ),
    },
  },
  policies: {
    ...kubevirt.policies,
    placement: {
      ...kubevirt.policies.placement,
      ...vmPodMemoryOverheadDefaults(
        1.5,
        "pkg/settings, additional-guest-memory-overhead-ratio: 1.5 times KubeVirt's overhead, which includes 1/512 of the memory request",
        true,
      ),
    },
  },
  options: {
    ...kubevirt.options,
    maxPods: maxPodsOption(sourced(200, "harvester-installer pull request 485")),
  },
  recovery: {
    "force-reset": {
      does: "Harvester restarts the VMs of a failed or unreachable node on other nodes after about 4 min.",
      recovery: {
        by: sourced("automatic", `${NODE_DOWN}; pkg/settings, vm-force-reset-policy: enabled`),
        whenSilent: sourced("fence", `${NODE_DOWN}: the controller treats an unreachable node as failed`),
      },
      settings: {
        after: notReadyTimeoutOption(
          sourced("195s", `${NODE_DOWN}: period 15 s and vmMigrationTimeout 180 s (1.6 and older: 300 s)`),
          "how long a node must be NotReady before it is marked out of service",
        ),
      },
    },
    none: KUBEVIRT_NO_RESTART_RECOVERY,
    ...KUBEVIRT_AUTO_RECOVERY_METHODS,
    people: KUBEVIRT_MANUAL_RECOVERY,
  },
  storage: { longhorn: LONGHORN },
  management: { ...ETCD_MANAGEMENT_PLANE, controllers: "among", settings: RKE2_ETCD_TIMEOUTS },
};
