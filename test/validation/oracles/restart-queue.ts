/**
 * Closed forms for a restart queue: b instances are queued at time 0, c boot at a time, and each boot takes B
 * seconds.
 */

/**
 * Returns when the `j`-th instance, counted from 1, is back if each boot takes exactly `boot`. Instances boot
 * in waves of `concurrent`.
 */
export function completionTime(j: number, concurrent: number, boot: number): number {
  return Math.ceil(j / concurrent) * boot;
}

/**
 * Returns the mean time until an instance is back, for b `instances`, a finite c = `concurrent` and B =
 * `boot`. With f = floor(b/c) full waves and b - f c instances in wave f + 1, the completion times sum to B
 * (c f (f+1) / 2 + (b - f c)(f + 1)).
 */
export function meanCompletion(instances: number, concurrent: number, boot: number): number {
  const full = Math.floor(instances / concurrent);
  const rest = instances - full * concurrent;
  return (boot * ((concurrent * full * (full + 1)) / 2 + rest * (full + 1))) / instances;
}

/** Returns the mean time that an instance waits in the queue before it boots, in seconds. */
export function meanWait(instances: number, concurrent: number, boot: number): number {
  return meanCompletion(instances, concurrent, boot) - boot;
}

/**
 * Returns the completion times, in order of assignment, if instances are assigned round-robin to h `hosts`
 * that each boot c = `concurrentPerHost` at a time. This equals a single queue with h c at a time, because
 * floor(floor(j/h)/c) = floor(j/(h c)).
 */
export function spreadCompletions(
  instances: number,
  hosts: number,
  concurrentPerHost: number,
  boot: number,
): number[] {
  return Array.from({ length: instances }, (_, j) => {
    const placeInQueue = Math.floor(j / hosts);
    return (Math.floor(placeInQueue / concurrentPerHost) + 1) * boot;
  });
}

/**
 * Returns the completion times of boots of different lengths, each of which goes in turn to the first server
 * that is free.
 */
export function listSchedule(boots: readonly number[], servers: number): number[] {
  const freeAt = new Array<number>(servers).fill(0);
  return boots.map((boot) => {
    const server = freeAt.indexOf(Math.min(...freeAt));
    freeAt[server] += boot;
    return freeAt[server];
  });
}

/**
 * Returns the mean time until all `instances` have booted, `concurrent` at a time, if boot times are
 * exponential with `rate`. With i instances left, the next finishes at min(i, concurrent) times that rate.
 */
export function meanMakespanExponential(instances: number, concurrent: number, rate: number): number {
  let sum = 0;
  for (let left = 1; left <= instances; left++) sum += 1 / (Math.min(left, concurrent) * rate);
  return sum;
}
