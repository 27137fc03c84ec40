/**
 * Proposes a health check that fences a lost Kubernetes node and releases its pods. It uses Cluster API for
 * nodes that are VMs, and medik8s for nodes that are physical servers.
 */

import { patchAt } from "../../patch.ts";
import { clusterApiInstructions, MANAGEMENT_CLUSTER_KUBECTL } from "../commands/cluster-api.ts";
import { kubectlCreateCommand } from "../commands/kubectl.ts";
import { NODE_FENCING_REMEDIATIONS, nodeHealthCheckInstructions } from "../commands/medik8s.ts";
import { placeholderFor } from "../commands/real-objects.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";
import type { SiteGroup } from "../site.ts";
import { POWER_OFF_WARNING, strandedWorkloadsIn } from "./lost-nodes.ts";

function healthCheck(clusterName: string): object {
  const unhealthyNodeConditions = ["Unknown", "False"].map((status) => ({
    type: "Ready",
    status,
    timeoutSeconds: 300,
  }));
  // The selector also matches the control plane, because the simulation assumes that the health check covers
  // every node.
  const selector = { matchLabels: { "cluster.x-k8s.io/cluster-name": clusterName } };
  return {
    apiVersion: "cluster.x-k8s.io/v1beta2",
    kind: "MachineHealthCheck",
    metadata: { name: `${clusterName}-nodes` },
    spec: { clusterName, selector, checks: { unhealthyNodeConditions } },
  };
}

/**
 * The health check settings that model medik8s, which needs a majority of healthy nodes and ignores
 * disruption budgets. The 30 s to power off a node are an assumption.
 */
const MEDIK8S = { "health-check": { maxUnhealthy: "49%", nodeDrainTimeout: "30s" } };

/** Returns whether deleting a node's VM would destroy data of `group` that no other member has. */
function hasOnlyCopyOnNode({ workload, storage, areMembers, instances }: SiteGroup): boolean {
  return storage === "local" && !workload?.isDaemon && !(areMembers && instances.length > 1);
}

export const machineHealthCheck: ChangeCatalogEntry = {
  id: "machine-health-check",
  title: "Fence lost Kubernetes nodes automatically",
  kind: "project",
  precondition: `${POWER_OFF_WARNING} The health check fences it.`,
  sideEffects:
    "A healthy node that cannot reach the API is fenced too. On VMs, Cluster API must manage the nodes, deletes their local data, and needs cluster.x-k8s.io/skip-remediation for planned work. On servers, medik8s needs each node's BMC.",
  propose: (site) =>
    site.clusters.flatMap((cluster): ChangeProposal[] => {
      const { name, path, kubernetes, below } = cluster;
      if (kubernetes === undefined || kubernetes.healthCheck) return [];
      const shared = { subject: name, hazard: managementOutageHazard(site, cluster) };
      if (below !== undefined) {
        if (site.groups.some((group) => group.cluster === cluster && hasOnlyCopyOnNode(group))) return [];
        const command = kubectlCreateCommand(MANAGEMENT_CLUSTER_KUBECTL, healthCheck(placeholderFor(name)));
        return [
          {
            ...shared,
            title: `Replace lost nodes of ${name} automatically`,
            patch: patchAt(path, { recovery: "health-check" }),
            setting: clusterApiInstructions(
              "a MachineHealthCheck",
              "# Replacing a node deletes its disks, with all host paths and local volumes.",
              command,
            ),
          },
        ];
      }
      if (strandedWorkloadsIn(site, cluster).length === 0) return [];
      return [
        {
          ...shared,
          title: `Fence lost nodes of ${name} with medik8s, and release their pods`,
          patch: patchAt(path, { recovery: MEDIK8S }),
          setting: nodeHealthCheckInstructions(cluster, NODE_FENCING_REMEDIATIONS[1]),
        },
      ];
    }),
};
