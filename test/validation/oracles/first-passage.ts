/** Computes the mean first-passage time from all n units being up to fewer than `need` being up. */
import { type CrewedUnits, crewedChain } from "./limited-crews.ts";
import { absorbing, meanTimeToAbsorption, transient } from "./markov-chain.ts";

/**
 * Returns the mean time to the first loss of the quorum, in seconds, by solving Q t = -1 on the states that
 * have the quorum.
 */
export function meanTimeToLoss(units: CrewedUnits): number {
  return meanTimeToAbsorption(crewedChain(units), (down) => units.n - down < units.need)[0];
}

/**
 * Returns the mean time to the first loss of the quorum, in seconds, by a recursion without subtractions.
 *
 * Let h_i be the mean time from i down to i+1 down, b = (n-i) l and d = min(i, c) m, for failure rate l,
 * repair rate m and c crews. The first transition takes 1/(b+d) on average. With probability d/(b+d) it is a
 * step back, after which i and then i+1 must be reached. So h_i = 1/(b+d) + d/(b+d) (h_(i-1) + h_i), or h_i =
 * 1/b + (d/b) h_(i-1). The quorum is lost at n - need + 1 down, so the result is the sum of h_0 to
 * h_(n-need).
 */
export function meanTimeToLossByRecursion({ n, need, failureRate, repairRate, crews }: CrewedUnits): number {
  let sum = 0;
  let previous = 0;
  for (let i = 0; i <= n - need; i++) {
    const birth = (n - i) * failureRate;
    const death = Math.min(i, crews) * repairRate;
    previous = (1 + death * previous) / birth;
    sum += previous;
  }
  return sum;
}

/**
 * Returns the mean time to the loss of a 2-of-3 quorum, in seconds, for failure rate `l` and repair rate `m`.
 * The number of crews does not matter, because at most one unit is under repair before the loss.
 */
export function meanTimeToLossTwoOfThree(l: number, m: number): number {
  return (5 * l + m) / (6 * l * l);
}

/**
 * Returns the mean time to the loss of a 3-of-5 quorum with independent repairs, in seconds, for failure rate
 * `l` and repair rate `m`.
 */
export function meanTimeToLossThreeOfFive(l: number, m: number): number {
  return (47 * l * l + 13 * l * m + 2 * m * m) / (60 * l * l * l);
}

/**
 * Returns the mean time to the loss of a 3-of-5 quorum with one repair crew, in seconds, for failure rate `l`
 * and repair rate `m`.
 */
export function meanTimeToLossThreeOfFiveOneCrew(l: number, m: number): number {
  return (47 * l * l + 8 * l * m + m * m) / (60 * l * l * l);
}

/**
 * Returns the probability that the quorum is lost at least once within `duration`, starting with all units
 * up.
 */
export function probabilityOfLossBy(units: CrewedUnits, duration: number): number {
  const lost = (down: number) => units.n - down < units.need;
  const q = absorbing(crewedChain(units), lost);
  const end = transient(
    q,
    q.map((_, i) => (i === 0 ? 1 : 0)),
    duration,
  ).distribution;
  return end.reduce((sum, p, down) => (lost(down) ? sum + p : sum), 0);
}
