/**
 * Tests whether the ranking of two designs by downtime holds when the same errors in the assumed values are
 * applied to both.
 */

import { sumBy } from "../../statistics/sum.ts";
import {
  type AssumptionErrorSampler,
  type DowntimeFormula,
  type DowntimeTerm,
  type DowntimeTermSampler,
  downtimeTermSampler,
  sharesDueToSettings,
  totalTermDowntime,
} from "../../statistics/uncertainty/plausible-range.ts";
import { groupByKey } from "../../text/format/grouped.ts";

/**
 * Two designs' amounts of downtime count as equal if they differ by at most this many standard errors. Only
 * amounts that depend on the same assumed values are compared in this way.
 */
const NOISE = 2;

/**
 * Returns whether a ranking of two designs holds at the level `confidence`, meaning that the plausible range
 * of their difference excludes 0. `chance` is the probability that the ranking is right.
 */
export function isDesignRankingRobust(chance: number, confidence: number): boolean {
  return chance >= (1 + confidence) / 2;
}

interface NumberedDesign {
  /**
   * For each setting, the ID of the assumption that governs it. An assumption has the same ID in all designs.
   */
  readonly numbers: readonly number[];
  readonly sample: DowntimeTermSampler;
}

/**
 * Estimates the probability that one design has less downtime than another, given the uncertainty of their
 * assumed values.
 */
export class DesignRankingTest {
  readonly #errorsOf: AssumptionErrorSampler;
  readonly #numberOf = new Map<string, number>();
  readonly #designs = new Map<DowntimeFormula["dependences"], NumberedDesign>();
  #assumptions = 0;

  constructor(errorsOf: AssumptionErrorSampler) {
    this.#errorsOf = errorsOf;
  }

  /**
   * Returns the probability that `better` has less downtime than `worse`, or NaN if neither design's downtime
   * depends on an assumed value.
   */
  chance(better: DowntimeFormula, worse: DowntimeFormula): number {
    const both = [better, worse];
    if (both.every(({ terms }) => terms.every(({ factors }) => factors.length === 0))) return Number.NaN;
    const groups = both.map((response) => this.#byAssumptions(response));
    // Leave out the downtime that is about equal in both designs, because the sampling error of a large
    // shared cause would hide the difference between them.
    const distinct = groups.map((own, i) =>
      [...own].flatMap(([key, terms]) => (isSame(terms, groups[1 - i].get(key)) ? [] : terms)),
    );
    const kept =
      totalTermDowntime(distinct[0]) < totalTermDowntime(distinct[1])
        ? distinct
        : both.map(({ terms }) => terms);
    const [less, more] = both.map((response, i) => this.#numbered(response).sample(kept[i]));
    return less.filter((downtime, i) => downtime < more[i]).length / less.length;
  }

  #byAssumptions(response: DowntimeFormula): Map<string, DowntimeTerm[]> {
    const { numbers } = this.#numbered(response);
    const keys = response.dependences.map((each) =>
      sharesDueToSettings(each)
        .map(({ setting }) => numbers[setting])
        .join("+"),
    );
    return new Map(
      groupByKey(response.terms, ({ factors }) =>
        factors
          .map((factor) => keys[factor])
          .sort()
          .join(),
      ),
    );
  }

  /**
   * Returns the design with its assumptions renumbered, so that shared assumptions have the same ID in all
   * designs. Two designs share an assumption if it governs a setting with the same path in both.
   */
  #numbered({ settings, dependences }: DowntimeFormula): NumberedDesign {
    return this.#designs.getOrInsertComputed(dependences, () => {
      const shared = new Map<number, number>();
      for (const [assumption, alike] of groupByKey(settings, (setting) => setting.assumption)) {
        const [number = this.#assumptions++] = alike.flatMap(({ name }) => this.#numberOf.get(name) ?? []);
        for (const { name } of alike) this.#numberOf.set(name, number);
        shared.set(assumption, number);
      }
      const numbers = settings.map(({ assumption }) => shared.get(assumption)!);
      const renumbered = settings.map((setting, i) => ({ ...setting, assumption: numbers[i] }));
      return {
        numbers,
        sample: downtimeTermSampler({ settings: renumbered, dependences }, this.#errorsOf),
      };
    });
  }
}

function isSame(a: readonly DowntimeTerm[], b: readonly DowntimeTerm[] | undefined): boolean {
  if (b === undefined) return false;
  const variance = sumBy([...a, ...b], (term) => term.variance ?? 0);
  return Math.abs(totalTermDowntime(a) - totalTermDowntime(b)) <= NOISE * Math.sqrt(variance);
}
