/**
 * Takes the first steps of draining a hypervisor: it stops the VMs that cannot move, and starts the
 * migrations that are hardest to place.
 */
import { MAINTENANCE } from "../../engine/mechanisms/migration/outcomes.ts";
import { DEFAULT_PLACEMENT } from "../../engine/mechanisms/placement/options.ts";
import { RUNNING } from "../../engine/state/phases.ts";
import { NONE } from "../../kernel/none.ts";
import { formatDuration } from "../../text/format/format.ts";
import { nameList } from "../../text/format/name-list.ts";
import { finding, type WhatIfFinding } from "./answer.ts";
import type { ProbeState } from "./probe-state.ts";

const NAMES_MAX = 3;

/** Powers off the VMs on `host` that the platform's maintenance mode stops, instead of evicting them. */
export function stopUnmovedVms({ site, simulation }: ProbeState, host: number): void {
  for (const vm of simulation.context.state.instancesOn(host)) {
    const { stops, isAgent } = site.instances[vm] ?? {};
    // The engine applies run strategies.
    if ((stops && stops.check !== "automation") || isAgent) simulation.mechanisms.instances.powerOff(vm);
  }
}

/**
 * Starts to migrate each set of VMs on `host` that must stay together, all to one target. Returns a finding
 * for each set that no host can take.
 */
export function moveAffinityGroups(probe: ProbeState, host: number): WhatIfFinding[] {
  const { site, simulation } = probe;
  const { state } = simulation.context;
  return site.affinityGroups.flatMap(({ name, instances }) => {
    const vms = instances.filter((vm) => state.hostOf[vm] === host);
    // An immovable member blocks the drain by itself.
    if (vms.length < 2 || !vms.every((vm) => state.groupOf(vm).migratable)) return [];
    const target = commonTarget(probe, vms);
    if (target !== NONE) {
      for (const vm of vms) simulation.mechanisms.migrations.request(vm, target, MAINTENANCE);
      return [];
    }
    const [first, ...others] = vms.map((vm) => site.instances[vm]?.name ?? "");
    const messageSuffix = `must move with ${nameList(others, NAMES_MAX)} under the rule ${name}, and no host can take them all`;
    return finding("blocked", first, messageSuffix, ["rules", "capacity"]);
  });
}

function commonTarget({ simulation }: ProbeState, vms: readonly number[]): number {
  const { model, state } = simulation.context;
  const { placement } = simulation.mechanisms;
  const total = (claim: "reservedCpu" | "reservedMemory"): number =>
    vms.reduce((sum, vm) => sum + state.groupOf(vm)[claim], 0);
  return placement.choose(
    vms[0],
    DEFAULT_PLACEMENT,
    (host) =>
      vms.every((vm) => placement.refusal(vm, host, DEFAULT_PLACEMENT) === undefined) &&
      state.reservedCpu[host] + total("reservedCpu") <= model.hosts[host].cores &&
      state.reservedMemory[host] + total("reservedMemory") <= model.hosts[host].memory,
  );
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
