/**
 * Closed forms for k-of-n systems of identical, independent units. Each unit fails at rate l while up and is
 * repaired at rate m while down, regardless of the other units. A unit's unavailability is u = l / (l + m).
 */
import { type Generator, generator, intervalOutages } from "./markov-chain.ts";

export interface Units {
  /** The number of units. */
  readonly n: number;
  /** The number of units that must be up, from 1 to `n`. */
  readonly need: number;
  /** The failure rate l of a unit, per second. */
  readonly failureRate: number;
  /** The repair rate m of a unit, per second. */
  readonly repairRate: number;
}

/** Returns the binomial coefficient C(n, k). */
export function choose(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  let result = 1;
  for (let i = 1; i <= k; i++) result = (result * (n - k + i)) / i;
  return Math.round(result);
}

/** Returns the probability of exactly `k` successes in `n` trials that each succeed with probability `p`. */
export function binomial(n: number, k: number, p: number): number {
  let result = choose(n, k);
  for (let i = 0; i < k; i++) result *= p;
  for (let i = 0; i < n - k; i++) result *= 1 - p;
  return result;
}

/**
 * Returns the Poisson binomial distribution: the probabilities of 0 to n successes in independent trials with
 * different `probabilities`.
 */
export function poissonBinomial(probabilities: readonly number[]): number[] {
  let distribution = [1];
  for (const p of probabilities) {
    const next = [...distribution.map((x) => x * (1 - p)), 0];
    for (let i = 0; i < distribution.length; i++) next[i + 1] += distribution[i] * p;
    distribution = next;
  }
  return distribution;
}

/**
 * Returns the long-run unavailability of one unit, whose mean cycle is 1 / `failureRate` up and 1 /
 * `repairRate` down. The result holds for any distributions with these means.
 */
export function unitUnavailability(failureRate: number, repairRate: number): number {
  return failureRate / (failureRate + repairRate);
}

/**
 * Returns the probability that fewer than `need` of `n` units are up, if each is down with probability `u`.
 */
export function tailUnavailability(n: number, need: number, u: number): number {
  let sum = 0;
  for (let down = n - need + 1; down <= n; down++) sum += binomial(n, down, u);
  return sum;
}

/** Returns the probability that fewer than `need` units are up, for units with different unavailabilities. */
export function heterogeneousUnavailability(need: number, unavailabilities: readonly number[]): number {
  const down = poissonBinomial(unavailabilities);
  return down.reduce((sum, p, i) => (unavailabilities.length - i < need ? sum + p : sum), 0);
}

/**
 * Returns the system's long-run unavailability. It depends only on the means of the lifetime and repair
 * distributions.
 */
export function unavailability({ n, need, failureRate, repairRate }: Units): number {
  return tailUnavailability(n, need, unitUnavailability(failureRate, repairRate));
}

/**
 * Returns the long-run number of outages per second. An outage begins when a unit fails while exactly k =
 * `need` are up, so the frequency is C(n,k) (1-u)^k u^(n-k) k l. For 2 of 3, that is 3 u (1-u)^2 2 l.
 *
 * This holds for any distributions if l is 1 / (mean lifetime). At a random instant, independent stationary
 * units are in their states with these probabilities, and each fails with frequency (1-u) / (mean lifetime).
 */
export function outageFrequency({ n, need, failureRate, repairRate }: Units): number {
  const u = unitUnavailability(failureRate, repairRate);
  return binomial(n, n - need, u) * need * failureRate;
}

/**
 * Returns the mean outage duration in seconds: the unavailability divided by the outage frequency. For 2 of
 * 3, it is (l + 3 m) / (6 m^2). That is 1/(2 m) for the first of two repairs to finish, plus l/(6 m^2)
 * because the third unit can fail meanwhile.
 */
export function meanOutage(units: Units): number {
  return unavailability(units) / outageFrequency(units);
}

/**
 * Returns the probability p that a unit that is up at time 0 is down at time `t`. It satisfies p' = l (1 - p)
 * - m p with p(0) = 0, so p = u (1 - exp(-(l+m) t)).
 */
export function unitUnavailabilityAt(t: number, failureRate: number, repairRate: number): number {
  const u = unitUnavailability(failureRate, repairRate);
  return -u * Math.expm1(-(failureRate + repairRate) * t);
}

/**
 * Returns the expected fraction of [0, T] in which a unit that starts up is down, for T = `duration`. This is
 * the mean of `unitUnavailabilityAt` over that period: u (1 - (1 - exp(-a T)) / (a T)) with a = l + m.
 */
export function unitIntervalUnavailability(
  duration: number,
  failureRate: number,
  repairRate: number,
): number {
  const x = (failureRate + repairRate) * duration;
  return unitUnavailability(failureRate, repairRate) * (1 + Math.expm1(-x) / x);
}

/** Returns the Markov chain on the number of units down, 0 to n. */
export function downCountChain({ n, failureRate, repairRate }: Units): Generator {
  return generator(n + 1, (i, j) => (j === i + 1 ? (n - i) * failureRate : j === i - 1 ? i * repairRate : 0));
}

/**
 * Returns the expected fraction of `duration` with fewer than `need` units up, and the expected number of
 * outages, starting with all units up.
 */
export function intervalUnavailability(
  units: Units,
  duration: number,
): { unavailability: number; expectedOutages: number } {
  return intervalOutages(downCountChain(units), 0, duration, (down) => units.n - down < units.need);
}

/**
 * Returns the unavailability 1 - prod (1 - u_i) of a unit with several failure modes, whose clocks all keep
 * running while the unit is down.
 */
export function seriesUnavailability(unavailabilities: readonly number[]): number {
  return 1 - unavailabilities.reduce((up, u) => up * (1 - u), 1);
}

/**
 * Returns the unavailability of a unit with several failure modes whose clocks stop while the unit is down,
 * so that at most one mode is failed at a time. The mean uptime is 1 / sum l_i, and mode i ends it with
 * probability l_i / sum l. With mean repair times R_i, U = sum l_i R_i / (1 + sum l_i R_i).
 */
export function pausedSeriesUnavailability(
  processes: readonly { readonly failureRate: number; readonly meanRepair: number }[],
): number {
  const load = processes.reduce((sum, p) => sum + p.failureRate * p.meanRepair, 0);
  return load / (1 + load);
}
