/** Deploys a medik8s NodeHealthCheck, which fences a failed KubeVirt node so that its VMs restart. */
import { patchAt } from "../../patch.ts";
import { NODE_FENCING_REMEDIATIONS, nodeHealthCheckInstructions } from "../commands/medik8s.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";
import { POWER_OFF_WARNING } from "../kubernetes/lost-nodes.ts";

export const nodeFencing: ChangeCatalogEntry = {
  id: "node-fencing",
  title: "Fence failed nodes automatically",
  kind: "project",
  precondition: `${POWER_OFF_WARNING} The health check fences it.`,
  sideEffects:
    "A healthy node that loses its management network is rebooted. A fence agent needs a template with each node's BMC. medik8s advises separate checks for workers and control-plane nodes.",
  propose: (site) =>
    site.vmClusters
      .filter(({ product, recovery }) => product === "kubevirt" && recovery.by !== "automatic")
      .flatMap((cluster) =>
        NODE_FENCING_REMEDIATIONS.map((remediation) => ({
          subject: cluster.name,
          option: remediation.option,
          title: `Fence failed nodes of ${cluster.name} with ${remediation.words}`,
          patch: patchAt(cluster.path, { recovery: remediation.option }),
          setting: nodeHealthCheckInstructions(cluster, remediation),
          hazard: managementOutageHazard(site, cluster),
        })),
      ),
};
