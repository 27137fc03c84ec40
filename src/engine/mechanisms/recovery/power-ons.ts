/**
 * Limits concurrent restarts. Before an instance is powered on, the platform spends a handling time preparing
 * the restart, for example to evacuate the instance and attach its disks. Meanwhile the instance occupies one
 * restart slot at its target host and one at the failed host that it came from.
 */

import { sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";

export class RestartLimiter {
  private readonly context: MechanismContext;
  private readonly timer: number;
  private readonly stream: Int32Array;
  /**
   * For each instance whose restart the platform is preparing, the target host, or `NONE` for other
   * instances.
   */
  private readonly to: Int32Array;
  /**
   * For each instance whose restart the platform is preparing, the failed host that it came from, or `NONE`.
   */
  private readonly from: Int32Array;
  /** For each host, the number of restarts in preparation that have it as their target. */
  private readonly countTo: Int32Array;
  /**
   * For each failed host, the number of restarts from it that are under way. A restart counts while the
   * platform prepares it, for example by attaching disks, until the instance is powered on.
   */
  private readonly countFrom: Int32Array;
  /** The undo log of `to` and `from`. */
  private readonly journal: UndoJournal;

  /**
   * Creates the limiter of concurrent restarts. It calls `done` whenever the preparation of a restart ends,
   * so that another restart can begin.
   */
  constructor(context: MechanismContext, done: (cluster: number) => void) {
    this.context = context;
    const { model, engine, state } = context;
    const instances = model.instances.length;
    this.timer = engine.timers.block(instances, (instance) => {
      this.end(instance);
      done(state.clusterOf(instance));
    });
    this.stream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|handling`));
    this.journal = engine.arrays.journal(instances);
    this.to = this.journal.int32().fill(NONE);
    this.from = this.journal.int32().fill(NONE);
    this.countTo = engine.arrays.int32(model.hosts.length);
    this.countFrom = engine.arrays.int32(model.hosts.length);
  }
  /**
   * Returns whether `host` is below its limit of concurrent restarts, so that another instance can begin
   * restarting on it.
   */
  mayBeginAt(host: number): boolean {
    const { clusters, hosts } = this.context.model;
    return this.countTo[host] < clusters[hosts[host].cluster].recovery.concurrencyPerHost;
  }

  /**
   * Returns whether another instance from the failed host `lostOn` may begin to restart, given the limit on
   * concurrent restarts per failed host.
   */
  mayLeave(lostOn: number): boolean {
    const { clusters, hosts } = this.context.model;
    if (lostOn === NONE) return true;
    return this.countFrom[lostOn] < clusters[hosts[lostOn].cluster].recovery.concurrencyPerLostHost;
  }

  /**
   * Starts preparing the restart of `instance` on `host`, and returns the time until the instance is powered
   * on, in seconds.
   */
  begin(instance: number, host: number, lostOn: number): number {
    const { model, engine } = this.context;
    const { handling } = model.clusters[model.hosts[host].cluster].recovery;
    const duration = sample(handling, engine.streams, this.stream[instance]);
    if (duration === 0) return 0;
    this.journal.changing(instance);
    this.to[instance] = host;
    this.from[instance] = lostOn;
    this.countTo[host]++;
    if (lostOn !== NONE) this.countFrom[lostOn]++;
    engine.queue.schedule(this.timer + instance, engine.queue.now + duration);
    return duration;
  }

  /**
   * Stops counting `instance` toward the per-host limits on concurrent restarts, because it has been powered
   * on or has failed again. Returns false if it was not being counted.
   */
  end(instance: number): boolean {
    const to = this.to[instance];
    if (to === NONE) return false;
    const from = this.from[instance];
    this.context.engine.queue.cancel(this.timer + instance);
    this.journal.changing(instance);
    this.to[instance] = NONE;
    this.countTo[to]--;
    if (from !== NONE) this.countFrom[from]--;
    return true;
  }
}
