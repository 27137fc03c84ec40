/**
 * Tracks the copies of one service's data. Each member (the primary or a standby) holds a copy, and so does
 * the backup. A service without a `primary` has one member: the service itself. This class knows where the
 * members are, what they can reach and how old their data is. role.ts decides which member serves.
 */
import { NONE } from "../../../kernel/none.ts";
import { locksNeededByPrimary, type ServiceData } from "../../../model/service-data.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { HOST_UP, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { IsUp } from "../is-up.ts";
import type { ServiceEvaluator } from "../services.ts";
import type { PartitionResolver } from "../sites/partitions.ts";
import type { DataHolderTracker } from "./holders.ts";
import { RecoveryPointTracker } from "./recovery-points.ts";

export interface DataCopyDependencies {
  readonly isUp: IsUp;
  readonly services: ServiceEvaluator;
  readonly holders: DataHolderTracker;
  readonly partitions: PartitionResolver | undefined;
}

export class ServiceDataCopyTracker {
  /** The component index of each member. */
  readonly members: readonly number[];
  /** For each member, the components that it consists of. */
  readonly partsOf: readonly (readonly number[])[];
  /**
   * One list of component indices for each service or quorum that a failover needs. A list starts with that
   * service or quorum, followed by its components.
   */
  readonly needs: readonly (readonly number[])[];
  /** The recovery points of the members, followed by that of the backup. */
  readonly points: RecoveryPointTracker;
  /**
   * The services and quorums that the primary needs in order to keep serving, such as its lock store, in the
   * same format as `needs`.
   */
  readonly locks: readonly (readonly number[])[];
  readonly backup: number;
  /** For each member, 1 from the loss of its data until the data has been restored or copied back. */
  readonly isEmpty: Uint8Array;
  private readonly context: MechanismContext;
  private readonly deps: DataCopyDependencies;
  private readonly data: ServiceData;

  constructor(context: MechanismContext, deps: DataCopyDependencies, data: ServiceData) {
    this.context = context;
    this.deps = deps;
    this.data = data;
    const { model, engine, parts } = context;
    const { service, replication, failover, backupEvery } = data;
    const members: readonly ComponentRef[] =
      data.members.length > 0 ? data.members : [{ kind: "service", index: service }];
    const { name } = model.services[service];
    this.members = members.map((member) => parts.of(member));
    this.partsOf = members.map((member) => deps.holders.partsOf(member));
    this.needs = failover.needs.map((need) => deps.holders.partsOf(need));
    this.locks = locksNeededByPrimary(failover).map((lock) => deps.holders.partsOf(lock));
    this.backup = members.length;
    this.points = new RecoveryPointTracker(engine, [
      ...members.map((_, member) => ({ name: `${name}|copy ${member}`, replication })),
      { name: `${name}|backup`, replication: { mode: "periodic", every: backupEvery } },
    ]);
    this.isEmpty = engine.arrays.uint8(members.length);
  }

  isUp(member: number): boolean {
    const { service, members } = this.data;
    return members.length > 0
      ? this.deps.isUp(this.members[member])
      : this.deps.services.areTermsMet(service);
  }

  hasData(member: number): boolean {
    return this.isEmpty[member] === 0;
  }

  /** Returns the first member that is up, or -1. */
  firstUp(): number {
    return this.members.findIndex((_, member) => this.isUp(member));
  }

  /** Returns the member onto which a backup can be restored, or -1. */
  restoreTarget(): number {
    const up = this.firstUp();
    return up !== NONE ? up : this.partsOf.findIndex((parts) => this.deps.holders.isAnyRestoring(parts));
  }

  /** Records that the empty `member` has all the data again. */
  fill(member: number): void {
    this.isEmpty[member] = 0;
    this.points.markCurrent(member);
  }

  /** Marks the members that have lost their data as empty. */
  findEmpty(): void {
    const { holders } = this.deps;
    this.members.forEach((part, member) => {
      if (holders.isAnyWiped(this.partsOf[member]) && holders.isGone(part)) this.isEmpty[member] = 1;
    });
  }

  /**
   * Returns whether the members `a` and `b` can reach each other, that is, whether no failed link separates
   * their sites.
   */
  reach(a: number, b: number): boolean {
    const map = this.deps.partitions?.map;
    return map === undefined || !map.isPartitioned || map.reaches(this.siteOf(a), this.siteOf(b));
  }

