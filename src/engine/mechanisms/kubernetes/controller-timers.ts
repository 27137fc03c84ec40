/**
 * Timers for anything that acts through the Kubernetes API. A timer that falls due while its cluster's API
 * server or controllers are down is held, and fires as soon as they are back.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";

/** Tracks whether each cluster's control plane can act, and creates the timers that depend on that. */
export class ControlPlaneTracker {
  private readonly context: MechanismContext;
  private readonly isWatching: (cluster: number) => boolean;
  private readonly blocks: ControllerTimers[] = [];

  /** `isWatching` tells whether a cluster's controllers hold their leader lease. */
  constructor(context: MechanismContext, isWatching: (cluster: number) => boolean) {
    this.context = context;
    this.isWatching = isWatching;
  }

  /** Returns whether the API server of `cluster` is up and its controllers are running. */
  isActing(cluster: number): boolean {
    return this.context.state.isManaged(cluster) && this.isWatching(cluster);
  }

  /** Registers `count` timers. `clusterOf` returns the cluster whose control plane a timer needs. */
  timers(
    count: number,
    clusterOf: (index: number) => number,
    handler: (index: number) => void,
  ): ControllerTimers {
    const block = new ControllerTimers(this.context, count, handler, (i) => this.isActing(clusterOf(i)));
    this.blocks.push(block);
    return block;
  }

  /** Registers one timer for each host of the model. */
  hostTimers(handler: (host: number) => void): ControllerTimers {
    const { hosts } = this.context.model;
    return this.timers(hosts.length, (host) => hosts[host].cluster, handler);
  }

  /** Registers one timer for each instance of the model. */
  instanceTimers(handler: (instance: number) => void): ControllerTimers {
    const { model, state } = this.context;
    return this.timers(model.instances.length, (instance) => state.clusterOf(instance), handler);
  }

  /** Registers one timer for each instance group of the model. */
  groupTimers(handler: (group: number) => void): ControllerTimers {
    const { groups } = this.context.model;
    return this.timers(groups.length, (group) => groups[group].cluster, handler);
  }

  /** Fires the held timers of every control plane that can act again. */
  resume(): void {
    for (const block of this.blocks) block.resume();
  }
}

/**
 * A block of timers that fire only while their cluster's control plane can act. A timer that falls due during
 * an outage is held until the control plane is back.
 */
export class ControllerTimers {
  private readonly context: MechanismContext;
  private readonly first: number;
  private readonly mayFire: (index: number) => boolean;
  private readonly held: BitSet;
  /** For each held timer, the incident that its event belongs to. */
  private readonly incident: Int32Array;

  constructor(
    context: MechanismContext,
    count: number,
    handler: (index: number) => void,
    mayFire: (index: number) => boolean,
  ) {
    this.context = context;
    this.mayFire = mayFire;
    const { engine } = context;
    this.held = new BitSet(count, (length) => engine.arrays.int32(length));
    this.incident = engine.arrays.int32(count);
    this.first = engine.timers.block(count, (index) => {
      if (mayFire(index)) handler(index);
      else {
        this.held.set(index, true);
        this.incident[index] = engine.queue.incident;
      }
    });
  }

  /** Schedules a timer for `time`, in seconds, as part of `incident`. A time of Infinity cancels it. */
  schedule(index: number, time: number, incident = this.context.engine.queue.incident): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    this.held.set(index, false);
    queue.incident = incident;
    queue.schedule(this.first + index, time);
    queue.incident = current;
  }

  /** Schedules a timer after the other events of this instant, unless it is already pending. */
  wake(index: number): void {
    if (!this.isPending(index)) this.schedule(index, this.context.engine.queue.now);
  }

  cancel(index: number): void {
    this.held.set(index, false);
    this.context.engine.queue.cancel(this.first + index);
  }

  /** Returns whether a timer is scheduled or held. */
  isPending(index: number): boolean {
    return this.context.engine.queue.isPending(this.first + index) || this.held.has(index);
  }

  /** Fires the held timers whose control plane can act again. */
  resume(): void {
    if (this.held.count === 0) return;
    const { now } = this.context.engine.queue;
    for (let index = this.held.next(0); index !== NONE; index = this.held.next(index + 1))
      if (this.mayFire(index)) this.schedule(index, now, this.incident[index]);
  }
}
