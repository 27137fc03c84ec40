/**
 * Checks the oracles against each other: closed forms against the solver, and the solver against the worked
 * examples in the comments. The two sides of each check are derived in different ways. Rates are per hour
 * where that is convenient.
 */
import { describe, expect, test } from "vitest";
import * as balancing from "../../validation/oracles/balancing.ts";
import * as capacity from "../../validation/oracles/capacity.ts";
import * as shocks from "../../validation/oracles/common-cause.ts";
import * as passage from "../../validation/oracles/first-passage.ts";
import * as kofn from "../../validation/oracles/k-of-n.ts";
import * as election from "../../validation/oracles/leader-election.ts";
import * as crews from "../../validation/oracles/limited-crews.ts";
import * as markov from "../../validation/oracles/markov-chain.ts";
import * as moments from "../../validation/oracles/moments.ts";
import * as loss from "../../validation/oracles/permanent-loss.ts";
import * as precopy from "../../validation/oracles/precopy.ts";
import * as shared from "../../validation/oracles/precopy-shared.ts";
import * as disks from "../../validation/oracles/quorum-disk-loss.ts";
import * as renewal from "../../validation/oracles/renewal.ts";
import * as queue from "../../validation/oracles/restart-queue.ts";
import * as domains from "../../validation/oracles/shared-domains.ts";
import * as restart from "../../validation/oracles/vm-restart.ts";

/** Asserts that `actual` is within the relative `tolerance` of `expected`. */
function near(actual: number, expected: number, tolerance = 1e-10): void {
  expect(Math.abs(actual - expected), `${actual} should be near ${expected}`).toBeLessThanOrEqual(
    tolerance * Math.abs(expected),
  );
}

/** Integrates `f` by Simpson's rule. */
function integrate(f: (x: number) => number, from: number, to: number, cells = 2000): number {
  const h = (to - from) / (2 * cells);
  let sum = f(from) + f(to);
  for (let i = 1; i < 2 * cells; i++) sum += (i % 2 === 1 ? 4 : 2) * f(from + i * h);
  return (sum * h) / 3;
}

describe("Markov chains", () => {
  // The rates are 2 for 0 -> 1, 1 for 1 -> 0, 3 for 1 -> 2, and 4 for 2 -> 0. The balance equations 2 p0 = 4
  // p1 and 3 p1 = 4 p2 give p = (8, 4, 3)/15.
  const q = markov.generator(3, (i, j) =>
    i === 0 && j === 1 ? 2 : i === 1 ? (j === 0 ? 1 : 3) : j === 0 ? 4 : 0,
  );

  test("Gaussian elimination and the GTH algorithm both give the known stationary distribution", () => {
    [8 / 15, 4 / 15, 3 / 15].forEach((p, i) => {
      near(markov.stationary(q)[i], p);
      near(markov.stationaryGth(q)[i], p);
    });
  });

  test("the mean times to absorption solve t1 = 1/4 + t0/4 and t0 = 1/2 + t1", () => {
    const t = markov.meanTimeToAbsorption(q, (i) => i === 2);
    near(t[0], 1);
    near(t[1], 0.5);
    expect(t[2]).toBe(0);
  });

  test("a target that cannot be reached is an error", () => {
    expect(() =>
      markov.meanTimeToAbsorption(
        [
          [0, 0],
          [1, -1],
        ],
        (i) => i === 1,
      ),
    ).toThrow("singular");
  });

  test("the linear solver pivots around a zero on the diagonal", () => {
    expect(
      markov.solveLinear(
        [
          [0, 2],
          [3, 1],
        ],
        [4, 5],
      ),
    ).toEqual([1, 2]);
  });

  test("the transient solution for two states is u (1 - exp(-(l+m) t)), even over thousands of jumps and for tiny probabilities", () => {
    for (const [l, m, t] of [
      [0.3, 0.7, 2],
      [1e-9, 1, 5],
      [1e-4, 0.5, 8760],
      [2, 3, 1e-6],
    ]) {
      const chain = markov.generator(2, (i) => (i === 0 ? l : m));
      const { distribution, occupancy } = markov.transient(chain, [1, 0], t);
      near(distribution[1], kofn.unitUnavailabilityAt(t, l, m), 1e-9);
      near(occupancy[0] + occupancy[1], t, 1e-9);
      const expected =
        integrate((x) => kofn.unitUnavailabilityAt(x, l, m), 0, Math.min(t, 60)) +
        (t > 60 ? (t - 60) * kofn.unitUnavailability(l, m) : 0);
      near(occupancy[1], expected, 1e-7);
    }
  });

  test("the transient solution converges to the stationary distribution", () => {
    const { distribution } = markov.transient(q, [0, 0, 1], 100);
    distribution.forEach((p, i) => {
      near(p, markov.stationary(q)[i]);
    });
  });

  test("the flows into and out of a set of states are equal", () => {
    const pi = markov.stationary(q);
    const inside = (i: number) => i === 1;
    const outside = (i: number) => i !== 1;
    near(markov.crossings(q, pi, inside, outside), markov.crossings(q, pi, outside, inside));
    near(markov.crossings(q, pi, outside, inside), 16 / 15); // The flow into state 1 is 2 p0.
  });

  test("exploring a random walk finds its states in order and adds up duplicate transitions", () => {
    const { states, q: walk } = markov.explore<number>(
      0,
      (s) => [
        { to: s + 1, rate: s < 3 ? 1 : 0 },
        { to: s - 1, rate: s > 0 ? 1 : 0 },
        { to: s - 1, rate: s > 0 ? 1 : 0 },
      ],
      String,
    );
    expect(states).toEqual([0, 1, 2, 3]);
    [8, 4, 2, 1].forEach((w, i) => {
      near(markov.stationary(walk)[i], w / 15);
    });
  });
});

