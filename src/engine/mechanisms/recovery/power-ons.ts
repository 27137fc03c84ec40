/**
 * Power-ons under way. Before it is powered on at another host an instance is handled for some time (evacuated, attached), only so
 * many at once at one host, and of one lost host.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";

export class PowerOns {
  private readonly context: Context;
  private readonly timer: number;
  private readonly stream: Int32Array;
  /** By instance being handled: the host it is to run on, or NONE, and the one it was lost with, or NONE. */
  private readonly to: Int32Array;
  private readonly from: Int32Array;
  /** By host: instances being handled that start there, and that were lost with it. */
  private readonly countTo: Int32Array;
  private readonly countFrom: Int32Array;

  /** `done` is called when an instance is handled no more: the next one may be. */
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
  /** Whether a host has room for one more power-on; `mayLeave` the same for the host an instance was lost with. */
  mayBeginAt(host: number): boolean {
    const { clusters, hosts } = this.context.model;
    return this.countTo[host] < clusters[hosts[host].cluster].recovery.concurrencyPerHost;
  }

  mayLeave(lostOn: number): boolean {
    const { clusters, hosts } = this.context.model;
    if (lostOn === NONE) return true;
    return this.countFrom[lostOn] < clusters[hosts[lostOn].cluster].recovery.concurrencyPerLostHost;
  }

  /** Takes an instance up; returns the time until it is powered on, s. */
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

  /** Powered on, or lost again before that; false if it was not being handled. */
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
