/** The chance that a year has an outage longer than an hour. */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import { cases } from "../../../support/cases.ts";
import { type GivenOutage, GivenSimulator, HOUR, NAMELESS, YEAR } from "../../../support/simulator.ts";
import { exponential, uniforms } from "../../statistics/random.ts";

function chanceFrom(histories: readonly (readonly GivenOutage[])[], horizon: number) {
  const services = [{ name: "api", objective: Number.NaN }];
  const record = new RunAccumulator({
    services,
    causes: [],
    ...NAMELESS,
    instances: 0,
    warmUp: 0,
    horizon,
  });
  const simulator = new GivenSimulator((replication) => histories[replication], 1, horizon);
  for (const replication of histories.keys()) simulator.run("s", replication);
  record.add(simulator.take());
  return estimate(record, 0.95).services[0].metrics.chance_of_outage_over_an_hour;
}

const outage = (year: number, hours: number) => ({ start: year * YEAR, duration: hours * HOUR, cause: 0 });

test("counts years in which a longer one begins, each once, and no part of a year", () => {
  const histories = [
    [outage(0.1, 2), outage(0.5, 3)],
    [outage(0.1, 1), outage(1.2, 0.5), outage(1.9999, 30)],
    [outage(2.1, 5)],
    [],
  ];
  const chance = chanceFrom(histories, 2.5 * YEAR);
  expect(chance).toMatchObject({ estimate: 2 / 8, observations: 4 });
  expect(chanceFrom(histories.slice(3), 0.5 * YEAR)).toBeUndefined();
});

test("has an interval that holds the truth at its rate: outages that come and end by chance", () => {
  // Two a year, each over an hour with the chance exp(-1).
  const truth = 1 - Math.exp(-2 * Math.exp(-1));
  const runs = cases(100);
  const covering = Array.from({ length: runs }, (_, run) => {
    const histories = Array.from({ length: 60 }, (_history, replication) => {
      const uniform = uniforms(`long ${run} ${replication}`);
      const outages: GivenOutage[] = [];
      for (let at = exponential(uniform, 0.5); at < 2; at += exponential(uniform, 0.5)) {
        outages.push(outage(at, exponential(uniform, 1)));
      }
      return outages;
    });
    const chance = chanceFrom(histories, 2 * YEAR);
    return chance !== undefined && chance.lower <= truth && truth <= chance.upper;
  }).filter(Boolean).length;
  expect(covering / runs).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / runs));
});