describe("independent k-of-n systems", () => {
  const units = { n: 3, need: 2, failureRate: 0.02, repairRate: 0.5 };
  const u = 0.02 / 0.52;

  test("the unavailabilities of 2 of 3 and 3 of 5 match their polynomials", () => {
    near(kofn.tailUnavailability(3, 2, 0.1), 0.028);
    near(kofn.tailUnavailability(5, 3, 0.1), 0.00856);
    near(kofn.tailUnavailability(5, 3, u), 10 * u ** 3 - 15 * u ** 4 + 6 * u ** 5);
    near(kofn.tailUnavailability(3, 2, 1), 1);
    expect(kofn.tailUnavailability(3, 2, 0)).toBe(0);
  });

  test("units with different unavailabilities match a worked example", () => {
    // The formula ab + ac + bc - 2abc at 0.1, 0.2 and 0.3 gives 0.02 + 0.03 + 0.06 - 0.012.
    near(kofn.heterogeneousUnavailability(2, [0.1, 0.2, 0.3]), 0.098);
    near(kofn.heterogeneousUnavailability(3, [0.1, 0.1, 0.1, 0.1, 0.1]), 0.00856);
  });

  test("the long-run statistics match the Markov chain, and a 2-of-3 outage lasts (l + 3 m)/(6 m^2)", () => {
    for (const many of [
      units,
      { ...units, n: 5, need: 3 },
      { ...units, n: 4, need: 4 },
      { ...units, n: 7, need: 1 },
    ]) {
      const chain = markov.longRunOutages(kofn.downCountChain(many), (down) => many.n - down < many.need);
      near(kofn.unavailability(many), chain.unavailability);
      near(kofn.outageFrequency(many), chain.frequency);
      near(kofn.meanOutage(many), chain.meanDuration);
    }
    near(kofn.outageFrequency(units), 3 * u * (1 - u) ** 2 * 2 * 0.02);
    near(kofn.meanOutage(units), (0.02 + 1.5) / 1.5);
  });

  test("the interval statistics from all units up match the integral over independent units", () => {
    for (const T of [0.5, 10, 500]) {
      const at = (t: number) => kofn.unitUnavailabilityAt(t, 0.02, 0.5);
      const got = kofn.intervalUnavailability(units, T);
      near(got.unavailability, integrate((t) => kofn.tailUnavailability(3, 2, at(t)), 0, T) / T, 1e-8);
      near(
        got.expectedOutages,
        integrate((t) => kofn.binomial(3, 1, at(t)) * 2 * 0.02, 0, T),
        1e-8,
      );
      near(kofn.unitIntervalUnavailability(T, 0.02, 0.5), integrate(at, 0, T) / T, 1e-9);
    }
  });

  test("failure modes in series match the product formula if their clocks keep running, and a three-state chain if they pause", () => {
    near(kofn.seriesUnavailability([0.1, 0.2]), 0.28);
    const paused = markov.generator(3, (i, j) =>
      i === 0 ? [0, 0.1, 0.03][j] : j === 0 ? [0, 2, 0.5][i] : 0,
    );
    near(
      kofn.pausedSeriesUnavailability([
        { failureRate: 0.1, meanRepair: 0.5 },
        { failureRate: 0.03, meanRepair: 2 },
      ]),
      1 - markov.stationary(paused)[0],
    );
  });
});

describe("limited crews", () => {
  const units = { n: 2, need: 1, failureRate: 0.25, repairRate: 1, crews: 1 };

  test("two machines with one crew have the state weights 1, 2x and 2x^2, where x = l/m", () => {
    near(crews.crewedUnavailability(units), 0.125 / 1.625);
    near(crews.crewedOutageFrequency(units), (0.5 / 1.625) * 0.25);
    near(crews.crewedMeanOutage(units), 1);
    // On average, (0.5 + 2 x 0.125)/1.625 machines are down and (2 + 0.5)/1.625 are up.
    near(crews.meanTimeDown(units), 0.75 / (0.25 * 2.5));
  });

  test("the closed form matches the Markov chain for several sizes, and is binomial with a crew for each machine", () => {
    for (const n of [3, 5, 6])
      for (const c of [1, 2, 3, Number.POSITIVE_INFINITY]) {
        const many = { n, need: Math.floor(n / 2) + 1, failureRate: 0.1, repairRate: 0.7, crews: c };
        const chain = markov.longRunOutages(crews.crewedChain(many), (down) => n - down < many.need);
        near(crews.crewedUnavailability(many), chain.unavailability);
        near(crews.crewedOutageFrequency(many), chain.frequency);
        if (c >= n) near(crews.crewedUnavailability(many), kofn.unavailability(many));
        if (c >= n) near(crews.meanTimeDown(many), 1 / 0.7);
      }
  });
});

describe("common cause", () => {
  const base = { n: 3, need: 2, failureRate: 0.03, repairRate: 0.4, shockRate: 0.01, hitProbability: 1 };

  test("inclusion-exclusion matches the Markov chain in unavailability and outage frequency", () => {
    for (const hitProbability of [0, 0.1, 0.5, 1])
      for (const [n, need] of [
        [1, 1],
        [3, 2],
        [5, 3],
        [4, 1],
      ]) {
        const units = { ...base, n, need, hitProbability };
        const chain = markov.longRunOutages(shocks.shockedChain(units), (down) => n - down < need);
        near(shocks.shockedUnavailability(units), chain.unavailability, 1e-9);
        near(shocks.shockedOutageFrequency(units), chain.frequency, 1e-9);
      }
  });

  test("a single unit fails at the rate l + s p, and without shocks the model is k of n", () => {
    near(shocks.allUpProbability(1, { ...base, hitProbability: 0.5 }), 0.4 / 0.435);
    near(shocks.shockedUnavailability({ ...base, shockRate: 0 }), kofn.unavailability(base));
  });

  test("two units that only fail together match a worked example", () => {
    // With 0, 1 or 2 units down, the rates are s for 0 -> 2 and 1 -> 2, 2m for 2 -> 1, and m for 1 -> 0. So
    // p0 s = p1 m and p2 2m = s (p0 + p1).
    const s = 0.2;
    const m = 0.5;
    const p = [1, s / m, (s * (1 + s / m)) / (2 * m)];
    const units = { n: 2, need: 1, failureRate: 0, repairRate: m, shockRate: s, hitProbability: 1 };
    near(shocks.shockedUnavailability(units), p[2] / (p[0] + p[1] + p[2]));
  });

  test("the closed form matches a chain on all 8 sets of units that can be down", () => {
    const units = { ...base, hitProbability: 0.3 };
    const q = markov.generator(8, (from, to) => {
      const back = from & ~to;
      const gone = to & ~from;
      const bits = (x: number) => (x & 1) + ((x >> 1) & 1) + ((x >> 2) & 1);
      if (back !== 0) return gone === 0 && bits(back) === 1 ? units.repairRate : 0;
      const up = 3 - bits(from);
      const hits = bits(gone);
      return units.shockRate * 0.3 ** hits * 0.7 ** (up - hits) + (hits === 1 ? units.failureRate : 0);
    });
    const down = (i: number) => [3, 5, 6, 7].includes(i);
    near(shocks.shockedUnavailability(units), markov.longRunOutages(q, down).unavailability);
    near(shocks.shockedOutageFrequency(units), markov.longRunOutages(q, down).frequency);
  });
});

