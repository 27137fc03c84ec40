/** Traces: logs of real outages that the simulation replays. */

/**
 * A log of outages, sorted by start time. It is either replayed as recorded or resampled by a block
 * bootstrap.
 */
export interface OutageTrace {
  readonly name: string;
  /** The cause to which the outages are attributed, as an index into `Model.causes`. */
  readonly cause: number;
  /** The length of the period that the log covers, in seconds. */
  readonly length: number;
  /**
   * The length of the pieces of the outage log that a block bootstrap resamples at random, in seconds.
   * Infinity means that the log is replayed as recorded.
   */
  readonly block: number;
  /** The start of each outage, in seconds from the beginning of the log. */
  readonly starts: Float64Array;
  /** The duration of each outage, in seconds. */
  readonly durations: Float64Array;
  /** The failure process that each outage triggers, as an index into `Model.processes`. */
  readonly processes: Int32Array;
}
