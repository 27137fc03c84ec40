/**
 * Defines limits on what a job may request. They are kept apart from the request schema so that the command
 * line can check them without loading it.
 */

/** The maximum number of designs (combinations of parameter values) in a sweep. */
export const SWEEP_DESIGNS_MAX = 10_000;
