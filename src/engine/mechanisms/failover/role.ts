/**
 * Simulates which member of a service holds the primary role. The service is down while no member holds it.
 * If the primary returns before a standby is promoted, it resumes and nothing is lost. A promotion loses the
 * writes that had not reached the standby. A restore loses all writes since the last backup. A switchover
 * loses nothing.
 */
import type { Distribution } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  LOSSY_RECOVERIES,
  type LossyRecovery,
  PRIMARY_WAIT_REASONS,
  type PrimaryWaitReason,
  type ServiceData,
} from "../../../model/service-data.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { canRestoreElseReschedule } from "../storage/backups.ts";
import { type DataCopyDependencies, ServiceDataCopyTracker } from "./copies.ts";
import type { LostWritesAnnouncer } from "./losses.ts";
import {
  FAILBACK_TIMER,
  ISOLATED_PRIMARY_STOP_TIMER,
  LEASE_EXPIRY_TIMER,
  PRIMARY_RESTART_TIMER,
  PrimaryRoleTimers,
  RESPONDER_ARRIVAL_TIMER,
  ROLE_STEP_TIMER,
  SPLIT_BRAIN_TIMER,
  STANDBY_REFILL_TIMER,
} from "./role-timers.ts";
import { SplitBrain } from "./split-brain.ts";
import { StandbyReplicator } from "./standbys.ts";

export interface PrimaryRoleDependencies extends DataCopyDependencies {
  readonly responders: Responders;
  readonly losses: LostWritesAnnouncer;
}

/**
 * The stage of a primary role while a member holds the role. Every other stage except `BLOCKED` ends when a
 * timer fires.
 */
const HELD = 0;
const BLOCKED = 1;
const FAILING_OVER = 2;
const SWITCHING = 3;
const REPAIRING = 4;
const RESTORING = 5;

/**
 * The index in `PrimaryRole.integers` of the member that holds the role, or held it last. The following
 * constants index the same array.
 */
const HOLDER = 0;
const STAGE = 1;
const WAIT = 2;
const INCIDENT = 3;
/** The member that a planned switchover moves the role to, or -1. */
const TARGET = 4;
/** The member that was last announced as the primary. */
const ANNOUNCED = 5;
/**
 * The kind of recovery that discarded the writes counted in `OWN_LOSS`, as an index into `LOSSY_RECOVERIES`.
 */
const OWN_RECOVERY = 6;
/** 1 if the primary has stopped itself because it lost its leader lock, and has not restarted yet. */
const HAS_STOPPED = 7;

/**
 * The index in `PrimaryRole.times` of the time of the last write that the lost primary acknowledged. The
 * following constants index the same array.
 */
const LAST_WRITE = 0;
/** The time at which the primary lost its lock, or Infinity. */
const UNLOCKED = 1;
const STOPPING = 2;
const CALLED = 3;
/**
 * The seconds of writes that the primary discarded during its own recovery. Those writes count as lost only
 * if the same member keeps or resumes the primary role.
 */
const OWN_LOSS = 4;
/** The time at which the database of the primary last failed on a working node. */
const DATABASE_FAILED = 5;

/**
 * The assumed replication lag, in seconds, of a standby that does not take part in the primary's synchronous
 * commits.
 */
const ASYNCHRONOUS_LAG = 1;

export class PrimaryRole {
  readonly data: ServiceData;
  readonly copies: ServiceDataCopyTracker;
  private readonly context: MechanismContext;
  private readonly deps: PrimaryRoleDependencies;
  private readonly timers: PrimaryRoleTimers;
  private readonly standbys: StandbyReplicator;
  private readonly split: SplitBrain;
  private readonly integers: Int32Array;
  private readonly times: Float64Array;

