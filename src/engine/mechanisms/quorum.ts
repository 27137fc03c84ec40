/**
 * Quorum groups: a group serves while a majority of its members can vote and they have a leader. Losing the leader costs
 * an election, losing the majority costs the service until members are back. A member whose disk is destroyed cannot
 * vote again until it has been replaced, which itself needs a majority.
 *
 * What will not come back by itself people rebuild on the members that are left: at once when the majority of disks is
 * destroyed; otherwise when the majority has been down for so long that they give it up. They do not know when it would have been
 * back. The rebuilt group serves with the members it has, and its majority is one of these; others join it anew when they are back.
 *
 * Election (Raft): each follower waits uniformly between T and 2T after the last heartbeat, the first to time out wins,
 * unless another one times out within the vote window; then they try again. After a lost majority the survivors' clocks
 * run already and have, when the majority returns, uniformly up to 2T left.
 */

import { sample } from "../../kernel/distributions.ts";
import { NONE } from "../../kernel/none.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import { HOST_UP } from "../state/state.ts";
import type { Context } from "./context.ts";
import { isRestored } from "./storage/backups.ts";

/** Split votes in a row after which the last one counts; with a window well below T never reached. */
const ROUNDS_MAX = 100;

export class QuorumGroups {
  private readonly context: Context;
  private readonly electedTimer: number;
  private readonly giveUpTimer: number;
  private readonly restoredTimer: number;
  private readonly replacedTimer: number;
  private readonly electionStream: Int32Array;
  private readonly repairStream: Int32Array;

  /** Members of all groups in one numbering: group, first member of each group, and the members each part is. */
  private readonly groupOf: Int32Array;
  private readonly firstMember: Int32Array;
  private readonly memberPart: Int32Array;
  private readonly membersAt: Lists;