describe("shared domains", () => {
  const rack = { meanUp: 900, meanDown: 100 };
  const host = { meanUp: 95, meanDown: 5 };
  const on = (...list: number[]) => [{ need: 1, domains: list }];

  test("the formula and the enumeration match a worked example of hosts split 2 + 1 over two domains", () => {
    // The expected value is 0.1 + 0.9 (0.1 x 0.0975 + 0.9 x 0.00725).
    near(domains.twoPlusOneUnavailability(0.1, 0.1, 0.05), 0.1146475);
    const site = {
      domains: [rack, rack],
      need: 2,
      hosts: [
        { ...host, requirements: on(0) },
        { ...host, requirements: on(0) },
        { ...host, requirements: on(1) },
      ],
    };
    near(domains.siteUnavailability(site), 0.1146475);
  });

  test("the formula for one of two feeds matches the enumeration", () => {
    const site = {
      domains: [rack, { meanUp: 80, meanDown: 20 }],
      need: 3,
      hosts: Array.from({ length: 5 }, () => ({ ...host, requirements: on(0, 1) })),
    };
    near(domains.siteUnavailability(site), domains.twoFeedsUnavailability(0.1, 0.2, 5, 3, 0.05));
    near(domains.twoFeedsUnavailability(0.1, 0.2, 1, 1, 0.5), 0.51);
  });

  test("the convolution over racks matches the enumeration, and is k of n for perfect racks", () => {
    const sizes = [3, 2, 2];
    const site = {
      domains: [rack, rack, rack],
      need: 4,
      hosts: sizes.flatMap((n, d) => Array.from({ length: n }, () => ({ ...host, requirements: on(d) }))),
    };
    near(domains.siteUnavailability(site), domains.racksUnavailability(sizes, 4, 0.1, 0.05));
    near(domains.racksUnavailability(sizes, 4, 0, 0.05), kofn.tailUnavailability(7, 4, 0.05));
    // With one host per rack, each host is down with probability 1 - 0.9 x 0.95 = 0.145.
    near(domains.racksUnavailability([1, 1, 1], 2, 0.1, 0.05), kofn.tailUnavailability(3, 2, 0.145));
  });

  test("the outage frequency matches a chain on all states of 2 domains and 3 hosts", () => {
    const site = {
      domains: [rack, { meanUp: 300, meanDown: 30 }],
      need: 2,
      hosts: [
        { ...host, requirements: on(0) },
        { ...host, requirements: on(0, 1) },
        { ...host, requirements: on(1) },
      ],
    };
    const parts = [...site.domains, ...site.hosts];
    const q = markov.generator(32, (from, to) => {
      const part = parts.findIndex((_, i) => (from ^ to) === 1 << i);
      if (part < 0) return 0;
      return 1 / (to > from ? parts[part].meanUp : parts[part].meanDown);
    });
    const down = (state: number) => {
      const isUp = (part: number) => ((state >> part) & 1) === 0;
      const serving = [isUp(0) && isUp(2), (isUp(0) || isUp(1)) && isUp(3), isUp(1) && isUp(4)];
      return serving.filter(Boolean).length < 2;
    };
    const chain = markov.longRunOutages(q, down);
    near(domains.siteUnavailability(site), chain.unavailability);
    near(domains.siteOutageFrequency(site), chain.frequency);
  });

  test("the outage frequency of hosts without domains equals that of k of n", () => {
    const site = {
      domains: [],
      need: 2,
      hosts: Array.from({ length: 3 }, () => ({ ...host, requirements: [] })),
    };
    const units = { n: 3, need: 2, failureRate: 1 / 95, repairRate: 1 / 5 };
    near(domains.siteOutageFrequency(site), kofn.outageFrequency(units));
  });
});

describe("first passage", () => {
  test("the closed forms, the recursion and the linear system agree", () => {
    const l = 0.03;
    const m = 0.8;
    const unlimited = Number.POSITIVE_INFINITY;
    const cases = [
      { n: 3, need: 2, crews: unlimited, expected: passage.meanTimeToLossTwoOfThree(l, m) },
      { n: 3, need: 2, crews: 1, expected: passage.meanTimeToLossTwoOfThree(l, m) },
      { n: 5, need: 3, crews: unlimited, expected: passage.meanTimeToLossThreeOfFive(l, m) },
      { n: 5, need: 3, crews: 1, expected: passage.meanTimeToLossThreeOfFiveOneCrew(l, m) },
      { n: 4, need: 4, crews: 1, expected: 1 / (4 * l) },
    ];
    for (const { n, need, crews: c, expected } of cases) {
      const units = { n, need, failureRate: l, repairRate: m, crews: c };
      near(passage.meanTimeToLoss(units), expected);
      near(passage.meanTimeToLossByRecursion(units), expected);
    }
    near(passage.meanTimeToLossTwoOfThree(1, 1), 1);
  });

  test("the mean is the integral of the survival function", () => {
    const units = { n: 3, need: 2, failureRate: 0.5, repairRate: 1, crews: 1 };
    const survival = (t: number) => 1 - passage.probabilityOfLossBy(units, t);
    near(integrate(survival, 0, 50, 400), passage.meanTimeToLoss(units), 1e-6);
  });

  test("if all units are needed, the time to the first loss is exponential with rate n l", () => {
    const units = { n: 4, need: 4, failureRate: 0.1, repairRate: 1, crews: 1 };
    near(passage.probabilityOfLossBy(units, 3), 1 - Math.exp(-1.2));
  });
});