  /**
   * Creates the primary role of the service that `data` describes. `timer` is the index of the first timer in
   * the role's block of timers.
   */
  constructor(context: MechanismContext, deps: PrimaryRoleDependencies, data: ServiceData, timer: number) {
    this.context = context;
    this.deps = deps;
    this.data = data;
    const { model, engine } = context;
    this.copies = new ServiceDataCopyTracker(context, deps, data);
    this.timers = new PrimaryRoleTimers(engine, timer, model.services[data.service].name);
    this.standbys = new StandbyReplicator(context, data, this.copies, this.timers);
    this.split = new SplitBrain(context, data, this.copies, this.timers, deps.losses);
    this.integers = engine.arrays.int32(8);
    this.integers.set([0, HELD, NONE, NONE, NONE, 0, 0]);
    this.times = engine.arrays.float64(6);
    this.times.set([engine.start, Infinity, -Infinity, engine.start, 0, -Infinity]);
  }

  /** The member that holds the role, or held it last. */
  get holder(): number {
    return this.integers[HOLDER];
  }

  get isHeld(): boolean {
    return this.integers[STAGE] === HELD;
  }

  /** Gives the role to the first member that is up at time 0. */
  start(): void {
    const { copies } = this;
    copies.points.start();
    this.hold(Math.max(0, copies.firstUp()));
    this.update();
  }

  /**
   * Returns whether the service is still recovering: it has no primary, a failback is pending, it has a split
   * brain, or a standby is empty or has missed a transfer.
   */
  isUnsettled(): boolean {
    const isMoving = !this.isHeld || this.timers.isRunning(FAILBACK_TIMER);
    return isMoving || this.split.rival !== NONE || this.standbys.isAnyBehind();
  }

  /** Records that the primary is about to be shut down gracefully. */
  primaryStopping(): void {
    this.times[STOPPING] = this.now;
  }

  /**
   * Records that the software in the component `part` has failed while its node keeps running. Does nothing
   * unless `part` belongs to the primary.
   */
  softwareFailed(part: number): void {
    if (this.copies.partsOf[this.holder].includes(part)) this.times[DATABASE_FAILED] = this.now;
  }

  /**
   * Handles a loss of `seconds` of writes within `member`, as when the member is restored from its own
   * backup. The service loses those writes only if the member is its primary and either keeps that role or
   * resumes it.
   */
  memberLostWrites(member: number, seconds: number, recovery: LossyRecovery): void {
    if (member !== this.holder || seconds <= this.times[OWN_LOSS]) return;
    this.times[OWN_LOSS] = seconds;
    this.integers[OWN_RECOVERY] = LOSSY_RECOVERIES.indexOf(recovery);
    if (this.isHeld && this.copies.isUp(member)) this.announceOwnLoss();
  }

  /**
   * Recomputes the arrival time of the responders that the role is waiting for, after their monitoring has
   * failed or recovered.
   */
  arrivalsChanged(): void {
    if (this.timers.isRunning(RESPONDER_ARRIVAL_TIMER)) this.inIncident(() => this.awaitResponders());
  }

  /**
   * Re-evaluates the role after a change in its members, in the network between them, or in the services and
   * quorums that a failover needs.
   */
  update(): void {
    const { copies, holder } = this;
    copies.findEmpty();
    if (this.isHeld && !(copies.isUp(holder) && copies.hasData(holder))) this.release();
    if (!this.isHeld) this.inIncident(() => this.recover());
    if (this.isHeld) this.serve();
  }

  expired(kind: number): void {
    if (kind === RESPONDER_ARRIVAL_TIMER) this.beginWork();
    else if (kind === ROLE_STEP_TIMER) this.endStep();
    else if (kind === LEASE_EXPIRY_TIMER) this.release(NONE, true);
    else if (kind === ISOLATED_PRIMARY_STOP_TIMER)
      this.integers[HAS_STOPPED] = Number(this.copies.isIsolated(this.holder));
    else if (kind === PRIMARY_RESTART_TIMER) this.integers[HAS_STOPPED] = 0;
    else if (kind === SPLIT_BRAIN_TIMER) this.split.timedOut(this.holder);
    else if (kind === STANDBY_REFILL_TIMER && this.isHeld) this.standbys.seeded(this.holder);
    else if (kind === FAILBACK_TIMER && this.isHeld && this.holder !== 0) this.release(0);
    this.update();
  }

