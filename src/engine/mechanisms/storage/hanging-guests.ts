/**
 * Handles guests whose disk I/O has stalled. A guest tolerates a stall for its disk timeout, and continues
 * when storage returns, or slightly later if the platform has to resume the guest. After the timeout, the
 * guest's file systems are read-only and its processes have died, so only a reset recovers it.
 */
import type { JournaledTimes } from "../../../kernel/times.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import { DiskTimeouts } from "./disk-timeouts.ts";

export class HangingGuests implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly timeouts: DiskTimeouts;
  private readonly resumeTimer: number;
  private readonly resumeStream: Int32Array;
  /** For each instance, the simulated time at which its disk I/O stalled, in seconds. */
  private readonly since: JournaledTimes;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    const count = model.instances.length;
    this.resumeTimer = engine.timers.block(count, (instance) => this.resume(instance));
    this.resumeStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|resume`));
    this.since = engine.arrays.times(count);
    this.timeouts = new DiskTimeouts(context, this.since);
  }

  /**
   * Starts the disk timeout of a running instance whose I/O has stalled. If `hang` is false, cancels the
   * timeout and schedules the guest to resume.
   */
  disksHang(instance: number, hang: boolean): void {
    const { model, state, engine } = this.context;
    const { queue, streams } = engine;
    if (hang) {
      this.since.set(instance, queue.now);
      this.timeouts.start(instance);
      return;
    }
    this.timeouts.cancel(instance);
    if (state.phase[instance] !== INSTANCE_RUNNING) return;
    const { resumedWithin } = model.clusters[state.clusterOf(instance)].recovery;
    if (resumedWithin === 0) return;
    // The longer a guest has been stalled, the less often the platform checks whether it can resume, so the
    // resume delay is at most the length of the stall.
    const maxDelay = Math.min(resumedWithin, queue.now - this.since.of(instance));
    const delay = maxDelay * streams.uniform(this.resumeStream[instance]);
    state.conditionJournal.changing(instance);
    state.isResuming[instance] = 1;
    queue.schedule(this.resumeTimer + instance, queue.now + delay);
  }

  instanceLost(instance: number): void {
    this.context.state.conditionJournal.changing(instance);
    this.context.state.isResuming[instance] = 0;
    this.context.engine.queue.cancel(this.resumeTimer + instance);
  }

  private resume(instance: number): void {
    this.context.state.conditionJournal.changing(instance);
    this.context.state.isResuming[instance] = 0;
    this.context.events.guestResumed(instance);
  }
}
