/**
 * A Monte Carlo test (G. A. Barnard, J. R. Stat. Soc. B 25 (1963) 294) with the Westfall-Young min-p
 * adjustment for multiple testing (P. H. Westfall, S. S. Young, "Resampling-Based Multiple Testing" (1993),
 * section 2.3). It measures how extreme an observation is among samples from a model. The observation is
 * ranked as one more sample, so the p-values are valid for any number of samples and any dependence between
 * the statistics.
 */
import { momentsOf } from "./moments.ts";

export interface TestStatistic {
  /**
   * The test statistic's observed value, followed by its simulated values, with NaN where it is undefined.
   * The test works best if the values are not skewed, so transform them first if they are.
   */
  readonly values: Float64Array;
  /**
   * Returns whether the sample behind `values[row]` qualifies for a test of this statistic. Simulated samples
   * must pass the same check as the real observation, so that they are comparable with it.
   */
  readonly isTested: (row: number) => boolean;
}

export interface PValues {
  /**
   * The two-sided p-value, min(1, 2 min(P(X <= x), P(X >= x))). Here x is the observed value, and X ranges
   * over the observed and simulated values. It is NaN if the statistic was not tested.
   */
  readonly chance: number;
  /**
   * The p-value adjusted for multiple testing (min-p): the share of samples in which any statistic is at
   * least as extreme as this statistic's observed value.
   */
  readonly chanceOfAny: number;
}

/** Returns the raw and adjusted Monte Carlo p-values of each statistic's observed value. */
export function monteCarloPValues(statistics: readonly TestStatistic[]): PValues[] {
  const worst = Array.from(statistics[0]?.values ?? [], () => NOT_TESTED);
  const observed = statistics.map((statistic) => {
    const scores = scoresOf(statistic);
    for (const [row, score] of scores.entries()) if (isAsExtreme(score, worst[row])) worst[row] = score;
    return scores[0];
  });
  return observed.map((score) => ({
    chance: score === NOT_TESTED ? Number.NaN : score.chance,
    chanceOfAny: worst.filter((other) => isAsExtreme(other, score)).length / worst.length,
  }));
}

/**
 * How extreme one value of a test statistic is, in a form that can be compared across statistics. `chance` is
 * the value's p-value among the simulated values, and smaller is more extreme. If two p-values are equal, the
 * larger `distance` is more extreme. `distance` is the number of standard deviations from the mean.
 */
interface Score {
  readonly chance: number;
  readonly distance: number;
}

const NOT_TESTED: Score = { chance: Infinity, distance: 0 };

function isAsExtreme(score: Score, other: Score): boolean {
  return score.chance < other.chance || (score.chance === other.chance && score.distance >= other.distance);
}

function scoresOf({ values, isTested }: TestStatistic): Score[] {
  const sorted = values.filter((value) => !Number.isNaN(value)).sort();
  const [below, upTo] = [new Map<number, number>(), new Map<number, number>()];
  for (const [rank, value] of sorted.entries()) {
    if (!below.has(value)) below.set(value, rank);
    upTo.set(value, rank + 1);
  }
  const { mean, m2, count } = momentsOf(sorted);
  return Array.from(values, (value, row) => {
    if (Number.isNaN(value) || !isTested(row)) return NOT_TESTED;
    const asExtreme = Math.min(upTo.get(value) as number, sorted.length - (below.get(value) as number));
    const distance = m2 > 0 ? Math.abs(value - mean) / Math.sqrt(m2 / count) : 0;
    return { chance: Math.min(1, (2 * asExtreme) / sorted.length), distance };
  });
}
