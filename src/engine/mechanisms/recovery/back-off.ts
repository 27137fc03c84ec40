/** The times at which a platform retries a start that has failed for lack of storage. */
import { sample } from "../../../kernel/distributions.ts";
import type { RandomStreams } from "../../../kernel/streams.ts";
import type { RecoveryPolicy } from "../../../model/policies/recovery.ts";

/**
 * Returns whether the platform retries a failed start on a fixed schedule. If it does not, the start waits
 * until its storage returns.
 */
export function hasRetrySchedule({ attempts, backOff = 0 }: RecoveryPolicy): boolean {
  return attempts.length > 0 || backOff > 0;
}

/**
 * Returns the time of the next start attempt after `failures` failed attempts, or Infinity if the platform
 * gives up. `first` is the time of the first failure. All times are in seconds.
 */
export function drawRetryTime(
  { attempts, retryEvery, handling, backOff = 0 }: RecoveryPolicy,
  failures: number,
  { now, first }: { readonly now: number; readonly first: number },
  streams: RandomStreams,
  stream: number,
): number {
  if (backOff === 0 && failures <= attempts.length) return first + attempts[failures - 1];
  const interval = sample(retryEvery, streams, stream);
  if (backOff === 0) return now + interval;
  const wait = backOff * failures * failures * (1 + streams.uniform(stream) / 2);
  // The back-off begins only after the attempt has failed, and a failed attempt takes the same `handling`
  // time as a successful start.
  return now + sample(handling, streams, stream) + Math.min(wait, interval);
}
