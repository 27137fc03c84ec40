/**
 * Durations drawn the longer the more often, where long ones decide. With density 1/2 + x / (2 mean) a duration counts at most
 * twice the mean over itself, whatever the tail.
 */

import { exp } from "../statistics/numerics/elementary.ts";
import { type Distribution, mean, valueAt } from "./distributions.ts";

/** Intervals on either side of the median, ever narrower towards the ends: the outermost are of 1e-9. */
const HALF = 64;
const DEPTH = 20;

/** Where the intervals begin and end, of numbers that are uniform over 0..1. */
const EDGES = Float64Array.of(
  0,
  ...Array.from({ length: HALF }, (_, i) => 0.5 * exp(((i - HALF) / HALF) * DEPTH)),
  ...Array.from({ length: HALF + 1 }, (_, i) => 1 - 0.5 * exp((-i / HALF) * DEPTH)),
  1,
);

export class Lengths {
  private readonly distribution: Distribution;
  /** Chance of all intervals before each. */
  private readonly below = new Float64Array(EDGES.length);
  /** By interval: its chance as it is over that with which it is taken. */
  private readonly ratio = new Float64Array(EDGES.length - 1);
  /** What was drawn last, s, and how often it counts. */
  duration = Number.NaN;
  weight = 1;

  constructor(distribution: Distribution) {
    this.distribution = distribution;
    const expected = mean(distribution);
    const bins = this.ratio.length;
    // The mean of an interval need not be exact: the ratio is, whatever the chances.
    const chances = Float64Array.from({ length: bins }, (_, i) => {
      const width = EDGES[i + 1] - EDGES[i];
      const value = valueAt(distribution, (EDGES[i] + EDGES[i + 1]) / 2);
      return expected > 0 && value < Infinity ? width * (0.5 + value / (2 * expected)) : width;
    });
    const total = chances.reduce((sum, chance) => sum + chance, 0);
    for (let i = 0; i < bins; i++) {
      this.below[i + 1] = this.below[i] + chances[i] / total;
      this.ratio[i] = ((EDGES[i + 1] - EDGES[i]) * total) / chances[i];
    }
  }

  /** Sets `duration` and `weight` from a number that is uniform over 0..1. */
  draw(number: number): void {
    const below = this.below;
    let low = 0;
    let high = this.ratio.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (below[middle] <= number) low = middle;
      else high = middle - 1;
    }
    const within = Math.min(1, (number - below[low]) / (below[low + 1] - below[low]));
    const u = EDGES[low] + within * (EDGES[low + 1] - EDGES[low]);
    this.duration = valueAt(this.distribution, Math.min(1 - 2 ** -53, Math.max(Number.MIN_VALUE, u)));
    this.weight = Number.isNaN(this.duration) ? 1 : this.ratio[low];
  }
}
