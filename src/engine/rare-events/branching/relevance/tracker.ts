/**
 * Keeps the relevance of every component current as members of groups fail, return and move. Each edge of the
 * dependency graph passes roles from an owner to a member, so a change touches only the nodes below it.
 */
import type { UndoJournal } from "../../../../kernel/journal.ts";
import { NONE } from "../../../../kernel/none.ts";
import { groupPositionsByKey, type PackedLists, packLists } from "../../../../model/lists.ts";
import { type DependencyGraph, dependencyGraphOf } from "../../../../model/structure/graph/graph.ts";
import {
  dependsOnPlacement,
  nodeOfMember,
  type Placement,
} from "../../../../model/structure/graph/placement.ts";
import type { Mechanisms } from "../../../mechanisms/all.ts";
import type { MechanismContext } from "../../../mechanisms/context.ts";
import { Listener } from "../../../mechanisms/dispatcher.ts";
import { createIsUp, type IsUp } from "../../../mechanisms/is-up.ts";
import type { StorageReplicaTracker } from "../../../mechanisms/storage/replicas.ts";
import {
  ROLE_COUNT,
  ROLES_IF_UNKNOWN,
  ROLES_OF_SERVICE,
  type Roles,
  relevanceOf,
  rolesOfLostMember,
  rolesOfMembers,
  SUPPORTING,
} from "./levels.ts";
import { nodesByFailureSource, type Requirement, trackedRequirementsOf } from "./requirements.ts";

/**
 * In a group with more members than this, the lost members get the relevance of any that still work.
 * Telling them apart would take a pass over the group for each change.
 */
const TRACKED_GROUP_MEMBERS_MAX = 64;

export class RelevanceTracker extends Listener {
  readonly graph: DependencyGraph;
  readonly requirements: readonly Requirement[];
  readonly nodeOfSource: Int32Array;
  /** The current roles of each node. */
  readonly roles: Uint8Array;
  /** For each node, the requirements that it owns. */
  readonly owned: PackedLists;
  /** Called when the relevance of a node changes. */
  changed = (_node: number, _from: number, _to: number): void => {};

  private readonly context: MechanismContext;
  private readonly replicas: StorageReplicaTracker;
  private readonly isUp: IsUp;
  private readonly placement: Placement;
  private readonly unexplained: readonly number[];
  /** For each component, the redundant groups of which it is a member. */
  private readonly groupsOf: PackedLists;
  /** For each node, the fixed nodes that it cannot do without. They always get exactly its roles. */
  private readonly heirsOf: PackedLists;
  /** For each node, the other requirements that it owns, whose edges must be updated. */
  private readonly updatedBy: PackedLists;
  /** For each large group whose members never move, their nodes. Its first edge stands for all. */
  private readonly sharedTargets: readonly (Int32Array | undefined)[];
  /** The edges of requirement r are numbered from `firstEdge[r]`, in the order of its members. */
  private readonly firstEdge: Int32Array;
  private readonly nodeJournal: UndoJournal;
  /** For each role and node, the number of edges that give the node that role. */
  private readonly roleCounts: readonly Int32Array[];
  private readonly edgeJournal: UndoJournal;
  private readonly edgeRoles: Uint8Array;
  private readonly edgeTarget: Int32Array;
  private readonly groupJournal: UndoJournal;
  /** For each redundant group of nodes, the number of members that are down. */
  private readonly lost: Int32Array;
  /** The requirements whose edges await `update`. It is empty between events, so it needs no rollback. */
  private readonly stale: number[] = [];
  private readonly isStale: Uint8Array;

