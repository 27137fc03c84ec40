/**
 * Computes how long a Raft election takes, and how much unavailability the loss of leaders adds to a quorum.
 */
import { binomial, tailUnavailability, type Units, unitUnavailability } from "./k-of-n.ts";
import { explore, inSet, stationaryGth } from "./markov-chain.ts";

/**
 * Returns the unavailability that elections add, to first order. The single leader fails at rate `l`, and
 * each failure leaves the quorum without a leader for `election` seconds. (The n members fail at rate n l,
 * and one in n failures hits the leader.) The approximation is good if members are nearly always up.
 */
export function extraUnavailabilityFirstOrder(l: number, election: number): number {
  return l * election;
}

/**
 * Returns the unavailability that elections add, ignoring only failures during an election: l P(up > need) E
 * + nu E'.
 *
 * The loss of a leader costs an election of length E = `election` only if a majority remains, which happens
 * at the rate l P(up > need). A majority that returns must also elect a leader, at the outage frequency nu.
 * That election takes a different time, E' = `electionAfterReturn`, because the processes start together and
 * no timer has been running.
 */
export function extraUnavailability(units: Units, election: number, electionAfterReturn: number): number {
  const u = unitUnavailability(units.failureRate, units.repairRate);
  const spare = 1 - tailUnavailability(units.n, units.need + 1, u);
  const outages = binomial(units.n, units.n - units.need, u) * units.need * units.failureRate;
  return units.failureRate * spare * election + outages * electionAfterReturn;
}

interface QuorumState {
  readonly up: number;
  readonly led: boolean;
}

/**
 * Returns the exact fraction of time without a majority or without a leader, for elections of exponential
 * length. The Markov chain's state is the number of members up and whether there is a leader. Every member
 * that is up fails at the same rate, and losing the majority also loses the leader. A majority without a
 * leader elects one at `electionRate`, whatever else fails meanwhile.
 */
export function unavailabilityWithElections(units: Units, electionRate: number): number {
  const { n, need, failureRate, repairRate } = units;
  const transitions = ({ up, led }: QuorumState) => [
    { to: { up: up - 1, led: false }, rate: led ? failureRate : up * failureRate },
    { to: { up: up - 1, led: up - 1 >= need }, rate: led ? (up - 1) * failureRate : 0 },
    { to: { up: up + 1, led }, rate: (n - up) * repairRate },
    { to: { up, led: true }, rate: up >= need && !led ? electionRate : 0 },
  ];
  const { states, q } = explore<QuorumState>({ up: n, led: true }, transitions, (s) => `${s.up} ${s.led}`);
  return inSet(stationaryGth(q), (i) => !states[i].led);
}

/**
 * Returns the probability that the first of f = `followers` election timers has expired by `x`. Each timer is
 * uniform between T = `timeout` and 2T, so in that range the probability is 1 - ((2T - x)/T)^f.
 */
export function firstTimeoutCdf(x: number, followers: number, timeout: number): number {
  if (x <= timeout) return 0;
  if (x >= 2 * timeout) return 1;
  let survive = 1;
  for (let i = 0; i < followers; i++) survive *= (2 * timeout - x) / timeout;
  return 1 - survive;
}

/**
 * Returns the mean time until the first of f = `followers` timers, each uniform between T = `timeout` and 2T,
 * expires: T + int_T^2T ((2T - x)/T)^f dx = T + T/(f + 1).
 */
export function firstTimeoutMean(followers: number, timeout: number): number {
  return timeout + timeout / (followers + 1);
}

/**
 * Returns the variance of the time until the first of f = `followers` timers expires. It is `timeout`^2 times
 * the variance of the minimum of f standard uniforms, f / ((f+1)^2 (f+2)).
 */
export function firstTimeoutVariance(followers: number, timeout: number): number {
  const f = followers;
  return (timeout * timeout * f) / ((f + 1) * (f + 1) * (f + 2));
}

/**
 * Returns the mean time from the leader's failure to the first candidacy, T + T/(f+1) - h/2, for timeout T, f
 * followers and heartbeat interval h. Followers count from the last heartbeat, whose age at an independent
 * failure is uniform between 0 and h.
 */
export function firstCandidateMean(followers: number, timeout: number, heartbeat: number): number {
  return firstTimeoutMean(followers, timeout) - heartbeat / 2;
}

/**
 * Returns the probability of a split vote, that is, that the first two timers expire within `window` of each
 * other. Scale the timers to [0, 1] and let w = window / timeout <= 1. The first of f timers expires at x,
 * and no other before x + w, with density f (1 - x - w)^(f-1). Its integral from 0 to 1 - w is (1 - w)^f, the
 * probability of no split. A single follower cannot split the vote.
 */
export function splitVoteProbability(followers: number, timeout: number, window: number): number {
  if (followers < 2) return 0;
  if (window >= timeout) return 1;
  let apart = 1;
  for (let i = 0; i < followers; i++) apart *= 1 - window / timeout;
  return 1 - apart;
}

/**
 * Returns the mean time from the leader's failure until a new leader answers requests. A split vote restarts
 * the election at the first candidate's timeout, with the same f followers. Attempts are identically
 * distributed and end with the first that does not split, so by Wald's identity they take (T + T/(f+1)) / (1
 * - P(split)) in total. The mean age of the last heartbeat is subtracted, and `meanSettle` is added.
 */
export function meanElection(
  followers: number,
  timeout: number,
  heartbeat: number,
  window: number,
  meanSettle: number,
): number {
  const attempts = 1 / (1 - splitVoteProbability(followers, timeout, window));
  return firstTimeoutMean(followers, timeout) * attempts - heartbeat / 2 + meanSettle;
}
