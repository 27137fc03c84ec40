/**
 * The copies of one service's data: those of its primary and standbys, which are called members, and its
 * backup. A service without a `primary` has itself as its only member. This class knows where the members
 * are, what they can reach and how old their data is. role.ts decides which of them serves.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ServiceData } from "../../../model/service-data.ts";
import type { Part } from "../../../model/services.ts";
import type { Context } from "../context.ts";
import type { IsUp } from "../is-up.ts";
import type { Services } from "../services.ts";
import type { Partitions } from "../sites/partitions.ts";
import type { Holders } from "./holders.ts";
import { RecoveryPoints } from "./recovery-points.ts";

export interface CopyDependencies {
  readonly isUp: IsUp;
  readonly services: Services;
  readonly holders: Holders;
  readonly partitions: Partitions | undefined;
}

export class Copies {
  /** The component index of each member. */
  readonly members: readonly number[];
  /** For each member, the components that it consists of. */
  readonly partsOf: readonly (readonly number[])[];
  /** For each service or quorum that a failover needs, the components that it consists of, itself first. */
  readonly needs: readonly (readonly number[])[];
  /** The recovery points of the members, followed by that of the backup. */
  readonly points: RecoveryPoints;
  readonly backup: number;
  /** For each member, 1 from the loss of its data until it has been filled again. */
  readonly isEmpty: Uint8Array;
  private readonly context: Context;
  private readonly deps: CopyDependencies;
  private readonly data: ServiceData;

  constructor(context: Context, deps: CopyDependencies, data: ServiceData) {
    this.context = context;
    this.deps = deps;
    this.data = data;
    const { model, engine, parts } = context;
    const { service, replication, failover, backupEvery } = data;
    const members: readonly Part[] =
      data.members.length > 0 ? data.members : [{ kind: "service", index: service }];
    const { name } = model.services[service];
    this.members = members.map((member) => parts.of(member));
    this.partsOf = members.map((member) => deps.holders.partsOf(member));
    this.needs = failover.needs.map((need) => deps.holders.partsOf(need));
    this.backup = members.length;
    this.points = new RecoveryPoints(engine, [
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

  /** Marks the members that have lost their data as empty. */
  findEmpty(): void {
    const { holders } = this.deps;
    this.members.forEach((part, member) => {
      if (holders.isAnyWiped(this.partsOf[member]) && holders.isGone(part)) this.isEmpty[member] = 1;
    });
  }

  /** Returns whether no link that is down lies between the members `a` and `b`. */
  reach(a: number, b: number): boolean {
    const map = this.deps.partitions?.map;
    return map === undefined || !map.isPartitioned || map.reaches(this.siteOf(a), this.siteOf(b));
  }

  /** Returns whether everything that a failover needs is up, on a side that `member` belongs to. */
  hasNeeds(member: number): boolean {
    return this.needs.every((parts) => this.deps.isUp(parts[0]) && this.reachesNeed(member, parts));
  }

  /** Returns whether `member` would be up if its site were not cut off. */
  isOnlyCutOff(member: number): boolean {
    const { parts } = this.context;
    const map = this.deps.partitions?.map;
    const leaves = this.partsOf[member].filter((part) => part < parts.firstDomain);
    return (
      !this.isUp(member) &&
      map !== undefined &&
      map.isPartitioned &&
      leaves.every((part) => map.isPresent(part))
    );
  }

  /**
   * Returns the member with the latest data among those for which `qualifies` is true, or -1. Members whose
   * streams stopped at the same time count as equal, and the first listed of them wins.
   */
  freshest(qualifies: (member: number) => boolean): number {
    const { points } = this;
    let best = NONE;
    for (let member = 0; member < this.members.length; member++)
      if (qualifies(member) && (best === NONE || points.ranUntil(member) > points.ranUntil(best)))
        best = member;
    return best;
  }

  private reachesNeed(member: number, need: readonly number[]): boolean {
    const { parts } = this.context;
    const { partitions, isUp } = this.deps;
    if (partitions === undefined || !partitions.map.isPartitioned) return true;
    const { map, sideOfQuorum } = partitions;
    const site = this.siteOf(member);
    const quorums = need.filter((part) => part >= parts.firstQuorum && part < parts.firstService);
    if (quorums.length > 0)
      return quorums.every((part) => (site & ~sideOfQuorum[part - parts.firstQuorum]) === 0);
    return need.some((part) => part < parts.firstQuorum && isUp(part) && map.reaches(site, map.siteOf(part)));
  }

  /** Returns the site of `member` as a mask. A service is where the first of its working components is. */
  private siteOf(member: number): number {
    const { parts } = this.context;
    const { partitions, isUp } = this.deps;
    const leaves = this.partsOf[member].filter((part) => part < parts.firstQuorum);
    return partitions?.map.siteOf(leaves.find(isUp) ?? leaves[0]) ?? 0;
  }
}
