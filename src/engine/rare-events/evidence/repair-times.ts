/** Describes how long the failures of a striped datastore's hosts last, beyond their mean. */
import { isNever, mean } from "../../../kernel/distributions.ts";
import { cumulativeProbability } from "../../../kernel/hazard.ts";
import type { FailureProcess } from "../../../model/failures.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";

/** The ratio of successive times in the sum of `meanAgeOf`, and their range as multiples of the mean. */
const AGE_GRID = { step: 1.05, first: 0.01, last: 1e4 };

/** Returns the chance that a failure outlasts `seconds`. Its mean duration `lasts` includes any wait. */
export function chanceOfOutlasting({ repair }: FailureProcess, lasts: number, seconds: number): number {
  const wait = Math.max(0, lasts - mean(repair));
  if (isNever(repair) || seconds <= wait) return 1;
  return seconds === Infinity ? 0 : 1 - cumulativeProbability(repair, seconds - wait);
}

/**
 * Returns how long a failure that is found in progress has lasted on average, but at least `lasts`. That is
 * E[R²] / 2 E[R], which a heavy tail raises far above the mean.
 */
export function meanAgeOf(process: FailureProcess, lasts: number): number {
  if (isNever(process.repair) || lasts === 0) return lasts;
  const { step, first, last } = AGE_GRID;
  let halfSquare = 0;
  for (let time = first * lasts; time < last * lasts; time *= step)
    halfSquare += (chanceOfOutlasting(process, lasts, time) * time * time * (step * step - 1)) / 2;
  return Math.max(lasts, halfSquare / lasts);
}

/** Returns the seconds in which one host of the striped data set `set` copies all its data again. */
export function backfillTimeOf({ bytes, firstReplica, store }: ReplicatedDataSets, set: number): number {
  return bytes[set] / (firstReplica[set + 1] - firstReplica[set]) / store[set].rebuildBandwidth;
}

/** Returns the mean time for which a host still lacks its data after a failure that nothing has rebuilt. */
export function meanBackfillOf(
  sets: ReplicatedDataSets,
  set: number,
  process: FailureProcess,
  lasts: number,
): number {
  const { backfillAfter = Infinity } = sets.store[set];
  const chance = Math.max(process.diskLoss, chanceOfOutlasting(process, lasts, backfillAfter));
  return chance * backfillTimeOf(sets, set);
}
