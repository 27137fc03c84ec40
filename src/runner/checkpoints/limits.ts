/** Defines the limits of a request that the command line checks without loading the request schema. */

/** The maximum number of design points in a sweep. */
export const POINTS_MAX = 10_000;
