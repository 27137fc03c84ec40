import { expect, test } from "vitest";
import { unavailabilityInterval } from "../../src/statistics/availability.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { simulate, unavailability } from "../support/simulate.ts";
import { binomial, tailUnavailability } from "../validation/oracles/k-of-n.ts";

const RUNS = 1000;
const REPLICATIONS = 30;
const CONFIDENCE = 0.95;

/**
 * Returns the smallest and largest binomial counts that remain after cutting off a probability of at most
 * `tail` on each side.
 */
function binomialBand(n: number, p: number, tail: number): [number, number] {
  let below = 0;
  let least = 0;
  while (below + binomial(n, least, p) < tail) below += binomial(n, least++, p);
  let above = 0;
  let most = n;
  while (above + binomial(n, most, p) < tail) above += binomial(n, most--, p);
  return [least, most];
}

test("a 95 % interval from 30 replications covers the true unavailability in about 95 % of 1,000 runs", () => {
  // Each replication has about 9 outages.
  const observations = unavailability(
    simulate(
      `
horizon: 2100h
warmUp: 100h
clusters:
  shop:
    platform: plain
    hosts: {host: {count: 3, failures: {breakdown: {mtbf: 100h, mttr: 10h}}}}
services:
  line: {needs: 2 of shop}
`,
      RUNS * REPLICATIONS,
    ),
  );
  const exact = tailUnavailability(3, 2, 1 / 11);
  let covered = 0;
  for (let run = 0; run < RUNS; run++) {
    const sample = Float64Array.from(observations.slice(run * REPLICATIONS, (run + 1) * REPLICATIONS));
    const { lower, upper } = unavailabilityInterval(sample, CONFIDENCE);
    if (lower <= exact && exact <= upper) covered++;
  }
  reportMeasurement(
    `${((100 * covered) / RUNS).toFixed(1)} % of ${RUNS} intervals at 95 % hold the exact unavailability`,
  );
  const [least, most] = binomialBand(RUNS, CONFIDENCE, 0.0005);
  expect(covered).toBeGreaterThanOrEqual(least);
  expect(covered).toBeLessThanOrEqual(most);
});
