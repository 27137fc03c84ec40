import type { Interval } from "../../statistics/interval.ts";

/** The progress of a run, reported after each batch of replications. */
export interface Progress {
  /** The name of the items that `done` counts, if `phase` does not already imply it. */
  readonly counted?: string;
  /**
   * What is being counted: replications that tune importance sampling ("learn"), pilot replications that
   * determine the size of the run ("pilot"), the replications of the run itself ("run"), or the failure
   * combinations of a contingency analysis ("sets").
   */
  readonly phase: "learn" | "pilot" | "run" | "sets";
  /** The number of replications or failure combinations completed in the current `phase`. */
  readonly done: number;
  /**
   * The number of replications or failure combinations planned for the current `phase`. It can grow while the
   * run approaches a target precision.
   */
  readonly of: number;
  /** The wall time since the current `phase` began, in seconds. */
  readonly elapsed: number;
  /**
   * Estimates the availability so far of the first service with an SLO, or else of the first entry point or
   * service. The cost of a call is proportional to `done`.
   */
  readonly current?: () => { readonly service: string; readonly availability: Interval } | undefined;
  /**
   * The expected wall time of this phase, in seconds. A sweep reports it once, after its first
   * replications.
   */
  readonly expected?: number;
  /**
   * A rough forecast of the wall time until the whole command ends, in seconds. It is available from the
   * first replication that tunes importance sampling.
   */
  readonly secondsLeft?: number;
  /** Estimates the share of the whole command that is done, across its phases and designs. */
  readonly overall?: () => number;
  /** Returns the provisional result as short lines, or an empty list if there is no result yet. */
  readonly provisional?: () => readonly string[];
}

/** Returns the seconds that have passed since `start`, a value of `performance.now()` in milliseconds. */
export function secondsSince(start: number): number {
  return (performance.now() - start) / 1000;
}