describe("moments", () => {
  test("the gamma function matches factorials, sqrt(pi) and reference values", () => {
    near(moments.gamma(5), 24, 1e-13);
    near(moments.gamma(0.5), Math.sqrt(Math.PI), 1e-13);
    near(moments.gamma(1 + 1 / 0.7), 1.2658235060572833, 1e-13);
    near(moments.gamma(1e-3), 999.4237724845955, 1e-12);
  });

  test("Weibull and lognormal moments match the integrals of their distributions", () => {
    near(moments.weibullMean(1, 7), 7, 1e-12);
    near(moments.weibullSecondMoment(1, 7), 98, 1e-12);
    const scale = moments.weibullScale(2, 1);
    near(
      integrate((x) => 1 - moments.weibullCdf(x, 2, scale), 0, 12),
      1,
      1e-9,
    );
    near(
      integrate((x) => 2 * x * (1 - moments.weibullCdf(x, 2, scale)), 0, 12),
      moments.weibullSecondMoment(2, scale),
      1e-9,
    );
    const { mu, sigma } = moments.lognormalFrom(2, 6);
    near(moments.lognormalMean(mu, sigma), 6, 1e-12);
    near(Math.exp(mu), 2, 1e-12);
    const weight = (z: number) => Math.exp(-(z * z) / 2) / Math.sqrt(2 * Math.PI);
    near(
      integrate((z) => weight(z) * Math.exp(2 * (mu + sigma * z)), -12, 16),
      moments.lognormalSecondMoment(mu, sigma),
      1e-8,
    );
  });
});

describe("renewal", () => {
  test("fixed cycles of 10 up and 3 down match worked examples", () => {
    expect(renewal.deterministicCycles(10, 3, 9)).toEqual({ downtime: 0, failures: 0 });
    expect(renewal.deterministicCycles(10, 3, 12)).toEqual({ downtime: 2, failures: 1 });
    expect(renewal.deterministicCycles(10, 3, 13)).toEqual({ downtime: 3, failures: 1 });
    // The last two outages are from 36 to 39 and from 49 to 50.
    expect(renewal.deterministicCycles(10, 3, 50)).toEqual({ downtime: 10, failures: 4 });
    expect(renewal.deterministicCycles(10, 3, 10)).toEqual({ downtime: 0, failures: 1 });
  });

  test("the formula for the expected failures with exponential times matches the Markov chain", () => {
    const chain = markov.generator(2, (i) => (i === 0 ? 0.1 : 0.6));
    near(
      renewal.expectedFailuresExponential(0.1, 0.6, 25),
      markov.intervalOutages(chain, 0, 25, (i) => i === 1).expectedOutages,
    );
  });

  test("the renewal function is l t for a Poisson process, and l t/2 - 1/4 + exp(-2 l t)/4 for Erlang-2", () => {
    const poisson = renewal.renewalFunction((x) => -Math.expm1(-0.5 * x), 0, 10, 800);
    near(renewal.expectedFailures(poisson), 5, 1e-5);
    const erlang = renewal.renewalFunction((x) => 1 - Math.exp(-x) * (1 + x), 0, 6, 800);
    near(renewal.expectedFailures(erlang), 3 - 0.25 + Math.exp(-12) / 4, 1e-5);
    // This Erlang-2 distribution has the mean 2 and the second moment 6.
    near(renewal.renewalAsymptote(6, 2, 6), 2.75);
  });

  test("the renewal function of a fixed lifetime counts renewals, or cycles if repairs take time", () => {
    const step = (x: number) => (x >= 2.995 ? 1 : 0);
    const without = renewal.renewalFunction(step, 0, 10, 1000);
    near(renewal.expectedFailures(without), 3, 1e-9);
    const m = renewal.renewalFunction(step, 1, 13, 1300); // The failures are at 3, 7 and 11.
    near(renewal.expectedFailures(m), 3, 1e-9);
    near(renewal.expectedDowntime(m, 1), 3, 0.01);
  });

  test("a fixed repair and an exponential lifetime match a worked example with at most two failures", () => {
    // With R = 4, T = 6 and l = 0.3, M(6) = F(6) + P(X1 + X2 <= 2) = 1 - exp(-1.8) + 1 - 1.6 exp(-0.6).
    const m = renewal.renewalFunction((x) => -Math.expm1(-0.3 * x), 4, 6, 1200);
    near(renewal.expectedFailures(m), 2 - Math.exp(-1.8) - 1.6 * Math.exp(-0.6), 1e-5);
    // The first outage lasts E[min(4, max(0, 6 - X))], which is the integral of F from 2 to 6. The second
    // starts at 4 + X1 + X2 <= 6, and adds the integral of the Erlang-2 CDF from 0 to 2.
    const first = integrate((x) => -Math.expm1(-0.3 * x), 2, 6);
    const second = integrate((x) => 1 - Math.exp(-0.3 * x) * (1 + 0.3 * x), 0, 2);
    near(renewal.expectedDowntime(m, 4), first + second, 1e-4);
  });

  test("the long-run unavailability with a Weibull lifetime of shape 0.7 is R/(mean + R)", () => {
    const scale = moments.weibullScale(0.7, 1);
    const cdf = (x: number) => moments.weibullCdf(x, 0.7, scale);
    const m = renewal.renewalFunction(cdf, 0.25, 60, 3000);
    const late = renewal.expectedDowntime(m, 0.25);
    const half = renewal.expectedDowntime({ step: m.step, values: m.values.slice(0, 1501) }, 0.25);
    near((late - half) / 30, renewal.longRunUnavailability(1, 0.25), 2e-3);
    // A new unit with a decreasing hazard fails more often at first.
    expect(renewal.expectedFailures(m)).toBeGreaterThan(60 / 1.25);
  });

  test("the formula for booting after a repair matches a three-state chain when the boot time is exponential", () => {
    // The unit can also fail while it boots. For an exponential boot time B with rate beta, E[exp(-l B)]
    // replaces exp(-l b), so E[min(X, B)] = 1/(l + beta).
    const [l, m, beta] = [0.1, 0.5, 2];
    const q = markov.generator(
      3,
      (i, j) =>
        [
          [0, l, 0],
          [0, 0, m],
          [beta, l, 0],
        ][i][j],
    );
    const unavailable = 1 - markov.stationary(q)[0];
    near((1 / m + 1 / (l + beta)) / (1 / l + 1 / m), unavailable);
    near(
      renewal.meanCutExponential(0.1, 3),
      integrate((x) => Math.exp(-0.1 * x), 0, 3),
    );
    near(renewal.bootAfterRepairUnavailability(0.1, 2, 3), 1 - Math.exp(-0.3) / 0.1 / 12);
  });
});

