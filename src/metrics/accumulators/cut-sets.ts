/**
 * Collects a service's observed minimal cut sets: the smallest combinations of failures that took it down.
 * For example, if A alone has caused an outage, an outage caused by A and B together is counted under A.
 */
import type { ColumnsOf } from "../../tables/table.ts";
import type { CHAINS } from "../../tables/tables.ts";

/**
 * The maximum number of distinct cut sets (combinations of failures that caused an outage) stored per
 * service. Once it is reached, new combinations are dropped.
 */
const SETS_MAX = 20_000;
/**
 * The maximum number of failures in a cut set whose subsets are compared with the known minimal cut sets. A
 * larger set has too many subsets, so only an identical set can match it.
 */
const SIZE_MAX = 10;

export interface CutSetTotals {
  readonly failures: readonly CutSetFailure[];
  /**
   * The number of outages in all replications, weighted by their likelihood ratios under importance sampling.
   */
  readonly outages: number;
  /**
   * The total duration, in seconds, of the outages that this combination of failures caused. Under importance
   * sampling, each outage is weighted by its likelihood ratio.
   */
  readonly downtime: number;
}

/**
 * A failed component and the cause of its failure, as indexes into the result tables' lists of names. -1
 * means unknown.
 */
export interface CutSetFailure {
  readonly part: number;
  readonly cause: number;
}

interface ObservedSet {
  readonly failures: readonly CutSetFailure[];
  outages: number;
  downtime: number;
}

export class CutSets {
  readonly #seen = new Map<string, ObservedSet>();

  /**
   * Adds an outage of `duration` seconds with the likelihood ratio `weight`. Rows `from` to `to` (exclusive)
   * of the table `chains` trace the outage back to the failures that caused it.
   */
  addOutage(duration: number, chains: ColumnsOf<typeof CHAINS>, from: number, to: number, weight = 1): void {
    const failures: CutSetFailure[] = [];
    for (let row = from; row < to; row++) {
      if (chains.step[row] !== 0) continue;
      failures.push({ part: chains.part[row], cause: chains.cause[row] });
    }
    failures.sort((a, b) => a.part - b.part || a.cause - b.cause);
    const distinct = failures.filter(
      (failure, i) => i === 0 || keyOf([failure]) !== keyOf([failures[i - 1]]),
    );
    const key = keyOf(distinct);
    const known = this.#seen.get(key);
    if (known !== undefined) {
      known.outages += weight;
      known.downtime += weight * duration;
    } else if (this.#seen.size < SETS_MAX) {
      this.#seen.set(key, { failures: distinct, outages: weight, downtime: weight * duration });
    }
  }

  /**
   * Returns the minimal cut sets, highest downtime first. These are the combinations of failures that caused
   * an outage and contain no smaller combination that also caused one.
   */
  minimal(): CutSetTotals[] {
    const bySize = [...this.#seen.values()].sort((a, b) => a.failures.length - b.failures.length);
    const minimal = new Map<string, ObservedSet>();
    for (const set of bySize) {
      const subset = minimalSubsetOf(set.failures, minimal);
      if (subset === undefined) {
        minimal.set(keyOf(set.failures), { ...set });
        continue;
      }
      subset.outages += set.outages;
      subset.downtime += set.downtime;
    }
    return [...minimal.values()].sort(
      (a, b) => b.downtime - a.downtime || (keyOf(a.failures) < keyOf(b.failures) ? -1 : 1),
    );
  }
}

/**
 * Returns the smallest known minimal cut set (failures that together suffice to cause an outage) contained in
 * `failures`, or undefined if there is none. `minimal` holds the known sets.
 */
function minimalSubsetOf(
  failures: readonly CutSetFailure[],
  minimal: ReadonlyMap<string, ObservedSet>,
): ObservedSet | undefined {
  if (failures.length > SIZE_MAX) return minimal.get(keyOf(failures));
  const subsets = Array.from({ length: (1 << failures.length) - 1 }, (_, i) =>
    failures.filter((_failure, bit) => ((i + 1) >> bit) & 1),
  ).sort((a, b) => a.length - b.length);
  for (const subset of subsets) {
    const found = minimal.get(keyOf(subset));
    if (found !== undefined) return found;
  }
  return undefined;
}

function keyOf(failures: readonly CutSetFailure[]): string {
  return failures.map(({ part, cause }) => `${part}.${cause}`).join(" ");
}
