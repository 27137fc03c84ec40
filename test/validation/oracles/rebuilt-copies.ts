/**
 * Returns the mean time T to data loss of a volume with two copies, each destroyed at rate `l`. After a loss,
 * the volume waits for W = `wait` and then rebuilds the copy from the other in R = `rebuild`. The target host
 * is also destroyed at rate l, which restarts the rebuild at once on another host. Data is lost if the only
 * copy is destroyed.
 *
 * Let D and A be the mean times to data loss from the start of a rebuild and of the wait. A rebuild succeeds
 * with probability p = exp(-2 l R). Otherwise the source or the target is destroyed, each with probability (1
 * - p) / 2. Over all outcomes, an attempt lasts (1 - p) / (2 l) on average. Then
 *   D = (1 - p) / (2 l) + p T + (1 - p) / 2 D,
 *   A = (1 - a) / l + a D with a = exp(-l W),
 *   T = 1 / (2 l) + A.
 * Substituting A and T gives D ((1 + p) / 2 - p a) = (1 - p) / (2 l) + p (1 / (2 l) + (1 - a) / l).
 */
export function meanTimeToLossOfTwo(l: number, wait: number, rebuild: number): number {
  const p = Math.exp(-2 * l * rebuild);
  const a = Math.exp(-l * wait);
  const rebuilding = ((1 - p) / (2 * l) + p * (1 / (2 * l) + (1 - a) / l)) / ((1 + p) / 2 - p * a);
  return 1 / (2 * l) + (1 - a) / l + a * rebuilding;
}