  /**
   * Updates replication, split-brain tracking, and the lease and failback timers while the primary is
   * working.
   */
  private serve(): void {
    const { copies, holder, times, timers } = this;
    const { lease, failback } = this.data.failover;
    this.announceOwnLoss();
    this.split.update(holder);
    this.standbys.feed(holder);
    const hasLock = this.hasLock();
    times[UNLOCKED] = hasLock ? Infinity : Math.min(times[UNLOCKED], this.now);
    timers.runWhile(LEASE_EXPIRY_TIMER, !hasLock, lease);
    timers.runWhile(FAILBACK_TIMER, copies.points.isRunning(0) && copies.hasNeeds(0), failback);
  }

  /** Returns whether the holder can renew its lock, or needs none. */
  private hasLock(): boolean {
    const { stopsOnlyIfIsolated = false, failsafe } = this.data.failover;
    if (!this.canStopItself || this.copies.hasNeeds(this.holder, this.copies.locks)) return true;
    // Failsafe mode applies only while the role is held, because a demoted primary needs the lock to serve
    // again.
    if (failsafe && this.isHeld && this.standbys.areAllReached(this.holder)) return true;
    return stopsOnlyIfIsolated && this.standbys.isAnyReached(this.holder);
  }

  /**
   * Whether the primary stops itself when it loses its lock. This is false if it needs no lock, or if
   * `stopsOnlyIfIsolated` is set and the service has no standbys.
   */
  private get canStopItself(): boolean {
    const { failover, members } = this.data;
    return this.copies.locks.length > 0 && !(failover.stopsOnlyIfIsolated && members.length === 1);
  }

  private announceOwnLoss(): void {
    const seconds = this.times[OWN_LOSS];
    this.times[OWN_LOSS] = 0;
    this.deps.losses.announce(this.data.service, seconds, LOSSY_RECOVERIES[this.integers[OWN_RECOVERY]]);
  }

  /**
   * Takes the role from its holder. `target` is the new primary in a planned switchover, or -1. `isDemoted`
   * is true if the holder's lease has expired.
   */
  private release(target = NONE, isDemoted = false): void {
    const { standbys, integers, times, timers, holder, now } = this;
    const { service, replication, failover } = this.data;
    const isGraceful = target !== NONE || times[STOPPING] === now;
    const isSwitched = target === NONE && isGraceful && failover.isAutomatic;
    integers[TARGET] = isSwitched ? standbys.follower(holder) : target;
    // Without its lock, a synchronous primary cannot drop a standby from its synchronous set, so it
    // acknowledges no more writes.
    const isBlocked =
      replication.mode === "synchronous" && (isDemoted || timers.isRunning(LEASE_EXPIRY_TIMER));
    times[LAST_WRITE] = isBlocked ? times[UNLOCKED] : now;
    times[CALLED] = Math.min(times[UNLOCKED], now);
    times[UNLOCKED] = Infinity;
    standbys.cutOff(holder, isGraceful);
    timers.stop(LEASE_EXPIRY_TIMER);
    timers.stop(SPLIT_BRAIN_TIMER);
    integers[STAGE] = BLOCKED;
    integers[INCIDENT] = this.context.engine.queue.incident;
    if (this.data.members.length === 0) return;
    const takes = (times[DATABASE_FAILED] === now && failover.databaseTakes) || failover.takes;
    if (integers[TARGET] !== NONE) this.begin(SWITCHING, "switchover", failover.switchover);
    else if (failover.isAutomatic)
      this.begin(FAILING_OVER, standbys.obstacle(holder) ?? "failover", takes, times[CALLED]);
    else this.wait(standbys.obstacle(holder) ?? "responders");
    integers[HAS_STOPPED] = Number(isDemoted);
    if (!isDemoted && this.canStopItself && this.copies.isIsolated(holder))
      timers.start(ISOLATED_PRIMARY_STOP_TIMER, failover.lease, times[CALLED]);
    this.deps.services.faultChanged(service, true, false);
  }

