/**
 * Decides whether an instance's affinity group restricts it to a host, and which other members must move with
 * it. The policy `placement.affinity` sets the rules.
 */
import { NONE } from "../../../kernel/none.ts";
import { canMigrateAffinityGroup } from "../../../model/policies/placement.ts";
import type { AffinityGroupTracker } from "../../state/affinity.ts";
import { INSTANCE_RUNNING, INSTANCE_STARTING } from "../../state/phases.ts";
import type { ClusterState } from "../../state/state.ts";

/**
 * Returns the other members of the affinity group that must move to `host` together with `instance`. Returns
 * undefined if the group requires `instance` to be on a different host.
 */
export function affinityPeersToMove(
  state: ClusterState,
  instance: number,
  host: number,
  isRestart: boolean,
): number[] | undefined {
  const affinity = state.affinity as AffinityGroupTracker;
  const { placement } = state.model.clusters[state.clusterOf(instance)];
  if (isRestart && placement.affinity === "ignored-on-restart") return [];
  const home = affinity.lastHostOf(instance);
  if (placement.affinity === "fixed-host" && home !== NONE) return home === host ? [] : undefined;
  const isMigration = !isRestart && state.phase[instance] === INSTANCE_RUNNING;
  const companions: number[] = [];
  for (const other of affinity.membersOf(instance) ?? []) {
    if (other === instance) continue;
    const bound = canMigrateAffinityGroup(placement)
      ? lastingHostOf(state, other, isMigration)
      : presentHostOf(state, other);
    if (bound !== NONE && bound !== host) return undefined;
    const mayMove = state.phase[other] >= INSTANCE_STARTING || state.hostOf[other] === NONE;
    if (bound === NONE && mayMove && state.hostOf[other] !== host) companions.push(other);
  }
  // A restart needs no room for the other members, because no platform checks that they will fit too.
  return isRestart ? [] : companions;
}

function presentHostOf(state: ClusterState, member: number): number {
  return state.phase[member] >= INSTANCE_STARTING ? state.hostOf[member] : NONE;
}

/**
 * Returns the host that `member` will stay on or is migrating to, or -1 if it is free to follow the instance
 * being placed. `isMigration` is true if that instance is migrating, in which case running members can move
 * with it.
 */
function lastingHostOf(state: ClusterState, member: number, isMigration: boolean): number {
  if (state.targetOf[member] !== NONE) return state.targetOf[member];
  const host = presentHostOf(state, member);
  if (host === NONE) return NONE;
  const { migratable, eviction, restartsElsewhere } = state.groupOf(member);
  const isDraining = state.draining[host] > 0;
  if (!isMigration) return isDraining ? NONE : host;
  const isEvicted = eviction === "restart" || (eviction === "migrate-if-possible" && !migratable);
  const follows = isEvicted
    ? isDraining && restartsElsewhere
    : migratable && state.phase[member] === INSTANCE_RUNNING;
  return follows ? NONE : host;
}
