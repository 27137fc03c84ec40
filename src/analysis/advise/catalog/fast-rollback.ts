/** Shortens the rollback of a bad release. */

import { mean } from "../../../kernel/distributions.ts";
import { isSoftwareStage } from "../../../model/causes/infrastructure.ts";
import type { ChangeInstructions } from "../advice.ts";
import { patchAt } from "../patch.ts";
import {
  kubectlPrefixForNamespace,
  kubectlTargetOfWorkload,
  workloadChangeInstructions,
} from "./commands/kubectl.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { canSafelyChangePodTemplate } from "./kubernetes/workload-safety.ts";
import type { SiteGroup } from "./site.ts";

/**
 * The assumed duration of a rehearsed rollback: `written` is in scenario syntax, and `mean` is in seconds.
 */
const ROLLBACK = { written: "5m..15m", mean: 600 };

const SOURCE = "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/";

export const fastRollback: ChangeCatalogEntry = {
  id: "fast-rollback",
  title: "Roll back bad releases in an assumed 5 to 15 min",
  kind: "project",
  isJoint: true,
  actsOnSoftware: true,
  sideEffects:
    "The time is an assumption, and follows detection and response. Responders must roll back before they diagnose, and every release must be reversible, including its schema changes.",
  propose: (site) =>
    site.model.badChanges.flatMap((bad) => {
      const { name, stages } = site.model.changes[bad.change];
      const isOwn = site.at(["changes", name]) !== undefined && stages.every(isSoftwareStage);
      if (!isOwn || mean(bad.rollback) <= 1.25 * ROLLBACK.mean) return [];
      const targets = new Set(stages.flatMap(({ kind, subjects }) => (kind === "instance" ? subjects : [])));
      const released = site.groups.filter(({ instances }) => instances.some((pod) => targets.has(pod)));
      const isOnlyToPods = stages.every(({ kind }) => kind === "instance") && released.length > 0;
      if (isOnlyToPods && released.every(({ workload, matters }) => workload && !matters)) return [];
      const workloads = site.workloads.filter((group) => released.includes(group));
      return {
        subject: name,
        title: `Roll back a bad rollout of ${name} in an assumed 5 to 15 min`,
        patch: patchAt(["changes", name, "failures", bad.name.slice(name.length + 1)], {
          repair: ROLLBACK.written,
        }),
        setting: settingFor(workloads),
      };
    }),
};

function settingFor([first, ...others]: readonly SiteGroup[]): ChangeInstructions {
  if (first === undefined || ![first, ...others].every(canSafelyChangePodTemplate))
    return procedureInstructions("Keep the previous version ready, and rehearse the return to it.");
  const { kubectl, object } =
    others.length === 0
      ? kubectlTargetOfWorkload(first)
      : { kubectl: kubectlPrefixForNamespace(first.cluster), object: "KIND/WORKLOAD" };
  const steps = ["# Run this when a release is bad.", `${kubectl} rollout undo ${object}`];
  return workloadChangeInstructions(first, "a runbook that starts with kubectl rollout undo", steps, SOURCE);
}
