/**
 * Compares hidden faults, which only proof tests reveal, with the tables of IEC 61508-6 and the HIPPS example
 * of fault-tree tools. Times are in hours.
 */
import { expect, test } from "vitest";
import {
  downtimeOverestimateBound,
  forcibleFailureClasses,
} from "../../../src/engine/rare-events/branching/sources/source-classes.ts";
import { cases, nightlyTest } from "../../support/cases.ts";
import { reportMeasurement } from "../../support/measurements.ts";
import { mean, modelFor, simulate, unavailability } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";
import { expectMean } from "./expect-exact.ts";

/**
 * Returns the probability that a component with the failure rate `rate` and the test interval `tested` is
 * failed at `time`. Either it failed since the last test, or that test found a fault that is still being
 * repaired.
 */
const failedAt = (time: number, rate: number, tested: number, repair = 0) =>
  1 - Math.exp(-rate * (time % tested < repair ? tested : time % tested));

/** Returns the probability that at least `k` of `n` components work, if each works with probability `p`. */
const atLeast = (k: number, n: number, p: number): number =>
  k === 0 ? 1 : n === 0 ? 0 : p * atLeast(k - 1, n - 1, p) + (1 - p) * atLeast(k, n - 1, p);

const meanOver = (hours: number, at: (time: number) => number) =>
  mean(Array.from({ length: hours }, (_, hour) => at(hour + 0.5)));

/**
 * Cells of tables B.2 to B.5 of IEC 61508-6 (2010), as transcribed in github.com/Myrkh/PRISM_SIL_ENGINE. The
 * columns are k, n, the proof-test interval, the rate of dangerous failures, the diagnostic coverage, beta
 * (halved for diagnosed failures), and the mean probability of failure on demand. Repairs take 8 h.
 */
const CELLS = [
  [1, 1, 4380, 5e-6, 0, 0.0, 1.1e-2],
  [1, 2, 4380, 5e-6, 0, 0.02, 3.7e-4],
  [2, 3, 4380, 2.5e-5, 0.6, 0.1, 3.9e-3],
  [2, 2, 8760, 2.5e-6, 0.6, 0.0, 8.8e-3],
  [1, 2, 8760, 2.5e-5, 0.9, 0.02, 3.8e-4],
  [1, 2, 8760, 5e-6, 0, 0.1, 2.7e-3],
  [1, 2, 8760, 5e-6, 0.99, 0.2, 4.8e-5],
  [2, 3, 8760, 2.5e-6, 0, 0.02, 6.8e-4],
  [2, 3, 8760, 2.5e-5, 0, 0.02, 4.8e-2],
  [1, 3, 8760, 5e-6, 0, 0.02, 4.6e-4],
  [1, 2, 17520, 5e-6, 0.6, 0.02, 7.5e-4],
  [1, 2, 87600, 2.5e-6, 0.9, 0.02, 3.8e-4],
];

test("the interval allows for a short, rare failure that would interrupt the branches of a hidden fault", () => {
  const classes = (hidden: string) =>
    forcibleFailureClasses(
      modelFor(
        `clusters: {c: {platform: plain, hosts: {h: {failures: {short: {mtbf: 1000y, repair: 1s}, ${hidden}}}}}}
services: {trip: {needs: h, standby: true}}`,
        {},
      ),
    );
  const year = 8760 * 3600;
  expect(downtimeOverestimateBound(classes("other: none"), year, 30)).toBeLessThan(1e-9);
  expect(
    downtimeOverestimateBound(classes("other: {mtbf: 2y, tested: 0.5y, repair: 1s}"), year, 30),
  ).toBeCloseTo(5e-4, 5);
});

