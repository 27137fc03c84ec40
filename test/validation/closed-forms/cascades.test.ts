/**
 * Compares cascading failures with closed forms for how far they spread and how often a repair stops them in
 * time.
 */
import { describe, expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { simulate } from "../../support/simulate.ts";
import { choose } from "../oracles/k-of-n.ts";

const HOUR = 3600;
const REPLICATIONS = cases(60);
const HORIZON = 8_000 * HOUR;
const MTBF = 100 * HOUR;

describe.each([
  { n: 4, p: 0.3 },
  { n: 5, p: 0.15 },
])("with $n feeds, where a tripped feed trips each remaining feed with probability $p", ({ n, p }) => {
  // Each feed also fails independently. Repairs are so short that a cascade is over before the next such
  // failure.
  const text = `
horizon: ${HORIZON}s
domains:
  feed:
    count: ${n}
    failures:
      outage: {mtbf: ${n * MTBF}s, repair: 1s}
      overload: {chance: ${100 * p}%, when: feed, repair: 1s}
clusters: {site: {platform: plain, hosts: {host: {count: ${n}, in: feed}}}}
services: {line: {needs: 1 of site}}
`;
  const { incidents } = simulate(text, REPLICATIONS);

  test("the number of feeds lost follows the chain binomial model of epidemics", () => {
    const count = incidents.hosts_lost.length;
    expect(count).toBeGreaterThan(4_000);
    finalSizes(n - 1, p).forEach((share, i) => {
      const seen = incidents.hosts_lost.filter((lost) => lost === i + 1).length;
      const z = (seen - count * share) / Math.sqrt(count * share * (1 - share));
      expect(Math.abs(z), `${i + 1} feeds`).toBeLessThan(4);
    });
  });
});

/**
 * Returns the final size distribution of the Reed-Frost epidemic: the probabilities that 0, 1, ... of
 * `others` units are eventually hit, if one further unit starts the cascade and each hit unit hits each other
 * unit with probability `p`.
 *
 * Let q = 1 - p, and let P_j be the probability that all are hit in a population of j. Then exactly k of n
 * are hit with probability C(n, k) P_k q^((k + 1) (n - k)): those k are all hit, and all k + 1 miss the rest.
 */
function finalSizes(others: number, p: number): number[] {
  const allHit: number[] = [];
  const power = (x: number, times: number) =>
    Array.from({ length: times }, () => x).reduce((a, b) => a * b, 1);
  const missed = (hit: number, rest: number) => power(1 - p, (hit + 1) * rest);
  for (let j = 0; j <= others; j++) {
    let fewer = 0;
    for (let k = 0; k < j; k++) fewer += choose(j, k) * allHit[k] * missed(k, j - k);
    allHit.push(1 - fewer);
  }
  return allHit.map((whole, k) => choose(others, k) * whole * missed(k, others - k));
}

describe("when a repair races against the spread of a cascade", () => {
  const n = 4;
  const repair = 2 * HOUR;
  const spread = HOUR;
  const hits = () => {
    const heat = `{chance: 100%, when: cooling, after: {exponential: ${spread}s}, repair: 1s}`;
    const text = `
horizon: ${HORIZON}s
domains: {cooling: {failures: {overheating: {lifetime: ${MTBF}s, mttr: ${repair}s}}}}
clusters: {site: {platform: plain, hosts: {host: {count: ${n}, failures: {heat: ${heat}}}}}}
services: {line: {needs: 1 of site}}
`;
    const { incidents } = simulate(text, REPLICATIONS);
    // Incidents near the end of a replication are left out, because the horizon may cut them short.
    return [...incidents.hosts_lost].filter((_, row) => incidents.start_s[row] < HORIZON - MTBF);
  };

  test("hosts that the cascade has not reached by the repair are spared", () => {
    const seen = hits();
    // With k hosts hit, the next is hit at the rate (n - k) / spread, and the repair ends at the rate 1 /
    // repair.
    let reached = 1;
    for (let k = 0; k <= n; k++) {
      const next = (n - k) / spread;
      const share = (reached * (1 / repair)) / (next + 1 / repair);
      reached *= next / (next + 1 / repair);
      const count = seen.filter((lost) => lost === k).length;
      const z = (count - seen.length * share) / Math.sqrt(seen.length * share * (1 - share));
      expect(Math.abs(z), `${k} hosts`).toBeLessThan(4);
    }
  });
});
