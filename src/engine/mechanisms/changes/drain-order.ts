/**
 * Selects the instances that a drain migrates before the others, which could take the room that they need.
 */
import { RUNNING } from "../../state/phases.ts";
import type { Context } from "../context.ts";
import { DEFAULT_PLACEMENT } from "../placement/options.ts";
import type { Placement } from "../placement/placement.ts";

/**
 * Returns the running instances of `host` that migrate before the others. Normally those are the members of
 * affinity groups. A planned drain orders all instances: those with the fewest possible targets first, and
 * among them the largest. A drain is planned if the platform checks the memory in use, or if `whatif` tries
 * the best order.
 */
export function firstToMigrate({ model, state }: Context, placement: Placement, host: number): number[] {
  const { hosts, usedMemoryLimit } = model.clusters[model.hosts[host].cluster];
  const isPlanned = model.liveState ? model.liveState.isDrainPlanned : usedMemoryLimit !== undefined;
  if (!isPlanned && state.affinity === undefined) return [];
  const waiting = state
    .instancesOn(host)
    .filter((vm) => state.phase[vm] === RUNNING && state.targetOf[vm] < 0);
  if (!isPlanned) return waiting.filter((vm) => state.isInAffinityGroup(vm));
  const moves = waiting.map((vm) => {
    const { reservedMemory, memory, usedMemory = 1 } = state.groupOf(vm);
    const targets = hosts.filter((target) => placement.refusal(vm, target, DEFAULT_PLACEMENT) === undefined);
    return {
      vm,
      targets: targets.length,
      size: usedMemoryLimit === undefined ? reservedMemory : memory * usedMemory,
    };
  });
  return moves.sort((a, b) => a.targets - b.targets || b.size - a.size).map(({ vm }) => vm);
}