nightlyTest.each(CELLS)(
  "%i of %i channels tested every %i h, with rate %f / h, coverage %f and beta %f, match the IEC 61508-6 value %f",
  (k, n, tested, rate, diagnosed, beta, table) => {
    const [hidden, seen] = [rate * (1 - diagnosed), rate * diagnosed];
    const exact = meanOver(tested, (time) => {
      const working = (ofHidden: number, ofSeen: number) =>
        (1 - failedAt(time, ofHidden * hidden, tested, 8)) * (1 - 8 * ofSeen * seen);
      return 1 - working(beta, beta / 2) * atLeast(k, n, working(1 - beta, 1 - beta / 2));
    });
    // The tables have two digits and use a first-order approximation. Their relative excess is up to 1.4
    // times the expected number of failures between two tests.
    expect(table / exact).toBeGreaterThan(0.95);
    expect(table / exact).toBeLessThan(1.05 + 1.4 * hidden * tested);
    const failure = (perHour: number, common: number) =>
      `fit: ${perHour * 1e9}, repair: 8h, hits: {beta: ${100 * common}%}`;
    const isRare = table < 5e-3;
    const model = modelFor(
      `
horizon: ${2 * tested}h
warmUp: ${tested}h
clusters:
  c:
    platform: plain
    hosts:
      channel:
        count: ${n}
        failures:
          hidden: {${failure(hidden, beta)}, tested: ${tested}h}
          seen: ${seen === 0 ? "none" : `{${failure(seen, beta / 2)}}`}
services: {trip: {needs: ${k} of channel, standby: true}}
`,
      {},
    );
    // Where diagnosed failures dominate, the branches vary little. The standard error is then honest only if
    // the main simulation has their common cause too, which 1,000 replications show about eight times.
    // Elsewhere it needs the few replications whose own hidden faults leave little to force.
    const branching = diagnosed > 0.9 ? 1000 : cases(400);
    const result = isRare ? simulateBranches(model, branching) : simulate(model, cases(20_000));
    const estimate = mean(unavailability(result));
    expectMean(unavailability(result), exact, 0.08);
    reportMeasurement(
      `${k}oo${n}: table ${table}, exact ${exact.toPrecision(3)}, simulated ${estimate.toPrecision(3)}`,
    );
  },
);

/** Returns a scenario for SCRAM's input/HIPPS/HIPPS.xml, which comes from XFTA. */
const hipps = (times: string) => `
${times}
clusters:
  c:
    platform: plain
    hosts:
      sensor: {count: 3, failures: {stuck: {fit: 700, tested: 720h, repair: 0s}}}
      all-sensors: {failures: {stuck: {fit: 35, tested: 720h, repair: 0s}}}
      solenoid: {count: 2, failures: {stuck: {fit: 2600, tested: 1440h, repair: 0s}}}
      valve: {count: 2, failures: {stuck: {fit: 4100, tested: 2160h, repair: 0s}}}
      solver: {failures: {fault: {fit: 1000, mttr: 10h}}}
services: {hipps: {needs: [2 of sensor, all-sensors, solenoid, valve, solver], standby: true}}
`;

function hippsAt(time: number): number {
  const working = (rate: number, tested: number) => 1 - failedAt(time, rate, tested);
  return (
    1 -
    atLeast(2, 3, working(7e-7, 720)) *
      working(3.5e-8, 720) *
      working(5.2e-6, 1440) *
      working(8.2e-6, 2160) *
      (1 - 1e-5)
  );
}

test("the HIPPS example matches the published 0.0016209 at 8,760 h", () => {
  const atTheEnd = unavailability(
    simulateBranches(hipps("initialState: new\nhorizon: 8761h\nwarmUp: 8759h"), cases(30)),
  );
  expectMean(atTheEnd, 0.0016209);
  reportMeasurement(`HIPPS: ${mean(atTheEnd).toPrecision(4)}, published 0.0016209`);
});

test("the HIPPS example matches the exact mean over its first year", () => {
  expect(hippsAt(8760)).toBeCloseTo(0.0016209, 7);
  expectMean(unavailability(simulate(hipps("initialState: new"), cases(8000))), meanOver(8760, hippsAt));
});
