/** The minimum number of replications in a pilot run. */
const pilotReplicationsMin = 30;
/**
 * The minimum number of replications in a pilot run in which the measured quantity, such as downtime, is not
 * zero.
 */
const pilotNonZeroMin = 10;

/** The maximum ratio of a run's replications to those of the pilot run that planned it. */
const runPerPilotMax = 10;

/** The initial number of pilot replications. The pilot doubles from here, so its possible sizes are fixed. */
const pilotSizeFirst = 64;

/**
 * Returns whether a pilot sample is large enough to plan a run. The pilot needs the minimum number of
 * replications given by `least`, and 10 of them must be non-zero. With fewer, its coefficient of variation is
 * little more than a guess. The pilot must also be at least a tenth as long as `plannedReplications`, the
 * result of `replicationsNeeded`. A much shorter pilot misses the rare large values that the run will see,
 * and extending the pilot saves more replications than it costs.
 */
export function pilotIsEnough(
  pilot: Float64Array,
  plannedReplications = 0,
  least = pilotReplicationsMin,
): boolean {
  return (
    pilot.length >= least &&
    countNonZero(pilot) >= pilotNonZeroMin &&
    pilot.length * runPerPilotMax >= plannedReplications
  );
}

/**
 * Returns the next pilot size above `current` (64, 128, 256, ...), or undefined if that would exceed `cap`.
 * Outages are then too rare to plan a run from a pilot, so the caller runs as many replications as it can
 * afford and reports the resulting interval.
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
