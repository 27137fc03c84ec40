/**
 * Selects the instances that a drain must migrate first, before other instances use up the capacity that they
 * need on the target hosts.
 */
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "../placement/options.ts";
import type { HostSelector } from "../placement/placement.ts";

/**
 * Returns the running instances of `host` that a drain migrates first. Normally these are the members of
 * affinity groups. A planned drain returns all running instances instead, sorted by fewest possible target
 * hosts and then by largest memory. In `whatif`, a drain is planned if `isDrainPlanned` is set. Elsewhere it
 * is planned if the cluster has a `usedMemoryLimit`.
 */
export function instancesToMigrateFirst(
  { model, state }: MechanismContext,
  placement: HostSelector,
  host: number,
): number[] {
  const { hosts, usedMemoryLimit } = model.clusters[model.hosts[host].cluster];
  const isPlanned = model.liveState ? model.liveState.isDrainPlanned : usedMemoryLimit !== undefined;
  if (!isPlanned && state.affinity === undefined) return [];
  const waiting = state
    .instancesOn(host)
    .filter((vm) => state.phase[vm] === INSTANCE_RUNNING && state.targetOf[vm] < 0);
  if (!isPlanned) return waiting.filter((vm) => state.isInAffinityGroup(vm));
  const moves = waiting.map((vm) => {
    const { reservedMemory, memory, usedMemory = 1 } = state.groupOf(vm);
    const targets = hosts.filter(
      (target) => placement.refusal(vm, target, DEFAULT_PLACEMENT_OPTIONS) === undefined,
    );
    return {
      vm,
      targets: targets.length,
      size: usedMemoryLimit === undefined ? reservedMemory : memory * usedMemory,
    };
  });
  return moves.sort((a, b) => a.targets - b.targets || b.size - a.size).map(({ vm }) => vm);
}
