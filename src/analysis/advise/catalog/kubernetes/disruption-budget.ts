/** Adds a PodDisruptionBudget that keeps drains from evicting the replicas that a service needs. */

import { majoritySize } from "../../../../model/structure/terms.ts";
import { patchAt } from "../../patch.ts";
import {
  kubectlCreateCommand,
  kubectlPatchCommand,
  kubectlTargetOfWorkload,
  podLabelSelectorOf,
  workloadChangeInstructions,
} from "../commands/kubectl.ts";
import { sh } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { isRedundant, type SiteGroup } from "../site.ts";

const SOURCE = "https://github.com/kubernetes/api/blob/master/policy/v1/types.go";

export const disruptionBudget: ChangeCatalogEntry = {
  id: "disruption-budget",
  title: "Add disruption budgets to workloads",
  kind: "setting",
  isPerWorkload: true,
  sideEffects: "Drains wait for replacement pods, and stall while a replica is unready.",
  propose: ({ workloads }) =>
    workloads.filter(isRedundant).flatMap((group) => {
      const { path, label, workload, instances, need, votes, imported } = group;
      if (imported !== undefined && imported.budget === undefined) return [];
      const minAvailable = Math.max(need, votes ? majoritySize(instances.length) : 1);
      if ((workload?.budget?.minAvailable ?? 0) >= minAvailable || minAvailable >= instances.length)
        return [];
      return {
        subject: label,
        title: `Keep ${minAvailable} of the pods of ${label} during drains`,
        patch: patchAt(path, {
          "disruptionBudget.minAvailable": minAvailable,
          "disruptionBudget.maxUnavailable": null,
        }),
        setting: workloadChangeInstructions(
          group,
          `a PodDisruptionBudget with minAvailable: ${minAvailable}`,
          commandsFor(group, minAvailable),
          SOURCE,
        ),
      };
    }),
};

function commandsFor(group: SiteGroup, minAvailable: number): string[] {
  const { kubectl } = kubectlTargetOfWorkload(group);
  const { name = "BUDGET_NAME", exists = group.workload?.budget !== undefined } =
    group.imported?.budget ?? {};
  // In a merge patch, null removes `maxUnavailable`, which a budget must not have together with
  // `minAvailable`.
  if (exists)
    return [
      kubectlPatchCommand({ kubectl, object: sh`${`pdb/${name}`}` }, "merge", {
        spec: { minAvailable, maxUnavailable: null },
      }),
    ];
  return [
    "# No other budget may select these pods, or every drain will fail.",
    kubectlCreateCommand(kubectl, {
      apiVersion: "policy/v1",
      kind: "PodDisruptionBudget",
      metadata: { name },
      spec: { minAvailable, selector: podLabelSelectorOf(group) },
    }),
  ];
}