  constructor(context: MechanismContext, { volumes, dependencies, quorums, services }: Mechanisms) {
    super();
    const { model, engine, parts, state } = context;
    const { replicas } = volumes;
    this.context = context;
    this.replicas = replicas;
    this.isUp = createIsUp(context, dependencies, quorums, services);
    this.graph = dependencyGraphOf(model);
    const { requirements, unexplained } = trackedRequirementsOf(this.graph);
    this.requirements = requirements;
    this.unexplained = unexplained;
    this.placement = {
      hostOf: state.hostOf,
      replicaHostOf: replicas.hostOf,
      storeOf: (instance) => state.storeOf(instance),
    };
    this.nodeOfSource = nodesByFailureSource(model);
    const { length: nodes, firstDataSet } = this.graph.nodes;
    this.owned = groupPositionsByKey(
      nodes,
      requirements.map(({ owner }) => owner),
    );
    const heirsOf = Array.from({ length: nodes }, (): number[] => []);
    const updatedBy = Array.from({ length: nodes }, (): number[] => []);
    for (const [index, requirement] of requirements.entries()) {
      const { owner, members, tolerance, isDirect } = requirement;
      if (tolerance > 0 || !isDirect || !this.hasFixedTargets(requirement)) updatedBy[owner].push(index);
      else for (const member of members) heirsOf[owner].push(member);
    }
    this.heirsOf = packLists(heirsOf);
    this.updatedBy = packLists(updatedBy);
    this.sharedTargets = requirements.map((requirement) =>
      this.isUniform(requirement) && this.hasFixedTargets(requirement)
        ? Int32Array.from(requirement.members, (member) => this.nodeOfMember(requirement, member))
        : undefined,
    );
    const groupsOf = Array.from({ length: parts.count }, (): number[] => []);
    for (const [group, { isDirect, tolerance, members }] of requirements.entries())
      if (tolerance > 0 && isDirect) for (const member of members) groupsOf[member].push(group);
    this.groupsOf = packLists(groupsOf);
    this.firstEdge = packLists(requirements.map(({ members }) => members)).start;
    this.nodeJournal = engine.arrays.journal(nodes);
    this.roles = this.nodeJournal.uint8();
    this.roleCounts = Array.from({ length: ROLE_COUNT }, () => this.nodeJournal.int32());
    this.edgeJournal = engine.arrays.journal(this.firstEdge[requirements.length]);
    this.edgeRoles = this.edgeJournal.uint8();
    this.edgeTarget = this.edgeJournal.int32();
    this.groupJournal = engine.arrays.journal(requirements.length);
    this.lost = this.groupJournal.int32();
    this.isStale = new Uint8Array(requirements.length);
    state.instanceLinked = (instance) => this.membersChanged(parts.firstInstance + instance);
    replicas.dataSetChanged = (set) => this.membersChanged(firstDataSet + set);
  }

  /** Rates the components at the start of a replication. Until then, all of them are `REMOTE`. */
  begin(): void {
    const { parts } = this.context;
    const { start, items } = this.groupsOf;
    this.lost.fill(0);
    for (let part = 0; part < parts.count; part++)
      for (let i = start[part]; i < start[part + 1]; i++) if (!this.isUp(part)) this.lost[items[i]]++;
    for (let part = parts.firstService; part < parts.count; part++)
      this.replaceRoles(part, 0, ROLES_OF_SERVICE);
    for (const node of this.unexplained) this.replaceRoles(node, 0, ROLES_IF_UNKNOWN);
    this.update();
  }

  /** Returns the relevance that the failure `source` had after the latest `update`. */
  of(source: number): number {
    const node = this.nodeOfSource[source];
    return node === NONE ? SUPPORTING : relevanceOf(this.roles[node]);
  }

  /** Applies the changes of the latest event. */
  update(): void {
    const { stale } = this;
    while (stale.length > 0) {
      const requirement = stale.pop() as number;
      this.isStale[requirement] = 0;
      this.updateEdges(requirement);
    }
  }

  /** Returns the node that `member` of a requirement stands for now, or `NONE` for an unplaced instance. */
  nodeOfMember({ dependency }: Requirement, member: number): number {
    return this.graph.nodes.componentOf(nodeOfMember(this.graph, dependency, member, this.placement));
  }