  /** By member: 1 while it belongs to its group, which counts its majority among these. */
  private readonly isIn: Uint8Array;
  private readonly up: Uint8Array;
  private readonly hasDisk: Uint8Array;
  /** 1 when a replacement is ready but has no majority to join. */
  private readonly isReplacementDue: Uint8Array;
  /** By group: leader (a member, or -1), who wins the election under way, and whether the data is lost. */
  private readonly leader: Int32Array;
  private readonly winner: Int32Array;
  private readonly isDataLost: Uint8Array;
  /** By group: 1 while people rebuild it; 1 when that is done and no member is there; 1 when all members were down at once, and 1 when people then are there already. */
  private readonly isRebuilt: Uint8Array;
  private readonly awaitsMember: Uint8Array;
  private readonly isCold: Uint8Array;
  private readonly arePeopleThere: Uint8Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine, parts } = context;
    const { quorums } = model;
    this.groupOf = Int32Array.from(quorums.flatMap(({ members }, group) => members.map(() => group)));
    this.memberPart = Int32Array.from(quorums.flatMap(({ members }) => members.map((m) => parts.of(m))));
    this.firstMember = new Int32Array(quorums.length + 1);
    quorums.forEach(({ members }, group) => {
      this.firstMember[group + 1] = this.firstMember[group] + members.length;
    });
    const membersAt: number[][] = Array.from({ length: parts.count }, () => []);
    this.memberPart.forEach((part, member) => {
      membersAt[part].push(member);
    });
    this.membersAt = flatten(membersAt);
    const count = this.groupOf.length;
    this.electedTimer = engine.timers.block(quorums.length, (group) => this.elected(group));
    this.giveUpTimer = engine.timers.block(quorums.length, (group) => this.giveUp(group));
    this.restoredTimer = engine.timers.block(quorums.length, (group) => {
      // A rebuild has the data of the members that are left.
      if (this.isRebuilt[group] === 1 || isRestored(context, this.restoredTimer + group))
        this.restored(group);
    });
    this.replacedTimer = engine.timers.block(count, (member) => this.replaced(member));
    this.electionStream = Int32Array.from(quorums, ({ name }) => engine.stream(`${name}|election`));
    this.repairStream = Int32Array.from(quorums, ({ name }) => engine.stream(`${name}|replacement`));
    this.isIn = engine.arrays.uint8(count).fill(1);
    this.up = engine.arrays.uint8(count);
    this.hasDisk = engine.arrays.uint8(count).fill(1);
    this.isReplacementDue = engine.arrays.uint8(count);
    this.leader = engine.arrays.int32(quorums.length).fill(NONE);
    this.winner = engine.arrays.int32(quorums.length).fill(NONE);
    this.isDataLost = engine.arrays.uint8(quorums.length);
    this.isRebuilt = engine.arrays.uint8(quorums.length);
    this.awaitsMember = engine.arrays.uint8(quorums.length);
    this.isCold = engine.arrays.uint8(quorums.length);
    this.arePeopleThere = engine.arrays.uint8(quorums.length);
  }

  /** Every group with a majority begins with a leader: its first member that can vote. */
  begin(): void {
    for (let group = 0; group < this.leader.length; group++) {
      if (!this.hasMajority(group)) continue;
      this.context.engine.queue.cancel(this.electedTimer + group);
      this.winner[group] = this.firstVoter(group, NONE);
      this.lead(group);
    }
  }

  /** Whether a group serves: it has a majority and a leader. */
  isUp(group: number): boolean {
    return this.leader[group] !== NONE;
  }

  /** A part became available or not; if it is a member of groups, they may lose or regain leader and majority. */
  partChanged(part: number, up: boolean): void {
    const { start, items } = this.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      this.up[member] = up ? 1 : 0;
      if (this.isIn[member] === 0) this.outsiderChanged(member, up);
      else if (this.hasDisk[member] === 1) this.voterChanged(member, up);
      if (up && this.awaitsMember[this.groupOf[member]] === 1) this.reform(this.groupOf[member]);
    }
  }

  /** A member was paused, s: if it led for longer than its followers wait, they elect another. */
  memberStunned(part: number, pause: number): void {
    const { start, items } = this.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      const group = this.groupOf[member];
      if (this.leader[group] !== member) continue;
      const { electionTimeout, heartbeat } = this.context.model.quorums[group];
      const sinceHeartbeat = heartbeat * this.uniform(group);
      const patience = this.firstTimeout(group, electionTimeout, electionTimeout, member) - sinceHeartbeat;
      if (pause > patience) this.loseLeader(group, member);
    }
  }

  /** A member is about to stop in good order: if it leads it hands over to another voter, which costs no time. */
  memberStopping(part: number): void {
    const { start, items } = this.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      const group = this.groupOf[member];
      if (this.leader[group] !== member) continue;
      const successor = this.firstVoter(group, member);
      if (successor !== NONE) this.leader[group] = successor;
    }
  }

  /** Whether every member is one and has its disk. */
  get areWhole(): boolean {
    return !this.hasDisk.includes(0) && !this.isIn.includes(0);
  }

  /** The disk of a part is destroyed. */
  diskLost(part: number): void {
    const { start, items } = this.membersAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const member = items[i];
      if (this.hasDisk[member] === 0 || this.isIn[member] === 0) continue;
      const group = this.groupOf[member];
      this.hasDisk[member] = 0;
      this.context.events.voterDiskLost(group, part);
      if (this.up[member] === 1) this.voterChanged(member, false);
      if (this.isDataLost[group] === 1) continue;
      if (this.disks(group) < this.majority(group)) this.loseData(group);
      else this.schedule(this.replacedTimer + member, group, this.context.model.quorums[group].replacement);
    }
  }

  private voterChanged(member: number, up: boolean): void {
    const group = this.groupOf[member];
    if (this.voters(group) === 0) this.isCold[group] = 1;
    if (up) {
      if (this.leader[group] === NONE) this.regain(group);
      this.awaitOthers(group);
      return;
    }
    if (this.leader[group] === NONE) {
      this.restartElection(group, member);
    } else if (!this.hasMajority(group)) {
      this.stepDown(group);
      this.loseMajority(group);
    } else if (this.leader[group] === member) this.loseLeader(group, member);
  }

  /** The leader is gone but the majority is not. */
  private loseLeader(group: number, leader: number): void {
    const { electionTimeout } = this.context.model.quorums[group];
    this.stepDown(group);
    this.elect(group, electionTimeout, electionTimeout, leader);
  }

  /** The majority is back. */
  private regain(group: number): void {
    const { electionTimeout } = this.context.model.quorums[group];
    const isUnderWay = this.context.engine.queue.isPending(this.electedTimer + group);
    if (isUnderWay || !this.canElect(group) || this.isDataLost[group] === 1) return;
    this.stopRebuild(group);
    this.isCold[group] = 0;
    this.arePeopleThere[group] = 0;
    this.elect(group, 0, 2 * electionTimeout, NONE);
  }

  /** A voter went while an election was under way. */
  private restartElection(group: number, lost: number): void {
    const { engine, model } = this.context;
    if (!engine.queue.isPending(this.electedTimer + group)) return;
    if (!this.hasMajority(group)) {
      engine.queue.cancel(this.electedTimer + group);
      this.loseMajority(group);
    } else if (this.winner[group] === lost) {
      const { electionTimeout } = model.quorums[group];
      this.elect(group, electionTimeout, electionTimeout, lost);
    }
  }

  /** Schedules the end of an election among the voters but `excluded`, who wait uniformly least..least+range. */
  private elect(group: number, least: number, range: number, excluded: number): void {
    const { engine, model } = this.context;
    const { settle } = model.quorums[group];
    const election = this.firstTimeout(group, least, range, excluded);
    const duration = election + sample(settle, engine.streams, this.electionStream[group]);
    engine.queue.schedule(this.electedTimer + group, engine.queue.now + duration);
  }

  /** Time until a voter wins, Infinity without one; sets the winner. */
  private firstTimeout(group: number, least: number, range: number, excluded: number): number {
    const { electionTimeout, voteWindow } = this.context.model.quorums[group];
    let elapsed = 0;
    for (let round = 0; round < ROUNDS_MAX; round++) {
      const [from, span] = round === 0 ? [least, range] : [electionTimeout, electionTimeout];
      let first = Number.POSITIVE_INFINITY;
      let second = Number.POSITIVE_INFINITY;
      for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
        if (member === excluded || !this.canVote(member)) continue;
        const timeout = from + span * this.uniform(group);
        if (timeout < first) {
          second = first;
          first = timeout;
          this.winner[group] = member;
        } else if (timeout < second) second = timeout;
      }
      elapsed += first;
      if (second - first >= voteWindow) break;
    }
    return elapsed;
  }

  private elected(group: number): void {
    if (this.leader[group] !== NONE || !this.hasMajority(group)) return;
    this.lead(group);
    this.context.events.leaderElected(group);
  }

  private lead(group: number): void {
    const { parts, events } = this.context;
    this.leader[group] = this.winner[group];
    events.partChanged(parts.firstQuorum + group, true);
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      if (this.isReplacementDue[member] === 1) this.join(member);
    }
  }

  private stepDown(group: number): void {
    const { parts, events } = this.context;
    this.leader[group] = NONE;
    events.partChanged(parts.firstQuorum + group, false);
  }

  private replaced(member: number): void {
    const group = this.groupOf[member];
    if (this.isDataLost[group] === 1) return;
    if (this.leader[group] === NONE) this.isReplacementDue[member] = 1;
    else this.join(member);
  }

  private join(member: number): void {
    this.isReplacementDue[member] = 0;
    this.hasDisk[member] = 1;
    this.isIn[member] = 1;
    this.context.events.voterReplaced(this.groupOf[member], this.memberPart[member]);
  }

  private loseData(group: number): void {
    const { engine, events, model } = this.context;
    this.isDataLost[group] = 1;
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      engine.queue.cancel(this.replacedTimer + member);
      this.isReplacementDue[member] = 0;
    }
    engine.queue.cancel(this.electedTimer + group);
    this.stopRebuild(group);
    if (this.leader[group] !== NONE) this.stepDown(group);
    events.dataLost(group);
    this.schedule(this.restoredTimer + group, group, model.quorums[group].restore);
  }

  private loseMajority(group: number): void {
    this.context.events.quorumLost(group);
    this.schedule(this.giveUpTimer + group, group, this.context.model.quorums[group].patience);
  }

  /** Somebody is back where nobody was: from now on people see who is missing, or make the group begin again. */
  private awaitOthers(group: number): void {
    const { engine, model } = this.context;
    const { coldStart, patience } = model.quorums[group];
    if (this.isDataLost[group] === 1 || this.isRebuilt[group] === 1) return;
    if (!this.hasMajority(group)) {
      if (!engine.queue.isPending(this.giveUpTimer + group))
        this.schedule(this.giveUpTimer + group, group, patience);
    } else if (this.isCold[group] === 1 && coldStart === "people" && this.arePeopleThere[group] === 1) {
      engine.queue.cancel(this.giveUpTimer + group);
      this.rebuild(group);
    }
  }

  /**
   * The majority has been away for long, or waits for its last member. If it is only out of reach, or waits for a start, nothing is
   * gone; if nobody is left, there is nothing to rebuild on.
   */
  private giveUp(group: number): void {
    const { patience } = this.context.model.quorums[group];
    let atHand = 0;
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      if (this.isIn[member] === 1 && this.isAtHand(this.memberPart[member])) atHand++;
    }
    if (atHand === 0) {
      this.arePeopleThere[group] = 1;
      return;
    }
    if (atHand >= this.majority(group) && !this.hasMajority(group)) {
      this.schedule(this.giveUpTimer + group, group, patience);
      return;
    }
    this.rebuild(group);
  }

  private rebuild(group: number): void {
    const { model, events } = this.context;
    this.isRebuilt[group] = 1;
    this.arePeopleThere[group] = 0;
    events.rebuildBegan(group);
    this.schedule(this.restoredTimer + group, group, model.quorums[group].restore);
  }

  /** The majority is back, or worse has come. */
  private stopRebuild(group: number): void {
    const { engine, events } = this.context;
    engine.queue.cancel(this.giveUpTimer + group);
    if (this.isRebuilt[group] === 0) return;
    this.isRebuilt[group] = 0;
    this.awaitsMember[group] = 0;
    engine.queue.cancel(this.restoredTimer + group);
    events.rebuildStopped(group);
  }

  /** A backup is ready, or the survivor's own data. */
  private restored(group: number): void {
    this.awaitsMember[group] = 1;
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      if (this.up[member] === 0) continue;
      this.reform(group);
      return;
    }
  }

  /** The group consists of the members that are there now; the others are no longer asked. */
  private reform(group: number): void {
    const { events, engine } = this.context;
    this.awaitsMember[group] = 0;
    this.isDataLost[group] = 0;
    this.isRebuilt[group] = 0;
    this.isCold[group] = 0;
    events.dataRestored(group);
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      engine.queue.cancel(this.replacedTimer + member);
      this.isReplacementDue[member] = 0;
      this.isIn[member] = this.up[member];
      this.hasDisk[member] = this.up[member];
      if (this.up[member] === 0) events.voterLeft(group, this.memberPart[member]);
    }
    this.regain(group);
  }

  /** Who is back and no longer a member is added anew. */
  private outsiderChanged(member: number, up: boolean): void {
    const group = this.groupOf[member];
    if (up) this.schedule(this.replacedTimer + member, group, this.context.model.quorums[group].replacement);
    else this.context.engine.queue.cancel(this.replacedTimer + member);
    this.isReplacementDue[member] = 0;
  }

  /** Whether a host or instance (a part) is only out of reach, or on a host that is up, where somebody can start it. */
  private isAtHand(part: number): boolean {
    const { state, parts } = this.context;
    const instance = part - parts.firstInstance;
    const host = instance < 0 ? part : state.hostOf[instance];
    return host !== NONE && state.hostPhase[host] === HOST_UP;
  }

  private schedule(timer: number, group: number, delay: Parameters<typeof sample>[0]): void {
    const { engine } = this.context;
    const duration = sample(delay, engine.streams, this.repairStream[group]);
    engine.queue.schedule(timer, engine.queue.now + duration);
  }

  private canVote(member: number): boolean {
    return this.up[member] === 1 && this.hasDisk[member] === 1;
  }

  private voters(group: number): number {
    let voters = 0;
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      if (this.canVote(member)) voters++;
    }
    return voters;
  }

  private hasMajority(group: number): boolean {
    return this.voters(group) >= this.majority(group);
  }

  /** If all were down at once nobody knows who was the last: some groups begin again only when all are there, some never by themselves. */
  private canElect(group: number): boolean {
    const { coldStart } = this.context.model.quorums[group];
    if (this.isCold[group] === 0 || coldStart === "majority") return this.hasMajority(group);
    return coldStart === "all" && this.voters(group) === this.members(group);
  }

  /** The first member that can vote, other than `excluded`, or -1. */
  private firstVoter(group: number, excluded: number): number {
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      if (member !== excluded && this.canVote(member)) return member;
    }
    return NONE;
  }

  private disks(group: number): number {
    let disks = 0;
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      disks += this.hasDisk[member];
    }
    return disks;
  }

  private members(group: number): number {
    let members = 0;
    for (let member = this.firstMember[group]; member < this.firstMember[group + 1]; member++) {
      members += this.isIn[member];
    }
    return members;
  }

  private majority(group: number): number {
    return Math.floor(this.members(group) / 2) + 1;
  }

  private uniform(group: number): number {
    return this.context.engine.streams.uniform(this.electionStream[group]);
  }
}
