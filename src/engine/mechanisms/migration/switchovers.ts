/**
 * Simulates the interruption at the end of a live migration: the guest's pause, followed by a network gap
 * until traffic reaches the target host. The instance counts as unavailable if their total length satisfies
 * `isNoticeablePause`.
 */

import { mean, sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { JournaledTimes } from "../../../kernel/times.ts";
import { isNoticeablePause } from "../../../model/effects.ts";
import type { MechanismContext } from "../context.ts";

export class MigrationSwitchovers {
  private readonly context: MechanismContext;
  private readonly gapTimer: number;
  /**
   * For each cluster, the random stream that draws the length of the network gap after a switchover, or
   * `NONE` if the cluster has no such gap.
   */
  private readonly gapStream: Int32Array;
  /** For each instance, the network gap of its current or most recent switchover, in seconds. */
  private readonly gap: JournaledTimes;
  /** For each instance, 1 if its current or most recent switchover has made it unavailable. */
  private readonly isCounted: Uint8Array;
  private readonly journal: UndoJournal;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    const count = model.instances.length;
    this.gapTimer = engine.timers.block(count, (instance) => this.setPaused(instance, 0));
    this.gapStream = Int32Array.from(model.clusters, ({ name, migration }) =>
      mean(migration.networkGap) > 0 ? engine.stream(`${name}|network gap`) : NONE,
    );
    this.gap = engine.arrays.times(count, 0);
    this.journal = engine.arrays.journal(count);
    this.isCounted = this.journal.uint8();
  }

  /** Begins a switchover that is expected to pause the guest for `pause` seconds. */
  begin(instance: number, pause: number): void {
    const { model, state, engine } = this.context;
    const cluster = state.clusterOf(instance);
    const stream = this.gapStream[cluster];
    const { networkGap } = model.clusters[cluster].migration;
    const gap = stream === NONE ? 0 : sample(networkGap, engine.streams, stream);
    const isCounted = isNoticeablePause(pause + gap) || state.paused[instance] === 1;
    engine.queue.cancel(this.gapTimer + instance);
    this.gap.set(instance, gap);
    this.journal.changing(instance);
    this.isCounted[instance] = isCounted ? 1 : 0;
    if (isCounted) this.setPaused(instance, 1);
  }

  /** Resumes the guest on the target host, where it becomes reachable after the network gap. */
  complete(instance: number): void {
    const { state, engine } = this.context;
    if (state.paused[instance] === 0) return;
    const gap = this.gap.of(instance);
    if (gap > 0) engine.queue.schedule(this.gapTimer + instance, engine.queue.now + gap);
    else this.setPaused(instance, 0);
  }

  /** Ends the pause or network gap of `instance` at once, because its migration failed or it has stopped. */
  abort(instance: number): void {
    if (this.context.state.paused[instance] === 0) return;
    this.context.engine.queue.cancel(this.gapTimer + instance);
    this.setPaused(instance, 0);
  }

  /**
   * Returns the length, in seconds, of a switchover's interruption: the guest's `pause`, which has just
   * ended, plus the network gap. Returns 0 if the interruption counts as downtime, because quorum groups have
   * then already reacted to it.
   */
  uncountedSeconds(instance: number, pause: number): number {
    return this.isCounted[instance] === 1 ? 0 : pause + this.gap.of(instance);
  }

  /** Returns the network gap of the latest switchover of `instance`, in seconds. */
  gapOf(instance: number): number {
    return this.gap.of(instance);
  }

  private setPaused(instance: number, paused: 0 | 1): void {
    const { state, events } = this.context;
    if (state.paused[instance] === paused) return;
    state.conditionJournal.changing(instance);
    state.paused[instance] = paused;
    events.instancePaused(instance);
  }
}
