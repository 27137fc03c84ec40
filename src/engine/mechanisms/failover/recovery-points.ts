/**
 * Tracks how old each copy of some data is. A copy receives writes while its replication stream runs. A
 * restarted stream delivers its backlog with the next write. There are three modes:
 * - A synchronous stream is never behind.
 * - A lagging stream is behind by its lag.
 * - A periodic stream delivers at fixed intervals, with a random phase in each simulated history.
 */
import { sample } from "../../../kernel/distributions.ts";
import type { Engine } from "../../../kernel/engine.ts";
import type { DataReplicationMode } from "../../../model/service-data.ts";

/** The name and the replication mode of one copy of some data. */
export interface DataCopySpec {
  /** A name that is unique in the model, from which the copy's random numbers are derived. */
  readonly name: string;
  readonly replication: DataReplicationMode;
}

/** The value of `since` for a copy whose replication stream is not running. */
const STOPPED = Infinity;

export class RecoveryPointTracker {
  private readonly engine: Engine;
  private readonly specs: readonly DataCopySpec[];
  private readonly streams: Int32Array;
  /** For each copy, the time at which its replication stream started, in seconds, or `STOPPED`. */
  private readonly since: Float64Array;
  /**
   * For each copy, the time of the newest write that the copy held when its replication stream last stopped
   * (its recovery point), in seconds.
   */
  private readonly point: Float64Array;
  /** For each copy, the time at which its stream last stopped, in seconds. */
  private readonly stopped: Float64Array;
  /**
   * For each periodic copy, the offset of its transfer schedule, in seconds. Transfers occur at this time
   * plus multiples of the interval.
   */
  private readonly phase: Float64Array;

  constructor(engine: Engine, specs: readonly DataCopySpec[]) {
    this.engine = engine;
    this.specs = specs;
    this.streams = Int32Array.from(specs, ({ name }) => engine.stream(`${name}|replication`));
    this.since = engine.arrays.float64(specs.length).fill(-Infinity);
    this.point = engine.arrays.float64(specs.length).fill(engine.start);
    this.stopped = engine.arrays.float64(specs.length).fill(engine.start);
    this.phase = engine.arrays.float64(specs.length);
  }

  /**
   * Draws a random offset for the schedule of each periodic transfer. All replication streams count as
   * running since before time 0.
   */
  start(): void {
    this.specs.forEach(({ replication }, copy) => {
      if (replication.mode === "periodic")
        this.phase[copy] = replication.every * this.engine.streams.uniform(this.streams[copy]);
    });
  }

  isRunning(copy: number): boolean {
    return this.since[copy] !== STOPPED;
  }

  /** Starts or stops the replication stream to `copy`. */
  setRunning(copy: number, isRunning: boolean): void {
    if (isRunning === this.isRunning(copy)) return;
    const { now } = this.engine.queue;
    if (!isRunning) {
      this.point[copy] = this.pointOf(copy);
      this.stopped[copy] = now;
    }
    this.since[copy] = isRunning ? now : STOPPED;
  }

  /** Records that `copy` holds every write up to the current time. Its replication stream must be stopped. */
  markCurrent(copy: number): void {
    this.point[copy] = this.stopped[copy] = this.engine.queue.now;
  }

  /**
   * Returns the time, in seconds, at which the replication stream of `copy` stopped, or the current time if
   * the stream is still running.
   */
  ranUntil(copy: number): number {
    return this.isRunning(copy) ? this.engine.queue.now : this.stopped[copy];
  }

  /** Returns the time of the last write that `copy` has, in seconds. */
  pointOf(copy: number): number {
    if (!this.isRunning(copy)) return this.point[copy];
    const delivered = this.lastDelivery(copy);
    return delivered >= this.since[copy] ? delivered : this.point[copy];
  }

  /** Returns whether `copy` has missed a periodic transfer and still waits for the next one. */
  isOverdue(copy: number): boolean {
    return this.specs[copy].replication.mode === "periodic" && this.pointOf(copy) < this.lastDelivery(copy);
  }

  /**
   * Returns the time, in seconds, of the last write that `copy` would have received if its replication had
   * never been interrupted.
   */
  private lastDelivery(copy: number): number {
    const { queue, streams } = this.engine;
    const { replication } = this.specs[copy];
    if (replication.mode === "synchronous") return queue.now;
    if (replication.mode === "lagging")
      return queue.now - sample(replication.lag, streams, this.streams[copy]);
    const phase = this.phase[copy];
    return phase + Math.floor((queue.now - phase) / replication.every) * replication.every;
  }
}
