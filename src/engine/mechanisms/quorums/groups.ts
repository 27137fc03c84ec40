/**
 * Simulates quorum groups, such as an etcd cluster, with Raft leader election. A group serves while it has a
 * leader and a majority of its members can vote. A member whose disk is destroyed cannot vote until it is
 * replaced, which itself needs a majority. The manual recovery of a lost majority is in rebuilds.ts.
 *
 * A leader that is only paused, stalled or unreachable keeps its office if it returns before a follower times
 * out. A leader without a majority steps down after T to 2T (CheckQuorum in etcd-io/raft).
 *
 * Galera has no leader, and waits for every member. Any member that goes silent is therefore handled like a
 * lost leader, and its exclusion after T like an election.
 */

import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { isNoticeable } from "../../../model/effects.ts";
import type { Context, Mechanism, PartFilter } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { Elections } from "./elections.ts";
import { QuorumMembers, SEVERED_AND_DOWN, SEVERED_AND_UP } from "./members.ts";
import { QuorumRebuilds } from "./rebuilds.ts";
import { Replacements } from "./replacements.ts";
import { MemberStalls } from "./stalls.ts";

export class QuorumGroups implements Mechanism {
  readonly members: QuorumMembers;
  private readonly context: Context;
  private readonly rebuilds: QuorumRebuilds;
  private readonly elections: Elections;
  private readonly replacements: Replacements;
  private readonly stalls: MemberStalls;
  private readonly electedTimer: number;

  /** For each quorum group, such as an etcd cluster, the member that is its leader, or -1 if it has none. */
  private readonly leader: Int32Array;
  /** For each group, 1 while it has a leader and its clients are not waiting for a stalled member. */
  private readonly isServing: Uint8Array;
  /** For each leaderless group, the former leader if it may still resume without an election, or -1. */
  private readonly incumbent: Int32Array;
  /** For each group, the time in seconds from which its `incumbent` can no longer resume. */
  private readonly deposedAt: Float64Array;
  /**
   * For each quorum group (such as an etcd cluster), 1 if it needs a cold start because all its members have
   * been down at once since it was last available.
   */
  private readonly isCold: Uint8Array;
  /** For each member, the time in seconds at which it last announced a graceful shutdown. */
  private readonly leftAt: Float64Array;

  constructor(context: Context, responders: Responders) {
    this.context = context;
    const { model, engine } = context;
    const { quorums } = model;
    this.members = new QuorumMembers(context);
    const count = this.members.groupOf.length;
    this.electedTimer = engine.timers.block(quorums.length, (group) => this.elected(group));
    this.rebuilds = new QuorumRebuilds(context, responders, {
      size: (group) => this.members.memberCount(group),
      voters: (group) => this.votingCount(group),
      recoverable: (group) => this.members.recoverableCount(group),
      isCold: (group) => this.isCold[group] === 1,
      hasAvailableMember: (group) => this.members.hasAvailableMember(group),
      reform: (group) => this.reform(group),
    });
    this.stalls = new MemberStalls(context, count, {
      stallChanged: (member, isStalled) => this.stallChanged(member, isStalled),
      clientsMoved: (member) => this.publish(this.members.groupOf[member]),
    });
    this.elections = new Elections(context, this.members, (member) => this.canVote(member));
    this.replacements = new Replacements(
      context,
      this.members,
      this.rebuilds,
      (group) => this.leader[group] !== NONE,
    );
    this.leader = engine.arrays.int32(quorums.length).fill(NONE);
    this.isServing = engine.arrays.uint8(quorums.length);
    this.incumbent = engine.arrays.int32(quorums.length).fill(NONE);
    this.deposedAt = engine.arrays.float64(quorums.length);
    this.leftAt = engine.arrays.float64(count).fill(NONE);
    this.isCold = engine.arrays.uint8(quorums.length);
  }

  /** Gives every group that has a majority at time 0 a leader, without an election. */
  begin(): void {
    for (let group = 0; group < this.leader.length; group++) {
      if (!this.hasMajority(group)) continue;
      this.context.engine.queue.cancel(this.electedTimer + group);
      this.elections.winner[group] = this.elections.chooseLeader(group, NONE);
      this.lead(group);
    }
  }

  /** Returns whether `group` is serving, which requires a majority and a leader. */
  isUp(group: number): boolean {
    return this.isServing[group] === 1;
  }

