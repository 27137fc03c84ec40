/**
 * Explains why an instance has no host, by asking the scheduler or placement mechanism that is responsible
 * for it.
 */
import type { NodeRefusal } from "../../model/kubernetes.ts";
import type { PlacementRefusal } from "../../model/placement-refusals.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { DEFAULT_PLACEMENT_OPTIONS, restartPlacementOptions } from "../mechanisms/placement/options.ts";
import { INSTANCE_RUNNING } from "../state/phases.ts";

/**
 * Returns why a pod is Pending, why a running VM cannot migrate, or why a lost VM cannot restart. Returns
 * undefined if the instance does not lack a host.
 */
export function whyUnplaced(
  { model, state }: MechanismContext,
  { kubernetes, placement }: Mechanisms,
  instance: number,
): NodeRefusal | PlacementRefusal | undefined {
  const { workload, cluster } = state.groupOf(instance);
  if (workload !== undefined) return kubernetes?.whyPending(instance);
  if (state.phase[instance] === INSTANCE_RUNNING)
    return placement.whyNoHost(instance, DEFAULT_PLACEMENT_OPTIONS);
  if (state.volumeDown[instance] === 1) return undefined;
  return placement.whyNoHost(instance, restartPlacementOptions(model.clusters[cluster]));
}