describe("restart of an instance", () => {
  test("the formula with failures during a restart matches a chain with exponential detection and restart times", () => {
    const [l, delta, rho] = [0.2, 3, 1.5];
    // The states are up, detecting and restarting.
    const q = markov.generator(
      3,
      (i, j) =>
        [
          [0, l, 0],
          [0, 0, delta],
          [rho, l, 0],
        ][i][j],
    );
    near(restart.movingUnavailability(l, 1 / delta, rho / (rho + l)), 1 - markov.stationary(q)[0]);
  });

  test("the unavailability tends to (d + r)/(MTTF + d + r) for rare failures, and equals it without a restart time", () => {
    near(
      restart.movingUnavailability(1e-6, 20, Math.exp(-60e-6)),
      restart.restartUnavailability(1e6, 20, 60),
      1e-4,
    );
    near(restart.movingUnavailability(0.01, 20, 1), restart.restartUnavailability(100, 20, 0));
  });

  test("the mean residual life is 1 times the mean if exponential, 0.5 times if fixed, and about 1.57 times for Weibull shape 0.7", () => {
    near(restart.meanResidualLife(5, 50), 5);
    near(restart.meanResidualLife(5, 25), 2.5);
    const scale = moments.weibullScale(0.7, 1);
    const survival = (x: number) => 1 - moments.weibullCdf(x, 0.7, scale);
    // This is the integral of x S(x) dx, with the substitution x = y^2.
    const byIntegral = integrate((y) => y * y * 2 * y * survival(y * y), 0, 9, 4000);
    near(restart.meanResidualLife(1, moments.weibullSecondMoment(0.7, scale)), byIntegral, 1e-6);
    near(byIntegral, 1.57, 1e-3);
    near(restart.restartOnAgedHostUnavailability(5, 50, 1, 2), 3 / 8);
  });

  test("the mean detection time and the primary's share of host failures match worked examples", () => {
    near(restart.mixedDetection(4, 20, 40), 25);
    near(restart.primaryShareOfFailures(4, 1e-9, 1), 0.25, 1e-8);
    // With n = 2 and u = 1/2, some host is up for 3/4 of the time, and one host is up on average.
    near(restart.primaryShareOfFailures(2, 1, 1), 0.75);
  });

  test("a restarted instance is on the primary with probability 2/n for quick repairs, and always with two hosts", () => {
    near(restart.primaryShareOfInstance(2, 0.1, 1), 1);
    for (const n of [3, 4, 8])
      near(restart.primaryShareOfInstance(n, 1e-7, 1), restart.primaryShareOfInstanceQuickRepair(n), 1e-5);
  });

  test("the primary's share matches a chain on the locations of primary and instance among 3 labeled hosts", () => {
    interface Where {
      up: readonly number[];
      vm: number;
      primary: number;
    }
    const [l, m] = [0.3, 1];
    const after = ({ up, vm, primary }: Where) => {
      const out: { to: Where; rate: number }[] = [];
      for (const h of [0, 1, 2].filter((x) => !up.includes(x))) {
        const now = [...up, h].sort();
        out.push({
          to: up.length === 0 ? { up: now, vm: h, primary: h } : { up: now, vm, primary },
          rate: m,
        });
      }
      for (const h of up) {
        const left = up.filter((x) => x !== h);
        if (left.length === 0) out.push({ to: { up: [], vm: -1, primary: -1 }, rate: l });
        const vms = vm === h ? left : [vm];
        const primaries = primary === h ? left : [primary];
        for (const v of left.length > 0 ? vms : [])
          for (const p of primaries)
            out.push({ to: { up: left, vm: v, primary: p }, rate: l / (vms.length * primaries.length) });
      }
      return out;
    };
    const { states, q } = markov.explore({ up: [0, 1, 2], vm: 0, primary: 0 } as Where, after, (s) =>
      JSON.stringify(s),
    );
    const pi = markov.stationary(q);
    const together = markov.inSet(pi, (i) => states[i].up.length > 0 && states[i].vm === states[i].primary);
    const placed = markov.inSet(pi, (i) => states[i].up.length > 0);
    near(restart.primaryShareOfInstance(3, l, m), together / placed);
  });
});

describe("restart queue", () => {
  test("seven boots of 10 s, three at a time, finish after 10, 20 and 30 s", () => {
    expect([1, 3, 4, 6, 7].map((j) => queue.completionTime(j, 3, 10))).toEqual([10, 10, 20, 20, 30]);
    near(queue.meanCompletion(7, 3, 10), 120 / 7);
    near(queue.meanWait(7, 3, 10), 50 / 7);
    near(queue.meanWait(6, 6, 10) + 1, 1);
  });

  test("the formula, list scheduling and round-robin assignment to hosts agree", () => {
    for (const [b, h, c] of [
      [20, 3, 2],
      [9, 4, 1],
      [16, 2, 8],
      [1, 5, 5],
    ]) {
      const expected = Array.from({ length: b }, (_, j) => queue.completionTime(j + 1, h * c, 7));
      expect(queue.spreadCompletions(b, h, c, 7)).toEqual(expected);
      expect(queue.listSchedule(new Array<number>(b).fill(7), h * c)).toEqual(expected);
      near(queue.meanCompletion(b, h * c, 7), expected.reduce((s, x) => s + x, 0) / b);
    }
  });

  test("boots of different lengths match a worked example, and exponential boots match a Markov chain", () => {
    expect(queue.listSchedule([5, 1, 1, 4], 2)).toEqual([5, 1, 2, 6]);
    const left = markov.generator(6, (i, j) => (j === i - 1 ? Math.min(i, 2) * 0.5 : 0));
    near(queue.meanMakespanExponential(5, 2, 0.5), markov.meanTimeToAbsorption(left, (i) => i === 0)[5]);
  });
});