  /**
   * Returns whether every entry of `needs` is up and reachable from `member`. By default, these are the
   * services and quorums that a failover needs.
   */
  hasNeeds(member: number, needs = this.needs): boolean {
    return needs.every((parts) => this.deps.isUp(parts[0]) && this.reachesNeed(member, parts));
  }

  /** Returns whether any host or instance of `member` is running, but cut off from the network. */
  isIsolated(member: number): boolean {
    const { state, parts } = this.context;
    return this.partsOf[member].some((part) => {
      const instance = part - parts.firstInstance;
      if (part >= parts.firstDomain || (instance >= 0 && state.phase[instance] !== INSTANCE_RUNNING))
        return false;
      const host = instance < 0 ? part : state.hostOf[instance];
      return state.hostPhase[host] === HOST_UP && state.isCutOff(host);
    });
  }

  /** Returns whether `member` is down only because a partition has cut it off, and so still runs. */
  isOnlyCutOff(member: number): boolean {
    return !this.isUp(member) && this.runsWithoutNetwork(this.members[member]);
  }

  /**
   * Returns the member with the latest data among those for which `qualifies` is true, or -1. Members whose
   * replication stopped at the same time count as equal, and the one listed first is chosen.
   */
  freshest(qualifies: (member: number) => boolean): number {
    const { points } = this;
    let best = NONE;
    for (let member = 0; member < this.members.length; member++)
      if (qualifies(member) && (best === NONE || points.ranUntil(member) > points.ranUntil(best)))
        best = member;
    return best;
  }

  /**
   * Returns whether `part` is up, or is down only because a partition has cut off its site (for a nested
   * host, the site of its VM).
   */
  private runsWithoutNetwork(part: number): boolean {
    const { model, state, parts } = this.context;
    if (this.deps.isUp(part)) return true;
    if (part >= parts.firstService)
      return model.services[part - parts.firstService].terms.every(
        (term) => term.parts.filter((each) => this.runsWithoutNetwork(parts.of(each))).length >= term.need,
      );
    if (part >= parts.firstDomain) return false;
    if (part < parts.firstInstance) {
      const { nestedIn } = model.hosts[part];
      if (state.hostPhase[part] !== HOST_UP) return false;
      const isVmCutOff = nestedIn !== undefined && this.isCutOff(parts.firstInstance + nestedIn);
      return isVmCutOff || (state.partitioned[part] === 1 && state.cutOff[part] === 0);
    }
    const instance = part - parts.firstInstance;
    const works =
      state.phase[instance] === INSTANCE_RUNNING && state.faults[instance] + state.hangs[instance] === 0;
    // An instance whose disk is on a datastore stops working when it is cut off. During a partition, the
    // datastore serves only the side on which its cluster keeps operating.
    return works && state.groupOf(instance).storage !== "store" && this.isCutOff(state.hostOf[instance]);
  }

  private isCutOff(part: number): boolean {
    return !this.deps.isUp(part) && this.runsWithoutNetwork(part);
  }

  /**
   * Returns whether `member` can reach the service or quorum that `need` describes. For a quorum, reaching
   * any of its connected voters is enough, because a follower forwards requests to the leader.
   */
  private reachesNeed(member: number, need: readonly number[]): boolean {
    const { model, parts } = this.context;
    const { partitions, isUp } = this.deps;
    if (partitions === undefined || !partitions.map.isPartitioned) return true;
    const { map } = partitions;
    const site = this.siteOf(member);
    const isReached = (part: number): boolean => isUp(part) && map.reaches(site, map.siteOf(part));
    const servesMember = (quorum: number): boolean =>
      model.quorums[quorum].members
        .map((voter) => parts.of(voter))
        .some((voter) => partitions.isOnSideOf(quorum, voter) && isReached(voter));
    const quorums = need.filter((part) => part >= parts.firstQuorum && part < parts.firstService);
    if (quorums.length > 0) return quorums.every((part) => servesMember(part - parts.firstQuorum));
    const leaves = need.filter((part) => part < parts.firstQuorum);
    return leaves.length === 0 || leaves.some(isReached);
  }

  /**
   * Returns the site of `member`, or `NONE`. This is the site of the member's first component that is up
   * or, if none is up, of its first component. Components without a site are ignored.
   */
  private siteOf(member: number): number {
    const { partitions, isUp } = this.deps;
    let found = NONE;
    for (const part of this.partsOf[member]) {
      const site = part < this.context.parts.firstQuorum ? (partitions?.map.siteOf(part) ?? NONE) : NONE;
      if (site !== NONE && isUp(part)) return site;
      if (found === NONE) found = site;
    }
    return found;
  }
}
