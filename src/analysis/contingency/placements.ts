/**
 * Samples the outcomes of a contingency analysis. Each set of failures is tested in
 * several placements, and sets that differ only by equivalent hosts share their results.
 */
import {
  type ContingencyTaskResult,
  countFailureSets,
  OUTCOME_UNAFFECTED,
  upperMedianOf,
} from "../../../workers/contingency-task.ts";
import type { Model } from "../../model/model.ts";
import { countCombinationsOrPermutations } from "./sets.ts";

/**
 * The maximum number of placements to test. With this many, the probability estimated for one failure set has
 * a standard error of at most 3.5 percentage points.
 */
const PLACEMENTS_MAX = 200;
/**
 * The work budget for all failure sets of one size, measured as the number of simulations times the number of
 * hosts and instances.
 */
const WORK_MAX = 500_000;
/** The minimum number of placements in which single failures are tested, even if that exceeds the budget. */
const SINGLE_FAILURES_MIN = 4;

/**
 * Returns the number of placements in which to test the sets of each size from 0 to `size`. A fixed placement
 * gets as many, because each trial also draws cascades, battery runtimes, restart targets and recovery times.
 */
export function placementCountsBySetSize(
  model: Model,
  candidates: number,
  size: number,
  inSequence: boolean,
): number[] {
  return Array.from({ length: size + 1 }, (_, of) => {
    const sets = countCombinationsOrPermutations(candidates, Math.max(1, of), inSequence);
    const affordable = Math.floor(WORK_MAX / (sets * (model.hosts.length + model.instances.length)));
    return Math.min(PLACEMENTS_MAX, Math.max(of <= 1 ? SINGLE_FAILURES_MIN : 1, affordable));
  });
}

/**
 * The worst effect that a group of equivalent failure sets has on one service. Each set has this effect in
 * some share of the placements, and `shares` is the sum of those shares.
 */
interface PooledEffect {
  readonly effect: number;
  shares: number;
  seconds: number;
  /**
   * The median downtime of each failure set. `PooledFailureSets.batches` later reduces the list to one
   * element, the median of these medians.
   */
  medians: number[];
}

/**
 * Pools the results of equivalent failure sets. For example, suppose that each pair of hosts holds two quorum
 * members in 2 % of placements. A sample of placements reveals this risk for only some pairs, although all
 * equivalent pairs share it.
 */
export class PooledFailureSets {
  readonly #classOf: readonly number[];
  readonly #services: number;
  readonly #inSequence: boolean;
  readonly #tested: Pick<ContingencyTaskResult, "size" | "sets" | "placements">[] = [];
  /**
   * The effects of each class of equivalent failure sets, by service. Classes without any effect are omitted.
   */
  readonly #effects = new Map<string, Map<number, PooledEffect>>();

  /**
   * `classOf` maps each component to its equivalence class, so equivalent components have the same number.
   */
  constructor(classOf: readonly number[], services: number, inSequence: boolean) {
    this.#classOf = classOf;
    this.#services = services;
    this.#inSequence = inSequence;
  }

  add(batch: ContingencyTaskResult): void {
    const { size, sets, placements, effects, seconds, typical, shares } = batch;
    this.#tested.push({ size, sets, placements });
    for (const [at, effect] of effects.entries()) {
      if (effect === OUTCOME_UNAFFECTED) continue;
      const [kind, service] = [this.#kindOf(batch, Math.floor(at / this.#services)), at % this.#services];
      const byService = this.#effects.getOrInsertComputed(kind, () => new Map<number, PooledEffect>());
      const known = byService.get(service);
      if (known === undefined || effect > known.effect)
        byService.set(service, { effect, shares: shares[at], seconds: seconds[at], medians: [typical[at]] });
      else if (effect === known.effect) {
        known.medians.push(typical[at]);
        known.shares += shares[at];
        known.seconds = Math.max(known.seconds, seconds[at]);
      }
    }
  }

  /** Yields the batches that were added, with the pooled results for each set. */
  *batches(): Generator<ContingencyTaskResult> {
    const kindsIn = (batch: Pick<ContingencyTaskResult, "size" | "sets">) =>
      Array.from({ length: countFailureSets(batch.size, batch.sets) }, (_, set) => this.#kindOf(batch, set));
    const counts = new Map<string, number>();
    for (const batch of this.#tested)
      for (const kind of kindsIn(batch))
        if (this.#effects.has(kind)) counts.set(kind, (counts.get(kind) ?? 0) + 1);
    for (const batch of this.#tested) {
      const kinds = kindsIn(batch);
      const length = kinds.length * this.#services;
      const [effects, seconds, typical, shares] = [
        new Uint8Array(length),
        new Float64Array(length),
        new Float64Array(length),
        new Float64Array(length),
      ];
      for (const [set, kind] of kinds.entries())
        for (const [service, pooled] of this.#effects.get(kind) ?? []) {
          const at = set * this.#services + service;
          effects[at] = pooled.effect;
          seconds[at] = pooled.seconds;
          pooled.medians = [upperMedianOf(pooled.medians)];
          typical[at] = pooled.medians[0];
          shares[at] = pooled.shares / (counts.get(kind) ?? 1);
        }
      yield { ...batch, effects, seconds, typical, shares, events: 0, busy: 0 };
    }
  }

  #kindOf({ size, sets }: Pick<ContingencyTaskResult, "size" | "sets">, set: number): string {
    const classes = sets.slice(set * size, (set + 1) * size).map((part) => this.#classOf[part]);
    return (this.#inSequence ? classes : classes.sort()).join();
  }
}
