/**
 * Simulates the manual recovery of quorum groups. Responders rebuild a group that has lost its majority: they
 * form a smaller group from the surviving members, and the other members later rejoin as replacements.
 * Responders first wait a while for the majority to return. They skip this wait if too few disks remain, or
 * if all members are back and only need a bootstrap. They restore a backup if all disks are destroyed, or if
 * the wait ends and only members without a disk are up.
 *
 * The work starts only when responders have arrived and are on duty. If the scenario has a team, each
 * responder works on one group at a time.
 */

import { type Distribution, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { canRestoreElseReschedule } from "../storage/backups.ts";
import type { QuorumMembers } from "./members.ts";

/**
 * The callbacks through which `QuorumRebuilds` queries and changes the quorum groups. Each takes the index of
 * a group.
 */
export interface QuorumRebuildCallbacks {
  /** Returns the number of members that can vote. */
  voters(group: number): number;
  /** Returns whether all members have been down at once since the group was last available. */
  isCold(group: number): boolean;
  /** Declares the data of the group lost, and calls `restoreFromBackup`. */
  loseData(group: number): void;
  /** Forms a new group from the members that are up. `isRestored` is true if its data is from a backup. */
  reform(group: number, isRestored: boolean): void;
}

export class QuorumRebuilds {
  private readonly context: MechanismContext;
  private readonly members: QuorumMembers;
  private readonly groups: QuorumRebuildCallbacks;
  private readonly responders: Responders;
  private readonly giveUpTimer: number;
  /**
   * For each group, the timer that ends the wait for a survivor, which is a member that is up and has its
   * disk.
   */
  private readonly survivorTimer: number;
  private readonly restoredTimer: number;
  private readonly streams: Int32Array;
  /** For each group, 1 from the loss of its data until it is restored from backup. */
  private readonly dataLost: Uint8Array;
  /** For each quorum group, 1 while responders are rebuilding it. */
  private readonly isRebuilding: Uint8Array;
  /** For each group, 1 if its rebuild or restore is complete but no member is up to form the new group. */
  private readonly awaitsMember: Uint8Array;
  /**
   * For each group, 1 if responders have given up waiting for its majority to return, and will rebuild the
   * group as soon as one member returns.
   */
  private readonly areOperatorsWaiting: Uint8Array;
  /** For each group, the incident in which it last lost its majority. */
  private readonly incident: Int32Array;
  /** For each group, the time at which it last lost its majority, in seconds. */
  private readonly lostAt: Float64Array;
  /** For each group, 1 while its recovery waits only for a responder. */
  private readonly needsResponder: Uint8Array;
  /** For each group, 1 while a responder is busy with it. */
  private readonly hasResponder: Uint8Array;

  constructor(
    context: MechanismContext,
    responders: Responders,
    members: QuorumMembers,
    groups: QuorumRebuildCallbacks,
  ) {
    this.context = context;
    this.members = members;
    this.responders = responders;
    this.groups = groups;
    const { model, engine } = context;
    const count = model.quorums.length;
    this.giveUpTimer = engine.timers.block(count, (group) => this.giveUp(group));
    this.survivorTimer = engine.timers.block(count, (group) => this.giveUpOnSurvivors(group));
    this.restoredTimer = engine.timers.block(count, (group) => {
      this.freeResponder(group);
      // A rebuild uses the data of the surviving members, so only a restore needs a working backup.
      if (this.isRebuilding[group] === 1 || canRestoreElseReschedule(context, this.restoredTimer + group))
        this.restored(group);
    });
    this.streams = Int32Array.from(model.quorums, ({ name }) => engine.stream(`${name}|rebuild`));
    this.dataLost = engine.arrays.uint8(count);
    this.isRebuilding = engine.arrays.uint8(count);
    this.awaitsMember = engine.arrays.uint8(count);
    this.areOperatorsWaiting = engine.arrays.uint8(count);
    this.incident = engine.arrays.int32(count).fill(NONE);
    this.lostAt = engine.arrays.float64(count);
    this.needsResponder = engine.arrays.uint8(count);
    this.hasResponder = engine.arrays.uint8(count);
    responders.onArrivalsChanged(() => this.reconsiderAll());
  }

  /** Returns whether `group` has lost its data and has not been restored from backup yet. */
  isDataLost(group: number): boolean {
    return this.dataLost[group] === 1;
  }

  /** Starts the wait after which operators rebuild `group`. */
  majorityLost(group: number): void {
    this.recordLoss(group);
    this.schedule(this.giveUpTimer, group, this.context.model.quorums[group].patience);
  }

  /** Cancels the manual recovery of `group`, because it has enough members to elect a leader. */
  majorityRegained(group: number): void {
    this.stop(group);
    this.areOperatorsWaiting[group] = 0;
    this.incident[group] = NONE;
  }

  /**
   * Starts the recovery of `group` without the usual wait, because too few disks remain for its majority ever
   * to return.
   */
  majorityDestroyed(group: number): void {
    if (this.isRebuilding[group] === 1) return;
    if (this.incident[group] === NONE) this.recordLoss(group);
    this.decideAt(group, this.context.engine.queue.now);
  }

  /** Abandons any rebuild of `group`, and restores it from backup. */
  restoreFromBackup(group: number): void {
    this.dataLost[group] = 1;
    this.stop(group);
    if (this.incident[group] === NONE) this.recordLoss(group);
    this.decideAt(group, this.context.engine.queue.now);
  }

  /**
   * Handles the return of a voting member.
   * - If too few disks remain for a majority, recovery starts immediately.
   * - If the group needs a manual bootstrap, the bootstrap starts once all members are back. A majority is
   *   enough if responders have already stopped waiting for the others.
   * - In any other case in which the group cannot elect a leader, responders start to wait for the other
   *   members.
   */
  voterReturned(group: number): void {
    const { engine, model } = this.context;
    const { coldStart, patience } = model.quorums[group];
    if (this.dataLost[group] === 1 || this.isRebuilding[group] === 1) return;
    const voters = this.groups.voters(group);
    const hasMajority = voters >= this.members.majority(group);
    if (hasMajority && !this.groups.isCold(group)) return;
    const isDue = voters === this.members.memberCount(group) || this.areOperatorsWaiting[group] === 1;
    const needsBootstrap = hasMajority && coldStart === "people" && isDue;
    if (needsBootstrap || this.members.lacksDisks(group)) this.decideAt(group, engine.queue.now);
    else if (this.needsResponder[group] === 0 && !engine.queue.isPending(this.giveUpTimer + group))
      this.schedule(this.giveUpTimer, group, patience);
  }

  /**
   * Handles a member of `group` going up or down. Completes any rebuild or restore that was waiting for a
   * member.
   */
  memberChanged(group: number): void {
    if (this.awaitsMember[group] === 1) this.restored(group);
    if (this.groups.isCold(group)) this.reportWait(group);
    this.awaitSurvivor(group);
  }

  /**
   * Starts the timer that waits for a member with an intact disk to return, if some members of `group` are up
   * but all of those have lost their disks. Cancels the timer otherwise, or if the group's data is already
   * lost.
   */
  private awaitSurvivor(group: number): void {
    const { engine, model } = this.context;
    const timer = this.survivorTimer + group;
    if (this.members.hasSurvivor(group) || this.isDataLost(group) || !this.members.hasAvailableMember(group))
      engine.queue.cancel(timer);
    else if (!engine.queue.isPending(timer))
      this.schedule(this.survivorTimer, group, model.quorums[group].patience);
  }

  /**
   * Gives up the data of `group` and restores it from backup. Keeps waiting instead if a member still has its
   * disk and may merely be unreachable or starting.
   */
  private giveUpOnSurvivors(group: number): void {
    if (this.members.hasWorkingDisk(group)) this.awaitSurvivor(group);
    else this.groups.loseData(group);
  }

  private recordLoss(group: number): void {
    const { incident, now } = this.context.engine.queue;
    this.incident[group] = incident;
    this.lostAt[group] = now;
  }

  /**
   * Decides how to recover `group` when the wait for its majority is over. Responders normally rebuild the
   * group, which requires an available member with its disk. They wait again if a majority of the disks are
   * on working hosts but too few members can vote, because those members may merely be unreachable or
   * starting.
   */
  private giveUp(group: number): void {
    const recoverable = this.members.recoverableCount(group);
    const majority = this.members.majority(group);
    this.needsResponder[group] = 0;
    if (this.dataLost[group] === 1) this.callResponder(group);
    else if (recoverable < majority && !this.members.hasSurvivor(group)) this.areOperatorsWaiting[group] = 1;
    else if (recoverable >= majority && this.groups.voters(group) < majority)
      this.schedule(this.giveUpTimer, group, this.context.model.quorums[group].patience);
    else this.callResponder(group);
    this.reportWait(group);
  }

  /**
   * Starts the rebuild or restore of `group` if a responder is present and free. Otherwise the decision is
   * repeated when a responder arrives or becomes free.
   */
  private callResponder(group: number): void {
    const { model, engine, events } = this.context;
    const cluster = this.members.clusterOf[group];
    const from = this.responders.taskFrom(cluster, this.incident[group], this.lostAt[group]);
    if (from > engine.queue.now || this.isTeamBusy()) {
      this.needsResponder[group] = 1;
      if (from > engine.queue.now) this.decideAt(group, from);
      return;
    }
    this.areOperatorsWaiting[group] = 0;
    if (this.dataLost[group] === 0) {
      this.isRebuilding[group] = 1;
      events.rebuildBegan(group);
    }
    this.schedule(this.restoredTimer, group, model.quorums[group].restore);
    if (engine.queue.isPending(this.restoredTimer + group)) this.hasResponder[group] = 1;
  }

  private isTeamBusy(): boolean {
    let busy = 0;
    for (let group = 0; group < this.hasResponder.length; group++) busy += this.hasResponder[group];
    return busy >= (this.context.model.crews[0]?.size ?? Infinity);
  }

  private freeResponder(group: number): void {
    if (this.hasResponder[group] === 0) return;
    this.hasResponder[group] = 0;
    this.reconsiderAll();
  }

  private reconsiderAll(): void {
    for (let group = 0; group < this.needsResponder.length; group++)
      if (this.needsResponder[group] === 1) this.decideAt(group, this.context.engine.queue.now);
  }

  private decideAt(group: number, time: number): void {
    const { queue } = this.context.engine;
    const { incident } = queue;
    if (this.incident[group] !== NONE) queue.incident = this.incident[group];
    queue.schedule(this.giveUpTimer + group, time);
    queue.incident = incident;
  }

  /**
   * Reports what the recovery of `group` is waiting for, so that its downtime is attributed to the right
   * outage phase.
   */
  private reportWait(group: number): void {
    const { model, events } = this.context;
    const needsAll = this.groups.isCold(group) && model.quorums[group].coldStart !== "majority";
    events.quorumWaits(group, this.needsResponder[group] === 1, needsAll);
  }

  private stop(group: number): void {
    const { engine, events } = this.context;
    engine.queue.cancel(this.giveUpTimer + group);
    engine.queue.cancel(this.survivorTimer + group);
    this.needsResponder[group] = 0;
    events.quorumWaits(group, false, false);
    if (this.isRebuilding[group] === 0) return;
    this.isRebuilding[group] = 0;
    this.awaitsMember[group] = 0;
    engine.queue.cancel(this.restoredTimer + group);
    this.freeResponder(group);
    events.rebuildStopped(group);
  }

  /**
   * Completes a rebuild or restore by re-forming `group`. If no member is up, the group waits for one
   * instead. A rebuild needs a member that is up and also has its disk.
   */
  private restored(group: number): void {
    const isRestored = this.isDataLost(group);
    this.awaitsMember[group] = 1;
    if (!(isRestored ? this.members.hasAvailableMember(group) : this.members.hasSurvivor(group))) return;
    this.awaitsMember[group] = 0;
    this.dataLost[group] = 0;
    this.isRebuilding[group] = 0;
    this.groups.reform(group, isRestored);
  }

  private schedule(timers: number, group: number, delay: Distribution): void {
    const { queue, streams } = this.context.engine;
    queue.schedule(timers + group, queue.now + sample(delay, streams, this.streams[group]));
  }
}
