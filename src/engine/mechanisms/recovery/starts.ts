/**
 * Attempts to start lost instances. A start needs a host with free capacity, storage and, on some platforms,
 * the management plane. An instance that lacks any of these waits in its cluster's queue, highest priority
 * first, and is retried whenever the cluster changes. Some platforms retry missing storage on a fixed
 * schedule instead, and some give up on missing storage or capacity and leave the instance to responders.
 *
 * restart.ts decides who starts each instance.
 */

import { sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { JournaledTimes } from "../../../kernel/times.ts";
import type { EvacuationFailure } from "../../../model/policies/recovery.ts";
import { HOST_UP, INSTANCE_LOST, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { InstanceLifecycle } from "../instances.ts";
import type { AdmissionControl } from "../placement/admission.ts";
import type { AntiAffinityRaces } from "../placement/group-races.ts";
import {
  DEFAULT_PLACEMENT_OPTIONS,
  type PlacementOptions,
  restartPlacementOptions,
} from "../placement/options.ts";
import { ANY_HOST, type HostSelector } from "../placement/placement.ts";
import type { VmPreemption, VmPreemptionPlanner } from "../placement/preemption.ts";
import { FIX_GUEST_TASK, RESET_GUEST_TASK, START_GUEST_TASK } from "../responders/guest-work.ts";
import type { ManualStartTracker } from "../responders/people.ts";
import { drawRetryTime, hasRetrySchedule } from "./back-off.ts";
import type { HostFailureDetection } from "./detection.ts";
import { managementDependencyFlags } from "./management-needs.ts";
import { RestartLimiter } from "./power-ons.ts";
import type { ReservedHosts } from "./reserved-hosts.ts";
import { RestartWaitCache, WAIT_REASON_UNKNOWN, WAITS_FOR_CAPACITY, WAITS_FOR_HOST } from "./shortages.ts";
import { StuckStartSampler } from "./start-failures.ts";
import { RestartQueues } from "./waiting-list.ts";

/** The mechanisms that `LostInstanceStarter` uses to restart lost instances. */
export interface LostInstanceStarterDeps {
  readonly instances: InstanceLifecycle;
  readonly placement: HostSelector;
  readonly admission: AdmissionControl;
  readonly detection: HostFailureDetection;
  readonly people: ManualStartTracker;
  readonly races: AntiAffinityRaces;
  readonly preemptions: VmPreemptionPlanner;
  readonly reservedHosts: ReservedHosts;
}

export class LostInstanceStarter {
  private readonly context: MechanismContext;
  private readonly deps: LostInstanceStarterDeps;
  private readonly people: ManualStartTracker;
  private readonly giveUp: (instance: number) => void;
  private readonly powerOns: RestartLimiter;
  private readonly waiting: RestartQueues;
  private readonly shortages: RestartWaitCache;
  private readonly restartOptions: readonly PlacementOptions[];
  private readonly retryTimer: number;
  private readonly dispatchTimer: number;
  private readonly retryStream: Int32Array;
  private readonly startFailures: StuckStartSampler;
  /**
   * For each instance, 1 if restarting it involves a circular dependency: restarts in its cluster need the
   * management plane, and the management plane depends on this instance.
   */
  private readonly backsManagement: Uint8Array;

  /** The cluster whose restart queue is being processed. */
  private cluster = NONE;
  /** Whether the platform may currently start instances in the cluster that is being processed. */
  private isAllowed = false;
  /** Whether all running hosts of the cluster that is being processed have lost their storage. */
  private isStorageLost = false;
  /**
   * What the most recent attempt to start an instance had to wait for, such as a host (`WAITS_FOR_HOST`).
   * `WAIT_REASON_UNKNOWN` means that the reason is unknown.
   */
  private shortage = WAIT_REASON_UNKNOWN;
  private readonly leaves = (instance: number) => {
    this.shortage = WAIT_REASON_UNKNOWN;
    const leaves = this.attempt(instance, this.cluster);
    if (leaves) this.shortages.left();
    else this.shortages.stays(instance, this.shortage);
    return leaves;
  };
  private readonly canSkipRest = () => this.shortages.canSkipRest();
  private readonly hasSlot = (host: number) => this.powerOns.mayBeginAt(host);

  /** For each instance, the host that it was running on when it was last lost, or `NONE`. */
  private readonly lostOn: Int32Array;
  /** For each instance, the incident in which it was last lost. */
  private readonly incident: Int32Array;
  /**
   * For each instance, 1 if it has never been powered on, because the initial placement found no capacity.
   */
  private readonly isNew: Uint8Array;
  /** For each instance, 1 from its deletion by Cluster API until its successor starts. */
  private readonly isDeleted: Uint8Array;
  /** For each instance, 1 while its guest needs a reset on its current host. */
  private readonly hung: Uint8Array;
  /** For each instance, 1 from a disk timeout until its next start. */
  private readonly hasTimedOut: Uint8Array;
  /**
   * For each instance, why its last start got stuck, as an index into the configured ways in which a start
   * can fail. It is `NONE` if the start did not get stuck.
   */
  private readonly stuckBy: Int32Array;
  /** For each instance, 1 if it was shut down gracefully, in which case its next start cannot get stuck. */
  private readonly wasShutDown: Uint8Array;
  /** For each instance, 1 while the platform itself is trying to start it. */
  private readonly isRequested: Uint8Array;
  /**
   * For each instance, 1 if it has had to wait for a host or storage. Responders must then check the returned
   * host or storage before they start the instance.
   */
  private readonly needsCheck: Uint8Array;
  /**
   * For each instance, 1 after its evacuation has failed because Nova sent another member of its
   * anti-affinity group to the same host (group-races.ts). Responders then choose its host.
   */
  private readonly hasLostRace: Uint8Array;
  /** For each instance, the number of start attempts that have failed for lack of storage. */
  private readonly failed: Int32Array;
  /** For each instance, the time of the first start attempt that failed for lack of storage, in seconds. */
  private readonly firstAttempt: JournaledTimes;
  /** The undo log of the arrays that are indexed by instance. */
  private readonly journal: UndoJournal;

  /**
   * Creates the mechanism, which calls `giveUp` for each instance that the platform stops trying to start.
   */
  constructor(context: MechanismContext, deps: LostInstanceStarterDeps, giveUp: (instance: number) => void) {
    this.context = context;
    this.deps = deps;
    this.people = deps.people;
    this.giveUp = (instance) => {
      this.journal.changing(instance);
      this.isRequested[instance] = 0;
      giveUp(instance);
    };
    const { model, engine, state } = context;
    const { arrays, timers } = engine;
    const count = model.instances.length;
    this.powerOns = new RestartLimiter(context, (cluster) => this.capacityFreed(cluster));
    this.waiting = new RestartQueues(arrays, model.clusters.length, count);
    this.restartOptions = model.clusters.map(restartPlacementOptions);
    this.retryTimer = timers.block(count, (instance) => this.enqueue(instance));
    this.dispatchTimer = timers.block(model.clusters.length, (cluster) => this.dispatch(cluster));
    this.retryStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|retry`));
    this.startFailures = new StuckStartSampler(context);
    this.backsManagement = managementDependencyFlags(model).map((isNeeded, instance) => {
      const { detection, needsManagement } = model.clusters[state.clusterOf(instance)].recovery;
      return isNeeded === 1 && (needsManagement || detection === "management") ? 1 : 0;
    });
    this.shortages = new RestartWaitCache(context);
    this.journal = arrays.journal(count);
    this.lostOn = this.journal.int32().fill(NONE);
    this.incident = this.journal.int32();
    this.isNew = this.journal.uint8();
    this.isDeleted = this.journal.uint8();
    this.hung = this.journal.uint8();
    this.hasTimedOut = this.journal.uint8();
    this.stuckBy = this.journal.int32().fill(NONE);
    this.wasShutDown = this.journal.uint8();
    this.isRequested = this.journal.uint8();
    this.needsCheck = this.journal.uint8();
    this.hasLostRace = this.journal.uint8();
    this.failed = this.journal.int32();
    this.firstAttempt = arrays.times(count);
  }

  instanceLost(instance: number): void {
    this.shortages.changed(instance);
    const { engine, state } = this.context;
    if (this.powerOns.end(instance)) this.capacityFreed(state.clusterOf(instance));
    this.journal.changing(instance);
    this.incident[instance] = engine.queue.incident;
    this.lostOn[instance] = state.hostOf[instance];
  }

  /** Marks all instances on a failed host as off, including hung guests, which no longer need a reset. */
  hostLost(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
      this.markOff(instance);
  }

  /** Records that the running instances on `host` are being shut down gracefully. */
  hostShuttingDown(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
      if (state.phase[instance] === INSTANCE_RUNNING && this.hung[instance] === 0) {
        this.journal.changing(instance);
        this.wasShutDown[instance] = 1;
      }
  }

  /**
   * Returns whether the platform will leave `instance` off, because the instance was shut down gracefully and
   * the platform treats that as deliberate.
   */
  isLeftOff(instance: number): boolean {
    const { model, state } = this.context;
    const { cluster, staysOffAfterShutdown = false } = state.groupOf(instance);
    const { restartsShutDown } = model.clusters[cluster].recovery;
    return this.wasShutDown[instance] === 1 && (staysOffAfterShutdown || !restartsShutDown);
  }

  /** Records that `instance` is powered off, which clears a hung guest or a stuck start. */
  markOff(instance: number): void {
    this.shortages.changed(instance);
    this.journal.changing(instance);
    this.hung[instance] = 0;
    this.stuckBy[instance] = NONE;
    if (this.people.interrupt(instance)) this.enqueueForPeople(instance);
  }

  /**
   * Records that the host of the lost `instance` has returned, so responders must check the host before a
   * manual start.
   */
  hostReturnedFor(instance: number): void {
    this.journal.changing(instance);
    this.needsCheck[instance] = 1;
  }

  /**
   * Fails the evacuations that are still queued for `host`, which has returned. The affected instances stay
   * on that host, powered off, and are left to responders.
   */
  stopEvacuationOf(host: number): void {
    const { model, state } = this.context;
    this.waiting.visit(model.hosts[host].cluster, (instance) => {
      const isDue = this.lostOn[instance] === host && this.isRequested[instance] === 1;
      if (!isDue || state.hostOf[instance] !== NONE) return false;
      state.attach(instance, host);
      return this.failEvacuation(instance, "host return");
    });
  }

  /** Returns whether the guest of `instance` is hung and waiting for a reset. */
  isHung(instance: number): boolean {
    return this.hung[instance] === 1;
  }

  /** Marks `instance` as deleted, and cancels every pending attempt to start it. */
  markDeleted(instance: number): void {
    this.shortages.changed(instance);
    this.journal.changing(instance);
    this.isDeleted[instance] = 1;
    this.people.release(instance);
    this.context.engine.queue.cancel(this.retryTimer + instance);
  }

  /** Records whether the disks of `instance` may have been damaged by a timeout. */
  setTimedOut(instance: number, hasTimedOut: boolean): void {
    this.journal.changing(instance);
    this.hasTimedOut[instance] = Number(hasTimedOut);
  }

  /** Records that the guest of `instance` needs a reset on its current host. */
  markHung(instance: number): void {
    this.journal.changing(instance);
    this.hung[instance] = 1;
    this.failed[instance] = 0;
  }

  /**
   * Returns whether `instance` helps run the management plane that would have to restart it. Such an instance
   * may need a manual start.
   */
  carriesManagement(instance: number): boolean {
    return this.backsManagement[instance] === 1;
  }

  /**
   * Alerts human operators that `instance` needs their help. `since` is the earliest time at which they could
   * have noticed its loss, in seconds. `isPrecaution` is true if the instance may still start without them.
   */
  notifyResponders(instance: number, since: number, isPrecaution = false): void {
    this.shortages.changed(instance);
    this.people.notify(instance, this.incident[instance], since, isPrecaution);
  }

  /** Retries a waiting start of `instance` after its volume has become available or unavailable. */
  volumeChanged(instance: number): void {
    if (!this.waiting.has(instance)) return;
    this.shortages.changed(instance);
    this.capacityFreed(this.context.state.clusterOf(instance));
  }

  /** Queues an instance that found no capacity during the initial placement. */
  neverStarted(instance: number): void {
    this.journal.changing(instance);
    this.incident[instance] = this.context.engine.queue.incident;
    this.isNew[instance] = 1;
    this.enqueue(instance);
  }

  /** Schedules a retry of all waiting starts in `cluster`, after the other events of this instant. */
  capacityFreed(cluster: number): void {
    const { queue } = this.context.engine;
    if (!this.waiting.isEmpty(cluster) && !queue.isPending(this.dispatchTimer + cluster)) {
      queue.schedule(this.dispatchTimer + cluster, queue.now);
    }
  }

  /**
   * Queues a lost instance for restart. An instance that can run elsewhere is first detached from its old
   * host, because that host may return before a new one is found.
   */
  request(instance: number): void {
    const { state } = this.context;
    if (state.groupOf(instance).restartsElsewhere) state.detach(instance);
    this.journal.changing(instance);
    this.failed[instance] = 0;
    this.enqueue(instance);
  }

  /** Queues a start of `instance` by the platform. */
  enqueue(instance: number): void {
    if (this.context.state.phase[instance] === INSTANCE_LOST) {
      this.journal.changing(instance);
      this.isRequested[instance] = 1;
    }
    this.enqueueForPeople(instance);
  }

  /** Queues `instance` on behalf of the responders who are working on it. */
  enqueueForPeople(instance: number): void {
    this.capacityFreed(this.context.state.clusterOf(instance));
    this.shortages.changed(instance);
    const { state, events } = this.context;
    if (state.phase[instance] !== INSTANCE_LOST || this.waiting.has(instance)) return;
    const { cluster, priority } = state.groupOf(instance);
    this.waiting.add(instance, cluster, priority);
    // Report that the instance is now waiting in the restart queue. Skip this if operators are on their way,
    // so that its reported status remains "waiting for operators".
    if (!this.people.areOnTheirWayTo(instance)) events.instanceWaiting(instance);
    this.capacityFreed(cluster);
  }

  /**
   * Shuts `instance` down gracefully, which takes `shutDown` seconds, and then requests its restart. If its
   * run strategy leaves it off, notifies responders instead.
   */
  evict(instance: number, shutDown: number): void {
    const { engine, state, events } = this.context;
    events.instanceStopping(instance);
    this.deps.instances.lose(instance);
    const { restartsElsewhere, staysOffAfterShutdown } = state.groupOf(instance);
    this.journal.changing(instance);
    this.wasShutDown[instance] = 1;
    if (restartsElsewhere) state.detach(instance);
    if (staysOffAfterShutdown) this.notifyResponders(instance, engine.queue.now);
    else if (shutDown === 0) this.request(instance);
    else engine.queue.schedule(this.retryTimer + instance, engine.queue.now + shutDown);
  }

  /**
   * Restarts a lost instance on `host`, which has just come back up. The instance is queued instead if its
   * volume is down, or if the start needs the cluster's HA primary host or management plane and that is
   * unavailable.
   */
  resume(instance: number, host: number, cluster: number): void {
    this.shortages.changed(instance);
    const { detection, needsManagement } = this.context.model.clusters[cluster].recovery;
    const isFree = (detection === "management" && !needsManagement) || this.mayStart(cluster);
    if (isFree && this.context.state.volumeDown[instance] === 0) this.startOn(instance, host, 0);
    else this.enqueue(instance);
  }

  /**
   * Returns whether the platform may start instances in `cluster`. Its detection of host failures must be
   * working, and the management plane must be up if restarts need it.
   */
  mayStart(cluster: number): boolean {
    return this.deps.detection.isWatching(cluster) && this.isManaged(cluster);
  }

  private isManaged(cluster: number): boolean {
    const { needsManagement } = this.context.model.clusters[cluster].recovery;
    return !needsManagement || this.context.state.isManaged(cluster);
  }

  private dispatch(cluster: number): void {
    this.isAllowed = this.mayStart(cluster);
    if (!this.isAllowed && !this.people.areAtWorkIn(cluster)) return;
    this.cluster = cluster;
    this.isStorageLost = this.hasNoStorage(cluster);
    this.shortages.begin(cluster);
    this.waiting.visit(cluster, this.leaves, this.canSkipRest);
  }

  /**
   * Tries to start `instance`. Returns true if the instance leaves the restart queue, because it has started,
   * will be retried later, or waits for responders.
   */
  private attempt(instance: number, cluster: number): boolean {
    const { state, engine } = this.context;
    if (state.phase[instance] !== INSTANCE_LOST || this.isDeleted[instance] === 1) return true;
    if (!this.isAllowed && !this.mayPeopleStart(instance, cluster)) return false;
    engine.queue.incident = this.incident[instance];
    const { restartsElsewhere } = state.groupOf(instance);
    const isVolumeDown = state.volumeDown[instance] === 1;
    const home = state.hostOf[instance];
    if (home !== NONE && !isVolumeDown && this.hasDisks(instance, home) && state.draining[home] === 0) {
      if (this.hung[instance] === 1 && this.people.areWorkingOn(instance))
        return this.attemptManualReset(instance, home);
      if (this.awaitsManualStart(instance)) return this.isRequested[instance] === 0;
      if (restartsElsewhere && !this.hasSlot(home)) return false;
      if (restartsElsewhere) this.startHandled(instance, home);
      else this.startOn(instance, home, 0);
      return true;
    }
    if (isVolumeDown || (restartsElsewhere && this.isStorageLost))
      return this.attemptWithoutStorage(instance, cluster);
    if (this.mayStartElsewhere(instance)) return this.attemptElsewhere(instance, cluster);
    this.markBlocked(instance);
    return false;
  }

  /**
   * Restarts a hung or stuck guest on `host` if responders have finished their work on it, and otherwise
   * leaves it to them. Always returns true, so the instance leaves the restart queue.
   */
  private attemptManualReset(instance: number, host: number): boolean {
    const cause = this.stuckBy[instance];
    if (this.people.haveDone(instance, cause === NONE ? RESET_GUEST_TASK : FIX_GUEST_TASK + cause, false))
      this.startOn(instance, host, 0);
    return true;
  }

  /** Returns whether responders, rather than the platform, are to start `instance`. */
  private isManual(instance: number): boolean {
    return this.people.areWorkingOn(instance) && !(this.isAllowed && this.isRequested[instance] === 1);
  }

  /**
   * Returns whether `instance` needs a manual start that responders have not yet issued. If so, the start is
   * added to their work queue.
   */
  private awaitsManualStart(instance: number): boolean {
    return (
      this.isManual(instance) &&
      !this.people.haveDone(instance, START_GUEST_TASK, this.needsCheck[instance] === 1)
    );
  }

  /** Records that `instance` lacks a host or storage, so that any manual start must be issued again later. */
  private markBlocked(instance: number): void {
    if (!this.people.areWorkingOn(instance)) return;
    this.journal.changing(instance);
    this.needsCheck[instance] = 1;
    this.people.interrupt(instance);
  }

  private attemptElsewhere(instance: number, cluster: number): boolean {
    const { model, events } = this.context;
    const isNew = this.isNew[instance] === 1;
    const isUnissued = this.isManual(instance) && !this.people.haveFinished(instance);
    if (
      isUnissued &&
      this.shortages.cachedShortageOf(instance) !== WAITS_FOR_CAPACITY &&
      this.canGetRoom(instance, this.restartOptions[cluster]) &&
      this.awaitsManualStart(instance)
    )
      return this.isRequested[instance] === 0;
    if (!isNew) this.shortage = WAITS_FOR_HOST;
    if (!this.powerOns.mayLeave(this.lostOn[instance])) return false;
    if (isNew && !this.deps.admission.admits(instance)) {
      events.instanceStranded(instance);
      return false;
    }
    const reserved = this.isManual(instance)
      ? NONE
      : this.deps.reservedHosts.targetFor(this.lostOn[instance]);
    if (reserved !== NONE) return this.attemptOnReservedHost(instance, reserved, cluster);
    let shortage = isNew ? WAIT_REASON_UNKNOWN : this.shortages.cachedShortageOf(instance);
    if (shortage === WAIT_REASON_UNKNOWN) {
      // An instance that has never run gets an ordinary placement, which breaks no rules and uses no failover
      // hosts.
      const options = isNew ? DEFAULT_PLACEMENT_OPTIONS : this.restartOptions[cluster];
      const rival =
        isNew || this.hasLostRace[instance] === 1 ? NONE : this.deps.races.rivalOf(instance, options);
      if (rival !== NONE) return this.loseRace(instance, rival);
      const waitsForSlot = this.deps.placement.isChosenByGuests(instance, options);
      const host = this.deps.placement.choose(instance, options, waitsForSlot ? ANY_HOST : this.hasSlot);
      if (host >= 0 && this.hasSlot(host)) {
        this.startHandled(instance, host);
        return true;
      }
      shortage = this.deps.placement.hasPlaceFor(instance, options) ? WAITS_FOR_HOST : WAITS_FOR_CAPACITY;
      const mayPreempt = !isNew && shortage === WAITS_FOR_CAPACITY;
      const preemption = mayPreempt ? this.deps.preemptions.find(instance, options) : undefined;
      if (preemption !== undefined) {
        this.startHandled(instance, preemption.host, this.preempt(preemption, instance));
        return true;
      }
      if (!isNew) this.shortages.foundNone(instance, shortage);
    }
    if (shortage === WAITS_FOR_HOST) return false;
    if (!isNew) this.shortage = WAITS_FOR_CAPACITY;
    this.markBlocked(instance);
    events.instanceStranded(instance);
    const { whenNoRoom } = model.clusters[cluster].recovery;
    if (isNew || whenNoRoom === "wait" || this.people.areWorkingOn(instance)) return false;
    events.restartFailed(instance);
    this.giveUp(instance);
    return true;
  }

  private canGetRoom(instance: number, options: PlacementOptions): boolean {
    const { placement, preemptions } = this.deps;
    return placement.hasPlaceFor(instance, options) || preemptions.find(instance, options) !== undefined;
  }

  /** Shuts down the VMs that `instance` preempts, and returns the seconds that this takes. */
  preempt({ host, victims }: VmPreemption, instance: number): number {
    const { model, engine, events } = this.context;
    const { shutDown } = model.clusters[model.hosts[host].cluster].recovery;
    const seconds = sample(shutDown, engine.streams, this.retryStream[instance]);
    for (const victim of victims) {
      events.instancePreempted(victim, host, instance);
      this.evict(victim, seconds);
    }
    return seconds;
  }

  private attemptOnReservedHost(instance: number, host: number, cluster: number): boolean {
    if (this.deps.placement.refusal(instance, host, this.restartOptions[cluster]) !== undefined)
      return this.failEvacuation(instance, "reserved host");
    this.startHandled(instance, host);
    return true;
  }

  /**
   * Fails the evacuation of `instance`, because Nova has sent it to the same host as `rival`, a member of its
   * anti-affinity group. The evacuation of `rival` can fail too (see group-races.ts).
   */
  private loseRace(instance: number, rival: number): boolean {
    const { state, engine } = this.context;
    const losers = this.deps.races.failsToo(rival) ? [rival, instance] : [instance];
    for (const loser of losers) {
      this.journal.changing(loser);
      this.hasLostRace[loser] = 1;
    }
    if (losers.includes(rival)) {
      engine.queue.incident = this.incident[rival];
      this.deps.instances.abortStart(rival);
      this.powerOns.end(rival);
      state.detach(rival);
      this.markOff(rival);
      this.capacityFreed(state.clusterOf(rival));
      this.failEvacuation(rival, "race");
      engine.queue.incident = this.incident[instance];
    }
    return this.failEvacuation(instance, "race");
  }

  /**
   * Fails the evacuation of `instance` and leaves it to responders. Any work that they have already done on
   * it must be repeated. Returns true if the instance leaves the restart queue.
   */
  private failEvacuation(instance: number, reason: EvacuationFailure): boolean {
    this.context.events.evacuationFailed(instance, reason);
    this.markBlocked(instance);
    this.giveUp(instance);
    if (!this.people.areWorkingOn(instance)) return true;
    this.shortage = WAIT_REASON_UNKNOWN;
    this.capacityFreed(this.context.state.clusterOf(instance));
    return false;
  }

  /**
   * Handles an instance that cannot start because its storage is unavailable. If the platform has a retry
   * schedule, the instance leaves the restart queue until the next retry. After the last retry, the platform
   * gives up. If there is no schedule, or if operators are already restarting the instance by hand, it stays
   * queued until the storage returns. Returns true if it leaves the queue.
   */
  private attemptWithoutStorage(instance: number, cluster: number): boolean {
    const { model, engine, events } = this.context;
    const { recovery } = model.clusters[cluster];
    if (recovery.failsWithoutStorage && !this.people.areWorkingOn(instance))
      return this.failEvacuation(instance, "storage");
    if (!hasRetrySchedule(recovery) || this.people.areWorkingOn(instance)) {
      this.markBlocked(instance);
      events.instanceStranded(instance);
      return false;
    }
    const { now } = engine.queue;
    this.journal.changing(instance);
    const failed = this.failed[instance]++;
    if (failed === 0) this.firstAttempt.set(instance, now);
    events.restartFailed(instance);
    const times = { now, first: this.firstAttempt.of(instance) };
    const next = drawRetryTime(recovery, failed + 1, times, engine.streams, this.retryStream[instance]);
    if (next === Number.POSITIVE_INFINITY) this.giveUp(instance);
    else engine.queue.schedule(this.retryTimer + instance, Math.max(now, next));
    return true;
  }

  /**
   * Returns whether operators can start `instance` by hand now. They must have arrived to work on this
   * instance, and the management plane must be up. An instance that the management plane itself depends on
   * can be started even while the management plane is down.
   */
  private mayPeopleStart(instance: number, cluster: number): boolean {
    if (!this.people.areWorkingOn(instance)) return false;
    return this.backsManagement[instance] === 1 || this.isManaged(cluster);
  }

  /**
   * Returns whether `host` is up and can reach the disks of `instance`, so that the instance can start in
   * place.
   */
  hasDisks(instance: number, host: number): boolean {
    const { state } = this.context;
    const { storage } = state.groupOf(instance);
    const isInHost = storage === "local" || storage === "ephemeral";
    return isInHost ? state.hostPhase[host] === HOST_UP : state.isServing(host);
  }

  /**
   * Returns whether `instance` can be restarted on another host. Its disks must allow that, and the recovery
   * policy must let the platform or an operator restart it. The policy does not matter if the instance has no
   * host, or if the cluster's management plane is down and depends on the instance.
   */
  mayStartElsewhere(instance: number): boolean {
    const { state } = this.context;
    const { restartsElsewhere, cluster } = state.groupOf(instance);
    if (!restartsElsewhere) return false;
    if (state.hostOf[instance] === NONE || state.recoveryOf(instance).by !== "nobody") return true;
    return this.backsManagement[instance] === 1 && !state.isManaged(cluster);
  }

  /**
   * Returns whether the platform is expected to restart `instance` on another host. The timer that will
   * declare `host` dead must be running, and the instance must be allowed to restart elsewhere.
   */
  isRestartedElsewhere(instance: number, host: number): boolean {
    const isDeciding = this.deps.detection.isDeciding(host);
    return isDeciding && this.mayStartElsewhere(instance) && !this.isLeftOff(instance);
  }

  /**
   * Starts `instance` on `host` after the time that the platform needs to prepare a restart. An instance with
   * ephemeral disks loses them if it changes hosts. `wait` is an additional delay until `host` has free
   * capacity, in seconds.
   */
  private startHandled(instance: number, host: number, wait = 0): void {
    const lostOn = this.lostOn[instance];
    const isRecreated =
      this.isNew[instance] === 0 &&
      this.context.state.groupOf(instance).storage === "ephemeral" &&
      lostOn !== host;
    const handling = this.powerOns.begin(instance, host, lostOn);
    if (lostOn !== host) this.deps.races.moveBegan(instance, handling);
    this.startOn(instance, host, handling + wait + this.drawReleaseTime(instance, lostOn));
    if (isRecreated) this.context.events.instanceDiskLost(instance);
  }

  /**
   * Returns the seconds until the pod and the volumes of `instance` are released after Kubernetes deletes the
   * Node object of its failed host `lostOn`. Returns 0 if that host is connected or the platform does not
   * delete Nodes.
   */
  private drawReleaseTime(instance: number, lostOn: number): number {
    const { model, state, engine } = this.context;
    const { cluster, migratable, hangsWithHost } = state.groupOf(instance);
    const { podRemoval, forcedDetach = 0 } = model.clusters[cluster].recovery;
    if (podRemoval === undefined || forcedDetach === 0 || lostOn === NONE || state.isConnected(lostOn))
      return 0;
    // A VM that uses shared storage and cannot live-migrate is assumed to have a ReadWriteOnce volume,
    // because a scenario describes such a volume by those two properties.
    const detach = hangsWithHost && !migratable ? forcedDetach : 0;
    return sample(podRemoval, engine.streams, this.retryStream[instance]) + detach;
  }

  startOn(instance: number, host: number, handling: number): void {
    this.journal.changing(instance);
    this.stuckBy[instance] = this.drawStartFailure(instance);
    this.isNew[instance] = 0;
    this.isDeleted[instance] = 0;
    this.hasTimedOut[instance] = 0;
    this.isRequested[instance] = 0;
    this.needsCheck[instance] = 0;
    this.hasLostRace[instance] = 0;
    this.hung[instance] = 0;
    this.wasShutDown[instance] = 0;
    this.people.release(instance);
    this.context.engine.queue.cancel(this.retryTimer + instance);
    this.deps.instances.startOn(instance, host, handling, this.stuckBy[instance] !== NONE);
  }

  /**
   * Draws whether this start of `instance` gets stuck, and returns the index of the start-failure mode, or
   * `NONE` if the start succeeds. Only a start after a crash can get stuck, and not if responders have just
   * fixed the guest.
   */
  private drawStartFailure(instance: number): number {
    const { state } = this.context;
    if (state.phase[instance] !== INSTANCE_LOST || this.stuckBy[instance] !== NONE) return NONE;
    if (this.isNew[instance] === 1 || this.wasShutDown[instance] === 1) return NONE;
    return this.startFailures.draw(instance, this.hasTimedOut[instance] === 1);
  }

  /**
   * Makes the current start of `instance` get stuck. The failure mode is one that follows a disk timeout if
   * `ofTimeout` is true, and otherwise one that can follow any crash (see `stuckStartChance`).
   */
  forceStuck(instance: number, ofTimeout: boolean): void {
    if (!ofTimeout && this.stuckBy[instance] !== NONE) return;
    this.journal.changing(instance);
    this.stuckBy[instance] = this.startFailures.drawGivenStuck(instance, ofTimeout);
    this.deps.instances.makeStartStuck(instance);
  }

  /** Returns whether `cluster` has hosts that are up, but all of them have lost their storage. */
  private hasNoStorage(cluster: number): boolean {
    const { model, state } = this.context;
    let isAnyUp = false;
    for (const host of model.clusters[cluster].hosts) {
      if (state.hostPhase[host] !== HOST_UP) continue;
      if (state.stalled[host] === 0) return false;
      isAnyUp = true;
    }
    return isAnyUp;
  }
}
