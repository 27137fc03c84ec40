/**
 * Explains why an instance has no host, by asking the scheduler or placement mechanism that is responsible
 * for it.
 */
import type { NodeRefusal } from "../../model/kubernetes.ts";
import type { PlacementRefusal } from "../../model/placement-refusals.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { Context } from "../mechanisms/context.ts";
import { DEFAULT_PLACEMENT, restartOptionsOf } from "../mechanisms/placement/options.ts";
import { RUNNING } from "../state/phases.ts";

/**
 * Returns why a pod is Pending, why a running VM cannot migrate, or why a lost VM cannot restart. Returns
 * undefined if the instance does not lack a host.
 */
export function whyUnplaced(
  { model, state }: Context,
  { kubernetes, placement }: Mechanisms,
  instance: number,
): NodeRefusal | PlacementRefusal | undefined {
  const { workload, cluster } = state.groupOf(instance);
  if (workload !== undefined) return kubernetes?.whyPending(instance);
  if (state.phase[instance] === RUNNING) return placement.whyNoHost(instance, DEFAULT_PLACEMENT);
  if (state.volumeDown[instance] === 1) return undefined;
  return placement.whyNoHost(instance, restartOptionsOf(model.clusters[cluster]));
}
