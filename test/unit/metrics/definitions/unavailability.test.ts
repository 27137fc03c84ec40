/** Tests how a service's unavailability is bounded by services whose requirements are stricter or weaker. */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import type { SloVerdict } from "../../../../src/metrics/definitions/service/objective.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import type { ComponentRef } from "../../../../src/model/services.ts";
import { ciTest } from "../../../support/cases.ts";
import { HOUR, STUB_MODEL, type StubOutage, StubSimulator, YEAR } from "../../../support/simulator.ts";
import { exponential, uniforms } from "../../statistics/random.ts";

const HOSTS: ComponentRef[] = [0, 1, 2].map((index) => ({ kind: "host", index }));

/** A thousand years. In every tenth year, the first service is down for 4 to 10 h. */
const THOUSAND_YEARS = Array.from({ length: 1000 }, (_, year): StubOutage[] =>
  year % 10 === 0 ? [{ duration: (4 + (year % 7)) * HOUR, cause: 0 }] : [],
);

/**
 * Returns the estimates for two services that need `needs[0]` and `needs[1]` of three hosts, given the
 * outages of each year.
 */
function resultOf(
  needs: readonly [number, number],
  years: readonly (readonly StubOutage[])[],
  objective: number,
) {
  const services = needs.map((need, i) => ({ name: `${i}`, objective, terms: [{ need, parts: HOSTS }] }));
  const model = { services, causes: ["crash"], ...STUB_MODEL, instances: 0, warmUp: 0, horizon: YEAR };
  const record = new RunAccumulator(model);
  const simulator = new StubSimulator((year) => years[year], 2);
  for (let replication = 0; replication < years.length; replication++) simulator.run("1", replication);
  record.add(simulator.take());
  return estimateRun(record, 0.95).services;
}

const verdictsOf = (services: ReturnType<typeof resultOf>): (SloVerdict | undefined)[] =>
  services.map(({ objective }) => objective?.verdict);

test("a service that was never down meets its objective if a service that needs more does", () => {
  const services = resultOf([3, 1], THOUSAND_YEARS, 0.999);
  expect(verdictsOf(services)).toEqual(["met", "met"]);
  const [needsThree, needsOne] = services.map(({ metrics }) => metrics.availability);
  expect(needsOne).toMatchObject({ estimate: 1, lower: needsThree.lower, upper: 1 });
  expect(needsOne.method).toContain("bounded by a service that needs more");
});

test("a service gets no lower bound on availability from a service that needs less", () => {
  // The bound is 1 - 0.05^(1 / 1000): a thousand years without an outage still allow 26 h a year.
  const alone = resultOf([1, 3], THOUSAND_YEARS, 0.999)[1].metrics.availability;
  expect(alone.lower).toBeCloseTo(0.05 ** (1 / 1000), 12);
});

ciTest(
  "a service that needs less never gets a worse verdict than one that needs more, for random downtimes",
  () => {
    const uniform = uniforms("needs less, meets more");
    const seen = new Set<string>();
    for (let run = 0; run < 300; run++) {
      // The second service is down whenever the first is, and sometimes alone.
      const chance = uniform();
      const aloneChance = uniform();
      const outages = Array.from({ length: 30 }, () => {
        const together = uniform() < chance ? exponential(uniform, 10 * HOUR) : 0;
        const alone = uniform() < aloneChance ? exponential(uniform, 10 * HOUR) : 0;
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
  },
);
