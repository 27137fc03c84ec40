/** Adds a Cluster API MachineHealthCheck, which replaces the machine of a lost Kubernetes node. */
import { patchAt } from "../patch.ts";
import { clusterApi, MANAGEMENT_KUBECTL } from "./cluster-api.ts";
import type { CatalogEntry } from "./entry.ts";
import { managementOutage } from "./hazards.ts";
import { create } from "./kubectl.ts";
import { placeholderFor } from "./real-objects.ts";

function healthCheck(clusterName: string): object {
  const unhealthyNodeConditions = ["Unknown", "False"].map((status) => ({
    type: "Ready",
    status,
    timeoutSeconds: 300,
  }));
  // The simulated change replaces every node, so the selector includes the control plane.
  const selector = { matchLabels: { "cluster.x-k8s.io/cluster-name": clusterName } };
  return {
    apiVersion: "cluster.x-k8s.io/v1beta2",
    kind: "MachineHealthCheck",
    metadata: { name: `${clusterName}-nodes` },
    spec: { clusterName, selector, checks: { unhealthyNodeConditions } },
  };
}

export const machineHealthCheck: CatalogEntry = {
  id: "machine-health-check",
  title: "Replace lost Kubernetes nodes automatically",
  kind: "project",
  sideEffects:
    "Cluster API must manage the nodes. A healthy node that cannot reach the API is deleted, with its local data. Planned work must set cluster.x-k8s.io/skip-remediation.",
  propose: (site) =>
    site.clusters
      .filter(
        ({ kubernetes, below }) => kubernetes !== undefined && !kubernetes.healthCheck && below !== undefined,
      )
      .map((cluster) => ({
        subject: cluster.name,
        title: `Replace lost nodes of ${cluster.name} automatically`,
        patch: patchAt(cluster.path, { recovery: "health-check" }),
        setting: clusterApi(
          "a MachineHealthCheck",
          create(MANAGEMENT_KUBECTL, healthCheck(placeholderFor(cluster.name))),
        ),
        hazard: managementOutage(site, cluster),
      })),
};
