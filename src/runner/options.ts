import type { Method } from "./method.ts";
import type { Progress } from "./pool/progress.ts";
import type { PrecisionGoal } from "./precision.ts";

export interface RunOptions {
  readonly seed: string;
  /** A number of replications, or the precision that decides it; all services are known well unless told. */
  readonly replications?: number | PrecisionGoal;
  /** Whether what is rare is made to fail in branches off the histories, as it is unless told, or left as it comes. */
  readonly method?: Method;
  /** Two-sided confidence of all intervals, 0..1. */
  readonly confidence: number;
  readonly workers: number;
  /** Where the run goes: a new or empty folder, or one with an earlier run; without one nothing is written. */
  readonly folder?: string;
  /** Write one row per live migration too. */
  readonly migrations: boolean;
  /** Version of quorate, for run.json and the tables. */
  readonly version: string;
  /** Replications per task; found by measuring unless told. Results do not depend on it. */
  readonly batchSize?: number;
  /** Stops the run; what is finished is written as a valid, shorter run. */
  readonly signal?: AbortSignal;
  /** The result in the folder counts as done, if it is of the same, and is replaced only by a complete one that has as much or more. */
  readonly resumes?: boolean;
  readonly onProgress?: (progress: Progress) => void;
}

/** Of several designs that are run together. */
export interface RunsOptions extends Omit<RunOptions, "onProgress"> {
  /** Told with the place of the design that it is about. */
  readonly onProgress?: (progress: Progress, design: number) => void;
}
