/** Formats a Monte Carlo p-value as `0.43`, `0.077` or `0.002`. */
export function formatPValue(p: number): string {
  return p >= 0.1 ? p.toFixed(2) : p.toPrecision(p >= 0.01 ? 2 : 1);
}
