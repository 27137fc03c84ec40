/**
 * Builds commands for Cluster API. Its objects appear in no imported inventory, so their names are
 * placeholders.
 */

import type { Model } from "../../../../model/model.ts";
import type { ChangeInstructions } from "../../advice.ts";
import type { SiteGroup } from "../site.ts";
import { kubectlScaleCommand } from "./kubectl.ts";
import { placeholderFor } from "./real-objects.ts";
import { DOCUMENTATION_URLS, sh, shellInstructions } from "./settings.ts";

export const MANAGEMENT_CLUSTER_KUBECTL = "kubectl --context MANAGEMENT_CLUSTER -n NAMESPACE";

/** Returns instructions that run `lines` against the management cluster of Cluster API. */
export function clusterApiInstructions(summary: string, ...lines: readonly string[]): ChangeInstructions {
  const steps = ["# This applies only if Cluster API manages these nodes.", ...lines];
  return shellInstructions(`${summary} (only with Cluster API)`, steps, DOCUMENTATION_URLS.clusterApi);
}

/**
 * Returns whether a MachineHealthCheck watches any Kubernetes node that runs as a VM in the cluster of
 * `group`.
 */
export function usesClusterApi({ hosts, clusters }: Model, { cluster }: SiteGroup): boolean {
  return hosts.some(
    ({ nestedIn = -1, cluster: inner }) =>
      clusters[inner].kubernetes?.healthCheck !== undefined && cluster.instances.includes(nestedIn),
  );
}

/**
 * Returns the Cluster API command that scales the group's control plane or machine deployment to `replicas`.
 */
export function clusterApiScaleInstructions(
  kind: "KubeadmControlPlane" | "MachineDeployment",
  { localName, instances }: SiteGroup,
  replicas: number,
): ChangeInstructions {
  const object = `\\\n  ${sh`${`${kind.toLowerCase()}/${placeholderFor(localName)}`}`}`;
  return clusterApiInstructions(
    `${kind} replicas`,
    kubectlScaleCommand({ kubectl: MANAGEMENT_CLUSTER_KUBECTL, object }, instances.length, replicas),
  );
}
