/**
 * Live migration by pre-copy (Clark et al., NSDI 2005). Round 0 sends all memory, and each later round sends
 * what was dirtied during the previous one. Once the remainder can be sent within the downtime target, the
 * guest is stopped and the remainder is sent.
 */

export interface Guest {
  /** The guest's memory M, in bytes. */
  readonly memory: number;
  /** The rate D at which the guest dirties memory, in bytes per second. */
  readonly dirtyRate: number;
  /**
   * The working set W in bytes, which is the most memory that can be dirty at once. It is capped at `memory`.
   */
  readonly workingSet: number;
  /** The longest acceptable pause t of the guest, in seconds. */
  readonly downtimeTarget: number;
}

export interface PreCopy {
  readonly converged: boolean;
  /** The number of rounds that were sent while the guest was running. */
  readonly rounds: number;
  /**
   * The bytes sent, including the stop-and-copy. Without convergence, the bytes sent until that was detected.
   */
  readonly bytes: number;
  /** The time from the request until the guest runs on the target, including the overhead, in seconds. */
  readonly time: number;
  /** The time for which the guest is paused, in seconds. */
  readonly downtime: number;
}

/**
 * A limit above the number of rounds that any converging guest needs in these tests. Rounds that do not
 * shrink are detected earlier.
 */
const MAX_ROUNDS = 1_000_000;

/**
 * Computes a migration round by round at the constant bandwidth B, in bytes per second. `overhead` is extra
 * time, in seconds, in which the guest keeps running.
 *
 * The migration does not converge if a round leaves at least as much as the previous one, and more than B t.
 * That happens if D >= B and min(W, M) > B t. If D >= B and W <= B t, it converges after one round, because
 * no more than W is ever dirty.
 */
export function preCopy(guest: Guest, bandwidth: number, overhead: number): PreCopy {
  const workingSet = Math.min(guest.workingSet, guest.memory);
  const fits = bandwidth * guest.downtimeTarget;
  let remainder = guest.memory;
  let bytes = 0;
  let rounds = 0;
  while (remainder > fits) {
    const dirtied = Math.min((guest.dirtyRate * remainder) / bandwidth, workingSet);
    bytes += remainder;
    rounds += 1;
    if ((dirtied >= remainder && dirtied > fits) || rounds > MAX_ROUNDS)
      return { converged: false, rounds, bytes, time: Number.POSITIVE_INFINITY, downtime: 0 };
    remainder = dirtied;
  }
  bytes += remainder;
  return {
    converged: true,
    rounds,
    bytes,
    time: bytes / bandwidth + overhead,
    downtime: remainder / bandwidth,
  };
}

/**
 * Computes a migration in closed form, for 0 < D < B and a working set that is not limiting (W >= D M / B).
 * With x = D/B, the remainder after n rounds is M x^n, so n = ceil(ln(B t / M) / ln x) if B t < M, and
 * otherwise 0. The rounds take M/B (1 - x^n)/(1 - x), and the pause takes M x^n / B. Avoid inputs for which
 * ln(B t / M) / ln x is an integer, because rounding errors then decide n.
 */
export function preCopyGeometric(guest: Guest, bandwidth: number, overhead: number): PreCopy {
  const ratio = guest.dirtyRate / bandwidth;
  const fits = bandwidth * guest.downtimeTarget;
  const rounds = guest.memory <= fits ? 0 : Math.ceil(Math.log(fits / guest.memory) / Math.log(ratio));
  const power = Math.exp(rounds * Math.log(ratio));
  const running = ((guest.memory / bandwidth) * (1 - power)) / (1 - ratio);
  const downtime = (guest.memory * power) / bandwidth;
  return {
    converged: true,
    rounds,
    bytes: (running + downtime) * bandwidth,
    time: running + downtime + overhead,
    downtime,
  };
}

/**
 * Returns bounds on the bytes sent at any bandwidth. Round 0 sends all memory, and each of `rounds` further
 * transfers, including the stop-and-copy, sends at most the working set.
 */
export function preCopyBytesBounds(guest: Guest, rounds: number): { least: number; most: number } {
  const workingSet = Math.min(guest.workingSet, guest.memory);
  return { least: guest.memory, most: guest.memory + rounds * workingSet };
}
