/**
 * How far off an observation is among samples of a model, figure by figure and in all: a Monte Carlo test (G. A. Barnard, J. R. Stat.
 * Soc. B 25 (1963) 294) of the least p-value (P. H. Westfall, S. S. Young, "Resampling-Based Multiple Testing" (1993), section 2.3).
 * The observation is ranked as one more sample, so the chances hold for any number of samples and however figures hang together.
 */
import { momentsOf } from "./moments.ts";

export interface Figure {
  /** The observation first, then the samples; NaN where there is no such figure. Best on a scale on which they are not skewed. */
  readonly values: Float64Array;
  /** Whether it would be looked at, if this one of `values` were the observation. */
  readonly isTried: (row: number) => boolean;
}

export interface Surprise {
  /** Twice the share of all that are as far to the same side, at most 1; NaN if it was not tried. */
  readonly chance: number;
  /** The share of all in which some figure is as far off as this one is. */
  readonly chanceOfAny: number;
}

/** By figure. */
export function surprises(figures: readonly Figure[]): Surprise[] {
  const worst = Array.from(figures[0]?.values ?? [], () => NOT_TRIED);
  const observed = figures.map((figure) => {
    const scores = scoresOf(figure);
    for (const [row, score] of scores.entries()) if (isAsFar(score, worst[row])) worst[row] = score;
    return scores[0];
  });
  return observed.map((score) => ({
    chance: score === NOT_TRIED ? Number.NaN : score.chance,
    chanceOfAny: worst.filter((other) => isAsFar(other, score)).length / worst.length,
  }));
}

/** Each figure has a sample that is beyond all others: their ranks are equal, and standard deviations from the mean decide. */
interface Score {
  readonly chance: number;
  readonly distance: number;
}

const NOT_TRIED: Score = { chance: Infinity, distance: 0 };

function isAsFar(one: Score, other: Score): boolean {
  return one.chance < other.chance || (one.chance === other.chance && one.distance >= other.distance);
}

function scoresOf({ values, isTried }: Figure): Score[] {
  const sorted = values.filter((value) => !Number.isNaN(value)).sort();
  const [below, upTo] = [new Map<number, number>(), new Map<number, number>()];
  for (const [rank, value] of sorted.entries()) {
    if (!below.has(value)) below.set(value, rank);
    upTo.set(value, rank + 1);
  }
  const { mean, m2, count } = momentsOf(sorted);
  return Array.from(values, (value, row) => {
    if (Number.isNaN(value) || !isTried(row)) return NOT_TRIED;
    const asFar = Math.min(upTo.get(value) as number, sorted.length - (below.get(value) as number));
    const distance = m2 > 0 ? Math.abs(value - mean) / Math.sqrt(m2 / count) : 0;
    return { chance: Math.min(1, (2 * asFar) / sorted.length), distance };
  });
}
