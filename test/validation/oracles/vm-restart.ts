/**
 * Closed forms for an instance whose host failure is detected after a time d, and which then restarts on
 * another host in a time r. Capacity is assumed to be ample.
 */
import { type Generator, generator, stationary } from "./markov-chain.ts";

/**
 * Returns the unavailability (d + r) / (MTTF + d + r) for `detection` d, `restart` r and the host's mean time
 * to failure.
 *
 * This is exact for any lifetime distribution if each cycle gives the instance a whole new lifetime, as when
 * it returns to the same host after d + r and the host's clock starts then. If it moves to a host that has
 * been up for a while, its next cycle is that host's residual life, which has the same distribution only for
 * exponential lifetimes. In that case the formula is exact for any distributions of d and r, provided that
 * hosts cannot fail during r (otherwise see `movingUnavailability`).
 *
 * It also holds for any lifetime, up to the imbalance, as an average over instances that are kept evenly
 * spread over the hosts that are up, because each then sees 1/MTTF failures per second of running.
 */
export function restartUnavailability(meanTimeToFailure: number, detection: number, restart: number): number {
  return (detection + restart) / (meanTimeToFailure + detection + restart);
}

/**
 * Returns the mean residual life at a random instant of operation, E[X^2] / (2 E[X]). It exceeds E[X] if the
 * hazard decreases.
 */
export function meanResidualLife(mean: number, secondMoment: number): number {
  return secondMoment / (2 * mean);
}

/**
 * Returns the unavailability of an instance that restarts on a random host whose age is stationary and
 * independent of the past, so that its mean uptime is the mean residual life. This is the limit of many hosts
 * and fast repairs.
 */
export function restartOnAgedHostUnavailability(
  mean: number,
  secondMoment: number,
  detection: number,
  restart: number,
): number {
  return restartUnavailability(meanResidualLife(mean, secondMoment), detection, restart);
}

/**
 * Returns the unavailability of an instance whose hosts fail at the constant rate `l`, even during the
 * restart, which then begins again elsewhere after another detection. A cycle is one host's residual life X,
 * with mean 1/l, followed by the detection d. With restart time r, the instance serves for E[max(0, X - r)] =
 * E[exp(-l r)] / l, so the unavailability is 1 - E[exp(-l r)] / (1 + l E[d]).
 *
 * `restartTransform` is E[exp(-l r)], which is exp(-l r) for a fixed r and rho/(rho + l) for an exponential r
 * with rate rho.
 */
export function movingUnavailability(l: number, meanDetection: number, restartTransform: number): number {
  return 1 - restartTransform / (1 + l * meanDetection);
}

/**
 * Returns the mean detection time over host failures, if detection takes `primary` when the primary host
 * fails and `secondary` otherwise. It assumes that each of the `n` hosts is equally likely to fail, as with
 * exponential lifetimes. With a decreasing hazard, the primary, being a survivor, has less than 1/n of the
 * failures. With repair times, its share is 1 / (mean number of hosts up); see `primaryShareOfFailures`.
 */
export function mixedDetection(n: number, secondary: number, primary: number): number {
  return ((n - 1) * secondary + primary) / n;
}

/**
 * Returns the share of host failures that hit the primary. Ignoring elections, there is a primary whenever
 * any host is up, and all hosts fail at the same rate `l`. The share is therefore P(some host up) / E[hosts
 * up] = (1 - u^n) / (n (1 - u)), for a host unavailability u.
 */
export function primaryShareOfFailures(n: number, l: number, m: number): number {
  const u = l / (l + m);
  let allDown = 1;
  for (let i = 0; i < n; i++) allDown *= u;
  return (1 - allDown) / (n * (1 - u));
}

/**
 * Returns the share of an instance's host failures that also hit the primary, for an instance that is
 * restarted but never migrated. The share is not 1/n, because both the instance and the primary role move to
 * surviving hosts, and a repaired host has neither.
 *
 * The `n` hosts fail at rate `l` and are repaired independently at rate `m`. The instance and the role each
 * move instantly to a random host that is up. If no host is up, the first to be repaired gets both. The
 * chain's state is the number of hosts up and whether the instance is on the primary.
 */
export function primaryShareOfInstance(n: number, l: number, m: number): number {
  const pi = stationary(instanceAndPrimaryChain(n, l, m));
  let together = 0;
  let apart = 0;
  for (let up = 1; up <= n; up++) {
    together += pi[2 * up];
    apart += up > 1 ? pi[2 * up + 1] : 0;
  }
  return together / (together + apart);
}

/**
 * Returns `primaryShareOfInstance` for repairs so quick that all `n` hosts are practically always up. The
 * instance and the primary role separate at rate l (n-2)/(n-1), when their host fails. They meet at rate 2 l
 * / (n-1), when the host of either fails and it moves to the host of the other. The share is therefore 2 / n.
 */
export function primaryShareOfInstanceQuickRepair(n: number): number {
  return 2 / n;
}

/**
 * Returns the chain whose state is twice the number of hosts up, plus 1 if the instance is not on the
 * primary. The states 1 and 3 cannot be reached, and lead to the states 0 and 2.
 */
function instanceAndPrimaryChain(n: number, l: number, m: number): Generator {
  return generator(2 * n + 2, (from, to) => {
    const up = from >> 1;
    const apart = (from & 1) === 1;
    if (from === 1) return to === 0 ? m : 0;
    if (from === 3) return to === 2 ? m : 0;
    if (to >> 1 === up + 1) {
      const stays = up === 0 ? to === 2 : (to & 1) === (from & 1);
      return stays ? (n - up) * m : 0;
    }
    if (to >> 1 !== up - 1) return 0;
    if (up === 1) return to === 0 ? l : 0;
    const meets = 1 / (up - 1); // The probability of choosing one particular host among the up - 1 survivors.
    const toApart = (to & 1) === 1;
    if (!apart) return toApart ? l * (1 - meets) : l * meets + (up - 1) * l;
    return toApart ? 2 * l * (1 - meets) + (up - 2) * l : 2 * l * meets;
  });
}
