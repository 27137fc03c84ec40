/**
 * Summation helpers that always add from left to right. The order must not change, because it determines the
 * rounding and thus the exact results.
 */

export function sum(values: ArrayLike<number>): number {
  let total = 0;
  for (let i = 0; i < values.length; i++) total += values[i];
  return total;
}

/** Returns the sum of the `amount` of each item. A missing amount counts as 0. */
export function sumBy<T>(items: readonly T[], amount: (item: T) => number | null | undefined): number {
  let total = 0;
  for (const item of items) total += amount(item) ?? 0;
  return total;
}