describe("loss of data and disks", () => {
  const l = 0.01;
  const m = 0.6;

  test("the closed forms match the linear system", () => {
    near(loss.meanTimeToDataLoss(2, l, m, 1), loss.meanTimeToDataLossTwo(l, m));
    near(loss.meanTimeToDataLoss(2, l, m, 9), loss.meanTimeToDataLossTwo(l, m));
    near(loss.meanTimeToDataLoss(3, l, m, 9), loss.meanTimeToDataLossThreeParallel(l, m));
    near(loss.meanTimeToDataLoss(3, l, m, 1), loss.meanTimeToDataLossThreeSerial(l, m));
    near(loss.meanTimeToDataLoss(3, 1, 0, 1), 11 / 6);
  });

  test("the formula for a fixed rebuild time matches an endless rebuild and a chain with many Erlang stages", () => {
    near(loss.meanTimeToDataLossTwoFixedRebuild(0.5, 1e9), 3);
    const stages = 400;
    const rebuild = 4;
    // In state 0 both copies are intact, states 1 to `stages` are the stages of the rebuild, and the last
    // state is data loss.
    const q = markov.generator(stages + 2, (i, j) => {
      if (i === 0) return j === 1 ? 2 * l : 0;
      if (i > stages) return 0;
      return j === (i % stages) + (i === stages ? 0 : 1) ? stages / rebuild : j === stages + 1 ? l : 0;
    });
    near(
      markov.meanTimeToAbsorption(q, (i) => i === stages + 1)[0],
      loss.meanTimeToDataLossTwoFixedRebuild(l, rebuild),
      1e-4,
    );
  });

  const quorum = {
    n: 3,
    failureRate: 0.05,
    repairRate: 0.5,
    replacementRate: 0.8,
    restoreRate: 0.1,
    lossProbability: 0.2,
    replacementsAtOnce: 1,
    restored: "lost" as const,
  };

  test("a quorum that never loses a disk is a k-of-n system", () => {
    const units = { n: 5, need: 3, failureRate: 0.05, repairRate: 0.5 };
    const result = disks.diskLoss({ ...quorum, n: 5, lossProbability: 0 });
    near(result.unavailability, kofn.unavailability(units));
    near(result.outageFrequency, kofn.outageFrequency(units));
    expect(result.majorityLostFrequency).toBe(0);
  });

  test("a single member is down for l(1-q)/m and lost for l q/w per unit of uptime", () => {
    const result = disks.diskLoss({ ...quorum, n: 1 });
    const down = (0.05 * 0.8) / 0.5;
    const lost = (0.05 * 0.2) / 0.1;
    near(result.unavailability, (down + lost) / (1 + down + lost));
    near(result.majorityLostFrequency, 0.01 / (1 + down + lost));
    near(result.majorityLostShare, lost / (1 + down + lost));
  });

  test("three members whose every failure destroys the disk match a worked example with four states", () => {
    // The states are 0 to 3 lost disks. The rates are 3l for 0 -> 1, r for 1 -> 0, 2l for 1 -> 2, l for 2 ->
    // 3, and w for 2 -> 0 and 3 -> 0. So p1 (r + 2l) = 3l p0, p2 (l + w) = 2l p1 and p3 w = l p2, with l =
    // 0.05, r = 0.8 and w = 0.1.
    const p1 = 0.15 / 0.9;
    const p2 = (0.1 * p1) / 0.15;
    const p3 = 0.5 * p2;
    const total = 1 + p1 + p2 + p3;
    for (const restored of ["lost", "all"] as const) {
      const result = disks.diskLoss({ ...quorum, lossProbability: 1, restored });
      near(result.unavailability, (p2 + p3) / total);
      near(result.outageFrequency, (0.1 * p1) / total);
      near(result.majorityLostFrequency, (0.1 * p1) / total);
    }
  });

  test("the counting chain matches a chain on all 27 member states, with serial or parallel replacements", () => {
    for (const replacementsAtOnce of [1, 3]) {
      const after = (s: string) => {
        const up = [...s].filter((c) => c === "u").length;
        const lost = [...s].filter((c) => c === "x").length;
        const out: { to: string; rate: number }[] = [];
        [...s].forEach((c, i) => {
          const as = (state: string) => s.slice(0, i) + state + s.slice(i + 1);
          if (c === "u") out.push({ to: as("d"), rate: 0.05 * 0.8 }, { to: as("x"), rate: 0.05 * 0.2 });
          if (c === "d") out.push({ to: as("u"), rate: 0.5 });
          if (c === "x" && up >= 2) out.push({ to: as("u"), rate: 0.8 });
        });
        if (lost >= 2) out.push({ to: s.replaceAll("x", "u"), rate: 0.1 });
        return out;
      };
      const { states, q } = markov.explore("uuu", after, (s) => s);
      expect(states).toHaveLength(27);
      const pi = markov.stationary(q);
      const count = (i: number, c: string) => states[i].split(c).length - 1;
      const result = disks.diskLoss({ ...quorum, replacementsAtOnce });
      near(
        result.unavailability,
        markov.inSet(pi, (i) => count(i, "u") < 2),
      );
      near(
        result.majorityLostShare,
        markov.inSet(pi, (i) => count(i, "x") >= 2),
      );
      near(
        result.majorityLostFrequency,
        markov.crossings(
          q,
          pi,
          (i) => count(i, "x") < 2,
          (i) => count(i, "x") >= 2,
        ),
      );
    }
  });
});

