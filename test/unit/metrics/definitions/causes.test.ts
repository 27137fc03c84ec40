/**
 * Checks the metrics for infrastructure-only availability and for working hours, and the intervals for faults
 * that no replication sampled.
 */
import { expect } from "vitest";
import { RunAccumulator, summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import type { Interval } from "../../../../src/statistics/interval.ts";
import { nightlyTest } from "../../../support/cases.ts";
import { runPilotInProcess } from "../../../support/pilot.ts";
import { modelFor } from "../../../support/simulate.ts";

/** Returns the first service's metrics, with 99.9 % intervals, for each of `runs` runs of 30 replications. */
function metricsOf(text: string, runs = 1) {
  const model = modelFor(text, {});
  const { simulation, plan } = runPilotInProcess(model, "causes");
  return Array.from({ length: runs }, (_, run) => {
    for (let i = 0; i < 30; i++) simulation.run("causes", 30 * run + i, plan);
    const record = new RunAccumulator(summarizeModel(model));
    record.add(simulation.take());
    return estimateRun(record, 0.999).services[0].metrics;
  });
}

function expectToCover(interval: Interval | undefined, exact: number, width = exact / 4): void {
  const { lower = Number.NaN, upper = Number.NaN } = interval ?? {};
  expect(lower).toBeLessThan(exact);
  expect(upper).toBeGreaterThan(exact);
  expect(upper - lower).toBeLessThan(width);
}

const SITE = `
horizon: 364d
people: {team: {hours: Mon..Fri 08:00..18:00, response: 0s, onCall: 4h}}
clusters: {c: {platform: plain, hosts: {host: {failures: {crash: {mtbf: 364d, mttr: 1h}}}}}}
changes: {release: {to: shop, every: 7d, first: 34h, failures: {bug: {chance: 2%, repair: {exponential: 1h}}}}}
services: {shop: {needs: host}, machine: {needs: host}}
`;

nightlyTest(
  "splits outages by working hours and infrastructure, given one crash a year and 1.04 bad releases on Tuesdays",
  () => {
    const [metrics] = metricsOf(SITE);
    // The team is on call for 118 h a week. In the last 4 h before each working day, the day shift arrives
    // sooner than the on-call responder.
    const wait = (118 * 4 - 5 * 8) / 118;
    // Subtract 0.04 % for crashes that occur during an outage, and 0.04 % for outages that the horizon
    // censors.
    const byCrashes = (0.9992 * (1 + (wait * 118) / 168)) / (364 * 24);
    expectToCover(metrics.outages_in_hours_share, (1.04 + 50 / 168) / 2.04);
    expectToCover(metrics.outage_duration_in_hours, 3600);
    expectToCover(metrics.outage_duration_out_of_hours, 3600 * (1 + wait));
    expectToCover(metrics.availability, 1 - byCrashes - 1.04 / (364 * 24), byCrashes / 4);
    expectToCover(metrics.availability_infrastructure, 1 - byCrashes, byCrashes / 4);
    const [infrastructure] = metricsOf(`${SITE}only: infrastructure`);
    expectToCover(infrastructure.availability, 1 - byCrashes, byCrashes / 4);
    expect(infrastructure.availability_infrastructure).toBeUndefined();
  },
);

nightlyTest("intervals allow for a hidden fault that never occurred on a nominal path", () => {
  const text = `
clusters: {c: {platform: plain, hosts: {host: {failures: {dead: {mtbf: 100y, tested: 1y, repair: 0s}}}}}}
services: {spare: {needs: host, standby: true}}`;
  for (const { availability } of metricsOf(text, 2))
    expectToCover(availability, -100 * Math.expm1(-0.01), 0.005);
});
