/** Lists the redundant groups of a model under one placement, with the failures that cost them members. */

import { NONE } from "../../../kernel/none.ts";
import { groupPositionsByKey } from "../../../model/lists.ts";
import type { Model } from "../../../model/model.ts";
import { allComponentNames } from "../../../model/parts.ts";
import { NEW_START } from "../../../model/start/start.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { Simulation } from "../../simulation.ts";
import type { Roles } from "../branching/relevance/levels.ts";
import type { Requirement } from "../branching/relevance/requirements.ts";
import { RelevanceTracker } from "../branching/relevance/tracker.ts";

/** The seed of the placement. It is fixed, so that the groups depend only on the model. */
const SEED = "redundant groups";

export interface PlacedGroup {
  /**
   * The name of the component or datastore that needs the group. Parallel links have that of the first, and a
   * supply those of its members.
   */
  readonly name: string;
  readonly requirement: Requirement;
  readonly rolesOfOwner: Roles;
  /** The services that depend on the group. */
  readonly services: readonly number[];
  /** For each timed source of failure that takes members down on its own, the positions of those members. */
  readonly victims: ReadonlyMap<number, readonly number[]>;
  /** For each member of a small group, the redundant groups whose loss takes that member down. */
  readonly inner: readonly (readonly Requirement[])[];
  /** Set for spare capacity: the chance that the host whose loss exceeds it strands a needed instance. */
  readonly shareOfEachHost?: number;
}

interface PartListener {
  onPartChanged: (part: number, up: boolean) => void;
}

export interface PlacedGroups {
  /** The simulation that has the placement, at time 0. */
  readonly simulation: Simulation;
  /** Its listener, through which a drill follows the components. */
  readonly listener: PartListener;
  readonly groups: readonly PlacedGroup[];
  readonly sets: ReplicatedDataSets;
  /** The relevance of each source of failure at the start of a replication. */
  readonly levels: Int32Array;
  /** Returns a component, and the nodes without any one of which it is down. */
  readonly supportOf: (part: number) => number[];
  /**
   * Returns the timed sources of failure that take a component down on their own. Those that do so only
   * through the host of the instance `moved` are left out.
   */
  readonly sourcesTakingDown: (part: number, moved?: number) => number[];
}

