/** Resolves the members of dependencies under a placement. */
import { NONE } from "../../../kernel/none.ts";
import { survivesLossOf } from "../data-sets.ts";
import { datastoreUnder } from "../disk-arrays.ts";
import type { Dependency, IndirectDependency } from "./dependency.ts";
import type { DependencyGraph } from "./graph.ts";

export interface Placement {
  /** The host of each instance, or -1. */
  readonly hostOf: Int32Array;
  /** The host of each replica. Without it, only the replicas with a fixed host are placed. */
  readonly replicaHostOf?: Int32Array;
  /** Returns the datastore of an instance that may have moved. By default, `hostOf` decides it. */
  readonly storeOf?: (instance: number) => number;
}

const INDIRECT_KINDS = new Set(
  Object.keys({
    host: true,
    "host-with-storage": true,
    "node-agent": true,
    "nearest-disk": true,
    replicas: true,
  } satisfies Record<IndirectDependency["kind"], true>),
);

export function isIndirect(dependency: Dependency): dependency is IndirectDependency {
  return INDIRECT_KINDS.has(dependency.kind);
}

/** Returns the node that `member` of a dependency stands for, or -1 if it has no place. */
export function nodeOfMember(
  { model, nodes, sets }: DependencyGraph,
  dependency: Dependency,
  member: number,
  { hostOf, replicaHostOf = sets.fixedHostOf, storeOf }: Placement,
): number {
  switch (dependency.kind) {
    case "host":
      return hostOf[member];
    case "host-with-storage":
      return hostOf[member] === NONE ? NONE : nodes.firstStorageAccess + hostOf[member];
    case "node-agent":
      return dependency.agents.get(hostOf[member]) ?? NONE;
    case "nearest-disk":
      return nodes.firstDatastore + (storeOf?.(member) ?? datastoreUnder(model, hostOf, member));
    case "replicas":
      return dependency.witness !== NONE && member >= sets.firstWitness[dependency.set]
        ? dependency.witness
        : replicaHostOf[member];
    default:
      return member;
  }
}

/** Returns whether the nodes of a dependency's members can differ between placements. */
export function dependsOnPlacement({ sets }: DependencyGraph, dependency: Dependency): boolean {
  return dependency.kind === "replicas" ? sets.isStriped[dependency.set] === 0 : isIndirect(dependency);
}

/** Returns whether a dependency is unmet without the members in `lost`. */
export function isUnmet({ sets }: DependencyGraph, dependency: Dependency, lost: readonly number[]): boolean {
  if (lost.length <= dependency.tolerance) return false;
  return dependency.kind !== "replicas" || !survivesLossOf(sets, dependency.set, lost);
}
