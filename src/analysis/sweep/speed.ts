/**
 * Times a few replications, so that a sweep can predict how long it will take. No result depends on this
 * timing.
 */
import type { ReplicationRunner } from "../../../workers/task.ts";

/**
 * The minimum duration of a measurement, in seconds. A shorter measurement would mostly reflect JIT
 * compilation, so it is repeated with more replications.
 */
const SECONDS_MIN = 0.03;
const REPLICATIONS_MAX = 256;

/** Returns the seconds that one replication takes on a worker, or undefined if `signal` interrupts it. */
export async function measureSecondsPerReplication(
  runner: ReplicationRunner,
  seed: string,
  signal: AbortSignal | undefined,
): Promise<number | undefined> {
  try {
    for (let count = 1; ; count *= 4) {
      const { busy } = await runner.run({ seed, from: 0, to: count });
      if (busy >= SECONDS_MIN || count >= REPLICATIONS_MAX) return busy / count;
    }
  } catch (error) {
    if (signal?.aborted) return undefined;
    throw error;
  }
}
