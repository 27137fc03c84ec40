/**
 * Tests failures that depend on calendar age, which repairs do not reset. They form a nonhomogeneous Poisson
 * process whose rate is the hazard at the component's age.
 */

import { describe, expect, test } from "vitest";
import { startingNew } from "../../../src/model/start/start.ts";
import { cases } from "../../support/cases.ts";
import { firstOutages, outagesBegun, simulate, unavailability } from "../../support/simulate.ts";
import { expectMean } from "./expect-exact.ts";

const YEAR = 8760 * 3600;

function shop(failure: string, { age = "0s", horizon = "4y" } = {}): string {
  return `
horizon: ${horizon}
clusters: {shop: {platform: plain, hosts: {host: {age: ${age}, failures: {wear: {${failure}}}}}}}
services: {line: {needs: shop}}
`;
}

/**
 * The annual failure rates at ages of 0, 1, 2, and 3 or more years. `YEARLY` has the matching hazards per
 * year, -ln(1 - AFR).
 */
const AFRS = "afr: [80%, 95%, 50%, 99%]";
const YEARLY = [0.8, 0.95, 0.5, 0.99].map((afr) => -Math.log(1 - afr));

/**
 * Returns the expected number of failures between two ages in years, by integrating the hazard numerically.
 */
function expectedFailures(from: number, to: number): number {
  const steps = 100_000;
  const length = (to - from) / steps;
  let total = 0;
  for (let i = 0; i < steps; i++) {
    const age = from + (i + 0.5) * length;
    total += YEARLY[Math.min(Math.floor(age), 3)] * length;
  }
  return total;
}

describe("with negligible repair times", () => {
  test.each([0, 1, 2.5, 7])(
    "the number of failures in 4 years from age %d y has the integral of the hazard as its mean and variance",
    (age) => {
      const begun = outagesBegun(simulate(shop(`${AFRS}, repair: 1s`, { age: `${age}y` }), cases(1200)));
      const exact = expectedFailures(age, age + 4);
      expectMean(begun, exact);
      // The variance of a Poisson count equals its mean. The relative standard error of its estimate from n
      // replications is sqrt((2 + 1 / mean) / n).
      const mean = begun.reduce((sum, n) => sum + n, 0) / begun.length;
      const variance = begun.reduce((sum, n) => sum + (n - mean) * (n - mean), 0) / (begun.length - 1);
      expect(Math.abs(variance / exact - 1)).toBeLessThan(4 * Math.sqrt((2 + 1 / exact) / begun.length));
    },
  );

  test("the number of failures in each successive year matches the hazard at that age", () => {
    const { outages, count } = simulate(
      shop(`${AFRS}, repair: 1s`, { age: "1.5y", horizon: "3y" }),
      cases(800),
    );
    const perYear = [0, 1, 2].map((year) => {
      const numbers = new Array<number>(count).fill(0);
      outages.start_s.forEach((start, row) => {
        if (Math.floor(start / YEAR) === year) numbers[outages.replication[row]]++;
      });
      return numbers;
    });
    for (const [year, numbers] of perYear.entries()) {
      expectMean(numbers, expectedFailures(1.5 + year, 2.5 + year));
    }
  });
});

test("the time to the first failure follows the residual life distribution at three ages (Kolmogorov-Smirnov test)", () => {
  for (const age of [0, 0.5, 2.25]) {
    const text = shop(`${AFRS}, repair: 1s`, { age: `${age}y`, horizon: "10y" });
    const first = firstOutages(simulate(text, cases(600)))
      .map((start) => start / YEAR)
      .sort((a, b) => a - b);
    const distance = Math.max(
      ...first.map((x, i) => {
        const exact = 1 - Math.exp(-cumulativeHazard(age, age + x));
        return Math.max(Math.abs(exact - i / first.length), Math.abs(exact - (i + 1) / first.length));
      }),
    );
    // The Kolmogorov-Smirnov distance exceeds 1.95 / sqrt(n) by chance once in a thousand times.
    expect(distance * Math.sqrt(first.length)).toBeLessThan(1.95);
  }
});