/** Returns the redundant groups that a service needs, directly or through other groups. */
export function placedGroupsOf(model: Model): PlacedGroups {
  const listener: PartListener = { onPartChanged: () => {} };
  const { simulation, tracker } = startedTracker(model, listener);
  const { graph, requirements, owned, roles, nodeOfSource } = tracker;
  const { sets, nodes: numbering } = graph;
  const { parts, sources } = simulation.context;
  const requirementsOf = (node: number): Requirement[] =>
    Array.from(owned.items.subarray(owned.start[node], owned.start[node + 1]), (i) => requirements[i]);
  /** Returns `root` and the nodes that it needs through requirements that pass `isFollowed`. */
  const nodesBelow = (root: number, isFollowed: (requirement: Requirement) => boolean): Set<number> => {
    const nodes = new Set([root]);
    for (const node of nodes)
      for (const requirement of node === NONE ? [] : requirementsOf(node).filter(isFollowed))
        for (const member of requirement.members) nodes.add(tracker.nodeOfMember(requirement, member));
    nodes.delete(NONE);
    return nodes;
  };
  const isNeeded = ({ owner }: Requirement): boolean => roles[owner] !== 0;
  const servicesOf = Array.from({ length: numbering.length }, (): number[] => []);
  for (const service of model.services.keys())
    for (const node of nodesBelow(parts.firstService + service, isNeeded)) servicesOf[node].push(service);
  const timed = groupPositionsByKey(numbering.length, nodeOfSource.subarray(0, sources.firstDiskLoss));
  const isHostOf = (instance: number, { dependency: { kind }, members }: Requirement): boolean =>
    (kind === "host" || kind === "host-with-storage" || kind === "node-agent") && members[0] === instance;
  const supportOf = (node: number, moved = NONE): number[] => [
    ...nodesBelow(node, (requirement) => requirement.tolerance === 0 && !isHostOf(moved, requirement)),
  ];
  const sourcesTakingDown = (node: number, moved?: number): number[] =>
    supportOf(node, moved).flatMap((each) => [
      ...timed.items.subarray(timed.start[each], timed.start[each + 1]),
    ]);
  const innerGroupsOf = (group: Requirement): Requirement[][] =>
    group.members.map((member) =>
      supportOf(tracker.nodeOfMember(group, member))
        .flatMap(requirementsOf)
        .filter(({ tolerance }) => tolerance > 0),
    );
  const victimsOf = (group: Requirement): Map<number, number[]> => {
    const victims = new Map<number, number[]>();
    for (const [position, member] of group.members.entries()) {
      const victim = group.dependency.kind === "replicas" ? failureUnitOf(sets, member) : position;
      for (const source of sourcesTakingDown(tracker.nodeOfMember(group, member))) {
        const known = victims.get(source) ?? [];
        if (known.at(-1) !== victim) known.push(victim);
        victims.set(source, known);
      }
    }
    return victims;
  };
  const names = [
    ...allComponentNames(model),
    ...[...model.hosts, ...model.stores, ...sets.store].map(({ name }) => name),
  ];
  const nameOf = ({ dependency, owner, members }: Requirement): string =>
    dependency.kind === "supply"
      ? formatAbridgedNameList(
          members.map((member) => names[member]),
          2,
          " and ",
        )
      : (names[owner] ?? names[members[0]]);
  // A large group passes no roles to its members, but breaks with a group on which too many of them depend.
  const below = new Map<Requirement, Set<number>>();
  for (const outer of requirements.filter((each) => !each.isSmall && isNeeded(each)))
    for (const [, users] of groupByKey(innerGroupsOf(outer).flat(), keyOfMembers))
      if (users.length > outer.tolerance)
        below.set(users[0], new Set([...(below.get(users[0]) ?? []), ...servicesOf[outer.owner]]));
  const servicesNeeding = (group: Requirement): number[] => [
    ...new Set([...(isNeeded(group) ? servicesOf[group.owner] : []), ...(below.get(group) ?? [])]),
  ];
  const groups = requirements
    .filter((requirement) => requirement.tolerance > 0 && (isNeeded(requirement) || below.has(requirement)))
    .map((requirement) => ({
      name: nameOf(requirement),
      requirement,
      rolesOfOwner: roles[requirement.owner],
      services: servicesNeeding(requirement),
      victims: victimsOf(requirement),
      inner: requirement.isSmall ? innerGroupsOf(requirement) : [],
    }));
  const levels = nodeOfSource.map((_, source) => tracker.of(source));
  return { simulation, listener, groups, sets, levels, supportOf, sourcesTakingDown };
}

/**
 * Returns a key that is equal for groups that are lost together, such as the same two feeds of many hosts.
 */
export function keyOfMembers({ dependency, members, tolerance }: Requirement): string {
  return `${dependency.kind} ${tolerance} ${members}`;
}

/** Returns a group that is not in the dependency graph, without services or victims. */
export function unplacedGroup(name: string, members: readonly number[], tolerance: number): PlacedGroup {
  const dependency = { kind: "term", owner: NONE, members, tolerance } as const;
  const requirement = {
    owner: NONE,
    members,
    tolerance,
    dependency,
    isSmall: false,
    isDirect: true,
    dataSet: NONE,
  };
  return { name, requirement, rolesOfOwner: 0, services: [], victims: new Map(), inner: [] };
}

/** Returns a number that is equal for the replicas of a data set whose failures count as one. */
function failureUnitOf(sets: ReplicatedDataSets, replica: number): number {
  const set = sets.setOf[replica];
  const hasTwoLevels = sets.copiesPerSlot[set] > 1 || sets.sparesPerSlot[set] > 0;
  return (hasTwoLevels ? sets.innerSlotOf : sets.slotOf)[replica];
}

function startedTracker(
  model: Model,
  listener: PartListener,
): { simulation: Simulation; tracker: RelevanceTracker } {
  let tracker!: RelevanceTracker;
  const simulation = new Simulation(model, {
    start: NEW_START,
    extension: (context, mechanisms) => {
      tracker = new RelevanceTracker(context, mechanisms);
      return { listeners: [{ partChanged: (part, up) => listener.onPartChanged(part, up) }] };
    },
  });
  simulation.mechanisms.volumes.stalls.sparesNone = true;
  simulation.begin(SEED, 0);
  tracker.begin();
  return { simulation, tracker };
}
