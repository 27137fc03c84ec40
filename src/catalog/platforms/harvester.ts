/**
 * SUSE Harvester 1.7: KubeVirt with Longhorn on the same nodes. Its own controller gives up a lost node: 15 s after the
 * node is not ready it asks for its VMs to be migrated, 180 s later it marks the node out of service, which deletes the
 * VM pods by force. The host is not rebooted; the VM that may still run there loses its volume to the new one, which
 * is why the model counts it as fenced.
 *
 * Sources are paths in harvester/harvester and longhorn/longhorn-manager unless named otherwise.
 */
import { assumed, fact } from "../fact.ts";
import { BY_HAND, ETCD, FENCING, kubevirt, notReadyFor } from "./kubevirt.ts";
import { longhornWorkedOn } from "./longhorn.ts";
import type { Platform } from "./platform.ts";
import { NONE } from "./server.ts";

const NODE_DOWN = "pkg/controller/master/node/node_down_controller.go (pull request 9480)";

/** Its upgrade works on hosts, and waits. */
const LONGHORN = longhornWorkedOn(
  fact(
    "when-whole",
    "package/upgrade/upgrade_node.sh wait_longhorn_engines: a drain waits indefinitely until all attached volumes are healthy; node-drain-policy then protects the last replica",
  ),
);

export const harvester: Platform = {
  ...kubevirt,
  name: "harvester",
  title: "SUSE Harvester: KubeVirt with Longhorn",
  cluster: {
    ...kubevirt.cluster,
    storage: fact("longhorn", "storage class harvester-longhorn is the default"),
    eviction: fact("migrate-if-possible", "harvester pull request 5496: LiveMigrateIfPossible"),
    overcommit: {
      cpu: fact(10, "pkg/settings, overcommit-config: cpu 1000 % (1600 % before 1.7)"),
      memory: fact(1.5, "pkg/settings, overcommit-config: memory 150 %"),
    },
  },
  hosts: {
    ...kubevirt.hosts,
    reserved: {
      cpu: assumed(2, "reserved for the operating system, Kubernetes, Longhorn and KubeVirt"),
      memory: fact(
        "8GB",
        "reference figures: 4 GB for OS and Kubernetes, 2 GB for Longhorn, 2 GB for KubeVirt; 3 nodes of 64 GB leave 168 GB",
      ),
    },
  },
  recovery: {
    "force-reset": {
      does: "Harvester restarts the VMs of a failed or unreachable node on other nodes after about 4 min.",
      recovery: {
        by: fact("automatic", `${NODE_DOWN}; pkg/settings, vm-force-reset-policy: enabled`),
        minHealthy: fact("0%", `${NODE_DOWN}: the controller ignores how many other nodes are down`),
        whenSilent: fact("fence", `${NODE_DOWN}: the controller treats an unreachable node as failed`),
      },
      settings: {
        after: notReadyFor(
          fact("195s", `${NODE_DOWN}: period 15 s and vmMigrationTimeout 180 s (1.6 and older: 300 s)`),
          "how long a node must be NotReady before it is marked out of service",
        ),
      },
    },
    none: NONE,
    ...FENCING,
    people: BY_HAND,
  },
  storage: { longhorn: LONGHORN },
  management: { ...ETCD, controllers: "among" },
};
