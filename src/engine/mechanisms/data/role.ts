/**
 * Moves the primary role of one service. The service is down while no member holds the role. A primary that
 * returns before a standby has been promoted resumes, and nothing is lost. A promotion loses the writes that
 * had not reached the standby, and a restore those since the last backup. A planned move loses nothing.
 */
import { type Distribution, isNever, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { ROLE_WAITS, type RoleWait, type ServiceData } from "../../../model/service-data.ts";
import type { Context } from "../context.ts";
import type { Responders } from "../responders.ts";
import { tryRestore } from "../storage/backups.ts";
import { Copies, type CopyDependencies } from "./copies.ts";
import type { Losses } from "./losses.ts";

export interface RoleDependencies extends CopyDependencies {
  readonly responders: Responders;
  readonly losses: Losses;
}

/** The steps of a role. In all but the first two, a timer ends the step. */
const HELD = 0;
const BLOCKED = 1;
const FAILING_OVER = 2;
const SWITCHING = 3;
const REPAIRING = 4;
const RESTORING = 5;

/** The timers of a role: the end of its step, the arrival of responders, and so on. */
const STEP = 0;
const ARRIVAL = 1;
const LEASE = 2;
const FAILBACK = 3;
const SPLIT = 4;
const SEED = 5;
export const ROLE_TIMERS = 6;

/** The entries of `Role.integers`. */
const HOLDER = 0;
const STAGE = 1;
const WAIT = 2;
const INCIDENT = 3;
/** The member that accepts writes beside the primary, or -1. */
const RIVAL = 4;
/** The member to which the role moves in a planned way, or -1. */
const TARGET = 5;

/** The entries of `Role.times`. The last write is the last one that the lost primary acknowledged. */
const LAST_WRITE = 0;
/** The time at which the primary lost what a failover needs, or Infinity. */
const UNLOCKED = 1;
const STOPPING = 2;
const CALLED = 3;
const SPLIT_SINCE = 4;

export class Role {
  readonly data: ServiceData;
  readonly copies: Copies;
  private readonly context: Context;
  private readonly deps: RoleDependencies;
  private readonly timer: number;
  private readonly stream: number;
  private readonly integers: Int32Array;
  private readonly times: Float64Array;

  /** Creates the role of `data`. `timer` is the first of its `ROLE_TIMERS` timers. */
  constructor(context: Context, deps: RoleDependencies, data: ServiceData, timer: number) {
    this.context = context;
    this.deps = deps;
    this.data = data;
    this.timer = timer;
    this.copies = new Copies(context, deps, data);
    const { model, engine } = context;
    this.stream = engine.stream(`${model.services[data.service].name}|failover`);
    this.integers = engine.arrays.int32(6);
    this.integers.set([0, HELD, NONE, NONE, NONE, NONE]);
    this.times = engine.arrays.float64(5);
    this.times.set([0, Infinity, -Infinity, 0, 0]);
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
    this.integers[HOLDER] = Math.max(
      0,
      copies.members.findIndex((_, member) => copies.isUp(member)),
    );
    this.update();
  }

  /** Returns whether the service has fewer good copies than usual, or its role is yet to move. */
  isUnsettled(): boolean {
    const { copies } = this;
    if (!this.isHeld || this.integers[RIVAL] !== NONE || this.isRunning(FAILBACK)) return true;
    const isBehind = (copy: number): boolean =>
      copies.points.isRunning(copy) && copies.points.isOverdue(copy);
    return copies.isEmpty.includes(1) || copies.members.some((_, member) => isBehind(member));
  }

  /** Records that the primary is about to be shut down gracefully. */
  primaryStopping(): void {
    this.times[STOPPING] = this.now;
  }

  /** Asks again when the responders arrive, because their monitoring has failed or returned. */
  arrivalsChanged(): void {
    if (this.isRunning(ARRIVAL)) this.inIncident(() => this.awaitResponders());
  }

  /** Reacts to a change in the members, in their links, or in what a failover needs. */
  update(): void {
    const { copies, holder } = this;
    copies.findEmpty();
    if (this.isHeld && !(copies.isUp(holder) && copies.hasData(holder))) this.release();
    if (!this.isHeld) this.inIncident(() => this.recover());
    if (this.isHeld) this.serve();
  }

  expired(kind: number): void {
    const { copies } = this;
    if (kind === ARRIVAL) this.beginWork();
    else if (kind === STEP) this.endStep();
    else if (kind === LEASE) this.release();
    else if (kind === FAILBACK) this.release(0);
    else if (kind === SPLIT) this.split(this.unreachedStandby(), this.now);
    else this.fill(copies.members.findIndex((_, member) => this.isSeeding(member)));
    this.update();
  }

  /** Runs the streams and timers of a working primary. */
  private serve(): void {
    const { copies, holder, integers, times } = this;
    const { lease, failback, takes } = this.data.failover;
    const rival = integers[RIVAL];
    if (
      rival !== NONE &&
      !copies.isOnlyCutOff(rival) &&
      (!copies.isUp(rival) || copies.reach(holder, rival))
    ) {
      integers[RIVAL] = NONE;
      this.deps.losses.announce(this.data.service, this.now - times[SPLIT_SINCE], "split-brain");
    }
    for (let member = 0; member < copies.members.length; member++)
      copies.points.setRunning(member, this.isReached(member) && copies.hasData(member));
    copies.points.setRunning(copies.backup, this.context.state.backups[0] > 0);
    const hasLock = copies.hasNeeds(holder);
    times[UNLOCKED] = hasLock ? Infinity : Math.min(times[UNLOCKED], this.now);
    this.run(LEASE, !hasLock, lease);
    this.run(FAILBACK, copies.points.isRunning(0) && copies.hasNeeds(0), failback);
    this.run(SPLIT, integers[RIVAL] === NONE && this.unreachedStandby() !== NONE, takes);
    this.run(
      SEED,
      copies.members.some((_, member) => this.isSeeding(member)),
      this.data.restore,
    );
  }

  private isReached(member: number): boolean {
    return member !== this.holder && this.copies.isUp(member) && this.copies.reach(this.holder, member);
  }

  private isSeeding(member: number): boolean {
    return !this.copies.hasData(member) && this.isReached(member);
  }

  private fill(member: number): void {
    if (member === NONE) return;
    this.copies.isEmpty[member] = 0;
    this.copies.points.markCurrent(member);
  }

  /** Returns a standby that promotes itself, because nothing fences the primary that it cannot reach. */
  private unreachedStandby(): number {
    const { isFenced, isAutomatic } = this.data.failover;
    if (isFenced || !isAutomatic) return NONE;
    return this.copies.freshest(
      (member) => this.isCandidate(member) && !this.copies.reach(this.holder, member),
    );
  }

  private split(rival: number, since: number): void {
    if (rival === NONE) return;
    this.integers[RIVAL] = rival;
    this.times[SPLIT_SINCE] = since;
    this.context.events.brainSplit(this.data.service, this.copies.members[rival]);
  }

  /** Takes the role from its holder. `target` is the member to which it moves in a planned way, if any. */
  private release(target = NONE): void {
    const { copies, integers, times, holder, now } = this;
    const { service, replication, failover } = this.data;
    const isCurrent = (member: number): boolean =>
      copies.points.isRunning(member) && this.isCandidate(member);
    const isPlanned = failover.isAutomatic && times[STOPPING] === now;
    integers[TARGET] = target === NONE && isPlanned ? copies.freshest(isCurrent) : target;
    // Without its lock, a synchronous primary cannot give up a standby, so it acknowledges no more writes.
    const isBlocked = replication.mode === "synchronous" && this.isRunning(LEASE);
    times[LAST_WRITE] = isBlocked ? times[UNLOCKED] : now;
    times[CALLED] = Math.min(times[UNLOCKED], now);
    times[UNLOCKED] = Infinity;
    for (let copy = 0; copy <= copies.backup; copy++) copies.points.setRunning(copy, false);
    copies.points.markCurrent(holder);
    for (const kind of [LEASE, FAILBACK, SPLIT, SEED]) this.context.engine.queue.cancel(this.timer + kind);
    integers[STAGE] = BLOCKED;
    integers[INCIDENT] = this.context.engine.queue.incident;
    if (this.data.members.length === 0) return;
    if (integers[TARGET] !== NONE) this.begin(SWITCHING, "switchover", failover.switchover);
    else if (failover.isAutomatic)
      this.begin(FAILING_OVER, this.obstacle() ?? "failover", failover.takes, times[CALLED]);
    else this.wait(this.obstacle() ?? "responders");
    this.deps.services.faultChanged(service, true, false);
  }

  /** Takes the next step toward a working primary, if one is possible. */
  private recover(): void {
    const { copies, holder, integers } = this;
    const stage = integers[STAGE];
    if (stage === SWITCHING || stage === RESTORING) return;
    const hasLock = copies.hasNeeds(holder) || isNever(this.data.failover.lease);
    if (copies.isUp(holder) && copies.hasData(holder) && hasLock) this.hold(holder);
    else if (!copies.isEmpty.includes(0)) this.restore();
    else if (integers[RIVAL] !== NONE && this.isCandidate(integers[RIVAL])) this.promote(integers[RIVAL]);
    else if (this.data.members.length > 0) this.failOver();
  }

  private failOver(): void {
    const { failover } = this.data;
    const obstacle = this.obstacle();
    if (this.integers[STAGE] !== BLOCKED) {
      if (!this.isRunning(ARRIVAL)) this.wait(obstacle ?? "failover");
    } else if (obstacle !== undefined) this.wait(obstacle);
    else if (failover.isAutomatic && this.isSafe(this.candidate()))
      this.begin(FAILING_OVER, "failover", failover.takes);
    else this.call(FAILING_OVER);
  }

  /** Returns what prevents every standby from being promoted, if anything does. */
  private obstacle(): RoleWait | undefined {
    if (this.candidate() !== NONE) return undefined;
    const { copies } = this;
    return copies.members.some((_, member) => copies.isUp(member) && copies.hasData(member))
      ? "dependency"
      : "standby";
  }

  private isCandidate(member: number): boolean {
    const { copies } = this;
    return member !== this.holder && copies.isUp(member) && copies.hasData(member) && copies.hasNeeds(member);
  }

  private candidate(): number {
    return this.copies.freshest((member) => this.isCandidate(member));
  }

  /** Returns whether `member` may be promoted without people. A synchronous standby must have every write. */
  private isSafe(member: number): boolean {
    return this.data.replication.mode !== "synchronous" || this.lossAt(member) <= 0;
  }

  private lossAt(copy: number): number {
    return this.times[LAST_WRITE] - this.copies.points.pointOf(copy);
  }

  /** Announces the loss of every copy, and calls responders once there is a member to restore onto. */
  private restore(): void {
    const { copies, integers } = this;
    const { holders, services, losses } = this.deps;
    if (ROLE_WAITS[integers[WAIT]] !== "restore") {
      const isNew = integers[WAIT] === NONE;
      integers[STAGE] = BLOCKED;
      this.cancelStep();
      this.wait("restore");
      if (isNew) services.faultChanged(this.data.service, true, false);
      losses.announce(this.data.service, this.lossAt(copies.backup), "restore");
    }
    if (copies.partsOf.some((parts, member) => copies.isUp(member) || holders.isAnyRestoring(parts)))
      this.call(RESTORING);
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
    // The timer stays pending if nobody ever arrives, because it marks the step as waiting for responders.
    queue.schedule(this.timer + ARRIVAL, Math.min(arrival, Number.MAX_VALUE));
  }

  private beginWork(): void {
    const { failover, restore } = this.data;
    const stage = this.integers[STAGE];
    if (stage === RESTORING) this.begin(stage, "restore", restore);
    else if (stage === REPAIRING) this.begin(stage, "failover", failover.repair);
    else if (failover.isAutomatic) this.begin(REPAIRING, "failover", failover.repair);
    else this.begin(stage, "failover", failover.takes);
  }

  /** Begins the step `stage`, which ends `duration` after the time `from`. */
  private begin(stage: number, wait: RoleWait, duration: Distribution, from = this.now): void {
    this.integers[STAGE] = stage;
    this.wait(wait);
    this.context.engine.queue.schedule(this.timer + STEP, Math.max(this.now, from + this.draw(duration)));
  }

  private endStep(): void {
    const { copies, integers } = this;
    const { engine, events } = this.context;
    const { service, failover } = this.data;
    const stage = integers[STAGE];
    if (stage === RESTORING && !tryRestore(this.context, this.timer + STEP)) return;
    integers[STAGE] = BLOCKED;
    if (stage === RESTORING) {
      integers[HOLDER] = Math.max(
        0,
        copies.members.findIndex((_, member) => copies.isUp(member)),
      );
      this.deps.holders.restored(copies.partsOf[this.holder]);
      this.fill(this.holder);
      this.wait("standby");
      return;
    }
    const next = stage === SWITCHING ? integers[TARGET] : this.candidate();
    if (next === NONE || !this.isCandidate(next)) return;
    if (stage === SWITCHING) this.hold(next);
    else if (stage === REPAIRING) this.promote(next);
    else if (failover.isAutomatic && !this.isSafe(next)) this.call(FAILING_OVER);
    else if (engine.streams.uniform(this.stream) >= failover.failureChance) this.promote(next);
    else {
      events.failoverFailed(service);
      this.call(REPAIRING);
    }
  }

  private promote(member: number): void {
    const { copies, holder, integers } = this;
    const lost = this.lossAt(member);
    integers[RIVAL] = NONE;
    this.hold(member);
    this.deps.losses.announce(this.data.service, lost, "failover");
    if (!this.data.failover.isFenced && copies.isOnlyCutOff(holder))
      this.split(holder, this.times[LAST_WRITE]);
  }

  private hold(member: number): void {
    const { integers } = this;
    const { service } = this.data;
    const isNew = member !== this.holder;
    const wasWaiting = integers[WAIT] !== NONE;
    this.cancelStep();
    integers[HOLDER] = member;
    integers[STAGE] = HELD;
    integers[WAIT] = NONE;
    if (!wasWaiting) return;
    this.context.events.roleHeld(service, this.copies.members[member], isNew);
    this.deps.services.faultChanged(service, false, false);
  }

  private wait(wait: RoleWait): void {
    if (ROLE_WAITS[this.integers[WAIT]] === wait) return;
    this.integers[WAIT] = ROLE_WAITS.indexOf(wait);
    this.context.events.roleWaiting(this.data.service, wait, this.copies.members[this.holder]);
  }

  private cancelStep(): void {
    this.context.engine.queue.cancel(this.timer + STEP);
    this.context.engine.queue.cancel(this.timer + ARRIVAL);
  }

  /** Starts the timer `kind` unless it is running, or stops it if `isDue` is false. */
  private run(kind: number, isDue: boolean, duration: Distribution | number): void {
    const { queue } = this.context.engine;
    if (!isDue) queue.cancel(this.timer + kind);
    else if (!this.isRunning(kind))
      queue.schedule(
        this.timer + kind,
        this.now + (typeof duration === "number" ? duration : this.draw(duration)),
      );
  }

  /** Runs `action` as part of the incident in which the role was lost. */
  private inIncident(action: () => void): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    queue.incident = this.integers[INCIDENT];
    action();
    queue.incident = current;
  }

  private isRunning(kind: number): boolean {
    return this.context.engine.queue.isPending(this.timer + kind);
  }

  private draw(duration: Distribution): number {
    return sample(duration, this.context.engine.streams, this.stream);
  }

  private get now(): number {
    return this.context.engine.queue.now;
  }
}
