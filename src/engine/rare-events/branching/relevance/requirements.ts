/**
 * Selects the dependencies along which relevance passes. A node that stands for a component, such as a host's
 * storage access, is merged with that component, because the engine reports only components as up or down.
 */
import { NONE } from "../../../../kernel/none.ts";
import type { Model } from "../../../../model/model.ts";
import { ComponentNumbering } from "../../../../model/parts.ts";
import type { Dependency } from "../../../../model/structure/graph/dependency.ts";
import type { DependencyGraph } from "../../../../model/structure/graph/graph.ts";
import { isIndirect } from "../../../../model/structure/graph/placement.ts";

/**
 * A redundant group is small if it has at most `members` members, or their clusters at most that many hosts.
 * A group other than a datastore is also small if it can lose at most `tolerance` members.
 */
const SMALL_GROUP_MAX = { members: 9, tolerance: 2 };

/** A dependency between merged nodes. What remains of its `tolerance` at a given time is its margin. */
export interface Requirement extends Pick<Dependency, "owner" | "members" | "tolerance"> {
  readonly dependency: Dependency;
  /** Whether the failures of a few particular components can break the group (see `SMALL_GROUP_MAX`). */
  readonly isSmall: boolean;
  /** Whether the members are components, and so do not depend on the placement. */
  readonly isDirect: boolean;
  /** The data set whose replicas the members are, or -1. */
  readonly dataSet: number;
}

export interface TrackedRequirements {
  readonly requirements: readonly Requirement[];
  /** The nodes that may matter in ways that the requirements omit, such as batteries and backup systems. */
  readonly unexplained: readonly number[];
}

/** Returns whether roles pass along a dependency, and whether its members matter even if none reach them. */
function treatmentOf({ kind }: Dependency): { isTracked: boolean; alwaysMatters: boolean } {
  switch (kind) {
    case "term":
    case "majority":
    case "primary":
    case "backing-vm":
    case "servers":
    case "supply":
    case "storage-path":
    case "impairment":
    case "host":
    case "host-with-storage":
    case "node-agent":
    case "disk":
    case "nearest-disk":
    case "arrays":
    case "replicas":
    case "connection":
    case "watchdog":
    case "common-cause":
      return { isTracked: true, alwaysMatters: false };
    case "lock":
    case "votes":
    case "monitors":
    case "links":
      return { isTracked: true, alwaysMatters: true };
    case "failover":
    case "start":
      return { isTracked: false, alwaysMatters: true };
    // The first two join nodes that are merged, and a management plane has the roles of a service anyway.
    case "component":
    case "side":
    case "management":
      return { isTracked: false, alwaysMatters: false };
  }
}

export function trackedRequirementsOf(graph: DependencyGraph): TrackedRequirements {
  const { model, nodes, dependencies } = graph;
  const tracked = dependencies.filter((dependency) => treatmentOf(dependency).isTracked);
  const lists = dependencies.filter((each) => treatmentOf(each).alwaysMatters).map(({ members }) => members);
  const mattering = new Set([...new Set(lists)].flat().map((node) => nodes.componentOf(node)));
  const all = tracked.map((dependency) => requirementOf(graph, dependency));
  const needed = new Set(all.flatMap(({ isDirect, members }) => (isDirect ? members : [])));
  const isIdleInstance = (node: number): boolean =>
    node >= nodes.firstInstance && node < nodes.firstDomain && !needed.has(node) && !mattering.has(node);
  const domains = model.domains.map((_, domain) => nodes.firstDomain + domain);
  return {
    requirements: all.filter(({ owner }) => !isIdleInstance(owner)),
    unexplained: [...domains.filter((node) => !needed.has(node)), ...mattering],
  };
}

/**
 * Returns the node whose relevance each source of failure has, in the order of `FailureSourceNumbers`. Bad
 * changes and operator errors have none.
 */
export function nodesByFailureSource(model: Model): Int32Array {
  const parts = new ComponentNumbering(model);
  const ofProcess = model.processes.map((process) => parts.ownerOf(process));
  const ofCommonCause = model.commonCauses.map((_, cause) => parts.firstCommonCause + cause);
  const ofInstance = model.instances.map((_, instance) => parts.firstInstance + instance);
  const ofChange = [...model.badChanges, ...model.operatorErrors].map(() => NONE);
  return Int32Array.from(
    [ofProcess, ofCommonCause, ofProcess, ofChange, ofCommonCause, ofInstance, ofInstance, ofProcess].flat(),
  );
}

function requirementOf(graph: DependencyGraph, dependency: Dependency): Requirement {
  const { nodes } = graph;
  const { kind, tolerance } = dependency;
  const isDirect = !isIndirect(dependency);
  const members = isDirect
    ? dependency.members.map((member) => nodes.componentOf(member))
    : dependency.members;
  const isSmall =
    kind === "replicas"
      ? members.length <= SMALL_GROUP_MAX.members
      : tolerance <= SMALL_GROUP_MAX.tolerance || widthOf(graph, members) <= SMALL_GROUP_MAX.members;
  const owner = nodes.componentOf(dependency.owner);
  const dataSet = dependency.kind === "replicas" ? dependency.set : NONE;
  return { dependency, owner, members, tolerance, isSmall, isDirect, dataSet };
}

/** Returns the number of `members`, or that of their clusters' hosts if they are instances on fewer hosts. */
function widthOf({ model, nodes }: DependencyGraph, members: readonly number[]): number {
  const { clusters, groups, instances } = model;
  const asInstances = members.map((member) => instances[member - nodes.firstInstance]);
  if (asInstances.some((instance) => instance === undefined)) return members.length;
  const used = new Set(asInstances.map(({ group }) => clusters[groups[group].cluster]));
  const hosts = [...used].reduce((sum, cluster) => sum + cluster.hosts.length, 0);
  return Math.min(members.length, hosts);
}
