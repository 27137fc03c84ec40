/** Tests the probability that a year has an outage longer than an hour. */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import { cases, ciTest } from "../../../support/cases.ts";
import { HOUR, STUB_MODEL, type StubOutage, StubSimulator, YEAR } from "../../../support/simulator.ts";
import { exponential, uniforms } from "../../statistics/random.ts";

function chanceFrom(replications: readonly (readonly StubOutage[])[], horizon: number) {
  const services = [{ name: "api", objective: Number.NaN }];
  const record = new RunAccumulator({
    services,
    causes: [],
    ...STUB_MODEL,
    instances: 0,
    warmUp: 0,
    horizon,
  });
  const simulator = new StubSimulator((replication) => replications[replication], 1, horizon);
  for (const replication of replications.keys()) simulator.run("s", replication);
  record.add(simulator.take());
  return estimateRun(record, 0.95).services[0].metrics.chance_of_outage_over_an_hour;
}

const outage = (year: number, hours: number) => ({ start: year * YEAR, duration: hours * HOUR, cause: 0 });

test("counts each whole year in which an outage longer than an hour begins once, and ignores partial years", () => {
  const replications = [
    [outage(0.1, 2), outage(0.5, 3)],
    [outage(0.1, 1), outage(1.2, 0.5), outage(1.9999, 30)],
    [outage(2.1, 5)],
    [],
  ];
  const chance = chanceFrom(replications, 2.5 * YEAR);
  expect(chance).toMatchObject({ estimate: 2 / 8, observations: 4 });
  expect(chanceFrom(replications.slice(3), 0.5 * YEAR)).toBeUndefined();
});

test("does not count an outage of one hour that rounding has lengthened", () => {
  const start = 0.3 * YEAR;
  const chance = chanceFrom([[{ start, duration: HOUR + 4e-9, cause: 0 }], [outage(0.5, 1.001)]], YEAR);
  expect(chance?.estimate).toBe(0.5);
});

ciTest("has an interval with the stated coverage for Poisson outages with exponential durations", () => {
  // There are two outages a year, and each exceeds an hour with probability exp(-1).
  const truth = 1 - Math.exp(-2 * Math.exp(-1));
  const runs = cases(100);
  const covering = Array.from({ length: runs }, (_, run) => {
    const replications = Array.from({ length: 60 }, (_replication, replication) => {
      const uniform = uniforms(`long ${run} ${replication}`);
      const outages: StubOutage[] = [];
      for (let at = exponential(uniform, 0.5); at < 2; at += exponential(uniform, 0.5)) {
        outages.push(outage(at, exponential(uniform, 1)));
      }
      return outages;
    });
    const chance = chanceFrom(replications, 2 * YEAR);
    return chance !== undefined && chance.lower <= truth && truth <= chance.upper;
  }).filter(Boolean).length;
  expect(covering / runs).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / runs));
});
