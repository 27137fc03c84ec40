/** The minimum number of replications in a pilot run. */
const pilotReplicationsMin = 30;
/** The minimum number of pilot replications with a nonzero result, such as some downtime. */
const pilotNonZeroMin = 10;

/**
 * The maximum ratio of replications in the main run to replications in its pilot. A longer run needs a larger
 * pilot.
 */
const runPerPilotMax = 10;

/**
 * The initial number of pilot replications. A pilot grows only by doubling, so its possible sizes are 64,
 * 128, 256 and so on.
 */
const pilotSizeFirst = 64;

/**
 * Returns whether a pilot (a short preliminary run) is large enough to plan the length of the main run.
 * `pilot` holds one value per replication, such as its downtime. There are three conditions:
 * - The pilot has at least 30 values.
 * - At least 10 values are non-zero. With fewer, the coefficient of variation is little more than a guess.
 * - The pilot is at least a tenth as long as `plannedReplications`, the result of `replicationsNeeded`. A
 *   much shorter pilot misses rare large values. It also forces a large safety margin on the main run, which
 *   costs more than a longer pilot.
 */
export function pilotIsEnough(pilot: Float64Array, plannedReplications = 0): boolean {
  return (
    pilot.length >= pilotReplicationsMin &&
    countNonZero(pilot) >= pilotNonZeroMin &&
    pilot.length * runPerPilotMax >= plannedReplications
  );
}

/**
 * Returns the next pilot size above `current` (64, 128, 256, ...), or undefined if that would exceed `cap`.
 * Undefined means that outages are too rare to plan a run from a pilot. The caller then runs as many
 * replications as it can afford and reports the resulting interval.
 */
export function nextPilotSize(current: number, cap: number): number | undefined {
  let size = pilotSizeFirst;
  while (size <= current) size *= 2;
  return size <= cap ? size : undefined;
}

/** Returns the number of non-zero values, such as the replications that had any downtime. */
export function countNonZero(values: Float64Array): number {
  let count = 0;
  for (const value of values) if (value !== 0) count++;
  return count;
}
