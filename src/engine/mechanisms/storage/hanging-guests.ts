/**
 * Guests whose disks stand still. Each bears that for its disk timeout, and goes on when the disks are back, or a little later,
 * when its platform resumes it. Past the timeout its file systems are read-only and its processes gone: it is as good as lost, and
 * nothing but a reset helps.
 */
import type { Times } from "../../../kernel/times.ts";
import { RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";

export class HangingGuests {
  private readonly context: Context;
  private readonly giveUpTimer: number;
  private readonly resumeTimer: number;
  private readonly resumeStream: Int32Array;
  /** By instance: since when its disks stand still, s. */
  private readonly since: Times;

  constructor(context: Context) {
    this.context = context;
    const { model, engine, events } = context;
    const count = model.instances.length;
    this.giveUpTimer = engine.timers.block(count, (instance) => events.guestHung(instance));
    this.resumeTimer = engine.timers.block(count, (instance) => this.resume(instance));
    this.resumeStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|resume`));
    this.since = engine.arrays.times(count);
  }

  /** The disks of a running instance stand still, or do so no more. */
  disksHang(instance: number, hang: boolean): void {
    const { model, state, engine } = this.context;
    const { queue, streams } = engine;
    const { cluster, diskTimeout = model.clusters[cluster].recovery.diskTimeout } = state.groupOf(instance);
    if (hang) {
      this.since.set(instance, queue.now);
      if (diskTimeout < Number.POSITIVE_INFINITY)
        queue.schedule(this.giveUpTimer + instance, queue.now + diskTimeout);
      return;
    }
    queue.cancel(this.giveUpTimer + instance);
    if (state.phase[instance] !== RUNNING) return;
    const { resumedWithin } = model.clusters[cluster].recovery;
    if (resumedWithin === 0) return;
    // Whoever resumes it looks the less often the longer it has hung.
    const most = Math.min(resumedWithin, queue.now - this.since.of(instance));
    const delay = most * streams.uniform(this.resumeStream[instance]);
    state.isResuming[instance] = 1;
    queue.schedule(this.resumeTimer + instance, queue.now + delay);
  }

  instanceLost(instance: number): void {
    this.context.state.isResuming[instance] = 0;
    this.context.engine.queue.cancel(this.resumeTimer + instance);
  }

  private resume(instance: number): void {
    this.context.state.isResuming[instance] = 0;
    this.context.events.guestResumed(instance);
  }
}
