/** Years put together from branches, of one host that fails once in twenty years, against Takács: no year is seen as a whole. */
import { expect, test } from "vitest";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching-simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../src/metrics/estimates/estimate.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { yearlyDowntimeCdf, yearlyDowntimeQuantile } from "../oracles/alternating-renewal.ts";

const YEAR_H = 8760;
const YEARS = 5;
/** Per hour. */
const FAILURE = 1 / (20 * YEAR_H);
const REPAIR = 1 / 24;

const model = compile(
  parseScenario(
    `
horizon: ${YEARS}y
clusters: {one: {platform: plain, hosts: {host: {failures: {crash: {mtbf: 20y, mttr: 24h}}}}}}
services: {host: {needs: one, objective: 99.9%}}
`,
    "one-host.yaml",
  ),
);

test("shares and quantiles of years are those of an alternating renewal process", () => {
  const simulation = new BranchingSimulation(model);
  const record = new RunAccumulator(summarizeModel(model));
  for (let replication = 0; replication < 60; replication++) simulation.run("years", replication);
  record.add(simulation.take());
  const { metrics } = estimate(record, 0.95).services[0];
  const cdf = (hours: number) => yearlyDowntimeCdf(FAILURE, REPAIR, YEAR_H, YEARS, hours);
  const exact = {
    share_of_years_without_outage: cdf(0),
    chance_of_meeting_objective: cdf(0.001 * YEAR_H),
    availability_worst_year_in_100: 1 - yearlyDowntimeQuantile(FAILURE, REPAIR, YEAR_H, YEARS, 0.99) / YEAR_H,
    // Of repairs, exp(-1 / 24) take longer than an hour.
    chance_of_outage_over_an_hour: -Math.expm1(-FAILURE * YEAR_H * Math.exp(-REPAIR)),
    outage_duration_median: 24 * 3600 * Math.log(2),
    outage_duration_p95: 24 * 3600 * Math.log(20),
  };
  for (const [name, value] of Object.entries(exact)) {
    const { estimate: found, lower, upper } = metrics[name as keyof typeof exact] ?? { estimate: Number.NaN };
    const error = ((upper ?? 0) - (lower ?? 0)) / 4;
    const size = value > 0.9 && value < 1 ? 1 - value : value;
    // One outage of a day in 365 lasts over New Year: here it is in the year in which it began, there in both.
    const both = size / 365;
    expect(Math.abs(found - value), `${name}: ${found} for ${value}`).toBeLessThan(4 * error + both);
    expect(error / size, name).toBeLessThan(0.05);
  }
});
