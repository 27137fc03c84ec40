/** Returns Kish's effective sample size of `values`, (sum y)^2 / sum y^2, or NaN if all values are 0. */
export function kishEffectiveSize(values: Float64Array): number {
  let sum = 0;
  let squares = 0;
  for (const value of values) {
    sum += value;
    squares += value * value;
  }
  return (sum * sum) / squares;
}

/**
 * Returns the smallest number of replications that together account for `share`, in (0, 1], of the total, or
 * 0 if the total is 0. It supports warnings such as "half of all downtime comes from 3 of 4,000
 * replications". `values` must not be negative.
 */
export function fewestReplicationsCoveringShare(values: Float64Array, share: number): number {
  if (!(share > 0 && share <= 1)) throw new RangeError(`share must lie in (0, 1], got ${share}`);
  const sorted = values.slice().sort();
  let total = 0;
  for (const value of sorted) {
    if (!(value >= 0)) throw new RangeError(`values must not be negative, got ${value}`);
    total += value;
  }
  let held = 0;
  let count = 0;
  // Stop at the first zero value, because for a `share` of 1 rounding could keep the running sum just below
  // the total.
  for (let i = sorted.length - 1; i >= 0 && (sorted[i] as number) > 0 && held < share * total; i--) {
    held += sorted[i] as number;
    count++;
  }
  return count;
}
