/** What is known of a service through others that need more or less than it. */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import type { SloVerdict } from "../../../../src/metrics/definitions/service/objective.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import type { Part } from "../../../../src/model/services.ts";
import { type GivenOutage, GivenSimulator, HOUR, NAMELESS, YEAR } from "../../../support/simulator.ts";
import { exponential, uniforms } from "../../statistics/random.ts";

const HOSTS: Part[] = [0, 1, 2].map((index) => ({ kind: "host", index }));

/** A thousand years, in each tenth of which the first service is down for 4 to 10 h. */
const THOUSAND = Array.from({ length: 1000 }, (_, year): GivenOutage[] =>
  year % 10 === 0 ? [{ duration: (4 + (year % 7)) * HOUR, cause: 0 }] : [],
);

/** Two services that need so many of three hosts, with their outages by year. */
function resultOf(
  needs: readonly [number, number],
  years: readonly (readonly GivenOutage[])[],
  objective: number,
) {
  const services = needs.map((need, i) => ({ name: `${i}`, objective, terms: [{ need, parts: HOSTS }] }));
  const given = { services, causes: ["crash"], ...NAMELESS, instances: 0, warmUp: 0, horizon: YEAR };
  const record = new RunAccumulator(given);
  const simulator = new GivenSimulator((year) => years[year], 2);
  for (let replication = 0; replication < years.length; replication++) simulator.run("1", replication);
  record.add(simulator.take());
  return estimate(record, 0.95).services;
}

const verdictsOf = (services: ReturnType<typeof resultOf>): (SloVerdict | undefined)[] =>
  services.map(({ objective }) => objective?.verdict);

test("a service that was never down meets what one that needs more does", () => {
  const services = resultOf([3, 1], THOUSAND, 0.999);
  expect(verdictsOf(services)).toEqual(["met", "met"]);
  const [three, one] = services.map(({ metrics }) => metrics.availability);
  expect(one).toMatchObject({ estimate: 1, lower: three.lower, upper: 1 });
  expect(one.method).toContain("bounded by a service that needs more");
});

test("a service alone is known by its own histories only, as is one that needs more", () => {
  // 1 - 0.05^(1 / 1000): a thousand years without an outage leave 26 h a year.
  const alone = resultOf([1, 3], THOUSAND, 0.999)[1].metrics.availability;
  expect(alone.lower).toBeCloseTo(0.05 ** (1 / 1000), 12);
});

test("whatever the downtimes: what needs less meets an objective that the other does, and misses none that it does not", () => {
  const uniform = uniforms("needs less, meets more");
  const seen = new Set<string>();
  for (let run = 0; run < 300; run++) {
    // The second is down whenever the first is, and now and then alone.
    const chance = uniform();
    const often = uniform();
    const outages = Array.from({ length: 30 }, () => {
      const together = uniform() < chance ? exponential(uniform, 10 * HOUR) : 0;
      const alone = uniform() < often ? exponential(uniform, 10 * HOUR) : 0;
      return [
        { service: 0, duration: together, cause: 0 },
        { service: 1, duration: together + alone, cause: 0 },
      ].filter(({ duration }) => duration > 0);
    });
    const [less, more] = verdictsOf(resultOf([1, 3], outages, 1 - (20 * uniform()) / 8760));
    seen.add(`${less} ${more}`);
  }
  expect([...seen].sort()).toEqual([
    "met met",
    "met missed",
    "met undecided",
    "missed missed",
    "undecided missed",
    "undecided undecided",
  ]);
});
