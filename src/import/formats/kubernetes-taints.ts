/** Matches the taints of nodes against the tolerations of pods and VMs. */
import { z } from "zod";
import type { NodeTaint } from "../node.ts";

const text = z.coerce
  .string()
  .nullish()
  .transform((value) => value ?? undefined);

export const TAINT_EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

export const TOLERATION = z.object({
  key: text,
  operator: text,
  value: text,
  effect: text,
  tolerationSeconds: z
    .number()
    .nullish()
    .transform((value) => value ?? undefined),
});

export type Toleration = z.infer<typeof TOLERATION>;

/**
 * Returns true for a taint that reflects a node's temporary state at export time. Such taints are ignored,
 * because every simulated node starts out available.
 */
export function isTemporaryStateTaint({ key }: NodeTaint): boolean {
  return /^(node\.(cloudprovider\.)?kubernetes\.io\/|kubevirt\.io\/drain$|(ToBeDeletedBy|DeletionCandidateOf)ClusterAutoscaler$)/.test(
    key,
  );
}

/** Returns true if `toleration` matches `taint` (ToleratesTaint in k8s.io/api/core/v1). */
export function tolerates({ key, operator, value = "", effect }: Toleration, taint: NodeTaint): boolean {
  if ((effect && effect !== taint.effect) || (key && key !== taint.key)) return false;
  return operator === "Exists" || value === (taint.value ?? "");
}
