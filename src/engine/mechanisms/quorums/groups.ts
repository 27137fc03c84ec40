/**
 * Simulates quorum groups, such as an etcd cluster, with Raft leader election. A group serves while it has a
 * leader and a majority of its members can vote. A member whose disk is destroyed cannot vote until it is
 * replaced, and the replacement needs a majority. The manual recovery of a lost majority is in rebuilds.ts.
 *
 * A leader that is only paused, stalled or unreachable remains the leader if it returns before a follower
 * times out. A leader without a majority steps down after one to two election timeouts (CheckQuorum in
 * etcd-io/raft).
 *
 * Galera has no leader, and waits for every member. Any member that goes silent is therefore handled like a
 * lost leader. Its exclusion, after one election timeout, is handled like an election.
 */

import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { isNoticeablePause } from "../../../model/effects.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { SilentMemberClientTracker } from "./clients.ts";
import { QuorumElections } from "./elections.ts";
import { CUT_OFF_AND_DOWN, CUT_OFF_AND_UP, QuorumMembers } from "./members.ts";
import { QuorumMemberLagTracker } from "./missed-writes.ts";
import { QuorumRebuilds } from "./rebuilds.ts";
import { QuorumMemberReplacements } from "./replacements.ts";
import { QuorumDiskStallTracker } from "./stalls.ts";

export class QuorumGroups implements Mechanism {
  readonly members: QuorumMembers;
  private readonly context: MechanismContext;
  private readonly rebuilds: QuorumRebuilds;
  private readonly elections: QuorumElections;
  private readonly replacements: QuorumMemberReplacements;
  private readonly stalls: QuorumDiskStallTracker;
  private readonly clients: SilentMemberClientTracker;
  private readonly missedWrites: QuorumMemberLagTracker;
  private readonly electedTimer: number;

  /** For each quorum group, such as an etcd cluster, the member that is its leader, or -1 if it has none. */
  private readonly leader: Int32Array;
  /** For each group, 1 while it has a leader and its clients are not waiting for a silent member. */
  private readonly isServing: Uint8Array;
  /**
   * For each group that has a leader, the unresponsive member for which the group's clients are waiting, or
   * -1.
   */
  private readonly blocker: Int32Array;
  /**
   * For each group without a leader, its former leader if that member may still resume without an election.
   * Otherwise the entry is -1.
   */
  private readonly incumbent: Int32Array;
  /**
   * For each group, the deadline in seconds by which its former leader (`incumbent`) must return in order to
   * resume without an election.
   */
  private readonly deposedAt: Float64Array;
  /**
   * For each quorum group (such as an etcd cluster), 1 if it needs a cold start because all its members have
   * been down at once since it was last available.
   */
  private readonly isCold: Uint8Array;
  /** For each member, the time in seconds at which it last announced a graceful shutdown. */
  private readonly leftAt: Float64Array;

  constructor(context: MechanismContext, responders: Responders) {
    this.context = context;
    const { model, engine } = context;
    const { quorums } = model;
    this.members = new QuorumMembers(context);
    const count = this.members.groupOf.length;
    this.electedTimer = engine.timers.block(quorums.length, (group) => this.elected(group));
    this.rebuilds = new QuorumRebuilds(context, responders, this.members, {
      voters: (group) => this.votingCount(group),
      isCold: (group) => this.isCold[group] === 1,
      loseData: (group) => this.loseData(group),
      reform: (group, isRestored) => this.reform(group, isRestored),
    });
    this.stalls = new QuorumDiskStallTracker(context, count, (...change) => this.stallChanged(...change));
    this.clients = new SilentMemberClientTracker(context, this.members, {
      canVote: (member) => this.canVote(member),
      isSilent: (member) => this.isSilent(member),
      blockingChanged: (member) => this.publish(this.members.groupOf[member]),
    });
    this.missedWrites = new QuorumMemberLagTracker(context, this.members);
    this.elections = new QuorumElections(context, this.members, (member) => this.canVote(member));
    this.replacements = new QuorumMemberReplacements(context, this.members, responders, {
      isLed: (group) => this.leader[group] !== NONE,
      join: (member) => this.join(member),
    });
    this.blocker = engine.arrays.int32(quorums.length).fill(NONE);
    this.leader = engine.arrays.int32(quorums.length).fill(NONE);
    this.isServing = engine.arrays.uint8(quorums.length);
    this.incumbent = engine.arrays.int32(quorums.length).fill(NONE);
    this.deposedAt = engine.arrays.float64(quorums.length).fill(engine.start);
    this.leftAt = engine.arrays.float64(count).fill(-Infinity);
    this.isCold = engine.arrays.uint8(quorums.length);
  }

