/**
 * Proposes that responders power off a lost node and taint it out-of-service, which releases its pods and
 * volumes.
 */

import { patchAt } from "../../patch.ts";
import { kubectlPrefixForCluster } from "../commands/kubectl.ts";
import { shellInstructions } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { POWER_OFF_WARNING, strandedWorkloadsIn } from "./lost-nodes.ts";

const SOURCE = "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/";

const TAINT = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

export const outOfService: ChangeCatalogEntry = {
  id: "out-of-service",
  title: "Power off lost nodes, then taint them as out of service",
  kind: "project",
  precondition: `${POWER_OFF_WARNING} Fence it through its BMC or hypervisor.`,
  sideEffects:
    "A node that is NotReady must page a responder, who needs a runbook and the right to power it off.",
  propose: (site) =>
    site.clusters
      .filter(
        ({ kubernetes, recovery }) => kubernetes && !kubernetes.healthCheck && recovery.by !== "operator",
      )
      .filter((cluster) => strandedWorkloadsIn(site, cluster).length > 0)
      .map((cluster) => ({
        subject: cluster.name,
        title: `Power off lost nodes of ${cluster.name}, then taint them as out of service`,
        patch: patchAt(cluster.path, { recovery: "people" }),
        setting: shellInstructions(
          "a runbook with the taint node.kubernetes.io/out-of-service",
          [
            "# Run this only after you have confirmed that the node is off.",
            `${kubectlPrefixForCluster(cluster)} taint node LOST_NODE \\\n  ${TAINT}`,
            "# When the node is back, repeat the command with a minus sign at its end.",
          ],
          SOURCE,
        ),
      })),
};
