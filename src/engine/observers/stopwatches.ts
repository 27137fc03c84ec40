/** Sums the time that several items, such as hosts, spend in some state during one replication. */

import type { Engine } from "../../kernel/engine.ts";
import type { UndoJournal } from "../../kernel/journal.ts";

/** The start time of a stopwatch that is not running. */
const STOPPED = -1;

/** Returns the current time, or 0 during the default warm-up, so that durations omit that warm-up. */
export function observedNow({ queue }: Engine): number {
  return Math.max(0, queue.now);
}

export class Stopwatches {
  private readonly engine: Engine;
  private readonly since: Float64Array;
  private readonly elapsed: Float64Array;
  private readonly journal: UndoJournal;

  constructor(engine: Engine, count: number) {
    this.engine = engine;
    this.journal = engine.arrays.journal(count);
    this.since = this.journal.float64().fill(STOPPED);
    this.elapsed = engine.arrays.float64(1);
  }

  /** Starts the stopwatch of `item`, unless it is running. */
  start(item: number): void {
    if (this.since[item] === STOPPED) {
      this.journal.changing(item);
      this.since[item] = observedNow(this.engine);
    }
  }

  stop(item: number): void {
    if (this.since[item] === STOPPED) return;
    this.elapsed[0] += observedNow(this.engine) - this.since[item];
    this.journal.changing(item);
    this.since[item] = STOPPED;
  }

  /** Stops all stopwatches and returns their total time, in seconds. */
  stopAll(): number {
    for (let item = 0; item < this.since.length; item++) this.stop(item);
    return this.elapsed[0];
  }
}