  /** Gives every group that has a majority at time 0 a leader, without an election. */
  begin(): void {
    for (let group = 0; group < this.leader.length; group++) {
      this.context.events.majorityChanged(group, this.hasMajority(group), NONE);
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
      else this.members.severed[member] = up ? CUT_OFF_AND_UP : CUT_OFF_AND_DOWN;
    }
  }

  /**
   * Applies a network partition to `group`. A member is cut off if `isInside` returns false for its
   * component, and is reconnected otherwise.
   */
  confine(group: number, isInside: (part: number) => boolean): void {
    for (const severs of [false, true])
      for (const member of this.members.of[group]) {
        const part = this.members.memberPart[member];
        if (isInside(part) === severs || (this.members.severed[member] !== 0) === severs) continue;
        const isUp = this.members.isRunning(member);
        this.members.severed[member] = severs ? (isUp ? CUT_OFF_AND_UP : CUT_OFF_AND_DOWN) : 0;
        this.context.events.memberSevered(group, part, severs);
        if (isUp) this.setUp(member, !severs);
      }
  }

  /** Returns the component that leads `group`, or -1. */
  leadingPartOf(group: number): number {
    return this.leader[group] === NONE ? NONE : this.members.memberPart[this.leader[group]];
  }

  private setUp(member: number, up: boolean): void {
    const { members, clients } = this;
    const silence = !up && this.canVote(member) && members.silenceOf(members.memberPart[member]);
    members.up[member] = up ? 1 : 0;
    if (silence === "pause") clients.paused(member);
    else if (silence === "hang") clients.hangs(member);
    if (members.hasDisk[member] === 0) this.replacements.machineChanged(member);
    else this.memberChanged(member, up);
    this.rebuilds.memberChanged(members.groupOf[member]);
  }

