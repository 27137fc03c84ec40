/**
 * Gives the same delay to all hosts of a cluster that fail together. Masakari's monitor finds them in one
 * poll, so their evacuations overlap (masakarimonitors/hostmonitor/host_handler/handle_host.py).
 */
import type { MechanismContext } from "../context.ts";

export class SharedRecoveryDelays {
  private readonly context: MechanismContext;
  /**
   * For each cluster, the time at which its latest shared delay began, in seconds. `delay` holds the length
   * of that delay.
   */
  private readonly beganAt: Float64Array;
  private readonly delay: Float64Array;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    this.beganAt = engine.arrays.float64(model.clusters.length).fill(-Infinity);
    this.delay = engine.arrays.float64(model.clusters.length);
  }

  /**
   * Returns the detection or fencing delay for `host`. Under Masakari, if another host of its cluster began
   * such a delay at the same instant, that delay is reused. Otherwise the result is `drawn`.
   */
  of(host: number, drawn: number): number {
    const { model, engine } = this.context;
    const { cluster } = model.hosts[host];
    if (model.clusters[cluster].recovery.remediation !== "notification") return drawn;
    if (this.beganAt[cluster] !== engine.queue.now) {
      this.beganAt[cluster] = engine.queue.now;
      this.delay[cluster] = drawn;
    }
    return this.delay[cluster];
  }
}
