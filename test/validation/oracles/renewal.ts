/**
 * Results of renewal theory for one unit that alternates between independent lifetimes X and repair times R.
 */

/**
 * Returns the long-run fraction of time down, for any distributions. By the renewal-reward theorem, it is the
 * mean repair time divided by the mean cycle.
 */
export function longRunUnavailability(meanUp: number, meanDown: number): number {
  return meanDown / (meanUp + meanDown);
}

/**
 * Returns the downtime and number of failures within `duration` of a unit that starts up and has fixed `up`
 * and `down` times. Each full cycle adds `down`, and the last partial cycle adds whatever exceeds `up`.
 * Failures occur at up + j (up + down), and one exactly at the end counts.
 */
export function deterministicCycles(
  up: number,
  down: number,
  duration: number,
): { downtime: number; failures: number } {
  const cycle = up + down;
  const full = Math.floor(duration / cycle);
  const downtime = full * down + Math.max(0, duration - full * cycle - up);
  const failures = duration < up ? 0 : Math.floor((duration - up) / cycle) + 1;
  return { downtime, failures };
}

/**
 * Returns the expected number of failures within T = `duration` of a unit that starts up and has exponential
 * times with failure rate `l` and repair rate `m`. It is l times the expected uptime, T - u (T - (1 - exp(-a
 * T)) / a), with a = l + m and u = l / a.
 */
export function expectedFailuresExponential(l: number, m: number, duration: number): number {
  const a = l + m;
  return l * (duration - (l / a) * (duration + Math.expm1(-a * duration) / a));
}

/** The expected number of failures M(t) at the times 0, `step`, 2 `step`, and so on. */
export interface RenewalFunction {
  readonly step: number;
  readonly values: readonly number[];
}

/**
 * Solves the renewal equation for M(t), the expected number of failures in [0, t] of a new unit with the
 * lifetime distribution F = `cdf` and a fixed `repair` time. Conditioning on the first failure at x gives
 * M(t) = F(t) + int_0^t M(t - repair - x) dF(x).
 *
 * The integral becomes a sum over steps h of M(t - repair - midpoint) (F(ih) - F((i-1)h)). M is interpolated
 * linearly between grid points, and solved for where the sum involves the current point (as in Xie 1989 for
 * instant repairs). For a smooth F the error is of order h^2; halve the step to estimate it. `repair` must be
 * 0 or at least one step.
 */
export function renewalFunction(
  cdf: (x: number) => number,
  repair: number,
  duration: number,
  steps: number,
): RenewalFunction {
  const step = duration / steps;
  if (repair !== 0 && repair < step) throw new Error(`repair ${repair} is shorter than the step ${step}`);
  const f = Array.from({ length: steps + 1 }, (_, i) => cdf(i * step));
  const values = [0];
  for (let n = 1; n <= steps; n++) {
    let sum = f[n];
    let selfWeight = 0; // The weight of M(t_n) itself, from the midpoint of the first step.
    for (let i = 1; i <= n; i++) {
      const at = n - i + 0.5 - repair / step;
      if (at <= 0) break;
      const low = Math.floor(at);
      const share = at - low;
      const mass = f[i] - f[i - 1];
      if (low + 1 === n) selfWeight += mass * share;
      else sum += mass * share * values[low + 1];
      sum += mass * (1 - share) * values[low];
    }
    values.push(sum / (1 - selfWeight));
  }
  return { step, values };
}

/** Returns the expected number of failures over the whole duration of the renewal function `m`. */
export function expectedFailures(m: RenewalFunction): number {
  return m.values[m.values.length - 1];
}

/**
 * Returns the expected downtime in [0, T] for a fixed repair time R. The unit is down at time t if it failed
 * in (t - R, t], so the result is int_0^T M(t) - M(t - R) dt = int_(T-R)^T M(t) dt. The integral uses the
 * trapezoidal rule on the grid of the renewal function M.
 */
export function expectedDowntime({ step, values }: RenewalFunction, repair: number): number {
  const end = (values.length - 1) * step;
  const integral = (t: number) => {
    if (t <= 0) return 0;
    const cells = Math.min(Math.floor(t / step + 1e-9), values.length - 1);
    let sum = 0;
    for (let i = 1; i <= cells; i++) sum += ((values[i] + values[i - 1]) / 2) * step;
    const rest = t - cells * step;
    if (rest <= 0 || cells === values.length - 1) return sum;
    const atEnd = values[cells] + ((values[cells + 1] - values[cells]) * rest) / step;
    return sum + (rest * (values[cells] + atEnd)) / 2;
  };
  return integral(end) - integral(end - repair);
}

/**
 * Returns the asymptote of the renewal function with instant repairs: t/mean + (variance - mean^2) / (2
 * mean^2).
 */
export function renewalAsymptote(t: number, mean: number, secondMoment: number): number {
  return t / mean + secondMoment / (2 * mean * mean) - 1;
}

/** Returns E[min(X, b)] for an exponential lifetime X with rate `l`. */
export function meanCutExponential(l: number, b: number): number {
  return -Math.expm1(-l * b) / l;
}

/**
 * Returns the unavailability of a unit that boots for exactly b = `boot` after each repair. Its exponential
 * lifetime X of rate `l` starts at the end of the repair, so it can fail while booting. In a cycle of mean
 * E[X] + E[R], it serves for E[max(0, X - b)] = E[X] - E[min(X, b)]. The unavailability is therefore 1 -
 * (exp(-l b) / l) / (1/l + meanRepair).
 */
export function bootAfterRepairUnavailability(l: number, meanRepair: number, boot: number): number {
  return (meanRepair + meanCutExponential(l, boot)) / (1 / l + meanRepair);
}
