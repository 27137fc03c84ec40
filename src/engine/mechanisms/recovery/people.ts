/**
 * Tracks the instances that responders must start manually. Once responders have arrived for an incident,
 * they work on all instances lost in that incident, and start each instance as soon as possible. Hung guests
 * are reset one at a time.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";
import type { Responders } from "../responders.ts";

/** The states of a manual restart: not requested, responders notified, or responders at work. */
const UNASSIGNED = 0;
const NOTIFIED = 1;
const AT_WORK = 2;

export class People {
  private readonly context: Context;
  private readonly responders: Responders;
  private readonly responseTimer: number;
  private readonly resetTimer: number;
  private readonly resetStream: Int32Array;
  /** For each instance, the state of its manual restart: `UNASSIGNED`, `NOTIFIED` or `AT_WORK`. */
  private readonly task: Uint8Array;
  /** For each cluster, the number of instances that human operators are working to restart. */
  private readonly tasks: Int32Array;
  /** For each cluster, 1 while responders are resetting one of its guests. */
  private readonly areBusy: Uint8Array;

  /**
   * `respond` is called when responders (on-call staff) arrive to handle an instance. Responders reset only
   * one hung guest per cluster at a time. `freed` is called after each reset, because they are then free for
   * the next guest.
   */
  constructor(
    context: Context,
    responders: Responders,
    respond: (instance: number) => void,
    freed: (cluster: number) => void,
  ) {
    this.context = context;
    this.responders = responders;
    const { model, engine } = context;
    const { arrays, timers } = engine;
    const clusters = model.clusters.length;
    this.responseTimer = timers.block(model.instances.length, respond);
    this.resetTimer = timers.block(clusters, (cluster) => {
      this.areBusy[cluster] = 0;
      freed(cluster);
    });
    this.resetStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|reset`));
    this.task = arrays.uint8(model.instances.length);
    this.tasks = arrays.int32(clusters);
    this.areBusy = arrays.uint8(clusters);
  }

  /**
   * Notifies responders that `instance` needs a manual start, unless they already know. `incident` is the
   * incident in which the instance was lost, and `since` is the time in seconds from which the loss could be
   * noticed.
   */
  notify(instance: number, incident: number, since: number): void {
    if (this.task[instance] !== UNASSIGNED) return;
    const { engine, events } = this.context;
    this.task[instance] = NOTIFIED;
    events.operatorCalled(instance);
    const time = this.responders.startFrom(instance, incident, since);
    engine.queue.schedule(this.responseTimer + instance, Math.max(engine.queue.now, time));
  }

  /** Records that human operators are working to restart `instance`, from now until it starts. */
  beginWork(instance: number): void {
    this.task[instance] = AT_WORK;
    this.tasks[this.context.state.clusterOf(instance)]++;
  }

  /**
   * Ends the human operators' work on `instance`, or cancels the call to them, because it is starting or the
   * platform will restart it.
   */
  release(instance: number): void {
    if (this.task[instance] === AT_WORK) this.tasks[this.context.state.clusterOf(instance)]--;
    this.task[instance] = UNASSIGNED;
    this.context.engine.queue.cancel(this.responseTimer + instance);
  }

  /** Returns whether responders have been notified about `instance` but have not arrived yet. */
  areOnTheirWayTo(instance: number): boolean {
    return this.task[instance] === NOTIFIED;
  }

  areWorkingOn(instance: number): boolean {
    return this.task[instance] === AT_WORK;
  }

  areAtWorkIn(cluster: number): boolean {
    return this.tasks[cluster] > 0;
  }

  /** Returns whether responders are resetting a guest of `cluster`, in which case other guests must wait. */
  areBusyIn(cluster: number): boolean {
    return this.areBusy[cluster] === 1;
  }

  /**
   * Starts a manual reset of `instance`, which keeps the cluster's operators busy, and returns its duration
   * in seconds. If the guest failed to start, `stuckBy` is the index of the cause in `startFailures`, whose
   * repair time is used. For a guest that hung while running, it is `NONE`.
   */
  beginReset(instance: number, stuckBy: number): number {
    const { model, state, engine } = this.context;
    const { cluster, startFailures } = state.groupOf(instance);
    const { reset } = model.clusters[cluster].recovery;
    const needed = stuckBy === NONE ? reset : startFailures[stuckBy].repair;
    const duration = sample(needed, engine.streams, this.resetStream[instance]);
    this.areBusy[cluster] = 1;
    engine.queue.schedule(this.resetTimer + cluster, engine.queue.now + duration);
    return duration;
  }
}
