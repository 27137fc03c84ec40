/** Spreads the replicas of a workload over nodes, hypervisors or locations. */

import { patchAt } from "../../patch.ts";
import {
  kubectlCreateOrExtendListCommand,
  kubectlInsertIntoListCommand,
  kubectlPatchCommand,
  kubectlTargetOfWorkload,
  podLabelSelectorOf,
  podRestartShellComment,
  softSpreadConstraint,
  TEMPLATE_SPEC_POINTER,
  workloadChangeInstructions,
} from "../commands/kubectl.ts";
import { nodeLocationLabelCommands, topologyKeyForLevel } from "../commands/node-labels.ts";
import { DOCUMENTATION_URLS } from "../commands/settings.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "../entry.ts";
import { isRedundant, type SiteGroup } from "../site.ts";
import { canSafelyChangePodTemplate } from "./workload-safety.ts";

export const podSpread: ChangeCatalogEntry = {
  id: "pod-spread",
  title: "Spread the replicas of workloads",
  kind: "setting",
  isPerWorkload: true,
  dependsOnPlacement: true,
  sideEffects:
    "Every pod restarts once. The constraint acts only when a pod is scheduled, and turns the default spreading off, so all pods can land on one node if the nodes lack the label. The label of a VM must follow its migrations.",
  propose: (site) =>
    site.workloads
      .filter((group) => isRedundant(group) && canSafelyChangePodTemplate(group))
      .flatMap((group) => {
        const { cluster, path, label, imported } = group;
        const listed = (key: string): unknown[] => [site.at(path, key) ?? []].flat();
        const used = ["apart", "preferApart", "spread"]
          .flatMap(listed)
          .map((rule) => Object(rule).over ?? rule);
        const levels = (cluster.below ?? cluster).locations.map(({ level }) => level);
        const keys = [...levels, ...(cluster.below ? ["hypervisor"] : []), "host"];
        // Only levels above the widest existing constraint are proposed, because spreading over racks already
        // spreads over hosts.
        const firstUsed = keys.findIndex(
          (key) => used.includes(key) || imported?.spreadKeys.includes(topologyKeyForLevel(cluster, key)),
        );
        return keys.slice(0, firstUsed < 0 ? undefined : firstUsed).map((key): ChangeProposal => {
          return {
            subject: label,
            option: key,
            title: `Spread the pods of ${label} over the ${key === "host" ? "node" : key}s`,
            ...(key === "hypervisor" && { kind: "project" }),
            patch: patchAt(path, { spread: [...listed("spread"), key] }),
            setting: workloadChangeInstructions(
              group,
              `topologySpreadConstraints by ${key}, which restarts the pods`,
              [
                ...nodeLocationLabelCommands(cluster, key),
                podRestartShellComment(group),
                commandFor(group, topologyKeyForLevel(cluster, key)),
              ],
              DOCUMENTATION_URLS.kubernetes,
            ),
          };
        });
      }),
};

function commandFor(group: SiteGroup, topologyKey: string): string {
  const [target, list] = [
    kubectlTargetOfWorkload(group),
    `${TEMPLATE_SPEC_POINTER}/topologySpreadConstraints`,
  ];
  const added = [softSpreadConstraint(podLabelSelectorOf(group), topologyKey)];
  if (group.imported === undefined) return kubectlCreateOrExtendListCommand(target, list, added);
  if (group.imported.spreadKeys.length > 0) return kubectlInsertIntoListCommand(target, list, added);
  // A strategic patch merges by topology key, so it also works after another step has created the list.
  return kubectlPatchCommand(target, "strategic", {
    spec: { template: { spec: { topologySpreadConstraints: added } } },
  });
}
