/**
 * A small solver for continuous-time Markov chains, used only to check the simulator.
 *
 * A chain is represented by its generator matrix Q. Q[i][j] is the rate from state i to state j, in any
 * consistent unit of time, and each row sums to 0. The chains have at most a few hundred states, so all
 * methods use dense matrices.
 */

export type Generator = readonly (readonly number[])[];
export type StateSet = (state: number) => boolean;

/**
 * Returns the generator of a chain with `size` states from its off-diagonal rates. `rate` is never called
 * with equal states.
 */
export function generator(size: number, rate: (from: number, to: number) => number): number[][] {
  return Array.from({ length: size }, (_, from) => {
    const row = Array.from({ length: size }, (__, to) => (to === from ? 0 : rate(from, to)));
    row[from] = -row.reduce((sum, r) => sum + r, 0);
    return row;
  });
}

/**
 * Returns the states that are reachable from `first`, and their generator. States with the same `key` are
 * treated as the same state.
 */
export function explore<State>(
  first: State,
  transitions: (state: State) => readonly { readonly to: State; readonly rate: number }[],
  key: (state: State) => string,
): { states: State[]; q: number[][] } {
  const states = [first];
  const index = new Map([[key(first), 0]]);
  const rates: Map<number, number>[] = [];
  for (let at = 0; at < states.length; at++) {
    const row = new Map<number, number>();
    for (const { to, rate } of transitions(states[at])) {
      if (rate === 0) continue;
      let target = index.get(key(to));
      if (target === undefined) {
        target = states.length;
        index.set(key(to), target);
        states.push(to);
      }
      if (target !== at) row.set(target, (row.get(target) ?? 0) + rate);
    }
    rates.push(row);
  }
  return { states, q: generator(states.length, (i, j) => rates[i].get(j) ?? 0) };
}

/** Solves A x = b by Gaussian elimination with partial pivoting. Throws if A is singular. */
export function solveLinear(a: Generator, b: readonly number[]): number[] {
  const n = b.length;
  const rows = a.map((row, i) => [...row, b[i]]);
  for (let column = 0; column < n; column++) {
    let pivot = column;
    for (let r = column + 1; r < n; r++)
      if (Math.abs(rows[r][column]) > Math.abs(rows[pivot][column])) pivot = r;
    if (rows[pivot][column] === 0) throw new Error(`singular matrix: no pivot in column ${column}`);
    [rows[column], rows[pivot]] = [rows[pivot], rows[column]];
    for (let r = column + 1; r < n; r++) {
      const factor = rows[r][column] / rows[column][column];
      if (factor === 0) continue;
      for (let c = column; c <= n; c++) rows[r][c] -= factor * rows[column][c];
    }
  }
  const x = new Array<number>(n).fill(0);
  for (let r = n - 1; r >= 0; r--) {
    let rest = rows[r][n];
    for (let c = r + 1; c < n; c++) rest -= rows[r][c] * x[c];
    x[r] = rest / rows[r][r];
  }
  return x;
}

/**
 * Returns the stationary distribution by solving pi Q = 0, with the redundant last balance equation replaced
 * by sum pi = 1. The chain must have a single recurrent class. The absolute error is about 1e-15 times the
 * condition number of Q.
 */
export function stationary(q: Generator): number[] {
  const n = q.length;
  const equations = Array.from({ length: n }, (_, j) =>
    Array.from({ length: n }, (__, i) => (j === n - 1 ? 1 : q[i][j])),
  );
  return solveLinear(
    equations,
    equations.map((_, j) => (j === n - 1 ? 1 : 0)),
  );
}

/**
 * Returns the stationary distribution of an irreducible chain by the subtraction-free GTH algorithm
 * (Grassmann, Taksar and Heyman 1985). It removes the states one by one from the last, each time keeping the
 * rates of the chain as observed on the remaining states. Unlike with `stationary`, every probability has
 * full relative precision, however small it is.
 */
export function stationaryGth(q: Generator): number[] {
  const n = q.length;
  const rates = q.map((row) => [...row]);
  for (let k = n - 1; k > 0; k--) {
    let out = 0;
    for (let j = 0; j < k; j++) out += rates[k][j];
    if (out === 0) throw new Error(`chain is not irreducible: state ${k} is never left downwards`);
    for (let i = 0; i < k; i++) rates[i][k] /= out;
    for (let i = 0; i < k; i++)
      for (let j = 0; j < k; j++) if (j !== i) rates[i][j] += rates[i][k] * rates[k][j];
  }
  const weight = [1];
  for (let k = 1; k < n; k++) {
    weight.push(0);
    for (let i = 0; i < k; i++) weight[k] += weight[i] * rates[i][k];
  }
  const total = weight.reduce((sum, w) => sum + w, 0);
  return weight.map((w) => w / total);
}

/**
 * Returns the mean time from each state until `target` is entered, in the time unit of the rates. It is 0
 * within the target. First-step analysis gives q_i t_i = 1 + sum of q_ij t_j over the other j outside the
 * target, that is, Q t = -1 on the states outside. Throws if some state cannot reach the target, which makes
 * the system singular.
 */
export function meanTimeToAbsorption(q: Generator, target: StateSet): number[] {
  const outside = q.map((_, i) => i).filter((i) => !target(i));
  const restricted = outside.map((i) => outside.map((j) => q[i][j]));
  const solved = solveLinear(
    restricted,
    outside.map(() => -1),
  );
  const times = new Array<number>(q.length).fill(0);
  for (let k = 0; k < outside.length; k++) times[outside[k]] = solved[k];
  return times;
}

