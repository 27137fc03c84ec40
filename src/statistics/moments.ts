/**
 * The count, mean and central moments of a stream of numbers, updated in one pass by Pebay's formulas (an
 * extension of Welford's algorithm), so that the values need not be stored.
 *
 * An update costs a dozen floating-point operations and allocates nothing. Rounding depends on the order of
 * the values, so add them in a fixed order wherever results must not depend on the number of workers. Source:
 * P. Pebay, "Formulas for robust, one-pass parallel computation of covariances and arbitrary-order
 * statistical moments", SAND2008-6212.
 */
export interface Moments {
  count: number;
  mean: number;
  /** The sum of squared deviations, (x - mean)^2. */
  m2: number;
  /** The sum of cubed deviations, (x - mean)^3. */
  m3: number;
}

export function emptyMoments(): Moments {
  return { count: 0, mean: 0, m2: 0, m3: 0 };
}

/** Adds the observation `value` to `moments`, in place. */
export function addToMoments(moments: Moments, value: number): void {
  const before = moments.count;
  const count = before + 1;
  const delta = value - moments.mean;
  const step = delta / count;
  const growth = delta * step * before;
  moments.m3 += growth * step * (before - 1) - 3 * step * moments.m2;
  moments.m2 += growth;
  moments.mean += step;
  moments.count = count;
}

/**
 * Returns the moments of an array in two passes, which is more precise than streaming updates when the mean
 * is much larger than the spread.
 */
export function momentsOf(values: ArrayLike<number>): Moments {
  const count = values.length;
  if (count === 0) return emptyMoments();
  const first = values[0] as number;
  let shift = 0;
  for (let i = 0; i < count; i++) shift += (values[i] as number) - first;
  const mean = first + shift / count;
  let m2 = 0;
  let m3 = 0;
  for (let i = 0; i < count; i++) {
    const delta = (values[i] as number) - mean;
    const square = delta * delta;
    m2 += square;
    m3 += square * delta;
  }
  return { count, mean, m2, m3 };
}

/** Returns the unbiased sample variance, or NaN for fewer than two observations. */
export function variance(moments: Moments): number {
  return moments.count < 2 ? Number.NaN : moments.m2 / (moments.count - 1);
}

/**
 * Returns the moment coefficient of skewness, g1 = (m3/n) / (m2/n)^(3/2), or 0 if all observations are equal.
 */
export function skewness(moments: Moments): number {
  if (moments.m2 === 0) return 0;
  const spread = moments.m2 / moments.count;
  return moments.m3 / moments.count / (spread * Math.sqrt(spread));
}