  /**
   * Updates the quorum groups that contain the component `part`. Each group may lose or regain its leader or
   * its majority.
   */
  partChanged(part: number, up: boolean): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      if (this.members.severed[member] === 0) this.setUp(member, up);
      else this.members.severed[member] = up ? SEVERED_AND_UP : SEVERED_AND_DOWN;
    }
  }

  /** Severs the members of `group` for whose component `isInside` is false, and reconnects the others. */
  confine(group: number, isInside: (part: number) => boolean): void {
    for (const severs of [false, true])
      for (const member of this.members.of[group]) {
        const part = this.members.memberPart[member];
        if (isInside(part) === severs || (this.members.severed[member] !== 0) === severs) continue;
        const isUp = this.members.isRunning(member);
        this.members.severed[member] = severs ? (isUp ? SEVERED_AND_UP : SEVERED_AND_DOWN) : 0;
        this.context.events.memberSevered(group, part, severs);
        if (isUp) this.setUp(member, !severs);
      }
  }

  /** Returns the component that leads `group`, or -1. */
  leadingPartOf(group: number): number {
    return this.leader[group] === NONE ? NONE : this.members.memberPart[this.leader[group]];
  }

  private setUp(member: number, up: boolean): void {
    this.members.up[member] = up ? 1 : 0;
    if (this.members.isEnrolled[member] === 0) this.replacements.removedMemberChanged(member, up);
    else if (this.members.hasDisk[member] === 1) this.memberChanged(member, up);
    this.rebuilds.memberChanged(this.members.groupOf[member]);
  }

  /**
   * Handles a pause of the host or instance `part` that is too short to count as downtime. If that component
   * leads a quorum group and a follower times out within `pause` seconds, the group elects another leader.
   */
  memberPausedBriefly(part: number, pause: number): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      const group = this.members.groupOf[member];
      if (this.leader[group] !== member) continue;
      const { electionTimeout } = this.context.model.quorums[group];
      const election = this.elections.draw(group, electionTimeout, electionTimeout, member);
      if (pause <= this.elections.drawTolerance(group)) continue;
      this.elect(group, election);
      this.stepDown(group);
    }
  }

  /** Stalls the disks of the quorum members on the host or instance `part` for `pause` seconds. */
  diskStalled(part: number, pause: number): void {
    if (!isNoticeable(pause)) {
      this.memberPausedBriefly(part, pause);
      return;
    }
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) this.stalls.beginFor(items[i], pause);
  }

  /** Stalls or resumes the members that keep their log on the storage of `host`, which itself has failed. */
  hostStorageChanged(host: number, isStalled: boolean): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[host]; i < start[host + 1]; i++) {
      if (!this.context.model.quorums[this.members.groupOf[items[i]]].hangsWithHost) continue;
      if (isStalled) this.stalls.begin(items[i]);
      else this.stalls.end(items[i]);
    }
  }

  /**
   * Transfers leadership to another quorum member, without downtime, if the host or instance `part` is a
   * leader that is about to shut down gracefully.
   */
  memberStopping(part: number): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      const group = this.members.groupOf[member];
      this.leftAt[member] = this.context.engine.queue.now;
      if (this.leader[group] !== member) continue;
      const successor = this.elections.chooseLeader(group, member);
      if (successor !== NONE) this.leader[group] = successor;
    }
  }

  /**
   * Returns whether any quorum member is stalled, or has been removed from its group or has lost its disk and
   * is not replaced yet.
   */
  hasUnfinishedWork(isIncluded: PartFilter): boolean {
    const { hasDisk, isEnrolled, memberPart } = this.members;
    for (let member = 0; member < memberPart.length; member++) {
      const isWhole = hasDisk[member] === 1 && isEnrolled[member] === 1 && !this.stalls.isStalled(member);
      if (!isWhole && isIncluded(memberPart[member])) return true;
    }
    return false;
  }

  /**
   * Handles the destruction of the disk of the host or instance `part`. Each quorum group that contains it
   * either replaces that member or, if too few disks remain for a majority, must be restored from backup.
   */
  diskLost(part: number): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      if (this.members.hasDisk[member] === 0 || this.members.isEnrolled[member] === 0) continue;
      const group = this.members.groupOf[member];
      this.members.hasDisk[member] = 0;
      this.context.events.memberDiskLost(group, part);
      if (this.members.up[member] === 1) this.memberChanged(member, false);
      if (this.rebuilds.isDataLost(group)) continue;
      if (this.members.intactDiskCount(group) < this.members.majority(group)) this.loseData(group);
      else this.replacements.schedule(member);
    }
  }

  private memberChanged(member: number, up: boolean): void {
    const group = this.members.groupOf[member];
    if (!up && this.members.areAllDown(group)) this.isCold[group] = 1;
    if (up) {
      if (this.leader[group] === NONE) this.regain(group);
      this.rebuilds.voterReturned(group);
      return;
    }
    if (this.leader[group] === NONE) {
      if (member === this.incumbent[group] && !this.members.mayResume(member)) this.incumbent[group] = NONE;
      this.restartElection(group, member);
    } else if (!this.hasMajority(group)) {
      const { electionTimeout } = this.context.model.quorums[group];
      // The only member of a group has no followers to miss, so it never steps down.
      const tenure =
        this.members.memberCount(group) === 1
          ? Infinity
          : electionTimeout * (1 + this.elections.uniform(group));
      this.suspendLeader(group, tenure);
      this.stepDown(group);
      this.loseMajority(group);
    } else if (this.leader[group] === member || this.isAwaited(member)) {
      this.leader[group] = member;
      this.loseLeader(group, member);
    }
  }

  /**
   * Returns whether Galera waits for `member`, which it has just lost. It does not wait after a graceful
   * shutdown, or for a member that it has already excluded because of a stalled disk.
   */
  private isAwaited(member: number): boolean {
    const { model, engine } = this.context;
    const { isLeaderless = false } = model.quorums[this.members.groupOf[member]];
    return (
      isLeaderless &&
      this.leftAt[member] !== engine.queue.now &&
      (this.members.up[member] === 1 || !this.stalls.isStalled(member))
    );
  }

  private stallChanged(member: number, isStalled: boolean): void {
    const { model, events } = this.context;
    const group = this.members.groupOf[member];
    if (this.members.up[member] === 1 && this.members.hasDisk[member] === 1) {
      if (isStalled && this.isUp(group)) {
        // The stalled member no longer counts as a voter, but it still has its share of the clients.
        const blocks =
          model.quorums[group].isStacked && this.elections.uniform(group) * (this.votingCount(group) + 1) < 1;
        if (blocks) this.stalls.blockClients(member);
        if (member !== this.leader[group] && (blocks || !this.hasMajority(group)))
          events.quorumStalled(group, false);
      }
      this.memberChanged(member, !isStalled);
    }
    this.publish(group);
  }

  /** Starts an election in a group that has lost its leader but still has a majority. */
  private loseLeader(group: number, leader: number): void {
    const { model, events } = this.context;
    const { electionTimeout } = model.quorums[group];
    this.elect(group, this.elections.draw(group, electionTimeout, electionTimeout, leader));
    this.suspendLeader(group, this.elections.drawTolerance(group));
    if (this.incumbent[group] !== NONE && this.isUp(group)) events.quorumStalled(group, true);
    this.stepDown(group);
  }

  /**
   * Lets the leader of `group` resume without an election within `seconds`, unless it has stopped running.
   */
  private suspendLeader(group: number, seconds: number): void {
    const leader = this.leader[group];
    this.incumbent[group] = this.members.mayResume(leader) ? leader : NONE;
    this.deposedAt[group] = this.context.engine.queue.now + seconds;
  }

  /**
   * Lets the former leader resume, or starts an election, if enough members of a leaderless group have
   * returned. Operators then no longer need to re-form the group, so that work is canceled.
   */
  private regain(group: number): void {
    const { model, engine } = this.context;
    const { queue } = engine;
    if (this.rebuilds.isDataLost(group)) return;
    const incumbent = this.incumbent[group];
    const tenure = incumbent === NONE ? 0 : this.deposedAt[group] - queue.now;
    const resumes = tenure > 0 && this.canVote(incumbent) && this.hasMajority(group);
    if (!resumes && (queue.isPending(this.electedTimer + group) || !this.canElect(group))) return;
    this.rebuilds.majorityRegained(group);
    this.isCold[group] = 0;
    if (resumes) {
      queue.cancel(this.electedTimer + group);
      this.elections.winner[group] = incumbent;
      this.lead(group, false);
      return;
    }
    const election = this.elections.draw(group, 0, 2 * model.quorums[group].electionTimeout, NONE);
    this.elect(group, Math.max(election, tenure));
  }

  /**
   * Handles the loss of the member `lost` during an election. The election is canceled if the majority is
   * gone, and repeated if that member would have won.
   */
  private restartElection(group: number, lost: number): void {
    const { engine, model } = this.context;
    if (!engine.queue.isPending(this.electedTimer + group)) return;
    if (!this.hasMajority(group)) {
      engine.queue.cancel(this.electedTimer + group);
      this.loseMajority(group);
    } else if (this.elections.winner[group] === lost || this.isAwaited(lost)) {
      const { electionTimeout } = model.quorums[group];
      this.elect(group, this.elections.draw(group, electionTimeout, electionTimeout, lost));
    }
  }

  /** Schedules the winner of an election that takes `election` seconds to settle and then lead `group`. */
  private elect(group: number, election: number): void {
    const { engine, model } = this.context;
    const { settle } = model.quorums[group];
    const duration = election + sample(settle, engine.streams, this.elections.stream[group]);
    engine.queue.schedule(this.electedTimer + group, engine.queue.now + duration);
  }

  private elected(group: number): void {
    if (this.leader[group] !== NONE || !this.hasMajority(group)) return;
    this.lead(group);
    this.context.events.leaderElected(group);
  }

  private lead(group: number, isElected = true): void {
    this.leader[group] = this.elections.winner[group];
    this.incumbent[group] = NONE;
    this.publish(group, isElected);
    for (const member of this.members.of[group]) this.replacements.joinIfDue(member);
  }

  private stepDown(group: number): void {
    this.leader[group] = NONE;
    this.publish(group);
  }

  /** Recomputes whether `group` is serving, and notifies listeners if that has changed. */
  private publish(group: number, isElected = false): void {
    const { parts, events } = this.context;
    let isServing = this.leader[group] !== NONE;
    for (const member of this.members.of[group]) {
      if (this.stalls.blocksClients(member)) isServing = false;
    }
    if (isServing === this.isUp(group)) return;
    this.isServing[group] = isServing ? 1 : 0;
    if (isServing && !isElected) events.quorumResumed(group);
    events.partChanged(parts.firstQuorum + group, isServing);
  }

  private loseData(group: number): void {
    const { engine, events } = this.context;
    for (const member of this.members.of[group]) {
      this.replacements.cancel(member);
    }
    engine.queue.cancel(this.electedTimer + group);
    this.incumbent[group] = NONE;
    this.rebuilds.restoreFromBackup(group);
    if (this.leader[group] !== NONE) this.stepDown(group);
    events.dataLost(group);
  }

  private loseMajority(group: number): void {
    this.context.events.quorumLost(group);
    this.rebuilds.majorityLost(group);
  }

  /** Re-forms `group` from the members that are available now, and removes the others. */
  private reform(group: number): void {
    const { events } = this.context;
    this.isCold[group] = 0;
    this.incumbent[group] = NONE;
    events.dataRestored(group);
    for (const member of this.members.of[group]) {
      this.replacements.cancel(member);
      this.members.isEnrolled[member] = this.members.up[member];
      this.members.hasDisk[member] = this.members.up[member];
      if (this.members.up[member] === 0) events.memberRemoved(group, this.members.memberPart[member]);
    }
    this.regain(group);
  }

  private canVote(member: number): boolean {
    return (
      this.members.up[member] === 1 && this.members.hasDisk[member] === 1 && !this.stalls.isStalled(member)
    );
  }

  private votingCount(group: number): number {
    let voters = 0;
    for (const member of this.members.of[group]) {
      if (this.canVote(member)) voters++;
    }
    return voters;
  }

  /** Returns how many more members of `group` can vote than a majority needs. */
  spareVotes(group: number): number {
    return this.votingCount(group) - this.members.majority(group);
  }

  private hasMajority(group: number): boolean {
    return this.spareVotes(group) >= 0;
  }

  /**
   * Returns whether `group` has enough members to hold an election. After all members were down together,
   * none is known to have the latest data, so some systems wait for all members and others for operators.
   */
  private canElect(group: number): boolean {
    const { coldStart } = this.context.model.quorums[group];
    if (this.isCold[group] === 0 || coldStart === "majority") return this.hasMajority(group);
    return coldStart === "all" && this.votingCount(group) === this.members.memberCount(group);
  }
}
