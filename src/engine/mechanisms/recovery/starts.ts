/**
 * Starts of instances: each is tried when it can work, and again when what it lacked has changed. It needs a host with room, storage,
 * and management if the platform's starts go through it. What lacks one of these waits in its cluster's queue, highest priority first,
 * and is tried again whenever something has changed there. Some platforms do not wait for storage but try at their own times, and
 * some give up, on storage or on room: then people are told.
 *
 * Who is to start what is decided in restart.ts.
 */

import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Times } from "../../../kernel/times.ts";
import { HOST_UP, LOST, RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Instances } from "../instances.ts";
import type { AdmissionControl } from "../placement/admission.ts";
import { ORDINARY, type Placement, type PlacementWish } from "../placement/placement.ts";
import type { Detection } from "./detection.ts";
import { neededByOwnManagement } from "./management-needs.ts";
import type { People } from "./people.ts";
import { PowerOns } from "./power-ons.ts";
import { HOST, OTHER, PEOPLE, ROOM, Shortages } from "./shortages.ts";
import { WaitingList } from "./waiting-list.ts";

export interface Needed {
  readonly instances: Instances;
  readonly placement: Placement;
  readonly admission: AdmissionControl;
  readonly detection: Detection;
  readonly people: People;
}

export class Starts {
  private readonly context: Context;
  private readonly needed: Needed;
  private readonly people: People;
  private readonly giveUp: (instance: number) => void;
  private readonly powerOns: PowerOns;
  private readonly waiting: WaitingList;
  private readonly shortages: Shortages;
  private readonly wishes: readonly PlacementWish[];
  private readonly retryTimer: number;
  private readonly dispatchTimer: number;
  private readonly retryStream: Int32Array;
  private readonly stuckStream: Int32Array;
  /** By instance: 1 when management of its own cluster rests on it, and nothing is restarted without management. */
  private readonly ofManagement: Uint8Array;

  /** The cluster whose queue is being visited, whether its platform may start anything now, and whether its storage is gone. */
  private cluster = NONE;
  private isAllowed = false;
  private isStorageLost = false;
  /** What the instance lacked that was tried last. */
  private lack = OTHER;
  private readonly leaves = (instance: number) => {
    this.lack = OTHER;
    const leaves = this.attempt(instance, this.cluster);
    if (leaves) this.shortages.left();
    else if (this.lack === OTHER && this.lacksOnlyPeople(instance)) this.shortages.stays(instance, PEOPLE);
    else this.shortages.stays(instance, this.lack);
    return leaves;
  };
  private readonly isRestInVain = () => this.shortages.isRestInVain(this.people.areBusyIn(this.cluster));
  private readonly hasSlot = (host: number) => this.powerOns.mayBeginAt(host);

  /** By instance: the host it was lost with, and the incident. */
  private readonly lostOn: Int32Array;
  private readonly incident: Int32Array;
  /** 1 for an instance that was never powered on, because there was no room at the beginning. */
  private readonly isNew: Uint8Array;
  /** 1 while it needs a reset on the host that holds it; and by which of its start failures its last start got stuck, or NONE. */
  private readonly hung: Uint8Array;
  private readonly stuckBy: Int32Array;
  /** 1 when it was shut down in good order: then its next start does not get stuck. */
  private readonly wasShutDown: Uint8Array;
  /** 1 when its last attempt found no storage, for which it waits. */
  private readonly lackedStorage: Uint8Array;
  /** Attempts that failed for want of storage, and when the first was made, s. */
  private readonly failed: Int32Array;
  private readonly firstAttempt: Times;

