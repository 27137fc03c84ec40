/** What a run says of infrastructure alone, of day and night, and of what its histories have not seen. */
import { expect } from "vitest";
import { RunAccumulator, summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import type { Interval } from "../../../../src/statistics/interval.ts";
import { provedTest } from "../../../support/cases.ts";
import { learned } from "../../../support/learned.ts";
import { modelFor } from "../../../support/simulate.ts";

/** Of the first service in so many runs of 30 histories, with 99.9 % intervals. */
function metricsOf(text: string, runs = 1) {
  const model = modelFor(text, {});
  const { simulation, plan } = learned(model, "causes");
  return Array.from({ length: runs }, (_, run) => {
    for (let i = 0; i < 30; i++) simulation.run("causes", 30 * run + i, plan);
    const record = new RunAccumulator(summarizeModel(model));
    record.add(simulation.take());
    return estimate(record, 0.999).services[0].metrics;
  });
}

function expectToHold(interval: Interval | undefined, exact: number, width = exact / 4): void {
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

provedTest("a crash a year at any hour, and 1.04 bad releases on Tuesdays", () => {
  const [all] = metricsOf(SITE);
  // On call in 118 h of the week; in the last four before each morning the others are there sooner.
  const wait = (118 * 4 - 5 * 8) / 118;
  // Less 0.04 % each for crashes that fall into an outage, and for what the horizon cuts off.
  const byCrashes = (0.9992 * (1 + (wait * 118) / 168)) / (364 * 24);
  expectToHold(all.outages_in_hours_share, (1.04 + 50 / 168) / 2.04);
  expectToHold(all.outage_duration_in_hours, 3600);
  expectToHold(all.outage_duration_out_of_hours, 3600 * (1 + wait));
  expectToHold(all.availability, 1 - byCrashes - 1.04 / (364 * 24), byCrashes / 4);
  expectToHold(all.availability_infrastructure, 1 - byCrashes, byCrashes / 4);
  const [only] = metricsOf(`${SITE}only: infrastructure`);
  expectToHold(only.availability, 1 - byCrashes, byCrashes / 4);
  expect(only.availability_infrastructure).toBeUndefined();
});

provedTest("intervals allow for a hidden fault that no history had by itself", () => {
  const text = `
clusters: {c: {platform: plain, hosts: {host: {failures: {dead: {mtbf: 100y, tested: 1y, repair: 0s}}}}}}
services: {spare: {needs: host, standby: true}}`;
  for (const { availability } of metricsOf(text, 2))
    expectToHold(availability, -100 * Math.expm1(-0.01), 0.005);
});
