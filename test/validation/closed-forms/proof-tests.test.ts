/** Faults that only tests find: the tables of IEC 61508-6, and the HIPPS example of fault-tree tools. Times in h. */
import { expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { found } from "../../support/found.ts";
import { mean, simulate, unavailability } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";
import { expectMean } from "./expect-exact.ts";

/** That something with this rate is failed at a time: since the last test, or found by it and not repaired yet. */
const failedAt = (time: number, rate: number, tested: number, repair = 0) =>
  1 - Math.exp(-rate * (time % tested < repair ? tested : time % tested));

/** That k of n are well, each with probability p. */
const enough = (k: number, n: number, p: number): number =>
  k === 0 ? 1 : n === 0 ? 0 : p * enough(k - 1, n - 1, p) + (1 - p) * enough(k, n - 1, p);

const meanOver = (hours: number, at: (time: number) => number) =>
  mean(Array.from({ length: hours }, (_, hour) => at(hour + 0.5)));

/**
 * Cells of tables B.2 to B.5 (2010), as transcribed in github.com/Myrkh/PRISM_SIL_ENGINE: k of n, time between tests, rate of dangerous
 * failures, share that diagnostics find, beta (half of it for these), and the mean probability of failure on demand. Repairs take 8 h.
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

test.each(CELLS)(
  "IEC 61508-6: %i of %i, every %i h, %f / h, diagnosed %f, beta %f: %f",
  (k, n, tested, rate, diagnosed, beta, table) => {
    const [hidden, seen] = [rate * (1 - diagnosed), rate * diagnosed];
    const exact = meanOver(tested, (time) => {
      const well = (ofHidden: number, ofSeen: number) =>
        (1 - failedAt(time, ofHidden * hidden, tested, 8)) * (1 - 8 * ofSeen * seen);
      return 1 - well(beta, beta / 2) * enough(k, n, well(1 - beta, 1 - beta / 2));
    });
    // The tables have two digits, and are of the first order: too high by up to 1.4 times the failures between two tests.
    expect(table / exact).toBeGreaterThan(0.95);
    expect(table / exact).toBeLessThan(1.05 + 1.4 * hidden * tested);
    const failure = (perHour: number, common: number) =>
      `fit: ${perHour * 1e9}, repair: 8h, hits: {beta: ${100 * common}%}`;
    const isRare = table < 5e-3;
    const result = (isRare ? simulateBranches : simulate)(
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
      cases(isRare ? 40 : 20_000),
    );
    expectMean(unavailability(result), exact, 0.08);
    found(
      `${k}oo${n}: table ${table}, exact ${exact.toPrecision(3)}, simulated ${mean(unavailability(result)).toPrecision(3)}`,
    );
  },
);

/** input/HIPPS/HIPPS.xml of SCRAM, after XFTA. */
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
  const well = (rate: number, tested: number) => 1 - failedAt(time, rate, tested);
  return (
    1 -
    enough(2, 3, well(7e-7, 720)) * well(3.5e-8, 720) * well(5.2e-6, 1440) * well(8.2e-6, 2160) * (1 - 1e-5)
  );
}

test("HIPPS: the published 0.0016209 after 8,760 h, and the mean of that year", () => {
  expect(hippsAt(8760)).toBeCloseTo(0.0016209, 7);
  const atTheEnd = unavailability(simulateBranches(hipps("horizon: 8761h\nwarmUp: 8759h"), cases(30)));
  expectMean(atTheEnd, 0.0016209);
  found(`HIPPS: ${mean(atTheEnd).toPrecision(4)}, published 0.0016209`);
  expectMean(unavailability(simulate(hipps(""), cases(8000))), meanOver(8760, hippsAt));
});
