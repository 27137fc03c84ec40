/** Holds the timer that puts an instance back into the restart queue, and counts its failed attempts. */

import type { UndoJournal } from "../../../kernel/journal.ts";
import type { JournaledTimes } from "../../../kernel/times.ts";
import type { MechanismContext } from "../context.ts";
import { drawRetryTime } from "./back-off.ts";

export class StartRetries {
  /** For each instance, the random stream of the delays before its restart. */
  readonly stream: Int32Array;
  private readonly context: MechanismContext;
  private readonly timer: number;
  /** For each instance, the number of start attempts that have failed for lack of storage. */
  private readonly failed: Int32Array;
  /** For each instance, the time of the first start attempt that failed for lack of storage, in seconds. */
  private readonly firstAttempt: JournaledTimes;
  private readonly journal: UndoJournal;

  /** Creates the timers, which call `retry` when they fire. */
  constructor(context: MechanismContext, retry: (instance: number) => void) {
    this.context = context;
    const { model, engine } = context;
    const count = model.instances.length;
    this.timer = engine.timers.block(count, retry);
    this.stream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|retry`));
    this.journal = engine.arrays.journal(count);
    this.failed = this.journal.int32();
    this.firstAttempt = engine.arrays.times(count);
  }

  /** Starts the platform's retry schedule for `instance` from its beginning. */
  reset(instance: number): void {
    this.journal.changing(instance);
    this.failed[instance] = 0;
  }

  schedule(instance: number, time: number): void {
    this.context.engine.queue.schedule(this.timer + instance, time);
  }

  cancel(instance: number): void {
    this.context.engine.queue.cancel(this.timer + instance);
  }

  /**
   * Counts an attempt that has failed for lack of storage, and schedules the next one. Returns false if the
   * platform's schedule has no further attempt.
   */
  scheduleNext(instance: number): boolean {
    const { model, state, engine } = this.context;
    const { recovery } = model.clusters[state.clusterOf(instance)];
    const { now } = engine.queue;
    this.journal.changing(instance);
    const failed = this.failed[instance]++;
    if (failed === 0) this.firstAttempt.set(instance, now);
    const times = { now, first: this.firstAttempt.of(instance) };
    const next = drawRetryTime(recovery, failed + 1, times, engine.streams, this.stream[instance]);
    if (next === Number.POSITIVE_INFINITY) return false;
    this.schedule(instance, Math.max(now, next));
    return true;
  }
}