  /** Takes the next step toward a working primary, if one is possible. */
  private recover(): void {
    const { copies, holder } = this;
    const { rival } = this.split;
    const stage = this.integers[STAGE];
    if (stage === SWITCHING || stage === RESTORING) return;
    if (!copies.hasData(holder) && rival === NONE) this.standbys.discardOutdated(this.times[LAST_WRITE]);
    const canResume = copies.isUp(holder) && copies.hasData(holder) && this.hasLock();
    const isRestarting = canResume && this.integers[HAS_STOPPED] === 1;
    this.timers.runWhile(PRIMARY_RESTART_TIMER, isRestarting, this.data.failover.restart ?? 0);
    // A failover that is under way continues while the old primary restarts. Whichever finishes first decides
    // which member gets the role.
    if (isRestarting) this.wait("restart");
    else if (canResume) this.hold(holder);
    else if (!copies.isEmpty.includes(0)) this.restore();
    else if (rival !== NONE && this.standbys.isCandidate(holder, rival)) this.promote(rival);
    else if (this.data.members.length > 0) this.failOver();
  }

  private failOver(): void {
    const { standbys, holder } = this;
    const { failover } = this.data;
    const obstacle = standbys.obstacle(holder);
    if (this.integers[STAGE] !== BLOCKED) {
      if (!this.timers.isRunning(RESPONDER_ARRIVAL_TIMER)) this.wait(obstacle ?? "failover");
      else if (obstacle === undefined && this.resumesUnaided()) {
        this.cancelStep();
        this.begin(FAILING_OVER, "failover", failover.takes);
      }
    } else if (obstacle !== undefined) this.wait(obstacle);
    else if (failover.isAutomatic && this.isSafe(standbys.candidate(holder)))
      this.begin(FAILING_OVER, "failover", failover.takes);
    else this.call(FAILING_OVER);
  }

  /**
   * Returns whether `member` may be promoted automatically, because the resulting data loss is within the
   * failover policy's limit.
   */
  private isSafe(member: number): boolean {
    const { acceptsLoss, maxLag = Infinity } = this.data.failover;
    const needsAll = this.data.replication.mode === "synchronous" && !acceptsLoss;
    return this.lossAt(member) <= (needsAll ? 0 : maxLag);
  }

  /**
   * Returns whether automatic failover can resume without responders, after it has rejected every standby as
   * unsafe. This requires a policy with `keepsTrying`, and a standby that is now safe to promote.
   */
  private resumesUnaided(): boolean {
    const { keepsTrying = false, isAutomatic } = this.data.failover;
    return (
      keepsTrying &&
      isAutomatic &&
      this.integers[STAGE] === FAILING_OVER &&
      this.isSafe(this.standbys.candidate(this.holder))
    );
  }

  private lossAt(copy: number): number {
    const missed = this.times[LAST_WRITE] - this.copies.points.pointOf(copy);
    return this.standbys.isAsynchronous[copy] === 1 ? Math.max(missed, ASYNCHRONOUS_LAG) : missed;
  }

  /**
   * Handles the loss of the data on all members. Announces the loss of the writes since the last backup, and
   * calls responders once there is a member to restore onto.
   */
  private restore(): void {
    const { copies, integers } = this;
    const { services, losses } = this.deps;
    if (PRIMARY_WAIT_REASONS[integers[WAIT]] !== "restore") {
      const isNew = integers[WAIT] === NONE;
      integers[STAGE] = BLOCKED;
      this.cancelStep();
      this.wait("restore");
      if (isNew) services.faultChanged(this.data.service, true, false);
      losses.announce(this.data.service, this.lossAt(copies.backup), "restore");
    }
    if (copies.restoreTarget() !== NONE) this.call(RESTORING);
  }

  /**
   * Ends a restore from backup. The restore must start again if its target member has been lost in the
   * meantime.
   */
  private endRestore(): void {
    const member = this.copies.restoreTarget();
    if (member === NONE) return;
    this.integers[HOLDER] = member;
    this.times[OWN_LOSS] = 0;
    this.deps.holders.restored(this.copies.partsOf[member]);
    this.copies.fill(member);
    this.wait("standby");
  }

  /** Calls responders to carry out the step `stage`. */
  private call(stage: number): void {
    this.integers[STAGE] = stage;
    this.times[CALLED] = this.now;
    this.wait("responders");
    this.awaitResponders();
  }

