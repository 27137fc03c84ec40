/**
 * Replays logs of real outages, either as recorded or resampled by a circular block bootstrap (Politis and
 * Romano, "A circular block-resampling procedure for stationary data", 1992). The bootstrap divides simulated
 * time into blocks, and fills each from a uniformly random position in the log, wrapping around at its end.
 * An outage belongs to the block in which it starts, and keeps its recorded duration.
 *
 * Outages that start at the same instant form one incident.
 */
import type { OutageTrace } from "../../../model/traces.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Failures } from "./failures.ts";

export class OutageLogReplay implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly outageTimer: number;
  private readonly blockTimer: number;
  private readonly streams: Int32Array;
  /** For each recorded outage log that is being replayed, the index of the next outage to inject. */
  private readonly next: Int32Array;
  /**
   * For each replayed outage log, the offset in seconds that converts a time in the log to simulated time. It
   * changes whenever resampling jumps to a new random position in the log.
   */
  private readonly origin: Float64Array;

  constructor(context: MechanismContext, failures: Failures) {
    this.context = context;
    this.failures = failures;
    const { model, engine } = context;
    const count = model.traces.length;
    this.outageTimer = engine.timers.initiatingEvents(count, (trace) => this.injectOutages(trace));
    this.blockTimer = engine.timers.block(count, (trace) => this.beginBlock(trace));
    this.streams = Int32Array.from(model.traces, ({ name }) => engine.stream(`${name}|trace`));
    this.next = engine.arrays.int32(count);
    this.origin = engine.arrays.float64(count);
  }

  start(): void {
    this.context.model.traces.forEach(({ block }, trace) => {
      if (block < Infinity) {
        this.beginBlock(trace);
        return;
      }
      this.next[trace] = 0;
      this.origin[trace] = 0;
      this.schedule(trace);
    });
  }

  /** Begins a new block of each resampled log. */
  redrawBlocks(): void {
    for (const [trace, { block }] of this.context.model.traces.entries())
      if (block < Infinity) this.beginBlock(trace);
  }

  /**
   * Starts replaying a fixed-length stretch of the outage log `trace` from a uniformly random position (block
   * bootstrap).
   */
  private beginBlock(trace: number): void {
    const { model, engine } = this.context;
    const { length, block, starts } = model.traces[trace];
    const { queue, streams } = engine;
    const from = streams.uniform(this.streams[trace]) * length;
    this.origin[trace] = queue.now - from;
    this.next[trace] = firstFrom(starts, from);
    // Schedule the end of this stretch of the log before scheduling its first outage. Simultaneous timers
    // fire in the order they were scheduled, so an outage that starts exactly at the end is not replayed.
    queue.schedule(this.blockTimer + trace, queue.now + block);
    this.schedule(trace);
  }

  /**
   * Sets the outage timer of the log `trace` to the start of its next outage. With resampling, the current
   * block may end before then. `beginBlock` then starts a new block and calls this method again, which
   * overwrites the timer.
   */
  private schedule(trace: number): void {
    const { model, engine } = this.context;
    const { starts, length, block } = model.traces[trace];
    const isCircular = block < Infinity;
    if (this.next[trace] === starts.length) {
      if (!isCircular) return;
      this.next[trace] = 0;
      this.origin[trace] += length;
    }
    const { queue } = engine;
    // Rounding errors in the trace's time offset (`origin`) must not move the outage into the past.
    const time = Math.max(queue.now, this.origin[trace] + starts[this.next[trace]]);
    queue.schedule(this.outageTimer + trace, time);
  }

  /** Injects all outages of `trace` that start at this instant, as one incident. */
  private injectOutages(trace: number): void {
    const { model, parts, events } = this.context;
    const { cause, starts, durations, processes } = model.traces[trace];
    events.incidentOpened(cause, parts.ownerOf(model.processes[processes[this.next[trace]]]));
    const start = starts[this.next[trace]];
    while (this.next[trace] < starts.length && starts[this.next[trace]] === start) {
      const outage = this.next[trace]++;
      this.failures.injectFor(processes[outage], durations[outage]);
    }
    this.schedule(trace);
  }
}

/** Returns the index of the first of the ascending `times` that is at least `from`, by binary search. */
function firstFrom(times: OutageTrace["starts"], from: number): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle] < from) low = middle + 1;
    else high = middle;
  }
  return low;
}