describe("pre-copy", () => {
  const guest = { memory: 1000, dirtyRate: 10, workingSet: 1000, downtimeTarget: 0.15 };

  test("a migration of 1000 bytes at 100 bytes/s, with 10 bytes/s dirtied, matches a worked example", () => {
    // The rounds send 1000 and 100 bytes, and the last 10 fit the limit of 15. That is 1110 bytes in 11.1 s,
    // with a pause of 0.1 s.
    expect(precopy.preCopy(guest, 100, 2)).toEqual({
      converged: true,
      rounds: 2,
      bytes: 1110,
      time: 13.1,
      downtime: 0.1,
    });
    // With a working set of 60, the rounds send 1000 and 60 bytes, and the last 6 fit.
    expect(precopy.preCopy({ ...guest, workingSet: 60 }, 100, 0)).toMatchObject({
      rounds: 2,
      bytes: 1066,
      downtime: 0.06,
    });
  });

  test("the round-by-round calculation matches the geometric sum", () => {
    for (const dirtyRate of [1, 30, 77, 95, 99.5])
      for (const bandwidth of [100, 123]) {
        const a = precopy.preCopy({ ...guest, dirtyRate }, bandwidth, 1);
        const b = precopy.preCopyGeometric({ ...guest, dirtyRate }, bandwidth, 1);
        expect(a.rounds).toBe(b.rounds);
        near(a.bytes, b.bytes);
        near(a.time, b.time);
        near(a.downtime, b.downtime, 1e-9);
        const bounds = precopy.preCopyBytesBounds(guest, a.rounds);
        expect(a.bytes).toBeGreaterThanOrEqual(bounds.least);
        expect(a.bytes).toBeLessThanOrEqual(bounds.most);
      }
  });

  test("a guest that dirties as fast as the link converges only if its working set or all its memory fits the pause", () => {
    expect(precopy.preCopy({ ...guest, dirtyRate: 100 }, 100, 0).converged).toBe(false);
    expect(precopy.preCopy({ ...guest, dirtyRate: 200, workingSet: 16 }, 100, 0).converged).toBe(false);
    expect(precopy.preCopy({ ...guest, dirtyRate: 200, workingSet: 14 }, 100, 0)).toMatchObject({
      converged: true,
      rounds: 1,
      bytes: 1014,
    });
    expect(precopy.preCopy({ ...guest, memory: 15, dirtyRate: 200 }, 100, 0)).toMatchObject({
      converged: true,
      rounds: 0,
      bytes: 15,
    });
    expect(precopy.preCopy({ ...guest, dirtyRate: 0 }, 100, 0)).toMatchObject({
      rounds: 1,
      bytes: 1000,
      downtime: 0,
    });
  });

  test("the fluid model of one migration matches the round-by-round calculation at the stream's bandwidth limit", () => {
    const expected = precopy.preCopy({ ...guest, dirtyRate: 43 }, 100, 0);
    const [alone] = shared.migrateSharing(
      [{ guest: { ...guest, dirtyRate: 43 }, start: 0 }],
      1000,
      100,
      1e-3,
      100,
    );
    expect(alone.rounds).toBe(expected.rounds);
    near(alone.end, expected.time, 1e-3);
    near(alone.bytes, expected.bytes, 1e-3);
    near(alone.downtime, expected.downtime, 0.05);
  });

  test("two simultaneous migrations get half the link each, and two successive ones the whole link", () => {
    const half = precopy.preCopy(guest, 50, 0);
    for (const outcome of shared.migrateSharing(
      [
        { guest, start: 0 },
        { guest, start: 0 },
      ],
      100,
      100,
      1e-3,
      100,
    )) {
      expect(outcome.rounds).toBe(half.rounds);
      near(outcome.end, half.time, 1e-3);
    }
    const whole = precopy.preCopy(guest, 100, 0);
    const [first, second] = shared.migrateSharing(
      [
        { guest, start: 0 },
        { guest, start: 20 },
      ],
      100,
      100,
      1e-3,
      100,
    );
    near(first.end, whole.time, 1e-3);
    near(second.end, 20 + whole.time, 1e-3);
  });

  test("two idle guests with staggered starts match a worked example", () => {
    const quiet = { ...guest, dirtyRate: 0 };
    const expected = shared.twoQuietMigrations(1000, 100, 4);
    expect(expected).toEqual({ first: 16, second: 20 });
    const [first, second] = shared.migrateSharing(
      [
        { guest: quiet, start: 0 },
        { guest: quiet, start: 4 },
      ],
      100,
      100,
      1e-3,
      100,
    );
    near(first.end, 16, 1e-3);
    near(second.end, 20, 1e-3);
  });

  test("a second migration that starts halfway through round 0 matches a worked example", () => {
    // The link carries 100 bytes/s, and each guest has 1000 bytes and dirties 10 bytes/s. When the second
    // starts at 5 s, the first has 500 left at 50/s. Its round 0 ends at 15 s with 150 dirtied, round 1 at 18
    // s with 30, and round 2 at 18.6 s with 6. That is below 50 x 0.15 = 7.5, so it stops and finishes at
    // 18.72 s.
    const [first, second] = shared.migrateSharing(
      [
        { guest, start: 0 },
        { guest, start: 5 },
      ],
      100,
      100,
      2e-4,
      100,
    );
    expect(first.rounds).toBe(3);
    near(first.end, 18.72, 1e-4);
    // At 18.72 s, the second has sent 686 bytes and has 314 left at 100/s. Its round 0 ends at 21.86 s, after
    // 16.86 s, with 168.6 dirtied. Round 1 ends at 23.546 s with 16.86, which is above 15, and round 2 at
    // 23.7146 s with 1.686. It then stops and finishes at 23.73146 s.
    expect(second.rounds).toBe(3);
    near(second.end, 23.73146, 1e-4);
  });
});

