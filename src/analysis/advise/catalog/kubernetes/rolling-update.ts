/** Makes a Deployment start each new pod before it stops an old one. */

import { patchAt } from "../../patch.ts";
import {
  kubectlPatchCommand,
  kubectlTargetOfWorkload,
  workloadChangeInstructions,
} from "../commands/kubectl.ts";
import { DOCUMENTATION_URLS } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { canSafelyAddReplica, mayKeepLocalState } from "./workload-safety.ts";

const STRATEGY = { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } };

export const rollingUpdate: ChangeCatalogEntry = {
  id: "rolling-update",
  title: "Start new pods before old ones stop",
  kind: "setting",
  isPerWorkload: true,
  sideEffects: "Two versions run side by side, and the cluster needs room for one more pod.",
  propose: ({ workloads, model }) =>
    workloads.flatMap((group) => {
      const { path, label, workload, instances } = group;
      const isUpdated = model.changes.some(({ stages }) =>
        stages.some(({ kind, subjects }) => kind === "instance" && subjects.includes(instances[0])),
      );
      if (
        workload?.kind !== "Deployment" ||
        workload.attachesVolume ||
        !isUpdated ||
        !canSafelyAddReplica(group)
      )
        return [];
      if (!workload.recreates && workload.maxUnavailable === 0) return [];
      return {
        subject: label,
        title: `Start new pods of ${label} before old ones stop`,
        assumesNoState: mayKeepLocalState(group),
        patch: patchAt(path, { strategy: STRATEGY.type, ...STRATEGY.rollingUpdate }),
        setting: workloadChangeInstructions(
          group,
          "RollingUpdate with maxUnavailable: 0 and maxSurge: 1",
          [kubectlPatchCommand(kubectlTargetOfWorkload(group), "merge", { spec: { strategy: STRATEGY } })],
          DOCUMENTATION_URLS.kubernetesApps,
        ),
      };
    }),
};
