/** Computes how the shorter of two random times changes when the settings behind them are scaled. */

/** A random time that is proportional to the assumed value `setting`, or constant if that is -1. */
export interface ScaledTime {
  readonly setting: number;
  readonly mean: number;
  /** Equally likely values, in ascending order. */
  readonly quantiles: Float64Array;
}

/**
 * Two independent sums of times, of which the shorter ends an outage, such as a repair and a failover. The
 * first term of each sum is the longest. It varies, whereas the others count with their means.
 */
export interface Race {
  readonly rivals: readonly [readonly ScaledTime[], readonly ScaledTime[]];
}

/** Returns the mean of the shorter rival, with each setting multiplied as given. */
export function meanOfShorter({ rivals }: Race, multiplierOf: (setting: number) => number): number {
  const scaleOf = ({ setting }: ScaledTime): number => (setting < 0 ? 1 : multiplierOf(setting));
  const [a, b] = rivals.map(([longest, ...others]) => ({
    values: longest.quantiles,
    scale: scaleOf(longest),
    offset: others.reduce((sum, time) => sum + scaleOf(time) * time.mean, 0),
  }));
  let total = 0;
  // In ascending order, each value is the shorter one in its pairs with all that remain of the other rival.
  for (let i = 0, j = 0; i < a.values.length && j < b.values.length; ) {
    const first = a.offset + a.scale * a.values[i];
    const second = b.offset + b.scale * b.values[j];
    if (first <= second) {
      total += first * (b.values.length - j);
      i++;
    } else {
      total += second * (a.values.length - i);
      j++;
    }
  }
  return total / (a.values.length * b.values.length);
}