describe("leader election", () => {
  test("the mean and variance of the first timeout match the integrals of its distribution", () => {
    for (const f of [1, 2, 4]) {
      const survive = (x: number) => 1 - election.firstTimeoutCdf(x, f, 3);
      near(3 + integrate(survive, 3, 6), election.firstTimeoutMean(f, 3), 1e-9);
      const second = 9 + integrate((x) => 2 * x * survive(x), 3, 6);
      near(second - election.firstTimeoutMean(f, 3) ** 2, election.firstTimeoutVariance(f, 3), 1e-8);
    }
    expect([0, 1, 1.5, 2, 2.5].map((x) => election.firstTimeoutCdf(x, 2, 1))).toEqual([0, 0, 0.75, 1, 1]);
    near(election.firstTimeoutMean(2, 1), 4 / 3);
    near(election.firstCandidateMean(2, 1, 0.1), 4 / 3 - 0.05);
  });

  test("the probability of a split vote matches an area for two followers and an integral for four", () => {
    near(election.splitVoteProbability(2, 1, 0.1), 1 - 0.81);
    expect(election.splitVoteProbability(1, 1, 0.1)).toBe(0);
    // P(gap > w) is the integral of f times the probability that all other timers expire after x + w.
    near(
      1 - election.splitVoteProbability(4, 1, 0.1),
      integrate((x) => 4 * (1 - x - 0.1) ** 3, 0, 0.9),
    );
  });

  test("the mean election time solves the first-attempt equation", () => {
    // The total time E satisfies E = (mean attempt) + P(split) E. Half a heartbeat is then subtracted, and
    // the settling time added.
    const split = election.splitVoteProbability(2, 1, 0.1);
    near(election.meanElection(2, 1, 0.1, 0.1, 0.2), 4 / 3 / (1 - split) - 0.05 + 0.2);
  });

  test("the first- and second-order unavailability from elections match the exact chain if members are rarely down", () => {
    const units = { n: 3, need: 2, failureRate: 0.001, repairRate: 0.25 };
    const E = 1e-4;
    const extra = election.unavailabilityWithElections(units, 1 / E) - kofn.unavailability(units);
    near(extra, election.extraUnavailability(units, E, E), 1e-3);
    near(extra, election.extraUnavailabilityFirstOrder(0.001, E), 0.02);
  });

  test("only the second-order approximation holds if members are often down", () => {
    const units = { n: 3, need: 2, failureRate: 0.1, repairRate: 0.25 };
    const E = 1e-3;
    const extra = election.unavailabilityWithElections(units, 1 / E) - kofn.unavailability(units);
    near(extra, election.extraUnavailability(units, E, E), 1e-2);
    expect(Math.abs(extra / election.extraUnavailabilityFirstOrder(0.1, E) - 1)).toBeGreaterThan(0.05);
  });
});

describe("balancing", () => {
  test("the imbalance matches worked examples", () => {
    near(balancing.imbalance([0.2, 0.4, 0.6, 0.8]), Math.sqrt(0.05));
    expect(balancing.imbalance([0.5, 0.5])).toBe(0);
  });

  test("the moves of DRS match worked examples", () => {
    // A host at 80 % sheds three instances of 10 % to reach 50 %, and a fourth to be even with the other.
    const moves = [1, 2, 3, 4].map((threshold) => balancing.drsMovesFromOneHost(8, 2, 10, threshold));
    expect(moves).toEqual([0, 1, 3, 4]);
  });
});

describe("capacity", () => {
  const resources = (cores: number, memory: number) => ({ cores, memory });

  test("instances do not fit if the free capacity is sufficient in total but fragmented", () => {
    const hosts = [resources(4, 8), resources(4, 8)];
    const three = [resources(3, 1), resources(3, 1), resources(2, 1)];
    expect(capacity.placement(hosts, three, capacity.noRules(2, 3))).toBeNull();
    expect(capacity.mostPlaceable(hosts, three, capacity.noRules(2, 3))).toBe(2);
    const fits = [resources(3, 1), resources(3, 1), resources(1, 6), resources(1, 7)];
    expect(capacity.placements(hosts, fits, capacity.noRules(2, 4), 100)).toEqual([
      [0, 1, 0, 1],
      [0, 1, 1, 0],
      [1, 0, 0, 1],
      [1, 0, 1, 0],
    ]);
  });

  test("memory limits the placement even if there are enough cores", () => {
    expect(
      capacity.placement([resources(8, 4)], [resources(1, 3), resources(1, 2)], capacity.noRules(1, 2)),
    ).toBeNull();
    expect(
      capacity.placement([resources(8, 5)], [resources(1, 3), resources(1, 2)], capacity.noRules(1, 2)),
    ).toEqual([0, 0]);
  });

  test("anti-affinity by rack and pinning restrict the placements", () => {
    const hosts = Array.from({ length: 3 }, () => resources(4, 4));
    const ones = Array.from({ length: 3 }, () => resources(1, 1));
    const none = capacity.noRules(3, 3);
    const apart = { ...none, separate: [[0, 1, 2]] };
    expect(capacity.placements(hosts, ones, none, 1000)).toHaveLength(27);
    expect(capacity.placements(hosts, ones, none, 5)).toHaveLength(5);
    expect(capacity.placements(hosts, ones, apart, 1000)).toHaveLength(6);
    expect(capacity.placement(hosts, ones, { ...apart, placeOfHost: [0, 0, 1] })).toBeNull();
    expect(capacity.placement(hosts, ones, { ...apart, placeOfHost: [0, -1, 1] })).toBeNull();
    expect(capacity.placements(hosts, ones, { ...none, allowed: [[2], [], [0, 1]] }, 1000)).toHaveLength(6);
    expect(capacity.mostPlaceable(hosts, ones, { ...apart, placeOfHost: [0, 0, 1] })).toBe(2);
  });

  test("surviving the loss of a host can require moving the other instances", () => {
    expect(capacity.subsets(4, 2)).toHaveLength(6);
    const hosts = Array.from({ length: 3 }, () => resources(4, 4));
    const instances = [resources(3, 1), resources(2, 1), resources(2, 1)];
    const none = capacity.noRules(3, 3);
    expect(capacity.survivesAny(hosts, instances, none, 1)).toBe(true);
    expect(capacity.survivesAny(hosts, instances, none, 2)).toBe(false);
    // Hosts 0, 1 and 2 use 3, 2 and 2 cores. If host 0 fails, its instance fits only if the other two first
    // move onto one host.
    expect(capacity.restartsFit(hosts, instances, [0, 1, 2], none, [0])).toBe(false);
    expect(capacity.restartsFit(hosts, instances, [0, 1, 1], none, [0])).toBe(true);
    expect(capacity.restartsFit(hosts, instances, [0, 1, 2], { ...none, allowed: [[], [1], []] }, [1])).toBe(
      false,
    );
  });
});
