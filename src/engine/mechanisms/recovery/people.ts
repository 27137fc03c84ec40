/**
 * People, and the instances they are to start. Once they are there for an incident they are at work for all that it took, and act as
 * soon as acting can help. What hangs they look at one after the other.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";
import type { Responders } from "../responders.ts";

/** What people have to do with an instance. */
const NOTHING = 0;
const TOLD = 1;
const AT_WORK = 2;

export class People {
  private readonly context: Context;
  private readonly responders: Responders;
  private readonly responseTimer: number;
  private readonly lookTimer: number;
  private readonly lookStream: Int32Array;
  /** By instance: NOTHING, TOLD or AT_WORK. By cluster: at how many instances they are, and 1 while they look at one. */
  private readonly task: Uint8Array;
  private readonly tasks: Int32Array;
  private readonly areBusy: Uint8Array;

  /** `respond` is called when somebody is there for an instance, `freed` when they have looked at one of a cluster. */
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
    this.lookTimer = timers.block(clusters, (cluster) => {
      this.areBusy[cluster] = 0;
      freed(cluster);
    });
    this.lookStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|reset`));
    this.task = arrays.uint8(model.instances.length);
    this.tasks = arrays.int32(clusters);
    this.areBusy = arrays.uint8(clusters);
  }

  /**
   * An instance does not come back by itself; it was lost in an incident that could be noticed from the time `since` on, s. Who was
   * told of it already is not told again.
   */
  tell(instance: number, incident: number, since: number): void {
    if (this.task[instance] !== NOTHING) return;
    const { engine, events } = this.context;
    this.task[instance] = TOLD;
    events.operatorCalled(instance);
    const time = this.responders.startFrom(instance, incident, since);
    engine.queue.schedule(this.responseTimer + instance, Math.max(engine.queue.now, time));
  }

  /** Somebody is at it from now on, until it starts. */
  takeUp(instance: number): void {
    this.task[instance] = AT_WORK;
    this.tasks[this.context.state.clusterOf(instance)]++;
  }

  /** It starts, or is left to others. */
  drop(instance: number): void {
    if (this.task[instance] === AT_WORK) this.tasks[this.context.state.clusterOf(instance)]--;
    this.task[instance] = NOTHING;
    this.context.engine.queue.cancel(this.responseTimer + instance);
  }

  /** Whether they know of it and are not there yet. */
  areOnTheirWayTo(instance: number): boolean {
    return this.task[instance] === TOLD;
  }

  areAt(instance: number): boolean {
    return this.task[instance] === AT_WORK;
  }

  areAtWorkIn(cluster: number): boolean {
    return this.tasks[cluster] > 0;
  }

  /** Whether they look at an instance of a cluster, so that others have to wait. */
  areBusyIn(cluster: number): boolean {
    return this.areBusy[cluster] === 1;
  }

  /**
   * They look at an instance, and at no other of its cluster meanwhile; returns for how long, s. What hangs is reset; a start that
   * got stuck, by one of its start failures or NONE, takes longer.
   */
  lookAt(instance: number, stuckBy: number): number {
    const { model, state, engine } = this.context;
    const { cluster, startFailures } = state.groupOf(instance);
    const { reset } = model.clusters[cluster].recovery;
    const needed = stuckBy === NONE ? reset : startFailures[stuckBy].repair;
    const duration = sample(needed, engine.streams, this.lookStream[instance]);
    this.areBusy[cluster] = 1;
    engine.queue.schedule(this.lookTimer + cluster, engine.queue.now + duration);
    return duration;
  }
}
