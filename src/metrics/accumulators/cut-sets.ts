/**
 * Collects a service's observed minimal cut sets: the smallest combinations of failures that took it down.
 * For example, if A alone has caused an outage, an outage caused by A and B together is counted under A.
 */
import type { ColumnsOf } from "../../tables/table.ts";
import type { CAUSAL_CHAINS_TABLE } from "../../tables/tables.ts";
import { SubsetIndex } from "./subset-index.ts";

/**
 * The maximum number of distinct cut sets (combinations of failures that caused an outage) stored per
 * service. Once it is reached, new combinations are dropped.
 */
const SETS_MAX = 20_000;
/**
 * The maximum number of failures in a cut set whose subsets are compared with the known minimal cut sets. A
 * larger set has too many subsets, so it counts as minimal.
 */
const SIZE_MAX = 10;
/** A bound on the number of causes in a model. */
const CAUSES_MAX = 2 ** 24;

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

export class CutSetAccumulator {
  /** The observed sets, in the order in which they first occurred. */
  readonly #seen: ObservedSet[] = [];
  /** The observed sets by the hash of their failures, which is much cheaper to compute than a string key. */
  readonly #byHash = new Map<number, ObservedSet[]>();

  /**
   * Adds an outage of `duration` seconds with the likelihood ratio `weight`. Rows `from` to `to` (exclusive)
   * of the table `chains` trace the outage back to the failures that caused it.
   */
  addOutage(
    duration: number,
    chains: ColumnsOf<typeof CAUSAL_CHAINS_TABLE>,
    from: number,
    to: number,
    weight = 1,
  ): void {
    const failures: CutSetFailure[] = [];
    for (let row = from; row < to; row++) {
      if (chains.step[row] === 0)
        insertFailure(failures, { part: chains.part[row], cause: chains.cause[row] });
    }
    const hash = hashOf(failures);
    const candidates = this.#byHash.get(hash);
    const known = candidates?.find((set) => areEqual(set.failures, failures));
    if (known !== undefined) {
      known.outages += weight;
      known.downtime += weight * duration;
    } else if (this.#seen.length < SETS_MAX) {
      const set = { failures, outages: weight, downtime: weight * duration };
      this.#seen.push(set);
      this.#byHash.set(hash, [...(candidates ?? []), set]);
    }
  }

  /**
   * Returns the minimal cut sets, highest downtime first. These are the combinations of failures that caused
   * an outage and contain no smaller combination that also caused one.
   */
  minimal(): CutSetTotals[] {
    const bySize = [...this.#seen].sort((a, b) => a.failures.length - b.failures.length);
    const minimal: ObservedSet[] = [];
    const smaller = new SubsetIndex<ObservedSet>();
    let indexed = 0;
    for (const set of bySize) {
      const { length } = set.failures;
      // Distinct sets of one size cannot contain each other, so only smaller ones need to be searched.
      for (; length <= SIZE_MAX && minimal[indexed]?.failures.length < length; indexed++)
        smaller.add(minimal[indexed].failures.map(numberOf), minimal[indexed]);
      const subset = length > SIZE_MAX ? undefined : smaller.smallestWithin(set.failures.map(numberOf));
      if (subset === undefined) {
        minimal.push({ ...set });
        continue;
      }
      subset.outages += set.outages;
      subset.downtime += set.downtime;
    }
    return minimal.sort(
      (a, b) => b.downtime - a.downtime || (keyOf(a.failures) < keyOf(b.failures) ? -1 : 1),
    );
  }
}

/** Inserts `failure` into `failures`, which are sorted by component and cause, unless it is already there. */
function insertFailure(failures: CutSetFailure[], failure: CutSetFailure): void {
  let at = failures.length;
  while (at > 0 && compare(failures[at - 1], failure) > 0) at--;
  if (at > 0 && compare(failures[at - 1], failure) === 0) return;
  for (let i = failures.push(failure) - 1; i > at; i--) failures[i] = failures[i - 1];
  failures[at] = failure;
}

function compare(a: CutSetFailure, b: CutSetFailure): number {
  return a.part - b.part || a.cause - b.cause;
}

function areEqual(a: readonly CutSetFailure[], b: readonly CutSetFailure[]): boolean {
  return a.length === b.length && a.every((failure, i) => compare(failure, b[i]) === 0);
}

/** Returns a 30-bit hash of `failures`, computed as in FNV-1a but from whole integers. */
function hashOf(failures: readonly CutSetFailure[]): number {
  let hash = 0x811c9dc5;
  for (const { part, cause } of failures)
    hash = Math.imul(Math.imul(hash ^ part, 0x01000193) ^ cause, 0x01000193);
  return hash >>> 2;
}

/** Returns a number that identifies `failure`. */
function numberOf({ part, cause }: CutSetFailure): number {
  return (part + 1) * CAUSES_MAX + cause + 1;
}

function keyOf(failures: readonly CutSetFailure[]): string {
  return failures.map(({ part, cause }) => `${part}.${cause}`).join(" ");
}