  private isSilent(member: number): boolean {
    if (this.members.isSurvivor(member)) return this.stalls.isStalled(member);
    return this.members.silenceOf(this.members.memberPart[member]) !== undefined;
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
    if (!isNoticeablePause(pause)) {
      this.memberPausedBriefly(part, pause);
      return;
    }
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) this.stalls.beginFor(items[i], pause);
  }

  /**
   * Stalls or resumes `host` as a quorum member when its storage fails or returns. Instances on the host are
   * not affected. This applies only to groups that keep their log on that storage (`hangsWithHost`).
   */
  hostStorageChanged(host: number, isStalled: boolean): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[host]; i < start[host + 1]; i++) {
      if (!this.context.model.quorums[this.members.groupOf[items[i]]].hangsWithHost) continue;
      if (isStalled) this.stalls.begin(items[i]);
      else this.stalls.end(items[i]);
    }
  }

  /**
   * Begins or ends a database defragmentation for the quorum members on the host or instance `part`. These
   * members can block clients meanwhile, but keep their votes.
   */
  defragmentationChanged(part: number, isUnderWay: boolean): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      if (isUnderWay) this.clients.defragmentationBegan(items[i]);
      else this.clients.defragmentationEnded(items[i]);
      this.publish(this.members.groupOf[items[i]]);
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
   * Returns whether any member that passes `isIncluded` has a stalled disk or awaits replacement. A member
   * needs replacement after its removal from the group or the loss of its disk.
   */
  hasUnfinishedWork(isIncluded: ComponentFilter): boolean {
    const { hasDisk, isEnrolled, memberPart } = this.members;
    for (let member = 0; member < memberPart.length; member++) {
      const isWhole = hasDisk[member] === 1 && isEnrolled[member] === 1 && !this.stalls.isStalled(member);
      if (!isWhole && isIncluded(memberPart[member])) return true;
    }
    return false;
  }

  /**
   * Handles the destruction of the disk of the host or instance `part`. Each quorum group that contains it
   * replaces that member. A group with too few disks for a majority must be rebuilt from the remaining disks,
   * and a group with none must be restored from backup.
   */
  diskLost(part: number): void {
    const { start, items } = this.members.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      if (this.members.hasDisk[member] === 0) continue;
      const group = this.members.groupOf[member];
      this.members.hasDisk[member] = 0;
      this.context.events.memberDiskLost(group, part);
      if (this.members.up[member] === 1) this.memberChanged(member, false);
      if (this.rebuilds.isDataLost(group)) continue;
      if (this.members.intactDiskCount(group) === 0) this.loseData(group);
      else if (this.members.lacksDisks(group)) this.rebuilds.majorityDestroyed(group);
      else this.replacements.request(member);
      this.rebuilds.memberChanged(group);
    }
  }

  /**
   * Updates the group of `member` after the member has gained or lost the ability to vote. Losing its disk is
   * one way to lose that ability. This method is not called for a member that was already without a disk.
   */
  private memberChanged(member: number, up: boolean): void {
    if (up) this.memberReturned(member);
    else this.memberLeft(member);
    this.publish(this.members.groupOf[member]);
  }

  private memberReturned(member: number): void {
    const group = this.members.groupOf[member];
    if (this.canVote(member)) this.clients.resumed(member);
    if (this.leader[group] === NONE) this.regain(group);
    else if (this.canVote(member)) this.missedWrites.caughtUp(member);
    this.rebuilds.voterReturned(group);
  }

  private memberLeft(member: number): void {
    const group = this.members.groupOf[member];
    this.missedWrites.memberLeft(member);
    if (this.members.areAllDown(group)) this.isCold[group] = 1;
    if (this.leader[group] === NONE) {
      if (member === this.incumbent[group] && !this.members.mayResume(member)) this.incumbent[group] = NONE;
      this.restartElection(group, member);
    } else if (!this.hasMajority(group)) {
      const { electionTimeout } = this.context.model.quorums[group];
      // The leader of a single-member group has no followers to lose contact with, so it can resume at any
      // time.
      const tenure =
        this.members.memberCount(group) === 1
          ? Infinity
          : electionTimeout * (1 + this.elections.uniform(group));
      this.suspendLeader(group, tenure);
      this.stepDown(group);
      this.loseMajority(group, member);
    } else if (this.leader[group] === member || this.isAwaited(member)) {
      this.leader[group] = member;
      this.loseLeader(group, member);
    }
  }

  /**
   * Returns whether a Galera group waits for `member`, which has just lost its vote. The group does not wait
   * after a graceful shutdown, or for a member that was already excluded because of a stalled disk.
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

  private stallChanged(member: number, isStalled: boolean, isTimed: boolean): void {
    if (!this.members.isSurvivor(member)) return;
    const group = this.members.groupOf[member];
    if (isTimed) this.clients.paused(member);
    else if (isStalled) this.clients.hangs(member);
    if (isStalled && this.isUp(group) && member !== this.leader[group] && !this.hasMajority(group))
      this.context.events.quorumStalled(group, "follower");
    this.memberChanged(member, !isStalled);
  }

  /** Starts an election in a group that has lost its leader but still has a majority. */
  private loseLeader(group: number, leader: number): void {
    const { model, events } = this.context;
    const { electionTimeout } = model.quorums[group];
    this.elect(group, this.elections.draw(group, electionTimeout, electionTimeout, leader));
    this.suspendLeader(group, this.elections.drawTolerance(group));
    if (this.incumbent[group] !== NONE && this.isUp(group)) events.quorumStalled(group, "leader");
    this.stepDown(group);
  }

  /**
   * Allows the current leader of `group` to resume without an election if it returns within `seconds`. A
   * leader that has stopped running cannot resume.
   */
  private suspendLeader(group: number, seconds: number): void {
    const leader = this.leader[group];
    this.incumbent[group] = this.members.mayResume(leader) ? leader : NONE;
    this.deposedAt[group] = this.context.engine.queue.now + seconds;
  }

  /**
   * Lets the former leader resume, or starts an election, if `group` has no leader and enough members have
   * returned. Any manual recovery of the group is then canceled.
   */
  private regain(group: number): void {
    const { model, engine } = this.context;
    const { queue } = engine;
    if (this.rebuilds.isDataLost(group)) return;
    const incumbent = this.incumbent[group];
    const tenure = incumbent === NONE ? 0 : this.deposedAt[group] - queue.now;
    const resumes = tenure > 0 && this.canVote(incumbent) && this.hasMajority(group);
    if (!resumes && (queue.isPending(this.electedTimer + group) || !this.canElect(group))) return;
    this.context.events.majorityChanged(group, true, NONE);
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
      this.loseMajority(group, lost);
    } else if (this.elections.winner[group] === lost || this.isAwaited(lost)) {
      const { electionTimeout } = model.quorums[group];
      this.elect(group, this.elections.draw(group, electionTimeout, electionTimeout, lost));
    }
  }

  /**
   * Schedules the election's winner to take over `group` after `election` seconds plus the group's `settle`
   * time.
   */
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
    for (const member of this.members.of[group]) if (this.canVote(member)) this.missedWrites.caughtUp(member);
    this.publish(group, isElected);
    this.replacements.leaderReturned(group);
  }

  private stepDown(group: number): void {
    this.context.events.leaderLost(group, this.leadingPartOf(group));
    this.leader[group] = NONE;
    this.missedWrites.writesStopped(group);
    this.publish(group);
  }

  /** Recomputes whether `group` is serving, and notifies listeners if that has changed. */
  private publish(group: number, isElected = false): void {
    const { parts, events } = this.context;
    const isLed = this.leader[group] !== NONE;
    const blocker = isLed ? this.clients.blockerOf(group) : NONE;
    const wasBlocked = this.blocker[group] !== NONE;
    if (blocker !== this.blocker[group]) {
      this.blocker[group] = blocker;
      if (blocker === NONE) events.clientsReleased(group);
      else events.clientsBlocked(group, this.members.memberPart[blocker], this.clients.incident[blocker]);
    }
    const isServing = isLed && blocker === NONE;
    if (isServing === this.isUp(group)) return;
    this.isServing[group] = isServing ? 1 : 0;
    if (blocker !== NONE) events.quorumStalled(group, "member");
    else if (isServing && !isElected) events.quorumResumed(group, wasBlocked);
    events.partChanged(parts.firstQuorum + group, isServing);
  }

  /**
   * Completes the replacement of `member`, which rejoins its group with an up-to-date disk. The group must
   * have a leader.
   */
  private join(member: number): void {
    const group = this.members.groupOf[member];
    this.members.hasDisk[member] = 1;
    this.members.isEnrolled[member] = 1;
    this.missedWrites.caughtUp(member);
    this.context.events.memberReplaced(group, this.members.memberPart[member]);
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

  private loseMajority(group: number, member: number): void {
    this.context.events.majorityChanged(group, false, this.members.memberPart[member]);
    this.context.events.quorumLost(group);
    this.rebuilds.majorityLost(group);
  }

  /** Re-forms `group` from the members that are available now, and removes the others. */
  private reform(group: number, isRestored: boolean): void {
    const { events } = this.context;
    this.isCold[group] = 0;
    this.incumbent[group] = NONE;
    const missed = isRestored ? 0 : this.missedWrites.ofSurvivors(group);
    if (missed > 0) events.quorumLostWrites(group, missed);
    events.dataRestored(group);
    for (const member of this.members.of[group]) {
      this.members.isEnrolled[member] = this.members.up[member];
      this.members.hasDisk[member] = this.members.up[member];
      this.missedWrites.caughtUp(member);
      this.replacements.request(member);
      if (this.members.up[member] === 0) events.memberRemoved(group, this.members.memberPart[member]);
    }
    this.regain(group);
  }

  /** Returns whether the host or instance `part` can vote in `group`. */
  hasVoteOf(group: number, part: number): boolean {
    return this.members.of[group].some(
      (member) => this.members.memberPart[member] === part && this.canVote(member),
    );
  }

  private canVote(member: number): boolean {
    return this.members.isSurvivor(member) && !this.stalls.isStalled(member);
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
   * none is known to have the latest data, so depending on `coldStart` the group may need all its members or
   * a manual bootstrap.
   */
  private canElect(group: number): boolean {
    const { coldStart } = this.context.model.quorums[group];
    if (this.isCold[group] === 0 || coldStart === "majority") return this.hasMajority(group);
    return coldStart === "all" && this.votingCount(group) === this.members.memberCount(group);
  }
}
