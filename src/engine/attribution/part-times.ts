/**
 * Measures how long each component was itself failed, from failure to repair, even if its dependents recover
 * later. Some failures are blamed on a common cause (one event that fails several components), or on a whole
 * cluster, as after a defective rollout. The common cause or cluster counts as failed while any of those
 * failures lasts. Only time between the warm-up and the end of the replication counts. With importance
 * sampling, each duration is multiplied by the likelihood ratio at the time of the repair.
 */

import type { Engine } from "../../kernel/engine.ts";
import type { UndoJournal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import type { JournaledTimes } from "../../kernel/times.ts";
import { allComponentNames } from "../../model/parts.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { CurrentSamplePath } from "../state/path.ts";

/** Measures how long each component was itself failed, from failure to repair. */
export class ComponentFailedTimeTracker {
  private readonly engine: Engine;
  private readonly warmUp: number;
  private readonly path: CurrentSamplePath;
  /** The number of active failures of each component. */
  private readonly activeFailures: Int32Array;
  /**
   * For each failed component, the time in seconds since which it has continuously had at least one active
   * failure.
   */
  private readonly since: JournaledTimes;
  /**
   * The total time that each component has spent failed, in seconds, excluding any ongoing failure. Under
   * importance sampling, the time is weighted by the likelihood ratio.
   */
  private readonly time: Float64Array;
  private readonly journal: UndoJournal;

  constructor({ model, engine, path }: MechanismContext) {
    this.engine = engine;
    this.warmUp = model.warmUp;
    const parts = allComponentNames(model).length;
    this.journal = engine.arrays.journal(parts);
    this.activeFailures = this.journal.int32();
    this.since = engine.arrays.times(parts);
    this.time = engine.counts.float64(parts);
    this.path = path;
  }

  /** Adds one active failure to the component `part`. Does nothing if `part` is -1. */
  beginFailure(part: number): void {
    if (part === NONE) return;
    this.journal.changing(part);
    if (this.activeFailures[part]++ === 0) this.since.set(part, this.engine.queue.now);
  }

  endFailure(part: number): void {
    if (part === NONE) return;
    this.journal.changing(part);
    if (--this.activeFailures[part] === 0)
      this.time[part] += this.path.weightIn(this.path.homeOf(part)) * this.observedFailureTime(part);
  }

  isFailed(part: number): boolean {
    return this.activeFailures[part] > 0;
  }

  /** Ends all active failures at the simulation horizon, so that their time is counted. */
  cutOff(): void {
    for (let part = 0; part < this.activeFailures.length; part++) {
      if (this.activeFailures[part] === 0) continue;
      this.journal.changing(part);
      this.activeFailures[part] = 1;
      this.endFailure(part);
    }
  }

  /**
   * Returns the total seconds after the warm-up for which the component `part` was failed. An ongoing failure
   * is included only after `cutOff`.
   */
  failedTime(part: number): number {
    return this.time[part];
  }

  private observedFailureTime(part: number): number {
    const from = Math.max(this.since.of(part), this.warmUp);
    return Math.max(0, this.engine.queue.now - from);
  }
}
