/** Lets Longhorn delete the pods of a lost node, so that their volumes can move. */

import { patchAt } from "../../patch.ts";
import { longhornPatchCommand } from "../commands/longhorn.ts";
import { DOCUMENTATION_URLS, shellInstructions } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";
import { POWER_OFF_WARNING, strandedWorkloadsIn } from "./lost-nodes.ts";

const SETTING = "node-down-pod-deletion-policy";
const POLICY = "delete-both-statefulset-and-deployment-pod";

export const longhornPodDeletion: ChangeCatalogEntry = {
  id: "longhorn-pod-deletion",
  title: "Let Longhorn release the pods of lost nodes",
  kind: "setting",
  precondition: `${POWER_OFF_WARNING} Longhorn does not power it off, so fence it with medik8s or a MachineHealthCheck.`,
  sideEffects: "The policy applies to every Longhorn volume. The saving does not include the fencing.",
  propose: (site) =>
    site.clusters
      .filter((cluster) =>
        strandedWorkloadsIn(site, cluster).some((group) => site.storageOf(group).name === "longhorn"),
      )
      .map((cluster) => ({
        subject: cluster.name,
        title: `Let Longhorn release the pods of lost nodes of ${cluster.name}`,
        patch: patchAt([...cluster.path, "platform", "kubernetes"], { [SETTING]: POLICY }),
        setting: shellInstructions(
          SETTING,
          [longhornPatchCommand(cluster, SETTING, POLICY)],
          DOCUMENTATION_URLS.longhorn,
        ),
        hazard: managementOutageHazard(site, cluster),
      })),
};
