/**
 * Divides the CPU of an overloaded host by weighted max-min fairness (water-filling). Each instance first
 * gets its reservation, and the rest is divided by shares. No instance gets more than it demands, and its
 * surplus goes to the others, again by shares.
 */

/**
 * Divides `cores` among the first `count` instances and writes the result to `granted`. `demand` and
 * `reserved` are in cores and non-negative, and `shares` are positive. If the reservations exceed `cores`,
 * they are scaled down proportionally. The total granted is min(cores, total demand), up to rounding. This
 * takes O(count^2) time at worst, usually two or three passes, and allocates nothing.
 */
export function grantCpu(
  cores: number,
  count: number,
  demand: Float64Array,
  reserved: Float64Array,
  shares: Float64Array,
  granted: Float64Array,
): void {
  const guaranteed = grantReserved(count, demand, reserved, granted);
  if (guaranteed > cores) {
    for (let i = 0; i < count; i++) granted[i] *= cores / guaranteed;
    return;
  }
  let left = cores - guaranteed;
  while (left > 0) {
    const unsatisfiedShares = sharesOfUnsatisfied(count, demand, shares, granted);
    if (unsatisfiedShares === 0) return;
    // Fully satisfy each instance that needs no more than its fair share. Doing so can only raise the fair
    // share of the remaining instances.
    const perShare = left / unsatisfiedShares;
    let isAnySatisfied = false;
    for (let i = 0; i < count; i++) {
      const need = demand[i] - granted[i];
      if (need <= 0 || need > perShare * shares[i]) continue;
      granted[i] = demand[i];
      left -= need;
      isAnySatisfied = true;
    }
    if (isAnySatisfied) continue;
    for (let i = 0; i < count; i++) {
      if (demand[i] > granted[i]) granted[i] += perShare * shares[i];
    }
    return;
  }
}

function grantReserved(
  count: number,
  demand: Float64Array,
  reserved: Float64Array,
  granted: Float64Array,
): number {
  let sum = 0;
  for (let i = 0; i < count; i++) {
    granted[i] = Math.min(demand[i], reserved[i]);
    sum += granted[i];
  }
  return sum;
}

function sharesOfUnsatisfied(
  count: number,
  demand: Float64Array,
  shares: Float64Array,
  granted: Float64Array,
): number {
  let sum = 0;
  for (let i = 0; i < count; i++) {
    if (demand[i] > granted[i]) sum += shares[i];
  }
  return sum;
}
