/** Accumulates the results of a contingency analysis, keeping only the failure sets that affect a service. */
import {
  type ContingencyTaskResult,
  countFailureSets,
  OUTCOME_STILL_DOWN,
  OUTCOME_UNAFFECTED,
} from "../../../workers/contingency-task.ts";
import type { ContingencyCandidate } from "../../model/injection/contingency.ts";
import { type FailureSetPattern, groupFailureSets } from "./groups.ts";
import { failureSetKey, properSubsets } from "./sets.ts";

/** A set of failures that causes a temporary or sustained outage of a service. */
export interface FailureSetOutage {
  /**
   * The failed components, as indexes into the list of components that may fail, in the order in which they
   * fail.
   */
  readonly parts: readonly number[];
  /** The index of the service in the model. */
  readonly service: number;
  /** Whether the service is still down at the end of the observed period, rather than having recovered. */
  readonly isLost: boolean;
  /** The downtime of the service within the observed period, in seconds. */
  readonly seconds: number;
  /**
   * The share of initial placements in which the failures have this effect, either sustained or temporary. In
   * the other placements, the effect is milder.
   */
  readonly probability: number;
}

/**
 * Counts the combinations of `size` failed components: how many there are (`sets`), how many interrupt the
 * service (`interrupted`), and how many leave it down (`lost`). If the components fail one after another, the
 * worst order counts.
 */
export interface FailureSetCounts {
  readonly size: number;
  readonly sets: number;
  readonly interrupted: number;
  readonly lost: number;
}

export interface ServiceContingencies {
  readonly service: string;
  /** Whether the service has downtime even when nothing fails, which makes its other results meaningless. */
  readonly needsNoFailure: boolean;
  readonly counts: readonly FailureSetCounts[];
  /** The minimal failure sets that cause a sustained outage, ordered by size. */
  readonly losing: readonly FailureSetPattern<FailureSetImpact>[];
  /** The minimal failure sets that cause only a temporary outage, ordered by size. */
  readonly interrupting: readonly FailureSetPattern<FailureSetImpact>[];
}

/**
 * The effect on one service when a set of components fails. The components can fail in different orders, and
 * this describes the order that is worst for the service.
 */
export interface FailureSetImpact {
  /** The failed components, as ascending indexes into the list of components that may fail. */
  readonly parts: readonly number[];
  readonly isLost: boolean;
  /**
   * The longest downtime in any tested placement, in seconds. `typical` is the median over the placements.
   */
  readonly seconds: number;
  readonly typical: number;
  readonly probability: number;
}

export class ContingencyAccumulator {
  /**
   * Every pair of a failure set and a service that it affects, in the order in which the sets were simulated.
   */
  readonly affected: FailureSetOutage[] = [];
  readonly #candidates: readonly ContingencyCandidate[];
  readonly #services: readonly string[];
  /**
   * For each service, a map from the numeric key of a failure set to the set's effect when its components
   * fail in the worst order.
   */
  readonly #worst: readonly Map<number, FailureSetImpact>[];
  /**
   * For each number of failed components, how many distinct sets of that size have been recorded. The same
   * components failing in a different order count as one set.
   */
  readonly #sets: number[] = [];

  constructor(candidates: readonly ContingencyCandidate[], services: readonly string[]) {
    this.#candidates = candidates;
    this.#services = services;
    this.#worst = services.map(() => new Map());
  }

  add({ size, sets, effects, seconds, typical, shares }: ContingencyTaskResult): void {
    const services = this.#services.length;
    const count = countFailureSets(size, sets);
    for (let set = 0; set < count; set++) {
      const parts = sets.subarray(set * size, (set + 1) * size);
      if (parts.every((part, i) => i === 0 || parts[i - 1] < part))
        this.#sets[size] = (this.#sets[size] ?? 0) + 1;
      for (let service = 0; service < services; service++) {
        const at = set * services + service;
        if (effects[at] === OUTCOME_UNAFFECTED) continue;
        this.#addAffected(
          {
            parts: [...parts],
            service,
            isLost: effects[at] === OUTCOME_STILL_DOWN,
            seconds: seconds[at],
            probability: shares[at],
          },
          typical[at],
        );
      }
    }
  }

  #addAffected(contingency: FailureSetOutage, typical: number): void {
    const { service, isLost, seconds, probability } = contingency;
    if (contingency.parts.length > 0) this.affected.push(contingency);
    const parts = [...contingency.parts].sort((a, b) => a - b);
    const key = failureSetKey(parts, this.#candidates.length);
    const known = this.#worst[service].get(key);
    const isWorse = known === undefined || (isLost && !known.isLost);
    if (isWorse) this.#worst[service].set(key, { parts, isLost, seconds, typical, probability });
    else if (isLost === known.isLost)
      this.#worst[service].set(key, {
        ...known,
        seconds: Math.max(seconds, known.seconds),
        typical: Math.max(typical, known.typical),
        probability: Math.max(probability, known.probability),
      });
  }

  byService(): ServiceContingencies[] {
    return this.#services.map((service, index) => {
      const cases = [...this.#worst[index].values()];
      const count = (size: number, isLost: boolean) =>
        cases.filter((worst) => worst.parts.length === size && worst.isLost === isLost).length;
      return {
        service,
        needsNoFailure: this.#worst[index].has(failureSetKey([], this.#candidates.length)),
        counts: this.#sets.flatMap((sets, size) =>
          size === 0 ? [] : [{ size, sets, interrupted: count(size, false), lost: count(size, true) }],
        ),
        losing: this.#groups(this.#minimal(index, true)),
        interrupting: this.#groups(this.#minimal(index, false)),
      };
    });
  }

  /**
   * Returns the minimal sets of failed components that take `service` down: for good if `isLost` is true, and
   * otherwise temporarily. A set is minimal if no proper subset has the same or a worse outcome.
   */
  #minimal(service: number, isLost: boolean): FailureSetImpact[] {
    const worst = this.#worst[service];
    return [...worst.values()].filter((set) => {
      if (set.isLost !== isLost || set.parts.length === 0) return false;
      return !properSubsets(set.parts).some((subset) => {
        const inner = worst.get(failureSetKey(subset, this.#candidates.length));
        return inner !== undefined && (inner.isLost || !isLost);
      });
    });
  }

  /**
   * Groups failure sets, so that similar cases are reported once. The sets in a group have the same size and
   * differ only by interchangeable components. Two components are interchangeable if swapping them leaves the
   * collection of sets unchanged. That always holds for sets of size 1, so their components must also be of
   * the same family, such as the hosts of one cluster. Within each size, the sets that affect the service in
   * every placement are grouped separately, and come first.
   */
  #groups(sets: readonly FailureSetImpact[]): FailureSetPattern<FailureSetImpact>[] {
    const sizes = [...new Set(sets.map(({ parts }) => parts.length))].sort((a, b) => a - b);
    return sizes.flatMap((size) =>
      [true, false].flatMap((isCertain) =>
        groupFailureSets(
          sets.filter(({ parts, probability }) => parts.length === size && (probability === 1) === isCertain),
          (part) => (size === 1 ? this.#candidates[part].family : ""),
          this.#candidates.length,
        ),
      ),
    );
  }
}