/** Returns the exact integral of the hazard between two ages in years. */
function cumulativeHazard(from: number, to: number): number {
  let total = 0;
  for (let year = Math.floor(from); year < to; year++) {
    total += (Math.min(year + 1, to) - Math.max(year, from)) * YEARLY[Math.min(year, 3)];
  }
  return total;
}

test("a host keeps aging during a long repair, but cannot fail again until it is repaired", () => {
  // The host has the hazard h(t), and each repair takes exactly R. The probability u of being up then
  // satisfies u'(t) = -h(t) u(t) + h(t-R) u(t-R).
  const hazard = (t: number) => -Math.log(1 - (t < 1 ? 0.9 : 0.999));
  const repair = 0.1;
  const step = 1e-4;
  const failing: number[] = [];
  let up = 1;
  let downtime = 0;
  for (let i = 0; i < 2 / step; i++) {
    const t = i * step;
    const back = i * step < repair ? 0 : failing[i - Math.round(repair / step)];
    failing.push(hazard(t) * up);
    downtime += (1 - up) * step;
    up += (back - failing[i]) * step;
  }
  const text = shop("afr: [90%, 99.9%], repair: 876h", { horizon: "2y" });
  expectMean(unavailability(simulate(text, cases(800))), downtime / 2);
});

test("a new aging host first fails at the same time as a host whose lifetime has the same hazard", () => {
  const steps = YEARLY.map((rate, i) => `{${i < 3 ? `until: ${i + 1}y, ` : ""}mtbf: ${8760 / rate}h}`);
  const ageing = firstOutages(simulate(shop(`${AFRS}, repair: 1h`), 200));
  const lifetime = shop(`lifetime: {hazard: [${steps}]}, repair: 1h`);
  const renewed = firstOutages(simulate(lifetime, 200, { change: startingNew }));
  expect(new Set(ageing).size).toBeGreaterThan(190);
  expect(Math.max(...ageing.map((time, i) => Math.abs(time - renewed[i])))).toBeLessThan(0.01);
});

test("a common-cause failure does not reset a host's age", () => {
  // Despite four shocks a year, the third year must still have the hazard of that age.
  const shocks = "hits: {shocks: {mtbf: 2190h, chance: 100%}}";
  const text = shop(`afr: [1%, 1%, 99.9%, 1%], repair: 1s, ${shocks}`, { horizon: "3y" });
  const { outages, count } = simulate(text, cases(500));
  const third = new Array<number>(count).fill(0);
  outages.start_s.forEach((start, row) => {
    if (start > 2 * YEAR) third[outages.replication[row]]++;
  });
  expectMean(third, 4 - Math.log(0.001));
});

test("a domain and hosts of different generations each fail at the rate for their age", () => {
  const text = `
horizon: 1y
domains:
  rack: {age: 5y, failures: {outage: {afr: [1%, 90%], repair: 1s}}}
clusters:
  shop:
    platform: plain
    hosts:
      new: {failures: &wear {wear: {afr: [40%, 60%, 80%], repair: 1s}}}
      used: {age: 1y, failures: *wear}
      worn: {age: 2y, failures: *wear}
      sound: {age: 9y, failures: {wear: {afr: [1%, 10%], repair: 1s}}}
services:
  of-rack: {needs: rack}
  of-new: {needs: new}
  of-used: {needs: used}
  of-worn: {needs: worn}
  of-sound: {needs: sound}
`;
  const result = simulate(text, cases(2000));
  for (const [service, afr] of [0.9, 0.4, 0.6, 0.8, 0.1].entries()) {
    expectMean(outagesBegun(result, service), -Math.log(1 - afr), 0.08);
  }
});

test("twelve units fail twelve times as often", () => {
  const yearly = -Math.log(1 - 0.3);
  for (const failure of ["afr: 30%", "afr: [30%, 1%]", `mtbf: ${8760 / yearly}h`]) {
    const result = simulate(shop(`${failure}, count: 12, repair: 1s`, { horizon: "1y" }), cases(400));
    expectMean(outagesBegun(result), 12 * yearly);
  }
});
