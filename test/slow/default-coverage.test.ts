/**
 * Measures the coverage of runs as users start them: with a pilot that stops early, a plan that is sized for
 * the precision, and the stopping rule. The true values are exact.
 */
import { describe, expect, test } from "vitest";
import { cases } from "../support/cases.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { modelFor } from "../support/simulate.ts";
import { tailUnavailability } from "../validation/oracles/k-of-n.ts";
import { exactUnavailability, textbookEstate } from "../validation/rare-events/estates.ts";
import { runToDefault, runToPrecision, tune } from "../validation/rare-events/unlucky-pair.ts";

const PILOTS = cases(20);
const RUNS_PER_PILOT = 5;

/**
 * Two of three instances on twenty hosts. The service's own short faults hide the pairs from a small pilot.
 */
const HIDDEN_PAIRS = `
horizon: 10y
warmUp: 500h
clusters:
  site:
    platform: plain
    hosts: {host: {count: 20, failures: {hardware: {mtbf: 87600h, mttr: 48h}}}}
    instances: {vm: {count: 3, apart: host}}
services: {api: {needs: 2 of vm, failures: {glitch: {mtbf: 8760h, mttr: 18s}}}}
`;

const REDUNDANT_FEEDS = `
horizon: 10y
warmUp: 500h
domains:
  feed: {count: 2, failures: {from: none, outage: {mtbf: 20000h, mttr: 4h}}}
  room: {failures: {from: none, outage: {mtbf: 87600h, repair: {mean: 10m, p95: 38m}}}}
clusters: {site: {platform: plain, hosts: {host: {in: room, needs: 1 of feed, failures: none}}}}
services: {api: {needs: host}}
`;

const LIFETIMES = { host: 1e4, rack: 1e5, room: 1e7 };

async function expectCoverage(text: string, exact: number, pilots = PILOTS): Promise<void> {
  const model = modelFor(text, {});
  // `runToPrecision` divides by the whole horizon, including the warm-up.
  const expected = exact * (1 - model.warmUp / model.horizon);
  const count = pilots * RUNS_PER_PILOT;
  let [covered, sum] = [0, 0];
  for (let pilot = 0; pilot < pilots; pilot++) {
    const sampling = await tune(model, `pilot ${pilot}`);
    for (let run = 0; run < RUNS_PER_PILOT; run++) {
      const { lower, estimate, upper } = await runToPrecision(model, sampling, `${pilot} ${run}`, 0.1, 5000);
      if (lower <= expected && expected <= upper) covered++;
      sum += estimate;
    }
  }
  const bias = sum / count / expected - 1;
  reportMeasurement(
    `${covered} of ${count} intervals cover the exact value; bias ${(100 * bias).toFixed(1)} %`,
  );
  expect(covered).toBeGreaterThan(0.95 * count - 3 * Math.sqrt(0.95 * 0.05 * count));
  expect(Math.abs(bias)).toBeLessThan(0.02);
}

describe("runs to a precision of a tenth cover the exact unavailability", () => {
  const hiddenPairs = tailUnavailability(3, 2, 48 / 87_648) + 18 / (8760 * 3600);

  test("for a rare pair of hosts beside frequent short faults", () =>
    expectCoverage(HIDDEN_PAIRS, hiddenPairs));

  test("for a rare pair of hosts, with six pilots", { tags: ["ci"] }, () =>
    expectCoverage(HIDDEN_PAIRS, hiddenPairs, 6),
  );

  test("for a room with heavy-tailed repairs, and redundant feeds", () =>
    expectCoverage(REDUNDANT_FEEDS, 1 / 6 / 87_600 + (4 / 20_004) ** 2));

  test("for one of three clusters in shared racks", () =>
    expectCoverage(textbookEstate(3, LIFETIMES, true), exactUnavailability(1, LIFETIMES)));
});

/**
 * The service's own faults take 0.2 s a year, far below the floor of 1.4 s. Two of its three hosts among
 * thirty take 28 s, which is a fifth of the budget.
 */
const HIDDEN_FIFTH = `
horizon: 1y
warmUp: 500h
clusters:
  site:
    platform: plain
    hosts: {host: {count: 30, failures: {hardware: {mtbf: 87600h, mttr: 48h}}}}
    instances: {vm: {count: 3, apart: host}}
services: {api: {needs: 2 of vm, objective: 99.99955%, failures: {glitch: {mtbf: 876h, mttr: 0.02s}}}}
`;

test("default runs cover a rare, long outage of a service that looks negligible at first", async () => {
  const model = modelFor(HIDDEN_FIFTH, {});
  const exact = tailUnavailability(3, 2, 48 / 87_648) + 0.02 / (876 * 3600);
  const count = cases(24);
  let covered = 0;
  for (let pilot = 0; pilot < count; pilot++) {
    const { lower, upper } = await runToDefault(model, await tune(model, `pilot ${pilot}`), `${pilot}`);
    if (lower <= exact && exact <= upper) covered++;
    // No run may take the downtime for negligible.
    expect(upper).toBeGreaterThan(exact / 2);
  }
  reportMeasurement(`${covered} of ${count} intervals cover the exact value`);
  expect(covered).toBeGreaterThan(0.95 * count - 3 * Math.sqrt(0.95 * 0.05 * count));
});
