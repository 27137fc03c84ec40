/**
 * Limits concurrent restarts. Before an instance is powered on, the platform spends a handling time on it,
 * for example to evacuate it and attach its disks. Meanwhile it occupies one slot at its target host and one
 * at the host that it was lost with.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";

export class PowerOns {
  private readonly context: Context;
  private readonly timer: number;
  private readonly stream: Int32Array;
  /** For each instance that is being handled, its target host, or `NONE` for other instances. */
  private readonly to: Int32Array;
  /** For each instance that is being handled, the host that it was lost with, or `NONE`. */
  private readonly from: Int32Array;
  /** For each host, the number of instances being handled that will start on it. */
  private readonly countTo: Int32Array;
  /** For each host, the number of instances being handled that were lost with it. */
  private readonly countFrom: Int32Array;

  /**
   * Creates the limiter, which calls `done` whenever the handling of an instance ends and frees its slots.
   */
  constructor(context: Context, done: (cluster: number) => void) {
    this.context = context;
    const { model, engine, state } = context;
    const instances = model.instances.length;
    this.timer = engine.timers.block(instances, (instance) => {
      this.end(instance);
      done(state.clusterOf(instance));
    });
    this.stream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|handling`));
    this.to = engine.arrays.int32(instances).fill(NONE);
    this.from = engine.arrays.int32(instances).fill(NONE);
    this.countTo = engine.arrays.int32(model.hosts.length);
    this.countFrom = engine.arrays.int32(model.hosts.length);
  }
  /** Returns whether `host` has a free slot for another restart onto it. */
  mayBeginAt(host: number): boolean {
    const { clusters, hosts } = this.context.model;
    return this.countTo[host] < clusters[hosts[host].cluster].recovery.concurrencyPerHost;
  }

  /** Returns whether the failed host `lostOn` has a free slot for another restart of one of its instances. */
  mayLeave(lostOn: number): boolean {
    const { clusters, hosts } = this.context.model;
    if (lostOn === NONE) return true;
    return this.countFrom[lostOn] < clusters[hosts[lostOn].cluster].recovery.concurrencyPerLostHost;
  }

  /**
   * Starts handling `instance` for a restart on `host`, and returns the time until it is powered on, in
   * seconds.
   */
  begin(instance: number, host: number, lostOn: number): number {
    const { model, engine } = this.context;
    const { handling } = model.clusters[model.hosts[host].cluster].recovery;
    const duration = sample(handling, engine.streams, this.stream[instance]);
    if (duration === 0) return 0;
    this.to[instance] = host;
    this.from[instance] = lostOn;
    this.countTo[host]++;
    if (lostOn !== NONE) this.countFrom[lostOn]++;
    engine.queue.schedule(this.timer + instance, engine.queue.now + duration);
    return duration;
  }

  /** Frees the slots of an instance that has been powered on or lost again. Returns false if it held none. */
  end(instance: number): boolean {
    const to = this.to[instance];
    if (to === NONE) return false;
    const from = this.from[instance];
    this.context.engine.queue.cancel(this.timer + instance);
    this.to[instance] = NONE;
    this.countTo[to]--;
    if (from !== NONE) this.countFrom[from]--;
    return true;
  }
}