/** Returns a copy of `q` in which the states of `target` are absorbing. */
export function absorbing(q: Generator, target: StateSet): number[][] {
  return q.map((row, i) => row.map((rate) => (target(i) ? 0 : rate)));
}

export interface Transient {
  /** The probability of each state at the end of the period. */
  readonly distribution: number[];
  /** The expected time spent in each state during the period. The times sum to the period's duration. */
  readonly occupancy: number[];
}

/**
 * The expected number of jumps of the uniformized chain per step of `transient`. It is small enough that
 * exp(-x) stays accurate.
 */
const JUMPS_PER_STEP = 16;
/**
 * The point at which the Poisson sum is truncated. A Poisson(16) variable exceeds it with a probability below
 * 1e-40.
 */
const MAX_JUMPS = 120;

/**
 * Returns the distribution after `duration`, and the expected time in each state until then, by
 * uniformization. If L is at least every state's exit rate, the chain jumps by P = I + Q/L at the points of a
 * Poisson process of rate L, so
 *   p(t) = sum_k Poisson(k; L t) p(0) P^k   and   int_0^t p = (1/L) sum_k P(Poisson(L t) > k) p(0) P^k.
 * Long durations are split into equal steps. All terms are positive, so small probabilities keep their
 * digits.
 */
export function transient(q: Generator, initial: readonly number[], duration: number): Transient {
  const fastest = Math.max(...q.map((row, i) => -row[i]));
  if (fastest === 0 || duration === 0)
    return { distribution: [...initial], occupancy: initial.map((p) => p * duration) };
  const rate = 1.05 * fastest; // The factor of 1.05 keeps the diagonal of the jump matrix positive.
  const steps = Math.max(1, Math.ceil((rate * duration) / JUMPS_PER_STEP));
  const { weights, tails } = poisson((rate * duration) / steps);
  let distribution = [...initial];
  const occupancy = initial.map(() => 0);
  for (let step = 0; step < steps; step++) {
    let power = distribution;
    const next = initial.map(() => 0);
    for (let k = 0; k < weights.length; k++) {
      for (let i = 0; i < power.length; i++) {
        next[i] += weights[k] * power[i];
        occupancy[i] += (tails[k] / rate) * power[i];
      }
      power = jump(q, rate, power);
    }
    distribution = next;
  }
  return { distribution, occupancy };
}

/**
 * Returns the Poisson probabilities of 0 to `MAX_JUMPS` jumps, and of more than each number. The tails are
 * summed from the smallest term, for accuracy.
 */
function poisson(mean: number): { weights: number[]; tails: number[] } {
  const weights = [Math.exp(-mean)];
  for (let k = 1; k <= MAX_JUMPS; k++) weights.push((weights[k - 1] * mean) / k);
  const tails = weights.map(() => 0);
  for (let k = MAX_JUMPS - 1; k >= 0; k--) tails[k] = tails[k + 1] + weights[k + 1];
  return { weights, tails };
}

/** Returns the distribution after one jump of the uniformized chain, p (I + Q / rate). */
function jump(q: Generator, rate: number, p: readonly number[]): number[] {
  const next = p.map(() => 0);
  for (let i = 0; i < p.length; i++) {
    if (p[i] === 0) continue;
    for (let j = 0; j < p.length; j++) next[j] += p[i] * (i === j ? 1 + q[i][i] / rate : q[i][j] / rate);
  }
  return next;
}

/**
 * Returns the sum of `weights` over a set of states. For a distribution that is a probability, and for
 * occupancy times it is an expected time.
 */
export function inSet(weights: readonly number[], set: StateSet): number {
  return weights.reduce((sum, w, i) => (set(i) ? sum + w : sum), 0);
}

/**
 * Returns the flow sum w_i q_ij from the states of `from` to those of `to`. If `weights` is a distribution,
 * this is the number of transitions per unit of time. If it holds occupancy times, this is the expected
 * number of transitions in the period.
 */
export function crossings(q: Generator, weights: readonly number[], from: StateSet, to: StateSet): number {
  let sum = 0;
  for (let i = 0; i < q.length; i++) {
    if (!from(i)) continue;
    for (let j = 0; j < q.length; j++) if (j !== i && to(j)) sum += weights[i] * q[i][j];
  }
  return sum;
}

/** The long-run outage statistics of a service that is down in some of a chain's states. */
export interface Outages {
  /** The fraction of time in which the service is down. */
  readonly unavailability: number;
  /** The number of outages per unit of time. */
  readonly frequency: number;
  /** The mean outage duration, which is `unavailability` / `frequency`. */
  readonly meanDuration: number;
}

/**
 * Returns the long-run outage statistics of an irreducible chain. Each visit to the states in `down` is one
 * outage, so the unavailability is the frequency times the mean duration.
 */
export function longRunOutages(q: Generator, down: StateSet): Outages {
  const pi = stationaryGth(q);
  const unavailability = inSet(pi, down);
  const frequency = crossings(q, pi, (i) => !down(i), down);
  return { unavailability, frequency, meanDuration: unavailability / frequency };
}

/**
 * Returns the expected fraction of `duration` spent in `down`, and the expected number of entries into it,
 * starting from the state `start`.
 */
export function intervalOutages(
  q: Generator,
  start: number,
  duration: number,
  down: StateSet,
): { unavailability: number; expectedOutages: number } {
  const { occupancy } = transient(
    q,
    q.map((_, i) => (i === start ? 1 : 0)),
    duration,
  );
  return {
    unavailability: inSet(occupancy, down) / duration,
    expectedOutages: crossings(q, occupancy, (i) => !down(i), down),
  };
}
