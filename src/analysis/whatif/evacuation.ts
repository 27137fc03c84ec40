/**
 * Takes the first steps of draining a hypervisor: it stops the VMs that cannot move, and starts the
 * migrations that are hardest to place.
 */
import { DEFAULT_PLACEMENT } from "../../engine/mechanisms/placement/options.ts";
import { RUNNING } from "../../engine/state/phases.ts";
import { NONE } from "../../kernel/none.ts";
import { formatDuration } from "../../text/format/format.ts";
import { finding, type WhatIfFinding } from "./answer.ts";
import type { ProbeState } from "./probe-state.ts";

/** Powers off the VMs on `host` that the platform's maintenance mode stops, instead of evicting them. */
export function stopUnmovedVms({ site, simulation }: ProbeState, host: number): void {
  for (const vm of simulation.context.state.instancesOn(host)) {
    const { stops, isAgent } = site.instances[vm] ?? {};
    // The engine applies run strategies.
    if ((stops && stops.check !== "automation") || isAgent) simulation.mechanisms.instances.powerOff(vm);
  }
}

/** Starts to migrate the VMs on `host`: those with the fewest targets first, and among them the largest. */
export function moveHardestFirst({ simulation }: ProbeState, host: number): void {
  const { model, state } = simulation.context;
  const { placement, maintenance } = simulation.mechanisms;
  const { hosts } = model.clusters[model.hosts[host].cluster];
  const moves = state
    .instancesOn(host)
    .filter((vm) => state.phase[vm] === RUNNING && state.groupOf(vm).eviction !== "restart")
    .map((vm) => {
      const targets = hosts.filter(
        (target) => placement.refusal(vm, target, DEFAULT_PLACEMENT) === undefined,
      );
      return { vm, choices: targets.length, memory: state.groupOf(vm).reservedMemory };
    });
  moves.sort((a, b) => a.choices - b.choices || b.memory - a.memory);
  for (const { vm } of moves) maintenance.migrate(vm);
}

/**
 * Moves off `host` the data copies that a volume needs to stay accessible, as vSAN does in its default mode.
 * The simulation moves them instantly, so the function returns the seconds that the move would really take.
 */
export function moveNeededCopies(
  { site, simulation }: ProbeState,
  host: number,
): { seconds: number; findings: WhatIfFinding[] } {
  const { model, state } = simulation.context;
  if (!site.clusters[model.hosts[host].cluster].movesCopies) return { seconds: 0, findings: [] };
  const { replicas } = simulation.mechanisms.volumes;
  // A host with any load is no target, which excludes this one and those that are already drained.
  const load = Int32Array.from(state.draining).fill(1, host, host + 1);
  let seconds = 0;
  for (let replica = replicas.firstOn[host], next = NONE; replica !== NONE; replica = next) {
    next = replicas.nextOn[replica];
    const target = replicas.isUpWithout(replica) ? NONE : replicas.hostFor(replica, NONE, load, 1);
    if (target === NONE) continue;
    seconds += replicas.bytesOf(replica) / replicas.sets.store[replicas.sets.setOf[replica]].rebuildBandwidth;
    replicas.move(replica, target);
  }
  const messageSuffix = `first moves the data that would become inaccessible, which is assumed to take about ${formatDuration(seconds)}`;
  return { seconds, findings: seconds > 0 ? [finding("noted", site.hosts[host].name, messageSuffix)] : [] };
}