  override partChanged(part: number, up: boolean): void {
    const { start, items } = this.groupsOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const group = items[i];
      this.groupJournal.changing(group);
      this.lost[group] += up ? -1 : 1;
      if (this.roles[this.requirements[group].owner] !== 0) this.markStale(group);
    }
  }

  private membersChanged(owner: number): void {
    if (this.roles[owner] !== 0) this.markOwnedStale(owner);
  }

  private markOwnedStale(owner: number): void {
    const { start, items } = this.updatedBy;
    for (let i = start[owner]; i < start[owner + 1]; i++) this.markStale(items[i]);
  }

  private markStale(requirement: number): void {
    if (this.isStale[requirement] === 1) return;
    this.isStale[requirement] = 1;
    this.stale.push(requirement);
  }

  private updateEdges(index: number): void {
    const requirement = this.requirements[index];
    const { owner, members, tolerance, dataSet, isDirect } = requirement;
    const first = this.firstEdge[index];
    const isOfReplicas = dataSet !== NONE;
    const lost = isOfReplicas ? this.replicas.missingCount(dataSet) : this.lost[index];
    const ofWorking = rolesOfMembers(requirement, this.roles[owner], lost);
    const isUniform = this.isUniform(requirement);
    // A pause of the storage takes all members of a large group at once, which then changes no edge.
    const isAllLost = isUniform && !isOfReplicas && lost === members.length;
    const roles = isAllLost ? rolesOfLostMember(ofWorking) : ofWorking;
    if (isUniform && this.edgeRoles[first] === roles) return;
    const targets = this.sharedTargets[index];
    if (targets !== undefined) {
      this.setSharedEdge(first, targets, roles);
      return;
    }
    const checksMembers = !isUniform && tolerance > 0 && lost > 0 && roles !== 0;
    for (let position = 0; position < members.length; position++) {
      const member = members[position];
      const isLost = checksMembers && !(isOfReplicas ? this.replicas.serves(member) : this.isUp(member));
      this.setEdge(
        first + position,
        isDirect ? member : this.nodeOfMember(requirement, member),
        isLost ? rolesOfLostMember(roles) : roles,
      );
    }
  }

  private isUniform({ members }: Requirement): boolean {
    return members.length > TRACKED_GROUP_MEMBERS_MAX;
  }

  private hasFixedTargets({ dependency }: Requirement): boolean {
    return !dependsOnPlacement(this.graph, dependency);
  }

  private setSharedEdge(edge: number, targets: Int32Array, roles: Roles): void {
    const oldRoles = this.edgeRoles[edge];
    this.edgeJournal.changing(edge);
    this.edgeRoles[edge] = roles;
    for (let i = 0; i < targets.length; i++) this.replaceRoles(targets[i], oldRoles, roles);
  }

  private setEdge(edge: number, target: number, roles: Roles): void {
    const oldTarget = this.edgeTarget[edge];
    const oldRoles = this.edgeRoles[edge];
    if (roles === oldRoles && (target === oldTarget || roles === 0)) return;
    this.edgeJournal.changing(edge);
    this.edgeTarget[edge] = target;
    this.edgeRoles[edge] = roles;
    if (target === oldTarget) this.replaceRoles(target, oldRoles, roles);
    else {
      this.replaceRoles(oldTarget, oldRoles, 0);
      this.replaceRoles(target, 0, roles);
    }
  }

  /** Records that one edge now gives `node` the roles `added` instead of `removed`. */
  private replaceRoles(node: number, removed: Roles, added: Roles): void {
    if (node === NONE || removed === added) return;
    this.nodeJournal.changing(node);
    const changed = removed ^ added;
    let roles = this.roles[node] & ~changed;
    for (let left = changed; left !== 0; left &= left - 1) {
      const role = 31 - Math.clz32(left & -left);
      const counts = this.roleCounts[role];
      counts[node] += (added >> role) & 1 ? 1 : -1;
      if (counts[node] > 0) roles |= 1 << role;
    }
    const oldRoles = this.roles[node];
    if (roles === oldRoles) return;
    this.roles[node] = roles;
    this.markOwnedStale(node);
    const before = relevanceOf(oldRoles);
    if (relevanceOf(roles) !== before) this.changed(node, before, relevanceOf(roles));
    const { start, items } = this.heirsOf;
    for (let i = start[node]; i < start[node + 1]; i++) this.replaceRoles(items[i], oldRoles, roles);
  }
}
