/**
 * Replicates the writes of a primary to its standbys and its backup, refills empty standbys, and finds the
 * standby that can take over. A `holder` parameter is the member that holds the primary role, or held it
 * last.
 */
import { NONE } from "../../../kernel/none.ts";
import type { PrimaryWaitReason, ServiceData } from "../../../model/service-data.ts";
import type { MechanismContext } from "../context.ts";
import type { ServiceDataCopyTracker } from "./copies.ts";
import { type PrimaryRoleTimers, STANDBY_REFILL_TIMER } from "./role-timers.ts";

export class StandbyReplicator {
  private readonly context: MechanismContext;
  private readonly data: ServiceData;
  private readonly copies: ServiceDataCopyTracker;
  private readonly timers: PrimaryRoleTimers;
  /**
   * For each member, 1 if it replicates asynchronously because the primary already has enough synchronous
   * standbys.
   */
  readonly isAsynchronous: Uint8Array;
  private readonly synchronousMax: number;

  constructor(
    context: MechanismContext,
    data: ServiceData,
    copies: ServiceDataCopyTracker,
    timers: PrimaryRoleTimers,
  ) {
    this.context = context;
    this.data = data;
    this.copies = copies;
    this.timers = timers;
    this.synchronousMax =
      (data.replication.mode === "synchronous" && data.failover.synchronousStandbys) || Infinity;
    this.isAsynchronous = context.engine.arrays
      .uint8(copies.members.length)
      .fill(this.synchronousMax < Infinity ? 1 : 0);
  }

  /**
   * Replicates the writes of the working primary `holder` to each reachable standby that has data, and to the
   * backup while one is available. Also runs the timer that refills an empty standby, and chooses the
   * synchronous standbys.
   */
  feed(holder: number): void {
    const { copies } = this;
    for (let member = 0; member < copies.members.length; member++)
      copies.points.setRunning(member, this.isReached(holder, member) && copies.hasData(member));
    copies.points.setRunning(copies.backup, this.context.state.backups[0] > 0);
    this.timers.runWhile(STANDBY_REFILL_TIMER, this.firstEmpty(holder) !== NONE, this.data.restore);
    if (this.synchronousMax < Infinity) this.chooseSynchronous();
  }

  /**
   * Replaces each synchronous standby that has stopped replicating with another standby, chosen at random. As
   * in Patroni, the choice ignores sites.
   */
  private chooseSynchronous(): void {
    const { isAsynchronous, copies } = this;
    const members = [...copies.members.keys()];
    for (const member of members) if (!copies.points.isRunning(member)) isAsynchronous[member] = 1;
    for (
      let count = members.filter((member) => isAsynchronous[member] === 0).length;
      count < this.synchronousMax;
      count++
    ) {
      const choices = members.filter(
        (member) => isAsynchronous[member] === 1 && copies.points.isRunning(member),
      );
      if (choices.length === 0) return;
      isAsynchronous[this.timers.pick(choices)] = 0;
    }
  }

  isAnyReached(holder: number): boolean {
    return this.copies.members.some((_, member) => this.isReached(holder, member));
  }

  areAllReached(holder: number): boolean {
    return this.copies.members.every((_, member) => member === holder || this.isReached(holder, member));
  }

  /**
   * Stops replication to all standbys and to the backup. If `isGraceful` is set, the primary first sends its
   * last writes to its standbys.
   */
  cutOff(holder: number, isGraceful: boolean): void {
    const { points, backup } = this.copies;
    for (let copy = 0; copy <= backup; copy++) {
      const isFlushed = isGraceful && copy !== backup && points.isRunning(copy);
      points.setRunning(copy, false);
      if (isFlushed || copy === holder) points.markCurrent(copy);
    }
  }

  /** Records that an empty standby has finished copying the data from the primary, `holder`. */
  seeded(holder: number): void {
    const member = this.firstEmpty(holder);
    if (member !== NONE) this.copies.fill(member);
  }

  /**
   * Marks outdated standbys as empty after the primary was destroyed at the time `lostAt`. A standby is
   * outdated if it had missed more than one backup interval of writes, and an available backup has newer
   * data.
   */
  discardOutdated(lostAt: number): void {
    const { isEmpty, members, points, backup } = this.copies;
    if (this.context.state.backups[0] === 0) return;
    for (let member = 0; member < members.length; member++) {
      const isOutdated = lostAt - points.ranUntil(member) > this.data.backupEvery;
      if (isOutdated && points.pointOf(member) < points.pointOf(backup)) isEmpty[member] = 1;
    }
  }

  /** Returns whether a standby is empty, or has missed a periodic transfer and waits for the next one. */
  isAnyBehind(): boolean {
    const { isEmpty, members, points } = this.copies;
    return isEmpty.includes(1) || members.some((_, copy) => points.isRunning(copy) && points.isOverdue(copy));
  }

  isCandidate(holder: number, member: number): boolean {
    const { copies } = this;
    return member !== holder && copies.isUp(member) && copies.hasData(member) && copies.hasNeeds(member);
  }

  /** Returns the standby that a failover would promote, or -1. */
  candidate(holder: number): number {
    const first = this.copies.freshest(
      (member) => this.isAsynchronous[member] === 0 && this.isCandidate(holder, member),
    );
    return first !== NONE ? first : this.copies.freshest((member) => this.isCandidate(holder, member));
  }

  /**
   * Returns the standby with the latest data among those that receive the writes of `holder` and could take
   * over from it. Returns -1 if there is none.
   */
  follower(holder: number): number {
    const { copies } = this;
    return copies.freshest((member) => copies.points.isRunning(member) && this.isCandidate(holder, member));
  }

  /** Returns why no standby can be promoted, or undefined if one can. */
  obstacle(holder: number): PrimaryWaitReason | undefined {
    if (this.candidate(holder) !== NONE) return undefined;
    const { copies } = this;
    const isAnyReady = copies.members.some((_, member) => copies.isUp(member) && copies.hasData(member));
    return isAnyReady ? "dependency" : "standby";
  }

  private isReached(holder: number, member: number): boolean {
    return member !== holder && this.copies.isUp(member) && this.copies.reach(holder, member);
  }

  /**
   * Returns the first standby that has no data, is up and is reachable from the member `holder`, or -1 if
   * there is none.
   */
  private firstEmpty(holder: number): number {
    const { copies } = this;
    return copies.members.findIndex((_, member) => !copies.hasData(member) && this.isReached(holder, member));
  }
}