  private awaitResponders(): void {
    const { queue } = this.context.engine;
    const { responders, holders } = this.deps;
    const { crew } = this.data.failover;
    const called = this.times[CALLED];
    const arrival =
      crew === NONE
        ? responders.taskFrom(holders.clusterOf(this.copies.partsOf[0]), queue.incident, called)
        : responders.workFrom(crew, queue.incident, called);
    // Keep the time finite, so that the timer stays pending even if nobody ever arrives. A pending timer
    // marks the step as waiting for responders.
    this.timers.start(RESPONDER_ARRIVAL_TIMER, 0, Math.min(arrival, Number.MAX_VALUE));
  }

  private beginWork(): void {
    const { failover, restore } = this.data;
    const stage = this.integers[STAGE];
    if (stage === RESTORING) this.begin(stage, "restore", restore);
    else if (stage === REPAIRING || failover.isAutomatic) this.begin(REPAIRING, "failover", failover.repair);
    else this.begin(stage, "failover", failover.takes);
  }

  /** Begins the step `stage`, which ends `duration` after the time `from`. */
  private begin(stage: number, wait: PrimaryWaitReason, duration: Distribution, from = this.now): void {
    this.integers[STAGE] = stage;
    this.wait(wait);
    this.timers.start(ROLE_STEP_TIMER, duration, from);
  }

  private endStep(): void {
    const { standbys, integers, holder } = this;
    const { service, failover } = this.data;
    const stage = integers[STAGE];
    if (stage === RESTORING && !canRestoreElseReschedule(this.context, this.timers.indexOf(ROLE_STEP_TIMER)))
      return;
    integers[STAGE] = BLOCKED;
    if (stage === RESTORING) {
      this.endRestore();
      return;
    }
    const next = stage === SWITCHING ? integers[TARGET] : standbys.candidate(holder);
    if (next === NONE || !standbys.isCandidate(holder, next)) return;
    if (stage === SWITCHING) this.hold(next);
    else if (stage === REPAIRING) this.promote(next);
    else if (failover.isAutomatic && !this.isSafe(next)) this.call(FAILING_OVER);
    else if (!this.promotionFails()) this.promote(next);
    else {
      this.context.events.noted("failover failed", service);
      this.call(REPAIRING);
    }
  }

  private promotionFails(): boolean {
    const { model, chances } = this.context;
    const { service, failover } = this.data;
    return this.timers.happens(
      chances.of(failover.failureChance, model.services[service].name, "failed failover of"),
    );
  }

  private promote(member: number): void {
    const former = this.holder;
    const lost = this.lossAt(member);
    this.hold(member);
    this.deps.losses.announce(this.data.service, lost, "failover");
    this.split.promoted(member, former, this.times[LAST_WRITE]);
  }

  private hold(member: number): void {
    const { integers } = this;
    const { service } = this.data;
    const isNew = member !== integers[ANNOUNCED];
    const wasWaiting = integers[WAIT] !== NONE;
    if (member !== this.holder) this.times[OWN_LOSS] = 0;
    this.cancelStep();
    this.timers.stop(ISOLATED_PRIMARY_STOP_TIMER);
    this.timers.stop(PRIMARY_RESTART_TIMER);
    integers[HOLDER] = integers[ANNOUNCED] = member;
    integers[STAGE] = HELD;
    integers[WAIT] = NONE;
    if (wasWaiting || isNew) this.context.events.roleHeld(service, this.copies.members[member], isNew);
    if (wasWaiting) this.deps.services.faultChanged(service, false, false);
    this.announceOwnLoss();
  }

  private wait(wait: PrimaryWaitReason): void {
    if (PRIMARY_WAIT_REASONS[this.integers[WAIT]] === wait) return;
    this.integers[WAIT] = PRIMARY_WAIT_REASONS.indexOf(wait);
    this.context.events.roleWaiting(this.data.service, wait, this.copies.members[this.holder]);
  }

  private cancelStep(): void {
    this.timers.stop(ROLE_STEP_TIMER);
    this.timers.stop(RESPONDER_ARRIVAL_TIMER);
  }

  /** Runs `action` as part of the incident in which the role was lost. */
  private inIncident(action: () => void): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    queue.incident = this.integers[INCIDENT];
    action();
    queue.incident = current;
  }

  private get now(): number {
    return this.context.engine.queue.now;
  }
}
