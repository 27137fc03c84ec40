/**
 * Tracks each instance that responders must start or reset. Responders are notified, arrive, and wait until
 * the instance has a host and storage. If the host or storage has only just returned, the responders check
 * that host or storage first. The instance then waits in the team's work queue (guest-work.ts) before it may
 * start.
 */

import { sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import type { MechanismContext } from "../context.ts";
import { GuestTaskQueues, START_GUEST_TASK } from "./guest-work.ts";
import type { Responders } from "./responders.ts";

/** The stages of a manual restart, in order. `UNASSIGNED` means that no responder has been called. */
const UNASSIGNED = 0;
const NOTIFIED = 1;
const AT_WORK = 2;
const CHECKING = 3;
const QUEUED = 4;
const IN_PROGRESS = 5;
const DONE = 6;

export class ManualStartTracker {
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly work: GuestTaskQueues;
  private readonly arrived: (instance: number) => void;
  private readonly done: (instance: number) => void;
  /**
   * The index of the first in a block of timers, one per instance. Each ends the current stage of its
   * instance's manual restart.
   */
  private readonly timer: number;
  private readonly checkStream: Int32Array;
  /** For each instance, the stage of its manual restart. */
  private readonly stage: Uint8Array;
  /** For each instance, the incident for which responders were notified. */
  private readonly incident: Int32Array;
  /** For each instance, 1 once the `operatorCalled` event has reported that it needs a responder. */
  private readonly isAnnounced: Uint8Array;
  /** For each cluster, the number of instances that responders are working to restart. */
  private readonly tasks: Int32Array;
  /** For each team, the start of its latest check of returned hosts, in seconds. */
  private readonly checkStart: Float64Array;
  /** For each team, the end of its latest check of returned hosts, in seconds. */
  private readonly checkEnd: Float64Array;
  /** The undo log of the arrays that are indexed by instance. */
  private readonly journal: UndoJournal;

  /**
   * `arrived` is called when responders arrive to handle an instance, and `done` when their work on it is
   * complete, so that it can start.
   */
  constructor(
    context: MechanismContext,
    responders: Responders,
    arrived: (instance: number) => void,
    done: (instance: number) => void,
  ) {
    this.context = context;
    this.responders = responders;
    this.arrived = arrived;
    this.done = done;
    const { model, engine } = context;
    const { arrays, timers } = engine;
    const clusters = model.clusters.length;
    this.timer = timers.block(model.instances.length, (instance) => this.endStage(instance));
    this.work = new GuestTaskQueues(context, responders, (instance, until) =>
      this.beginStage(instance, IN_PROGRESS, until),
    );
    this.checkStream = Int32Array.from(responders.teams, ({ name }) => engine.stream(`${name}|host check`));
    this.journal = arrays.journal(model.instances.length);
    this.stage = this.journal.uint8();
    this.incident = this.journal.int32();
    this.isAnnounced = this.journal.uint8();
    this.tasks = arrays.int32(clusters);
    this.checkStart = arrays.float64(responders.teams.length).fill(-Infinity);
    this.checkEnd = arrays.float64(responders.teams.length);
    responders.onArrivalsChanged(() => {
      for (let instance = 0; instance < this.stage.length; instance++)
        if (this.stage[instance] === NOTIFIED) this.awaitArrival(instance, engine.queue.now);
    });
  }

  /**
   * Notifies responders of the loss of `instance`, unless they already know. `incident` is the incident in
   * which it was lost, and `since` is the time in seconds from which the loss could be noticed. If
   * `isPrecaution` is true, the instance may still start without them, so it is not reported as needing them.
   */
  notify(instance: number, incident: number, since: number, isPrecaution: boolean): void {
    if (!isPrecaution) this.announce(instance);
    if (this.stage[instance] !== UNASSIGNED) return;
    this.journal.changing(instance);
    this.incident[instance] = incident;
    this.awaitArrival(instance, since);
  }

  /** Records that responders are working to restart `instance`, from now until it starts. */
  beginWork(instance: number): void {
    this.journal.changing(instance);
    this.stage[instance] = AT_WORK;
    this.tasks[this.context.state.clusterOf(instance)]++;
  }

  /**
   * Returns whether responders have done the `work` that `instance` needs in order to start. If they have
   * not, but are already working on the instance, queues that work. `needsCheck` is true if they must first
   * notice and check a host or storage that has returned.
   */
  haveDone(instance: number, work: number, needsCheck: boolean): boolean {
    if (this.stage[instance] === DONE) return true;
    this.announce(instance);
    const team = this.work.teamOf(instance);
    if (work === START_GUEST_TASK && this.responders.teams[team].isMeasured) return true;
    this.context.events.operatorAwaited(instance);
    if (this.stage[instance] !== AT_WORK) return false;
    if (work === START_GUEST_TASK && needsCheck)
      this.beginStage(instance, CHECKING, this.endOfCheck(instance, team));
    else this.enqueue(instance, work);
    return false;
  }

  /**
   * Discards the work on `instance`, because it has lost its host or storage again. Returns whether any work
   * was under way.
   */
  interrupt(instance: number): boolean {
    if (this.stage[instance] <= AT_WORK) return false;
    this.work.cancel(instance);
    this.context.engine.queue.cancel(this.timer + instance);
    this.journal.changing(instance);
    this.stage[instance] = AT_WORK;
    return true;
  }

  /**
   * Ends the responders' work on `instance`, or cancels the call to them. Call this when the instance is
   * starting, or when the platform will restart it.
   */
  release(instance: number): void {
    if (this.stage[instance] === UNASSIGNED) return;
    this.interrupt(instance);
    if (this.stage[instance] === AT_WORK) this.tasks[this.context.state.clusterOf(instance)]--;
    this.journal.changing(instance);
    this.stage[instance] = UNASSIGNED;
    this.isAnnounced[instance] = 0;
    this.context.engine.queue.cancel(this.timer + instance);
  }

  /**
   * Returns whether `instance` is waiting for responders to arrive, and the `operatorCalled` event has
   * reported that it needs them.
   */
  areOnTheirWayTo(instance: number): boolean {
    return this.stage[instance] === NOTIFIED && this.isAnnounced[instance] === 1;
  }

  /** Returns whether `instance` waits for responders alone, rather than for a host or its storage. */
  areAwaitedBy(instance: number): boolean {
    const stage = this.stage[instance];
    return stage !== UNASSIGNED && stage !== AT_WORK && stage !== DONE;
  }

  areWorkingOn(instance: number): boolean {
    return this.stage[instance] >= AT_WORK;
  }

  /** Returns whether responders have completed their work on `instance`, which now only has to start. */
  haveFinished(instance: number): boolean {
    return this.stage[instance] === DONE;
  }

  areAtWorkIn(cluster: number): boolean {
    return this.tasks[cluster] > 0;
  }

  private announce(instance: number): void {
    if (this.isAnnounced[instance] === 1) return;
    this.journal.changing(instance);
    this.isAnnounced[instance] = 1;
    this.context.events.operatorCalled(instance);
  }

  private awaitArrival(instance: number, since: number): void {
    const time = this.responders.workFrom(this.work.teamOf(instance), this.incident[instance], since);
    this.beginStage(instance, NOTIFIED, time);
  }

  private enqueue(instance: number, work: number): void {
    this.journal.changing(instance);
    this.stage[instance] = QUEUED;
    this.work.add(instance, work);
  }

  /**
   * Returns the time at which `team` finishes checking the host or storage of `instance` after it has come
   * back. Checks that a team begins at the same time share one duration.
   */
  private endOfCheck(instance: number, team: number): number {
    const { model, engine, state } = this.context;
    const cluster = state.clusterOf(instance);
    const start = this.responders.onDutyFrom(team, engine.queue.now);
    if (this.checkStart[team] !== start) {
      const { hostCheck } = model.clusters[cluster].recovery;
      this.checkStart[team] = start;
      this.checkEnd[team] = start + sample(hostCheck, engine.streams, this.checkStream[team]);
    }
    return this.checkEnd[team];
  }

  private beginStage(instance: number, stage: number, until: number): void {
    const { queue } = this.context.engine;
    const { incident } = queue;
    this.journal.changing(instance);
    this.stage[instance] = stage;
    queue.incident = this.incident[instance];
    queue.schedule(this.timer + instance, until);
    queue.incident = incident;
  }

  private endStage(instance: number): void {
    if (this.stage[instance] === NOTIFIED) this.arrived(instance);
    else if (this.stage[instance] === CHECKING) this.enqueue(instance, START_GUEST_TASK);
    else {
      this.journal.changing(instance);
      this.stage[instance] = DONE;
      this.done(instance);
    }
  }
}
