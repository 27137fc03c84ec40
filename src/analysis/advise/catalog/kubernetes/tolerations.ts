/** Shortens the time for which the pods of a Deployment stay on a lost node. */

import { patchAt } from "../../patch.ts";
import {
  kubectlCreateOrExtendListCommand,
  kubectlPatchCommand,
  kubectlSetIfAbsentCommand,
  kubectlTargetOfWorkload,
  podRestartShellComment,
  TEMPLATE_SPEC_POINTER,
  workloadChangeInstructions,
} from "../commands/kubectl.ts";
import { DOCUMENTATION_URLS } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";
import type { SiteGroup } from "../site.ts";
import { canSafelyAddReplica, canSafelyChangePodTemplate, mayKeepLocalState } from "./workload-safety.ts";

const SECONDS = 30;

const TOLERATIONS = ["not-ready", "unreachable"].map((taint) => ({
  key: `node.kubernetes.io/${taint}`,
  operator: "Exists",
  effect: "NoExecute",
  tolerationSeconds: SECONDS,
}));

export const tolerations: ChangeCatalogEntry = {
  id: "tolerations",
  title: `Replace the pods of lost nodes after ${SECONDS} s`,
  kind: "setting",
  isPerWorkload: true,
  sideEffects:
    "Every pod restarts once. Healthy pods are evicted when their node briefly loses contact with the API.",
  propose: (site) =>
    site.workloads
      .filter(({ workload }) => workload?.kind === "Deployment" && workload.toleration > 2 * SECONDS)
      // The workload must tolerate a second copy, because a pod on a node that has only lost contact keeps
      // running beside its replacement.
      .filter((group) => canSafelyAddReplica(group) && canSafelyChangePodTemplate(group))
      .map((group) => ({
        subject: group.label,
        title: `Replace pods of ${group.label} ${SECONDS} s after their node is lost`,
        assumesNoState: mayKeepLocalState(group),
        patch: patchAt(group.path, { tolerationSeconds: SECONDS }),
        setting: workloadChangeInstructions(
          group,
          `tolerationSeconds: ${SECONDS} for lost nodes, which restarts the pods`,
          [podRestartShellComment(group), commandFor(group)],
          DOCUMENTATION_URLS.kubernetes,
        ),
        hazard: managementOutageHazard(site, group.cluster, 3),
      })),
};

/**
 * Returns the command that sets the short tolerations. The eviction controller uses the first toleration that
 * matches, so a new one is inserted before any broader one.
 */
function commandFor(group: SiteGroup): string {
  const [target, list] = [kubectlTargetOfWorkload(group), `${TEMPLATE_SPEC_POINTER}/tolerations`];
  if (group.imported === undefined) return kubectlCreateOrExtendListCommand(target, list, TOLERATIONS, "0");
  const existing = group.imported.tolerations;
  if (existing.length === 0) return kubectlSetIfAbsentCommand(target, list, TOLERATIONS);
  const [edits, insertions]: object[][] = [[], []];
  for (const wanted of TOLERATIONS) {
    const index = existing.findIndex(
      ({ key, effect }) => (!key || key === wanted.key) && (!effect || effect === wanted.effect),
    );
    const { key, effect, operator } = existing[index] ?? {};
    if (key && effect && operator === wanted.operator)
      edits.push(
        { op: "test", path: `${list}/${index}/key`, value: key },
        { op: "add", path: `${list}/${index}/tolerationSeconds`, value: SECONDS },
      );
    else insertions.push({ op: "add", path: `${list}/${index < 0 ? "-" : 0}`, value: wanted });
  }
  return kubectlPatchCommand(target, "json", [...edits, ...insertions]);
}