  /** `giveUp` is called for what the platform does not try to start any more. */
  constructor(context: Context, needed: Needed, giveUp: (instance: number) => void) {
    this.context = context;
    this.needed = needed;
    this.people = needed.people;
    this.giveUp = giveUp;
    const { model, engine, state } = context;
    const { arrays, timers } = engine;
    const count = model.instances.length;
    this.powerOns = new PowerOns(context, (cluster) => this.capacityFreed(cluster));
    this.waiting = new WaitingList(arrays, model.clusters.length, count);
    this.wishes = model.clusters.map(({ recovery }) => ({
      bendRules: !recovery.respectSeparation,
      useFailoverHosts: true,
    }));
    this.retryTimer = timers.block(count, (instance) => this.enqueue(instance));
    this.dispatchTimer = timers.block(model.clusters.length, (cluster) => this.dispatch(cluster));
    this.retryStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|retry`));
    this.stuckStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|stuck`));
    this.ofManagement = neededByOwnManagement(model).map((isNeeded, instance) => {
      const { detection, needsManagement } = model.clusters[state.clusterOf(instance)].recovery;
      return isNeeded === 1 && (needsManagement || detection === "management") ? 1 : 0;
    });
    this.shortages = new Shortages(context);
    this.lostOn = arrays.int32(count).fill(NONE);
    this.incident = arrays.int32(count);
    this.isNew = arrays.uint8(count);
    this.hung = arrays.uint8(count);
    this.stuckBy = arrays.int32(count).fill(NONE);
    this.wasShutDown = arrays.uint8(count);
    this.lackedStorage = arrays.uint8(count);
    this.failed = arrays.int32(count);
    this.firstAttempt = arrays.times(count);
  }

  instanceLost(instance: number): void {
    this.shortages.changed(instance);
    const { engine, state } = this.context;
    if (this.powerOns.end(instance)) this.capacityFreed(state.clusterOf(instance));
    this.incident[instance] = engine.queue.incident;
    this.lostOn[instance] = state.hostOf[instance];
  }

  /** What hung there is off now, like all the rest. */
  hostLost(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
      this.isOff(instance);
  }

  /** What runs there is shut down in good order. */
  hostShuttingDown(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
      if (state.phase[instance] === RUNNING && this.hung[instance] === 0) this.wasShutDown[instance] = 1;
  }

  /** Whether its platform takes it to be off on purpose, as it was shut down in good order. */
  isLeftOff(instance: number): boolean {
    const { model, state } = this.context;
    const { restartsShutDown } = model.clusters[state.clusterOf(instance)].recovery;
    return this.wasShutDown[instance] === 1 && !restartsShutDown;
  }

  /** Whatever its guest waited for, it is off now. */
  isOff(instance: number): void {
    this.shortages.changed(instance);
    this.hung[instance] = 0;
    this.stuckBy[instance] = NONE;
  }

  /** Whether its guest waits for a reset. */
  isHung(instance: number): boolean {
    return this.hung[instance] === 1;
  }

  /** Its guest needs a reset on the host that holds it. */
  needsReset(instance: number): void {
    this.hung[instance] = 1;
    this.failed[instance] = 0;
  }

  /** Whether its loss takes management with it, so that only people can start it. */
  carriesManagement(instance: number): boolean {
    return this.ofManagement[instance] === 1;
  }

  /** People are told of an instance, which could be noticed from a time on, s. */
  tellPeople(instance: number, since: number): void {
    this.shortages.changed(instance);
    this.people.tell(instance, this.incident[instance], since);
  }

  isWaiting(instance: number): boolean {
    return this.waiting.has(instance);
  }

  /** The volume of an instance serves, or does so no more. */
  volumeChanged(instance: number): void {
    if (!this.waiting.has(instance)) return;
    this.shortages.changed(instance);
    this.capacityFreed(this.context.state.clusterOf(instance));
  }

  /** An instance there was no room for at the beginning waits for some. */
  neverStarted(instance: number): void {
    this.incident[instance] = this.context.engine.queue.incident;
    this.isNew[instance] = 1;
    this.enqueue(instance);
  }

  /** Something has changed that a start may have lacked: all that wait are tried, once this moment is over. */
  capacityFreed(cluster: number): void {
    const { queue } = this.context.engine;
    if (!this.waiting.isEmpty(cluster) && !queue.isPending(this.dispatchTimer + cluster)) {
      queue.schedule(this.dispatchTimer + cluster, queue.now);
    }
  }

  /** Takes a lost instance off the books of its host, which may come back before the instance finds another place. */
  request(instance: number): void {
    const { state } = this.context;
    if (state.groupOf(instance).restartsElsewhere) state.detach(instance);
    this.failed[instance] = 0;
    this.enqueue(instance);
  }

  enqueue(instance: number): void {
    this.shortages.changed(instance);
    const { state, events } = this.context;
    if (state.phase[instance] !== LOST || this.waiting.has(instance)) return;
    const { cluster, priority } = state.groupOf(instance);
    this.waiting.add(instance, cluster, priority);
    // Whom people are to start waits for them, whatever else may start it before.
    if (!this.people.areOnTheirWayTo(instance)) events.instanceWaiting(instance);
    this.capacityFreed(cluster);
  }

  /** An instance that was shut down in good order, which takes so long, s, is to be started where there is room. */
  requestAfter(instance: number, shutDown: number): void {
    this.wasShutDown[instance] = 1;
    if (shutDown === 0) {
      this.request(instance);
      return;
    }
    const { engine, state } = this.context;
    if (state.groupOf(instance).restartsElsewhere) state.detach(instance);
    engine.queue.schedule(this.retryTimer + instance, engine.queue.now + shutDown);
  }

  /** A lost instance whose host is back is started there, if nobody needs to be asked who is away. */
  resume(instance: number, host: number, cluster: number): void {
    this.shortages.changed(instance);
    const { detection, needsManagement } = this.context.model.clusters[cluster].recovery;
    const isFree = (detection === "management" && !needsManagement) || this.mayStart(cluster);
    if (isFree && this.context.state.volumeDown[instance] === 0) this.startOn(instance, host, 0);
    else this.enqueue(instance);
  }

  /** Whether the platform may start anything: somebody watches, and management is there if it is needed. */
  mayStart(cluster: number): boolean {
    return this.needed.detection.isWatching(cluster) && this.isManaged(cluster);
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
    this.waiting.visit(cluster, this.leaves, this.isRestInVain);
  }

  private lacksOnlyPeople(instance: number): boolean {
    const { state } = this.context;
    const home = state.hostOf[instance];
    const hasAll = home !== NONE && state.isOpen(home) && state.groupOf(instance).store < 0;
    return hasAll && this.hung[instance] === 1 && this.people.areAt(instance);
  }

  /** Tries to start an instance; true when it leaves the queue, started or to be tried at its own time. */
  private attempt(instance: number, cluster: number): boolean {
    const { state, engine } = this.context;
    if (state.phase[instance] !== LOST) return true;
    if (!this.isAllowed && !this.mayPeopleStart(instance, cluster)) return false;
    engine.queue.incident = this.incident[instance];
    const { restartsElsewhere } = state.groupOf(instance);
    const isVolumeDown = state.volumeDown[instance] === 1;
    const home = state.hostOf[instance];
    if (home !== NONE && !isVolumeDown && this.hasDisks(instance, home) && state.draining[home] === 0) {
      if (this.hung[instance] === 1 && this.people.areAt(instance))
        return this.lookAt(instance, home, cluster);
      if (restartsElsewhere && !this.hasSlot(home)) return false;
      if (restartsElsewhere) this.startHandled(instance, home);
      else this.startOn(instance, home, 0);
      return true;
    }
    if (isVolumeDown || (restartsElsewhere && this.isStorageLost))
      return this.attemptWithoutStorage(instance, cluster);
    return this.mayStartElsewhere(instance) && this.attemptElsewhere(instance, cluster);
  }

  /** People reset a guest, if they are not busy with another one. */
  private lookAt(instance: number, host: number, cluster: number): boolean {
    if (this.people.areBusyIn(cluster)) {
      if (this.lackedStorage[instance] === 1) this.context.events.instanceWaiting(instance);
      this.lackedStorage[instance] = 0;
      return false;
    }
    this.startOn(instance, host, this.people.lookAt(instance, this.stuckBy[instance]));
    return true;
  }

  private attemptElsewhere(instance: number, cluster: number): boolean {
    const { model, events } = this.context;
    const isNew = this.isNew[instance] === 1;
    if (!isNew) this.lack = HOST;
    if (!this.powerOns.mayLeave(this.lostOn[instance])) return false;
    if (isNew && !this.needed.admission.admits(instance)) {
      events.instanceStranded(instance);
      return false;
    }
    let lack = isNew ? OTHER : this.shortages.knownOf(instance);
    if (lack === OTHER) {
      // What has never run is powered on like anything else: no rule is bent for it, no reserve used.
      const wish = isNew ? ORDINARY : this.wishes[cluster];
      const host = this.needed.placement.choose(instance, wish, this.hasSlot);
      if (host >= 0) {
        this.startHandled(instance, host);
        return true;
      }
      lack = this.needed.placement.hasPlaceFor(instance, wish) ? HOST : ROOM;
      if (!isNew) this.shortages.foundNone(instance, lack);
    }
    if (lack === HOST) return false;
    if (!isNew) this.lack = ROOM;
    events.instanceStranded(instance);
    const { whenNoRoom } = model.clusters[cluster].recovery;
    if (isNew || whenNoRoom === "wait" || this.people.areAt(instance)) return false;
    events.restartFailed(instance);
    this.giveUp(instance);
    return true;
  }

  /** Waits for its storage, as people do; or fails, to be tried again at the platform's times, until people must act. */
  private attemptWithoutStorage(instance: number, cluster: number): boolean {
    const { model, engine, events } = this.context;
    const { attempts, retryEvery } = model.clusters[cluster].recovery;
    if (attempts.length === 0 || this.people.areAt(instance)) {
      this.lackedStorage[instance] = 1;
      events.instanceStranded(instance);
      return false;
    }
    const { now } = engine.queue;
    const failed = this.failed[instance]++;
    if (failed === 0) this.firstAttempt.set(instance, now);
    events.restartFailed(instance);
    const next =
      failed < attempts.length
        ? this.firstAttempt.of(instance) + attempts[failed]
        : now + sample(retryEvery, engine.streams, this.retryStream[instance]);
    if (next === Number.POSITIVE_INFINITY) this.giveUp(instance);
    else engine.queue.schedule(this.retryTimer + instance, Math.max(now, next));
    return true;
  }

  /** People need nobody who watches, and no management to start what management rests on. */
  private mayPeopleStart(instance: number, cluster: number): boolean {
    if (!this.people.areAt(instance)) return false;
    return this.ofManagement[instance] === 1 || this.isManaged(cluster);
  }

  /** Whether an instance can start on the host that holds it: that is up, with its disks. */
  hasDisks(instance: number, host: number): boolean {
    const { state } = this.context;
    const { storage } = state.groupOf(instance);
    const isInHost = storage === "local" || storage === "ephemeral";
    return isInHost ? state.hostPhase[host] === HOST_UP : state.isServing(host);
  }

  /** Its disks let it start on another host than the one that holds it, and somebody would do that. */
  mayStartElsewhere(instance: number): boolean {
    const { state } = this.context;
    const { restartsElsewhere, cluster } = state.groupOf(instance);
    if (!restartsElsewhere) return false;
    if (state.hostOf[instance] === NONE || state.recoveryOf(instance).by !== "nobody") return true;
    return this.ofManagement[instance] === 1 && !state.isManaged(cluster);
  }

  /** Whether the platform still decides what becomes of all that a host lost. */
  isRestartedElsewhere(instance: number, host: number): boolean {
    const isDeciding = this.needed.detection.isDeciding(host);
    return isDeciding && this.mayStartElsewhere(instance) && !this.isLeftOff(instance);
  }

  /** Powers an instance on at a host once it has been handled. */
  private startHandled(instance: number, host: number): void {
    const lostOn = this.lostOn[instance];
    const isMadeAnew =
      this.isNew[instance] === 0 &&
      this.context.state.groupOf(instance).storage === "ephemeral" &&
      lostOn !== host;
    this.startOn(instance, host, this.powerOns.begin(instance, host, lostOn));
    if (isMadeAnew) this.context.events.instanceDiskLost(instance);
  }

  startOn(instance: number, host: number, handling: number): void {
    this.stuckBy[instance] = this.drawStartFailure(instance);
    this.isNew[instance] = 0;
    this.lackedStorage[instance] = 0;
    this.hung[instance] = 0;
    this.wasShutDown[instance] = 0;
    this.people.drop(instance);
    this.context.engine.queue.cancel(this.retryTimer + instance);
    this.needed.instances.startOn(instance, host, handling, this.stuckBy[instance] !== NONE);
  }

  /** What keeps it from working after this start, or NONE: only after a crash, and not when somebody has just looked at it. */
  private drawStartFailure(instance: number): number {
    const { state, engine } = this.context;
    if (state.phase[instance] !== LOST || this.stuckBy[instance] !== NONE) return NONE;
    if (this.isNew[instance] === 1 || this.wasShutDown[instance] === 1) return NONE;
    const { startFailures } = state.groupOf(instance);
    for (let i = 0; i < startFailures.length; i++) {
      if (engine.streams.uniform(this.stuckStream[instance]) < startFailures[i].chance) return i;
    }
    return NONE;
  }

  /** Hosts are up but none has its storage. */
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
